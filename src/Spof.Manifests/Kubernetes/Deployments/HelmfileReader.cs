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

    public static bool IsHelmfile(string path)
    {
        var yamlPath = path.Replace(".gotmpl", "", StringComparison.Ordinal);
        if (!ManifestFileExtensions.IsYaml(yamlPath))
        {
            return false;
        }

        return RepositoryPath.GetFileName(yamlPath).StartsWith("helmfile", StringComparison.Ordinal)
            || RepositoryPath.GetFileName(RepositoryPath.GetFolder(yamlPath)) == "helmfile.d";
    }

    /// <summary>Returns a deployment for each installed release in each environment.</summary>
    /// <exception cref="EvaluationException">A document cannot be rendered.</exception>
    public IEnumerable<DeploymentSource> FindDeployments() =>
        GetEnvironmentNames().DefaultIfEmpty(DefaultEnvironment).SelectMany(FindDeployments);

    /// <summary>Returns the environments of this file or, if it declares none, those of its nested Helmfiles.</summary>
    private IEnumerable<string> GetEnvironmentNames()
    {
        var stateWithEnvironments = EvaluateDocuments(DefaultEnvironment)
            .FirstOrDefault(state => state["environments"].IsTruthy());
        if (stateWithEnvironments is not null)
        {
            return stateWithEnvironments["environments"].Entries.Keys;
        }

        var finalState = EvaluateDocuments(DefaultEnvironment).LastOrDefault(Value.Null);
        return OpenNestedHelmfiles(DefaultEnvironment, finalState).SelectMany(inner => inner.GetEnvironmentNames()).Distinct();
    }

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
            var folder = rendering.Files.Resolve(file.Folder, chart.Text ?? "", chart.At);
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
            if (nestingDepth >= MaxNesting)
            {
                throw new EvaluationException($"Helmfiles nest deeper than {MaxNesting} levels", entry.At);
            }

            rendering.Budget.Spend(10_000);
            rendering.RunStep(entry.At ?? file.Start, () =>
            {
                var path = entry["path"].DefaultIfNull(entry);
                var values = MergeValueSources(entry["values"], CreateTemplateContext(environment, state), rendering);
                var glob = GoRegex.ParseGlob(RepositoryPath.Resolve(file.Folder, path.Text ?? "") ?? "");
                var matchingFiles = rendering
                    .Files.Paths.Where(p => p != file.Path && glob.IsMatch(p))
                    .Select(p => rendering.Open("", p));
                foreach (var matchingFile in matchingFiles.DefaultIfEmpty())
                {
                    // If the pattern matches nothing, opening the path itself reports the missing file.
                    var nestedFile = matchingFile ?? rendering.Open(file.Folder, path);
                    nested.Add(new HelmfileReader(nestedFile, rendering, values, nestingDepth + 1));
                }
            });
        }

        return nested;
    }

    /// <summary>Merges inherited templates into a release. Lists are concatenated; otherwise the release wins.</summary>
    private Value ApplyInheritedTemplates(Value release, Value templates, int depth)
    {
        if (depth >= EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded(release.At);
        }

        rendering.Budget.Spend(100);
        Value[] layers = [.. release["inherit"].Items.Select(GetInheritedFields), release];
        var merged = HelmValues.Merge(layers);
        var listFields = merged.Entries.Keys.Where(key => merged[key].Items.Count > 0).ToList();
        foreach (var field in listFields)
        {
            var allItems = layers.SelectMany(layer => layer[field].Items).ToList();
            merged.Entries[field] = rendering.Budget.SpendOnTraversal(merged[field] with { Data = allItems });
        }

        return merged;

        Value GetInheritedFields(Value inheritance)
        {
            var template = ApplyInheritedTemplates(templates[inheritance["template"].Text ?? ""], templates, depth + 1);
            var inherited = template.Entries.Where(e => !inheritance["except"].Items.Exists(field => field.Text == e.Key));
            return Value.CreateMap(inherited.Select(e => (e.Key, e.Value)));
        }
    }

    /// <summary>Returns the accumulated state after each document, including the document's <c>bases</c>.</summary>
    private IEnumerable<Value> EvaluateDocuments(string environment)
    {
        var (state, line) = (Value.Null, 1);
        foreach (var text in file.Text.Split("\n---"))
        {
            var document = RenderYamlTemplate(
                new(text, new(file.Path, line)),
                CreateTemplateContext(environment, state),
                rendering
            );
            line += text.Count('\n') + 1;
            var bases = MergeValueSources(document["bases"], CreateTemplateContext(environment, state), rendering);
            state = HelmValues.Merge(state, bases, document);
            yield return state;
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
        var releaseObject = Value.CreateMap(("Name", release["name"]), ("Namespace", release["namespace"]));
        var templateContext = HelmValues.Merge(context, Value.CreateMap(("Release", releaseObject)));
        var ignoreMissingFiles = release["missingFileHandler"].Text is not (null or "Error");
        var values = MergeValueSources(release["values"], templateContext, releaseContext, ignoreMissingFiles);
        foreach (var entry in release["set"].Items)
        {
            HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].DefaultIfNull(entry["values"]));
        }

        foreach (var entry in release["setString"].Items)
        {
            HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].DefaultIfNull(entry["values"]), asText: true);
        }

        string[] unsupportedFields = ["secrets", "strategicMergePatches", "jsonPatches", "valuesTemplate", "setTemplate"];
        foreach (var field in unsupportedFields.Where(name => release[name].IsTruthy()))
        {
            var canChangeRenderedObjects =
                field != "secrets"
                && HelmChart.IsChartFolder(
                    releaseContext.Files.Resolve(file.Folder, release["chart"].Text ?? ""),
                    releaseContext.Files
                );
            var kind = canChangeRenderedObjects ? GapKind.Error : GapKind.Unread;
            releaseContext.Gaps.Add(
                new Gap(release[field].At ?? file.Start, $"Helmfile: '{field}' of a release is not read.", kind)
            );
        }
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
                || renderContext.Files.Contains(renderContext.Files.Resolve(file.Folder, path.Text!) ?? "")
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

    private static Value RenderYamlTemplate(Value text, Value context, RenderContext renderContext)
    {
        var budget = renderContext.Budget;
        var yaml = new TemplateEngine(budget).RenderText(text, budget.CreateDeepCopy(context));
        var documents = YamlValueConverter.Parse(yaml, budget, isHelm: true);
        return HelmValues.Merge(documents.Select(document => budget.SpendOnTraversal(document)));
    }
}
