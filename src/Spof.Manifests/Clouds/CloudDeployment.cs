using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>A resource as its cloud receives it.</summary>
/// <param name="Key">What references call it; may hold marks.</param>
/// <param name="Id">Logical id, such as <c>tf:module.db.aws_db_instance.orders[0]</c>; may hold marks.</param>
/// <param name="Type">As its format spells it.</param>
/// <param name="Label">What its author calls it.</param>
/// <param name="At">Where it is declared.</param>
/// <param name="Properties">An object.</param>
internal sealed record CloudResource(string Key, string Id, string Type, string Label, SourcePosition At, Value Properties)
{
    /// <summary>Why nobody knows whether, or how many times, it is deployed.</summary>
    public Doubt? Existence { get; init; }

    /// <summary>The region of its provider or stack.</summary>
    public Func<Value> Region { get; init; } = () => Value.Null;

    /// <summary>What tells it from another one with the same key: its resource group.</summary>
    public string? Group { get; init; }

    /// <summary>True where a plan of the same source cannot say anything else of it.</summary>
    public bool IsAsWritten { get; init; }
}

/// <summary>Files of parameters that are used together.</summary>
/// <param name="Variant">Null for those that count where nothing is said.</param>
/// <param name="Paths">Later ones win.</param>
internal sealed record ParameterSet(string? Variant, params IReadOnlyList<string> Paths)
{
    private static readonly string[] PlainWords =
    [
        "tfvars",
        "json",
        "jsonc",
        "yaml",
        "yml",
        "bicepparam",
        "parameters",
        "params",
        "terraform",
        "variables",
        "vars",
        "main",
        "azuredeploy",
    ];

    /// <summary>What a command sets over them, each as <c>name=value</c>.</summary>
    public IReadOnlyList<Value> Assignments { get; init; } = [];

    /// <summary>Of files that are stated: the sets of the root for which they may stand.</summary>
    public IReadOnlyList<ParameterSet> Alternatives { get; init; } = [];

    /// <summary>Named after what the path says beside the name of the template.</summary>
    public static ParameterSet OfFile(string path, string template)
    {
        var own = template.Split('/', '.', '-', '_');
        var name = string.Join(
            '-',
            RootedPath.FileName(path).Split('.', '-', '_').Except(own.Concat(PlainWords), StringComparer.OrdinalIgnoreCase)
        );
        var folder = RootedPath
            .Folder(path)
            .Split('/')
            .Except(template.Split('/'))
            .LastOrDefault(step => EnvironmentNames.NameIn(step, "?") is not null);
        return new($"{folder}-{name}".Trim('-') is { Length: > 0 } variant ? variant : null, path);
    }
}

/// <summary>A root module or template.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Format">Name of its format for people.</param>
/// <param name="Path">Its file; of a module the first one.</param>
/// <param name="Name">The folder of a module, the path of a template without its ending.</param>
/// <param name="Evaluate">Fills a deployment of it.</param>
internal sealed record CloudRoot(TargetKind Kind, string Format, string Path, string Name, Action<CloudDeployment> Evaluate)
{
    /// <summary>Those that are found for it.</summary>
    public IReadOnlyList<ParameterSet> Parameters { get; init; } = [];

    /// <summary>The files that it is written in, without its modules.</summary>
    public IReadOnlyList<string> Sources { get; init; } = [Path];

    /// <summary>The files that the user names for it; null where the user says nothing of it.</summary>
    public IReadOnlyList<string>? Stated { get; init; }

    /// <summary>The roots that a file of parameters is for: those with the most folders in common with it.</summary>
    public static IEnumerable<T> Nearest<T>(IEnumerable<T> all, Func<T, string> pathOf, string path) =>
        all.GroupBy(one =>
                (RootedPath.FoldersAround(pathOf(one)).Intersect(RootedPath.FoldersAround(path)).Count(), -pathOf(one).Count('/'))
            )
            .MaxBy(g => g.Key)
        ?? Enumerable.Empty<T>();

    /// <summary>The file among some that a URL or path ends with; null where that is not one.</summary>
    public static string? Locate(string? url, string from, IReadOnlyCollection<string> paths)
    {
        var steps = (url ?? "").Split('?')[0].Split('/').Reverse().ToArray();
        var best = paths
            .Where(path => !IsInSiblingFolder(path))
            .GroupBy(path => path.Split('/').Reverse().Zip(steps).TakeWhile(p => p.First == p.Second).Count())
            .MaxBy(g => g.Key);
        return RootedPath.Resolve(RootedPath.Folder(from), url ?? "") is { } beside && paths.Contains(beside) ? beside
            : best?.Key > 0 && Nearest(best.Where(path => path != from), path => path, from).ToList() is [var only] ? only
            : null;

        // Of services/orders/stack.yaml and services/billing/stack.yaml, neither is the other.
        bool IsInSiblingFolder(string path) =>
            path.Split('/').Reverse().Zip(steps).SkipWhile(p => p.First == p.Second).Any(p => p.First == p.Second);
    }
}

/// <summary>A root with one set of parameters: what one command deploys.</summary>
internal sealed partial class CloudDeployment(CloudRoot root, ParameterSet parameters, string environment, Evaluation evaluation)
{
    /// <summary>Instances of one resource or module.</summary>
    public const int MaxCount = 2000;

    private const int StepsOfResource = 100;

    public CloudRoot Root => root;

    public ParameterSet Parameters => parameters;

    public Evaluation Evaluation => evaluation;

    /// <summary>That of its parameters, else the environment that was put in the place of a default.</summary>
    public string? Variant { get; private set; } = parameters.Variant;

    public List<CloudResource> Resources { get; } = [];

