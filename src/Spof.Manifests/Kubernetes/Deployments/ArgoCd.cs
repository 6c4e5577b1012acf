using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds the deployments that an Argo CD <c>Application</c> or <c>ApplicationSet</c> defines.</summary>
internal static partial class ArgoCd
{
    private static readonly string[] KustomizeFields =
    [
        "namePrefix",
        "nameSuffix",
        "namespace",
        "replicas",
        "patches",
        "components",
        "commonLabels",
    ];

    public static IEnumerable<Deployment> DeploymentsOf(Value item, Rendering rendering) =>
        from application in item.ObjectKind == "Application" ? [item] : Generated(item["spec"], rendering).DefaultIfEmpty(item)
        from source in application["spec"]["sources"].Items.DefaultIfEmpty(application["spec"]["source"])
        let deployment = OfSource(application, source, rendering)
        where deployment is not null
        let destination = application["spec"]["destination"]
        select deployment with
        {
            Hints =
            [
                .. source["helm"]["valueFiles"].Items.Select(f => f.Text).Reverse(),
                application.Name,
                destination["namespace"].Text,
                destination["name"].Text,
                deployment.Folder,
            ],
        };

    /// <summary>Creates the deployment of an application source, or returns null if the source deploys nothing.</summary>
    /// <remarks>
    /// An unsupported field can change everything that a source renders. Its gap is attached to the deployment, so that it is
    /// ignored if the deployment belongs to another environment.
    /// </remarks>
    private static Deployment? OfSource(Value application, Value source, Rendering rendering)
    {
        var folder = Deployment.Locate(source["path"].Text, rendering.Files)
            ?? Deployment.Published(source["chart"], rendering.Files);
        source = WithOverrides(source, folder, application.Name, rendering);
        Gap[] unread =
        [
            .. from field in new[] { "plugin", "helm.fileParameters" }
            where source.Find(field) is { At: not null, IsNull: false }
            select new Gap(
                source.Find(field).At!,
                $"Argo CD: '{field}' of a source is not read.",
                folder is null ? GapKind.Unread : GapKind.Error
            )
            {
                Deploys = "Argo CD",
            },
        ];
        var known = OfFolder(application, source, folder, rendering)
            ?? (unread.Length == 0 ? null : new("Argo CD", folder ?? "", _ => []));
        return known is null
            ? null
            : known with
            {
                Render = own =>
                {
                    own.Gaps.AddRange(unread);
                    return known.Render(own);
                },
            };
    }

    private static Deployment? OfFolder(Value application, Value source, string? folder, Rendering rendering)
    {
        var (files, ns) = (rendering.Files, application["spec"]["destination"]["namespace"].Text);
        if (Chart.IsAt(folder, files) || !source["chart"].IsNull)
        {
            return Deployment.OfChart(folder, source["chart"], r =>
                new(source["helm"]["releaseName"].Text ?? application.Name, ns, ValuesOf(source["helm"], folder, r))
            );
        }

        // A source that only provides values files to another source deploys nothing.
        if (folder is null && (source["ref"].IsNull || !source["path"].IsNull))
        {
            rendering.Gaps.Add(
                new Gap(source.At ?? application.At!, "Argo CD: the deployed source is not in the scanned files.")
            );
        }

        var plain =
            folder is null || KustomizeBuild.FileIn(folder, files) is not null
                ? null
                : ManifestsIn(folder, source["directory"], rendering);
        if (folder is null || plain is [])
        {
            return null;
        }

        var overlay = Deployment.OfOverlay(
            folder,
            source.At ?? application.At!,
            plain is null
                ? KustomizeFields.Select(field => (field, source["kustomize"][field]))
                : [("resources", Value.ListOf(plain))]
        );
        return overlay with { Render = r => ObjectValues.InNamespace(overlay.Render(r), ns) };
    }

    /// <summary>Applies the <c>.argocd-source*.yaml</c> files in the source folder, which override the application.</summary>
    private static Value WithOverrides(Value source, string? folder, string application, Rendering rendering) =>
        folder is null
            ? source
            : HelmValues.Overlay(
                source,
                rendering.ValuesIn(
                    folder,
                    new[] { ".argocd-source.yaml", $".argocd-source-{application}.yaml" }
                        .Where(name => rendering.Files.Contains(RootedPath.Join(folder, name)))
                        .Select(name => (Value)name)
                )
            ) with
            {
                At = source.At,
            };

