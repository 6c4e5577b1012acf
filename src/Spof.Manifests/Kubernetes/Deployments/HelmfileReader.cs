using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Reads the releases of a Helmfile for each of its environments.</summary>
/// <remarks>Each YAML document in the file is a template that can use the values of the preceding documents.</remarks>
/// <param name="file">The Helmfile.</param>
/// <param name="rendering">The context that is used to open files and record gaps.</param>
/// <param name="parentValues">The values that the parent Helmfile overrides, or null.</param>
/// <param name="nestingDepth">The number of enclosing Helmfiles.</param>
internal sealed class HelmfileReader(ManifestFile file, RenderContext rendering, Value? parentValues = null, int nestingDepth = 0)
{
    private const string DefaultEnvironment = "default";
    private const int MaxNesting = 20;

    public static bool IsHelmfile(string path) =>
        path.Replace(".gotmpl", "", StringComparison.Ordinal) is var plain
        && ManifestFileExtensions.IsYaml(plain)
        && (
            RepositoryPath.GetFileName(plain).StartsWith("helmfile", StringComparison.Ordinal)
            || RepositoryPath.GetFileName(RepositoryPath.GetFolder(plain)) == "helmfile.d"
        );

    /// <exception cref="EvaluationException">A document cannot be rendered.</exception>
    public IEnumerable<DeploymentSource> FindDeployments() =>
        GetEnvironmentNames().DefaultIfEmpty(DefaultEnvironment).SelectMany(FindDeployments);

    /// <summary>Returns the environments of this file or, if it declares none, those of its nested Helmfiles.</summary>
    private IEnumerable<string> GetEnvironmentNames() =>
        EvaluateDocuments(DefaultEnvironment).FirstOrDefault(s => s["environments"].IsTruthy())?["environments"].Entries.Keys
        ?? OpenNestedHelmfiles(DefaultEnvironment, EvaluateDocuments(DefaultEnvironment).LastOrDefault(Value.Null))
            .SelectMany(inner => inner.GetEnvironmentNames())
            .Distinct();

    private IEnumerable<DeploymentSource> FindDeployments(string environment)
    {
        var state = EvaluateDocuments(environment).LastOrDefault(Value.Null);
        var context = CreateTemplateContext(environment, state);
        var nestedDeployments = OpenNestedHelmfiles(environment, state).SelectMany(inner => inner.FindDeployments(environment));
        var ownDeployments = state["releases"]
            .Items.Select(release => ApplyInheritedTemplates(release, state["templates"], depth: 0))
            .Where(IsInstalled)
            .Select(CreateDeployment);
        return nestedDeployments.Concat(ownDeployments);

        bool IsInstalled(Value release)
        {
            if (release["installed"].Data is false)
            {
                return false;
            }

            return release["condition"].Text is not { } condition || context["Values"].Find(condition).IsTruthy();
        }

        DeploymentSource CreateDeployment(Value release)
        {
            var chart = release["chart"];
            var folder = RepositoryPath.Resolve(file.Folder, chart.Text ?? "");
            var deployment = DeploymentSource.FromChart(folder, chart, releaseContext =>
                ReadRelease(release, context, releaseContext)
            );
            return deployment with { Variant = environment == DefaultEnvironment ? null : environment };
        }
    }

    /// <summary>Opens the nested Helmfiles. A missing file is recorded as a gap and skipped.</summary>
    private List<HelmfileReader> OpenNestedHelmfiles(string environment, Value state)
    {
        var nested = new List<HelmfileReader>();
        foreach (var entry in state["helmfiles"].Items)
        {
            rendering.Budget.Spend(
                nestingDepth < MaxNesting
                    ? 10_000
                    : throw new EvaluationException($"Helmfiles nest deeper than {MaxNesting} levels", entry.At)
            );
            rendering.RunStep(entry.At ?? file.Start, () =>
            {
                var (path, values) = (
                    entry["path"].DefaultIfNull(entry),
                    MergeValueSources(entry["values"], CreateTemplateContext(environment, state), rendering)
                );
                var glob = GoRegex.ParseGlob(RepositoryPath.Resolve(file.Folder, path.Text ?? "") ?? "");
                nested.AddRange(
                    rendering
                        .Files.Paths.Where(p => p != file.Path && glob.IsMatch(p))
                        .Select(p => rendering.Open("", p))
                        .DefaultIfEmpty()
                        .Select(inner => new HelmfileReader(
                            inner ?? rendering.Open(file.Folder, path),
                            rendering,
                            values,
                            nestingDepth + 1
                        ))
                );
            });
        }

        return nested;
    }

