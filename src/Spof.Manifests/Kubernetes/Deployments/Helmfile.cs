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
/// <param name="given">The values that the parent Helmfile overrides, or null.</param>
/// <param name="nesting">The number of enclosing Helmfiles.</param>
internal sealed class Helmfile(ManifestFile file, Rendering rendering, Value? given = null, int nesting = 0)
{
    private const string Default = "default";
    private const int MaxNesting = 20;

    public static bool IsAt(string path) =>
        path.Replace(".gotmpl", "", StringComparison.Ordinal) is var plain
        && FileNames.IsYaml(plain)
        && (
            RootedPath.FileName(plain).StartsWith("helmfile", StringComparison.Ordinal)
            || RootedPath.FileName(RootedPath.Folder(plain)) == "helmfile.d"
        );

    /// <exception cref="EvaluationException">A document cannot be rendered.</exception>
    public IEnumerable<Deployment> Deployments() => Environments().DefaultIfEmpty(Default).SelectMany(Deployments);

    /// <summary>Returns the environments of this file or, if it declares none, those of its nested Helmfiles.</summary>
    private IEnumerable<string> Environments() =>
        States(Default).FirstOrDefault(s => s["environments"].IsTrue())?["environments"].Entries.Keys
        ?? Nested(Default, States(Default).LastOrDefault(Value.Null)).SelectMany(inner => inner.Environments()).Distinct();

    private IEnumerable<Deployment> Deployments(string environment)
    {
        var state = States(environment).LastOrDefault(Value.Null);
        var context = ContextOf(environment, state);
        return Nested(environment, state)
            .SelectMany(inner => inner.Deployments(environment))
            .Concat(
                from stated in state["releases"].Items
                let release = WithInherited(stated, state["templates"], 0)
                where
                    release["installed"].Data is not false
                    && (release["condition"].Text is not { } condition || context["Values"].Find(condition).IsTrue())
                select Deployment.OfChart(RootedPath.Resolve(file.Folder, release["chart"].Text ?? ""), release["chart"], own =>
                    ReleaseOf(release, context, own)
                ) with
                {
                    Variant = environment == Default ? null : environment,
                }
            );
    }

    /// <summary>Opens the nested Helmfiles. A missing file is recorded as a gap and skipped.</summary>
    private List<Helmfile> Nested(string environment, Value state)
    {
        var nested = new List<Helmfile>();
        foreach (var entry in state["helmfiles"].Items)
        {
            rendering.Budget.Spend(
                nesting < MaxNesting
                    ? 10_000
                    : throw new EvaluationException($"Helmfiles nest deeper than {MaxNesting} levels", entry.At)
            );
            rendering.Try(entry.At ?? file.Start, () =>
            {
                var (path, values) = (entry["path"].Or(entry), Layers(entry["values"], ContextOf(environment, state), rendering));
                var glob = GoRegex.Glob(RootedPath.Resolve(file.Folder, path.Text ?? "") ?? "");
                nested.AddRange(
                    rendering
                        .Files.Paths.Where(p => p != file.Path && glob.IsMatch(p))
                        .Select(p => rendering.Open("", p))
                        .DefaultIfEmpty()
                        .Select(inner => new Helmfile(inner ?? rendering.Open(file.Folder, path), rendering, values, nesting + 1))
                );
            });
        }

        return nested;
    }

    /// <summary>Merges inherited templates into a release. Lists are concatenated; otherwise the release wins.</summary>
    private Value WithInherited(Value release, Value templates, int depth)
    {
        rendering.Budget.Spend(depth < Budget.MaxDepth ? 100 : throw EvaluationException.TooDeep(release.At));
        Value[] layers =
        [
            .. from entry in release["inherit"].Items
            let template = WithInherited(templates[entry["template"].Text ?? ""], templates, depth + 1)
            select Value.MapOf(
                template
                    .Entries.Where(e => !entry["except"].Items.Exists(field => field.Text == e.Key))
                    .Select(e => (e.Key, e.Value))
            ),
            release,
        ];
        var sum = HelmValues.Overlay(layers);
        foreach (var field in sum.Entries.Keys.Where(key => sum[key].Items.Count > 0).ToList())
        {
            sum.Entries[field] = rendering.Budget.Walk(
                sum[field] with
                {
                    Data = layers.SelectMany(layer => layer[field].Items).ToList(),
                }
            );
        }

        return sum;
    }