    /// <summary>What it offers to other deployments: exports by their names, the state by its key.</summary>
    public Dictionary<string, Func<Value>> Exports { get; } = [];

    /// <summary>The deployments from which it may import.</summary>
    public IEnumerable<CloudDeployment> Neighbours { get; set; } = [];

    /// <summary>Those from which it does.</summary>
    public HashSet<CloudDeployment> Imported { get; } = [];

    /// <summary>Declares the resources; called once all deployments have named their exports.</summary>
    public Action Declare { get; set; } = () => { };

    /// <summary>The assignments of its parameters, as texts; what a variable of a script sets is unknown.</summary>
    public IEnumerable<(string Name, Value Text)> Assigned =>
        from assignment in parameters.Assignments
        let parts = assignment.String.Split('=', 2)
        select (
            parts[0],
            assignment.At is not null && parts[^1].Contains('$')
                ? evaluation.Symbols.Unknown($"script {parts[^1]}", $"a script variable sets '{parts[0]}'", parts[0]) with
                {
                    At = assignment.At,
                }
                : assignment with
                {
                    Data = parts[^1],
                }
        );

    /// <summary>
    /// The default of an input of the root. Where that chooses another environment than the one that is asked about, and the root knows both, it is no value of this
    /// deployment: who deploys to production says so.
    /// </summary>
    public Value DefaultOf(string name, Value standard)
    {
        var isOfOther =
            parameters.Variant is null
            && root.Stated is null
            && EnvironmentNames.NameIn(root.Name, environment) is null
            && EnvironmentInput().IsMatch(name)
            && standard is { Unknown: null, Text: { } own }
            && EnvironmentNames.RankOf(own) >= 0
            && !EnvironmentNames.AreSame(own, environment);
        if (!isOfOther || ParameterChoice.WordFor(environment, name, root.Sources, evaluation.Files) is not { } word)
        {
            return standard;
        }

        Variant = word;
        return standard with { Data = word };
    }

    public void Add(CloudResource resource)
    {
        evaluation.Budget.Spend(StepsOfResource);
        Resources.Add(resource);
    }

    /// <summary>The export of the deployment, nearest by folder and name, that has one of this name, in which an unknown part stands for any text; null where that is not one.</summary>
    public Value? Import(string name)
    {
        var all = Neighbours
            .SelectMany(d => d.Exports, (d, export) => (Deployment: d, Name: export.Key, export.Value))
            .Where(e => Fits(e.Name, name) || Fits(name, e.Name))
            .ToList();
        var nearest = CloudRoot.Nearest(
            all.Exists(e => e.Name == name) ? all.Where(e => e.Name == name) : all,
            e => e.Deployment.Root.Path,
            root.Path
        );
        if (
            nearest
                .GroupBy(e =>
                    RootedPath.FileName(e.Deployment.Root.Name).AsSpan().CommonPrefixLength(RootedPath.FileName(root.Name))
                )
                .MaxBy(g => g.Key)
                ?.ToList()
            is not [var only]
        )
        {
            return null;
        }

        Imported.Add(only.Deployment);
        return only.Value();

        bool Fits(string pattern, string text) =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(evaluation.Symbols.Replace(pattern, _ => "*"), text)
            && evaluation.Symbols.Shown(pattern) != "";
    }

    /// <summary>The first document of a file of JSON or YAML.</summary>
    /// <exception cref="EvaluationException">It is not in the tree, or is broken.</exception>
    public YamlNode Document(string path) =>
        DocumentOf(evaluation.Open(path) ?? throw new EvaluationException($"'{path}' is not in the scanned files"));

    /// <summary>Parameters in JSON. The Azure Developer CLI puts variables into them; one that is not set leaves a parameter to its default.</summary>
    public Value ParametersIn(string path) =>
        YamlConversion
            .Plain.ToValue(Document(path))
            .Copy(scalar =>
                Substitution()
                    .Replace(scalar.Text ?? "", m =>
                        m.Groups[2].Success
                            ? DefaultOf(m.Groups[1].Value, m.Groups[2].Value).String
                            : evaluation.Missing("the environment variable", m.Groups[1].Value, null).String
                    )
                    is var text
                && text == (scalar.Text ?? "")
                    ? scalar
                : evaluation.Symbols.Only(text) is not null ? Value.Null
                : evaluation.Symbols.ByMarks(scalar with { Data = YamlConversion.Resolve(text, isHelm: false) })
            );

    /// <summary>JSON may hold comments and tabs, as that of ARM does.</summary>
    public static YamlNode DocumentOf(ManifestFile file)
    {
        var yaml =
            FileNames.IsYaml(file.Name) || file.Text.AsSpan().TrimStart() is not ['{' or '[' or '/', ..]
                ? file.Yaml
                : YamlReader.Read(file.Path, Proxies.Yarp.JsonComments.Blank(file.Text).Replace('\t', ' '));
        return yaml.Break is { } broken
            ? throw new EvaluationException(broken.Message, broken.At)
            : yaml.Documents.FirstOrDefault() ?? throw new EvaluationException("the file is empty", file.Start);
    }

    /// <summary>The zones of a region, as an account lists them. Each is taken to have three.</summary>
    public static Value ZonesOf(Value region, int count = 3) =>
        Value.ListOf(
            Enumerable.Range('a', count).Select(letter => $"{(region.Unknown is null ? region.Text : null)}{(char)letter}")
        );

    [GeneratedRegex(@"\$\{(\w+)(?::?[=-]([^}]*))?\}|\$\(secretOr[^)]*\)")]
    private static partial Regex Substitution();

    [GeneratedRegex("env|stage", RegexOptions.IgnoreCase)]
    private static partial Regex EnvironmentInput();
}