    /// <summary>Returns the folder-relative paths of the plain manifests in a folder.</summary>
    /// <returns>
    /// An empty array if the manifests contain no workload or are filtered by patterns. They are then read as ordinary files.
    /// </returns>
    private static string[] ManifestsIn(string folder, Value options, Rendering rendering)
    {
        var files = rendering.Files;
        string[] paths =
        [
            .. files
                .In(folder)
                .Where(path => FileNames.IsYaml(path) && (options["recurse"].Data is true || RootedPath.Folder(path) == folder)),
        ];
        return
            options["include"].Or(options["exclude"]).IsNull
            && new WorkloadSet(paths.SelectMany(path => files.Open(path)?.Yaml.Documents ?? []), rendering.Operators).Count > 0
            ? [.. paths.Select(path => path[RootedPath.Join(folder, "").Length..])]
            : [];
    }

    /// <summary>Reads the Helm values of a source from its files, inline values and parameters.</summary>
    private static Value ValuesOf(Value helm, string? folder, Rendering rendering)
    {
        var paths = helm["valueFiles"]
            .Items.Select(ResolvePath)
            .SelectMany(ExpandGlob)
            .Where(f =>
                rendering.Files.Contains(f.Text ?? "") || (helm["ignoreMissingValueFiles"].Data is not true && folder is not null)
            );
        var values = HelmValues.Overlay([
            rendering.ValuesIn("", paths),
            .. helm["valuesObject"].IsNull
                ? YamlConversion.Parse(helm["values"], rendering.Budget, isHelm: true)
                : [helm["valuesObject"]],
        ]);
        helm["parameters"]
            .Items.ForEach(p => HelmValues.Set(values, p["name"].Text ?? "", p["value"], p["forceString"].Data is true));
        return values;

        // A path that starts with a slash or with the name of another source is relative to the repository root.
        Value ResolvePath(Value path) =>
            path with
            {
                Data = path.Text is ['$' or '/', ..]
                    ? Deployment.Locate(path.Text.Split('/', 2)[^1], rendering.Files)
                    : RootedPath.Resolve(folder ?? "", path.Text ?? ""),
            };

        IEnumerable<Value> ExpandGlob(Value path) =>
            path.Text?.Contains('*') == true && GoRegex.Glob(path.Text) is var glob
                ? rendering.Files.Paths.Where(p => glob.IsMatch(p)).Select(p => path with { Data = p }).DefaultIfEmpty(path)
                : [path];
    }

    private static IEnumerable<Value> Generated(Value set, Rendering rendering) =>
        from generator in set["generators"].Items
        let template = HelmValues.Overlay([
            set["template"],
            .. generator.Entries.Values.Select(own => WithoutEmpty(own["template"])),
        ]) with
        {
            At = set["template"].At ?? set.At,
        }
        from parameters in IsSameOnAllClusters(generator, template, set)
            ? [AnyCluster()]
            : ParametersOf(generator, MayChooseFromTree(template, rendering.Files), rendering)
        let application = rendering.Budget.Walk(template).Copy(scalar => RenderScalar(scalar, parameters, set, rendering))
        select HelmValues.Overlay([
            application,
            .. YamlConversion.Parse(
                new TemplateEngine(rendering.Budget).RenderText(set["templatePatch"], parameters),
                rendering.Budget
            ),
        ]) with
        {
            At = application.At,
        };

    private static Value RenderScalar(Value scalar, Value parameters, Value applicationSet, Rendering rendering)
    {
        if (scalar.Data is not string text)
        {
            return scalar;
        }

        if (applicationSet["goTemplate"].Data is true)
        {
            return scalar with { Data = new TemplateEngine(rendering.Budget).RenderText(scalar, parameters).Text };
        }

        var substituted = Parameter()
            .Replace(text, match => rendering.Budget.Walk(Named(parameters, match.Groups[1].Value.Trim())).Text ?? match.Value);
        return scalar with { Data = substituted };
    }