    /// <summary>Returns the accumulated state after each document, including the document's <c>bases</c>.</summary>
    private IEnumerable<Value> States(string environment)
    {
        var (state, line) = (Value.Null, 1);
        foreach (var text in file.Text.Split("\n---"))
        {
            var part = Evaluate(new(text, new(file.Path, line)), ContextOf(environment, state), rendering);
            line += text.Count('\n') + 1;
            yield return state = HelmValues.Overlay(state, Layers(part["bases"], ContextOf(environment, state), rendering), part);
        }
    }

    private Value ContextOf(string environment, Value state)
    {
        var bare = Value.MapOf(("Environment", Value.MapOf(("Name", environment))));
        var values = HelmValues.Overlay(
            Layers(state["values"], bare, rendering),
            Layers(state["environments"][environment]["values"], bare, rendering),
            given ?? Value.Null
        );
        return Value.MapOf(
            ("Environment", Value.MapOf(("Name", environment), ("Values", values))),
            ("Values", values),
            ("StateValues", values)
        );
    }

    private HelmRelease ReleaseOf(Value release, Value context, Rendering own)
    {
        var values = Layers(
            release["values"],
            HelmValues.Overlay(
                context,
                Value.MapOf(("Release", Value.MapOf(("Name", release["name"]), ("Namespace", release["namespace"]))))
            ),
            own,
            mayLack: release["missingFileHandler"].Text is not (null or "Error")
        );
        release["set"]
            .Items.ForEach(entry => HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].Or(entry["values"])));
        release["setString"]
            .Items.ForEach(entry =>
                HelmValues.Set(values, entry["name"].Text ?? "", entry["value"].Or(entry["values"]), asText: true)
            );
        own.Gaps.AddRange(
            from field in new[] { "secrets", "strategicMergePatches", "jsonPatches", "valuesTemplate", "setTemplate" }
            where release[field].IsTrue()
            select new Gap(
                release[field].At ?? file.Start,
                $"Helmfile: '{field}' of a release is not read.",
                field != "secrets" && Chart.IsAt(RootedPath.Resolve(file.Folder, release["chart"].Text ?? ""), own.Files)
                    ? GapKind.Error
                    : GapKind.Unread
            )
        );
        return new(release["name"].Text ?? "", release["namespace"].Text, values);
    }

    /// <summary>Merges a list whose entries are inline maps, values files or <c>.gotmpl</c> templates.</summary>
    private Value Layers(Value list, Value context, Rendering own, bool mayLack = false)
    {
        return HelmValues.Overlay(
            from entry in list.Items
            let path = RenderPath(entry)
            where path is null || !mayLack || own.Files.Contains(RootedPath.Resolve(file.Folder, path.Text!) ?? "")
            select path is null ? entry : ReadFile(path)
        );

        Value? RenderPath(Value entry) =>
            entry.Text is null ? null : entry with { Data = new TemplateEngine(own.Budget).RenderText(entry, context).Text };

        Value ReadFile(Value path)
        {
            if (!path.Text!.EndsWith(".gotmpl", StringComparison.Ordinal))
            {
                return own.ValuesIn(file.Folder, path);
            }

            var template = own.Open(file.Folder, path);
            return Evaluate(new(template.Text, template.Start), context, own);
        }
    }

    private static Value Evaluate(Value text, Value context, Rendering own) =>
        HelmValues.Overlay(
            YamlConversion
                .Parse(new TemplateEngine(own.Budget).RenderText(text, own.Budget.Copy(context)), own.Budget, isHelm: true)
                .Select(d => own.Budget.Walk(d))
        );
}