    /// <summary>Merges inherited templates into a release. Lists are concatenated; otherwise the release wins.</summary>
    private Value ApplyInheritedTemplates(Value release, Value templates, int depth)
    {
        rendering.Budget.Spend(
            depth < EvaluationBudget.MaxDepth ? 100 : throw EvaluationException.CreateDepthLimitExceeded(release.At)
        );
        Value[] layers =
        [
            .. from entry in release["inherit"].Items
            let template = ApplyInheritedTemplates(templates[entry["template"].Text ?? ""], templates, depth + 1)
            select Value.CreateMap(
                template
                    .Entries.Where(e => !entry["except"].Items.Exists(field => field.Text == e.Key))
                    .Select(e => (e.Key, e.Value))
            ),
            release,
        ];
        var merged = HelmValues.Merge(layers);
        foreach (var field in merged.Entries.Keys.Where(key => merged[key].Items.Count > 0).ToList())
        {
            merged.Entries[field] = rendering.Budget.SpendOnTraversal(
                merged[field] with
                {
                    Data = layers.SelectMany(layer => layer[field].Items).ToList(),
                }
            );
        }

        return merged;
    }

    /// <summary>Returns the accumulated state after each document, including the document's <c>bases</c>.</summary>
    private IEnumerable<Value> EvaluateDocuments(string environment)
    {
        var (state, line) = (Value.Null, 1);
        foreach (var text in file.Text.Split("\n---"))
        {
            var part = RenderYamlTemplate(new(text, new(file.Path, line)), CreateTemplateContext(environment, state), rendering);
            line += text.Count('\n') + 1;
            yield return state = HelmValues.Merge(
                state,
                MergeValueSources(part["bases"], CreateTemplateContext(environment, state), rendering),
                part
            );
        }
    }

    private Value CreateTemplateContext(string environment, Value state)
    {
        var environmentContext = Value.CreateMap(("Environment", Value.CreateMap(("Name", environment))));
        var values = HelmValues.Merge(
            MergeValueSources(state["values"], environmentContext, rendering),
            MergeValueSources(state["environments"][environment]["values"], environmentContext, rendering),
            parentValues ?? Value.Null
        );
        return Value.CreateMap(
            ("Environment", Value.CreateMap(("Name", environment), ("Values", values))),
            ("Values", values),
            ("StateValues", values)
        );
    }

    private HelmRelease ReadRelease(Value release, Value context, RenderContext releaseContext)
    {
        var values = MergeValueSources(
            release["values"],
            HelmValues.Merge(
                context,
                Value.CreateMap(("Release", Value.CreateMap(("Name", release["name"]), ("Namespace", release["namespace"]))))
            ),
            releaseContext,
            ignoreMissingFiles: release["missingFileHandler"].Text is not (null or "Error")
        );
        release["set"]
            .Items.ForEach(entry =>
                HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].DefaultIfNull(entry["values"]))
            );
        release["setString"]
            .Items.ForEach(entry =>
                HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].DefaultIfNull(entry["values"]), asText: true)
            );
        releaseContext.Gaps.AddRange(
            from field in new[] { "secrets", "strategicMergePatches", "jsonPatches", "valuesTemplate", "setTemplate" }
            where release[field].IsTruthy()
            select new Gap(
                release[field].At ?? file.Start,
                $"Helmfile: '{field}' of a release is not read.",
                field != "secrets"
                && HelmChart.IsChartFolder(RepositoryPath.Resolve(file.Folder, release["chart"].Text ?? ""), releaseContext.Files)
                    ? GapKind.Error
                    : GapKind.Unread
            )
        );
        return new(release["name"].Text ?? "", release["namespace"].Text, values);
    }

    /// <summary>Merges a list whose entries are inline maps, values files or <c>.gotmpl</c> templates.</summary>
    private Value MergeValueSources(Value list, Value context, RenderContext renderContext, bool ignoreMissingFiles = false)
    {
        return HelmValues.Merge(
            from entry in list.Items
            let path = RenderPath(entry)
            where
                path is null
                || !ignoreMissingFiles
                || renderContext.Files.Contains(RepositoryPath.Resolve(file.Folder, path.Text!) ?? "")
            select path is null ? entry : ReadFile(path)
        );

        Value? RenderPath(Value entry) =>
            entry.Text is null
                ? null
                : entry with
                {
                    Data = new TemplateEngine(renderContext.Budget).RenderText(entry, context).Text,
                };

        Value ReadFile(Value path)
        {
            if (!path.Text!.EndsWith(".gotmpl", StringComparison.Ordinal))
            {
                return renderContext.ReadValuesFiles(file.Folder, path);
            }

            var template = renderContext.Open(file.Folder, path);
            return RenderYamlTemplate(new(template.Text, template.Start), context, renderContext);
        }
    }

    private static Value RenderYamlTemplate(Value text, Value context, RenderContext renderContext) =>
        HelmValues.Merge(
            YamlValueConverter
                .Parse(
                    new TemplateEngine(renderContext.Budget).RenderText(text, renderContext.Budget.CreateDeepCopy(context)),
                    renderContext.Budget,
                    isHelm: true
                )
                .Select(d => renderContext.Budget.SpendOnTraversal(d))
        );
}