    /// <summary>Removes empty fields. The schema requires them in a generator's template, but they override nothing.</summary>
    private static Value WithoutEmpty(Value template) =>
        template.Map is null
            ? template
            : template with
            {
                Data = Value
                    .MapOf(
                        template.Entries.Where(e => e.Value.Data is not (null or "")).Select(e => (e.Key, WithoutEmpty(e.Value)))
                    )
                    .Data,
            };

    /// <summary>
    /// Returns whether a cluster generator produces the same source for all clusters. The clusters are known only to Argo CD, but
    /// in that case one placeholder can represent all of them.
    /// </summary>
    private static bool IsSameOnAllClusters(Value generator, Value template, Value set) =>
        generator.Entries.ContainsKey("clusters")
        && set["templatePatch"].IsNull
        && !GoText.ToJson(template["spec"]["sources"].Or(template["spec"]["source"])).Contains("{{", StringComparison.Ordinal);

    /// <summary>Returns whether the constant prefix of a source path can refer to the scanned files.</summary>
    private static bool MayChooseFromTree(Value template, FileSet files) =>
        template["spec"]
            ["sources"]
            .Items.DefaultIfEmpty(template["spec"]["source"])
            .Any(source =>
                source["path"].Text?.Split("{{") is [var start, .. var rest]
                && (
                    start.Length == 0 || Deployment.Locate(rest.Length == 0 ? start : RootedPath.Folder(start), files) is not null
                )
            );

    private static Value AnyCluster() =>
        Value.MapOf(
            ("name", "cluster"),
            ("nameNormalized", "cluster"),
            ("server", ""),
            ("values", new ValueMap()),
            ("metadata", Value.MapOf(("labels", new ValueMap()), ("annotations", new ValueMap())))
        );

    private static Value Named(Value parameters, string name) =>
        Fields.ByPath(parameters, name.Replace("path[", "path.segments[", StringComparison.Ordinal)) is [{ Value: var value }]
            ? value["path"].Or(value)
            : parameters[name];

    private static IEnumerable<Value> ParametersOf(Value generator, bool choosesFromTree, Rendering rendering)
    {
        if (generator["matrix"]["generators"].Items is [var one, var other])
        {
            return ParametersOf(one, choosesFromTree, rendering)
                .SelectMany(
                    _ => ParametersOf(other, choosesFromTree, rendering),
                    (a, b) => rendering.Budget.Walk(HelmValues.Overlay(b, a))
                );
        }

        if (generator["list"].IsNull && generator["git"].IsNull)
        {
            rendering.Gaps.Add(
                new Gap(
                    generator.At!,
                    "Argo CD: only the generators 'list', 'git' and 'matrix' are read, and 'clusters' if all clusters use the same source.",
                    choosesFromTree && !generator.Entries.ContainsKey("pullRequest") ? GapKind.Error : GapKind.Unread
                )
            );
        }

        var folders = rendering.Files.Paths.SelectMany(p => RootedPath.FoldersAround(p).Skip(1)).Distinct();
        return generator["list"]
            ["elements"]
            .Items.Concat(Matching(generator["git"]["directories"], folders).Select(PathOf))
            .Concat(
                from path in Matching(generator["git"]["files"], rendering.Files.Paths)
                from document in rendering.Documents(rendering.Open("", path))
                from entry in document.Items.DefaultIfEmpty(document)
                select HelmValues.Overlay(entry, PathOf(RootedPath.Folder(path)))
            );
    }

    private static IEnumerable<string> Matching(Value patterns, IEnumerable<string> paths)
    {
        var globs = patterns.Items.ToLookup(p => p["exclude"].Data is true, p => GoRegex.Glob(p["path"].Text ?? ""));
        return globs.Count == 0
            ? []
            : paths.Where(path => globs[false].Any(g => g.IsMatch(path)) && !globs[true].Any(g => g.IsMatch(path)));
    }

    private static Value PathOf(string folder) =>
        Value.MapOf(
            (
                "path",
                Value.MapOf(
                    ("path", folder),
                    ("basename", RootedPath.FileName(folder)),
                    ("basenameNormalized", RootedPath.FileName(folder).Replace('_', '-').ToLowerInvariant()),
                    ("segments", Value.ListOf(folder.Split('/')))
                )
            )
        );

    [GeneratedRegex(@"\{\{([^{}]+)\}\}")]
    private static partial Regex Parameter();
}
