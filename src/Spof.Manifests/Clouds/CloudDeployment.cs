using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Represents an evaluated resource as it is sent to the cloud provider.</summary>
/// <param name="Key">The key that references use. It may contain placeholders for unknown values.</param>
/// <param name="Id">The logical ID, such as <c>tf:module.db.aws_db_instance.orders[0]</c>. May contain placeholders.</param>
/// <param name="Type">The resource type as written in the template format.</param>
/// <param name="Label">The symbolic name in the template.</param>
/// <param name="At">The position of the declaration.</param>
/// <param name="Properties">The object that holds the resource's properties.</param>
internal sealed record CloudResource(string Key, string Id, string Type, string Label, SourcePosition At, Value Properties)
{
    /// <summary>
    /// Gets the reason why it is unknown whether or how often the resource is deployed, or null if it is known.
    /// </summary>
    public UnknownValueInfo? ExistenceUncertainty { get; init; }

    /// <summary>Gets a function that returns the region of the resource's provider or stack.</summary>
    public Func<Value> GetRegion { get; init; } = () => Value.Null;

    /// <summary>Gets a function that returns the oldest possible version of the Terraform provider, or null if any is possible.</summary>
    public Func<Version?> GetMinProviderVersion { get; init; } = () => null;

    /// <summary>
    /// Gets a function that returns the module calls that lead to the resource, innermost first. A module is given by its folder
    /// in Terraform, and by its file in Bicep.
    /// </summary>
    public Func<IEnumerable<(string? Module, SourcePosition At)>> GetModuleCalls { get; init; } = () => [];

    /// <summary>Gets a value indicating whether the <see cref="Label"/> is the parameter that supplies the resource's name.</summary>
    public bool IsLabelParameter { get; init; }

    /// <summary>Gets the symbolic name in Bicep or ARM; null if the template has none.</summary>
    public string? SymbolicName { get; init; }

    /// <summary>Gets the resource group, which distinguishes resources that have the same key.</summary>
    public string? ResourceGroup { get; init; }

    /// <summary>Gets a value indicating whether a Terraform plan that disagrees with this resource is out of date.</summary>
    public bool MustMatchPlan { get; init; }

    /// <summary>Gets the module that this resource stands for if it is inferred from the call; otherwise, null.</summary>
    public string? InferredFrom { get; init; }

    /// <summary>Gets the keys of references in other templates that are assumed to mean this resource.</summary>
    public HashSet<string> AssumedKeys { get; } = [];
}

/// <summary>Represents a lookup of a resource by its name, such as a data source or an <c>existing</c> resource.</summary>
/// <param name="Key">The key that the values of the lookup refer to.</param>
/// <param name="Type">The resource type.</param>
/// <param name="Name">The name, which may contain placeholders for unknown values.</param>
internal sealed record ResourceReference(string Key, string Type, string Name);

/// <summary>Represents parameter files that are used together.</summary>
/// <param name="Variant">The name of the variant, or null for the files that apply by default.</param>
/// <param name="Paths">The file paths. Later files override earlier ones.</param>
internal sealed record ParameterSet(string? Variant, params IReadOnlyList<string> Paths)
{
    private static readonly string[] GenericFileNameWords =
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

    /// <summary>Gets the command-line overrides, each in the form <c>name=value</c>.</summary>
    public IReadOnlyList<Value> Assignments { get; init; } = [];

    /// <summary>Gets the pipeline steps that deploy with this set. Variables of later steps override those of earlier ones.</summary>
    public IReadOnlyList<PipelineStep> Steps { get; init; } = [];

    /// <summary>Gets the names of the pipelines and scripts that deploy with this set, and do not only preview it.</summary>
    public IReadOnlyList<string> Pipelines { get; init; } = [];

    /// <summary>Gets whether a pipeline generates the only parameter file, or takes it from a secret. It can override any default.</summary>
    public bool HasGeneratedFile { get; init; }

    /// <summary>Gets the Terraform workspace that a pipeline selects, or null.</summary>
    public string? Workspace { get; init; }

    /// <summary>Gets the parameter sets found in the repository that the files specified by the user may correspond to.</summary>
    public IReadOnlyList<ParameterSet> Alternatives { get; init; } = [];

    /// <summary>Creates a set for one file. The variant name is the part of its path that the template's path lacks.</summary>
    public static ParameterSet FromFile(string path, string templatePath)
    {
        var ignoredWords = templatePath.Split('/', '.', '-', '_').Concat(GenericFileNameWords);
        var distinctiveWords = RepositoryPath
            .GetFileName(path)
            .Split('.', '-', '_')
            .Except(ignoredWords, StringComparer.OrdinalIgnoreCase);
        var name = string.Join('-', distinctiveWords);
        var environmentFolder = RepositoryPath
            .GetFolder(path)
            .Split('/')
            .Except(templatePath.Split('/'))
            .LastOrDefault(segment => EnvironmentNames.FindEnvironmentName(segment, "?") is not null);
        var variant = $"{environmentFolder}-{name}".Trim('-');
        return new(variant.Length > 0 ? variant : null, path);
    }
}

/// <summary>Represents a root module or top-level template.</summary>
/// <param name="Kind">The kind of target that it produces.</param>
/// <param name="Format">The display name of its format.</param>
/// <param name="Path">The template file, or the first file of a module.</param>
/// <param name="Name">The folder of a module, or the path of a template without its extension.</param>
/// <param name="EvaluateDeployment">The action that evaluates the root into a deployment.</param>
internal sealed record CloudRootModule(
    TargetKind Kind,
    string Format,
    string Path,
    string Name,
    Action<CloudDeployment> EvaluateDeployment
)
{
    /// <summary>Gets the parameter sets found for this root in the scanned files.</summary>
    public IReadOnlyList<ParameterSet> DiscoveredParameterSets { get; init; } = [];

    /// <summary>Gets the paths of the root's own files, excluding its child modules.</summary>
    public IReadOnlyList<string> SourcePaths { get; init; } = [Path];

    /// <summary>Gets the parameter files that the user specified, or null if the user did not configure this root.</summary>
    public IReadOnlyList<string>? ExplicitParameterFiles { get; init; }

    /// <summary>Returns the candidates that share the most folders with a path, preferring the least deeply nested.</summary>
    public static IEnumerable<T> FindNearest<T>(IEnumerable<T> candidates, Func<T, string> getPath, string path)
    {
        return candidates.GroupBy(candidate => GetProximity(getPath(candidate))).MaxBy(group => group.Key)
            ?? Enumerable.Empty<T>();

        (int SharedFolders, int NegatedDepth) GetProximity(string other) =>
            (
                RepositoryPath.GetAncestorFolders(other).Intersect(RepositoryPath.GetAncestorFolders(path)).Count(),
                -other.Count('/')
            );
    }

    /// <summary>
    /// Returns the path that best matches the end of a URL or relative path, or null if there is no single match.
    /// </summary>
    public static string? FindTemplatePath(string? url, string referencingPath, IReadOnlyCollection<string> paths)
    {
        if (
            RepositoryPath.Resolve(RepositoryPath.GetFolder(referencingPath), url ?? "") is { } resolved
            && paths.Contains(resolved)
        )
        {
            return resolved;
        }

        var reversedUrlSegments = (url ?? "").Split('?')[0].Split('/').Reverse().ToArray();
        var bestMatches = paths
            .Where(path => !IsInSiblingFolder(path))
            .GroupBy(path =>
                PairSegmentsFromEnd(path).TakeWhile(p => p.First.Equals(p.Second, StringComparison.OrdinalIgnoreCase)).Count()
            )
            .MaxBy(group => group.Key);
        if (bestMatches is not { Key: > 0 })
        {
            return null;
        }

        return
            FindNearest(bestMatches.Where(path => path != referencingPath), path => path, referencingPath).ToList() is [var only]
            ? only
            : null;

        IEnumerable<(string First, string Second)> PairSegmentsFromEnd(string path) =>
            path.Split('/').Reverse().Zip(reversedUrlSegments);

        // For example, services/orders/stack.yaml must not match services/billing/stack.yaml.
        bool IsInSiblingFolder(string path) =>
            PairSegmentsFromEnd(path).SkipWhile(p => p.First == p.Second).Any(p => p.First == p.Second);
    }
}

/// <summary>Represents a root module with one parameter set, which is what a single deploy command deploys.</summary>
internal sealed partial class CloudDeployment(
    CloudRootModule root,
    ParameterSet parameters,
    string environment,
    EvaluationContext evaluation
)
{
    /// <summary>The maximum number of instances of one resource or module.</summary>
    public const int MaxInstanceCount = 2000;

    private const int BudgetStepsPerResource = 100;

    public CloudRootModule Root => root;

    public ParameterSet Parameters => parameters;

    public EvaluationContext Evaluation => evaluation;

    /// <summary>
    /// Gets the variant name of the parameter set, or the environment name that <see cref="ResolveDefaultValue"/> used instead of
    /// a parameter's default.
    /// </summary>
    public string? Variant { get; private set; } = parameters.Variant;

    /// <summary>Gets the name of the analyzed environment.</summary>
    public string Environment => environment;

    /// <summary>Gets a value indicating whether the variant or the root's path names the analyzed environment.</summary>
    public bool NamesAnalyzedEnvironment => NamedEnvironment is { } name && EnvironmentNames.AreEquivalent(name, environment);

    public List<CloudResource> Resources { get; } = [];

    /// <summary>Gets the resources that the templates look up. Another deployment may declare them.</summary>
    public HashSet<ResourceReference> References { get; } = [];

    /// <summary>Gets the values that other deployments can import: exports by name, and Terraform state by its key.</summary>
    public Dictionary<string, Func<Value>> Exports { get; } = [];

    /// <summary>Gets or sets the outputs of the root module.</summary>
    public LazyObject? Outputs { get; set; }

    /// <summary>Returns the known parts of the texts in an output. The case of its name is ignored.</summary>
    public List<string> FindOutputTexts(string name)
    {
        var texts = new List<string>();
        foreach (var output in (Outputs?.MemberNames ?? []).Where(n => n.Equals(name, StringComparison.OrdinalIgnoreCase)))
        {
            evaluation.RunIsolated(null, () => Collect(evaluation.Budget.SpendOnTraversal(Outputs![output]!)));
        }

        return texts.FindAll(text => text.Length > 0);

        void Collect(Value value)
        {
            texts.Add(evaluation.Symbols.GetDisplayName(value.Text));
            value.Items.Concat(value.Entries.Values).ToList().ForEach(Collect);
        }
    }

    /// <summary>Gets or sets the deployments that this deployment can import from.</summary>
    public IEnumerable<CloudDeployment> ImportCandidates { get; set; } = [];

    /// <summary>Gets the deployments that this deployment has imported from.</summary>
    public HashSet<CloudDeployment> ImportedDeployments { get; } = [];

    /// <summary>Gets or sets the action that declares the resources. It runs after all exports are registered.</summary>
    public Action DeclareResources { get; set; } = () => { };

    public DeploymentInputs Inputs => field ??= new(this);

    private string? NamedEnvironment =>
        EnvironmentNames.FindEnvironmentName(Variant ?? "", environment)
        ?? EnvironmentNames.FindEnvironmentName(root.Name, environment);

    /// <summary>
    /// Returns the word that the root's files use for the environment of this deployment, or null if they do not mention it.
    /// </summary>
    /// <param name="parameterName">The input that names the environment.</param>
    /// <param name="declaration">Where the input is declared, which can be a file that the root includes.</param>
    public string? ChooseEnvironmentSpelling(string parameterName, SourcePosition? declaration = null)
    {
        if (NamedEnvironment is null && (parameters.Variant is not null || root.ExplicitParameterFiles is not null))
        {
            return null;
        }

        var word = ParameterSetSelector.FindEnvironmentSpelling(
            NamedEnvironment ?? environment,
            parameterName,
            declaration is null ? root.SourcePaths : root.SourcePaths.Union([declaration.Path]),
            evaluation.Files
        );
        Variant ??= word;
        return word;
    }

    /// <summary>
    /// Returns the value of a root input that nothing supplies. It is unknown, unless the input is the name of the environment.
    /// </summary>
    public Value ResolveMissingInput(string kind, string name, SourcePosition? at) =>
        DeploymentInputs.IsEnvironmentName(name) && ChooseEnvironmentSpelling(name, at) is { } word
            ? new(word, at)
            : evaluation.CreateMissingInput(kind, name, at);

    /// <summary>Returns the value that a pipeline gives an environment variable, or else its default.</summary>
    public Value ReadEnvironmentVariable(Value name, Value? defaultValue) =>
        Inputs.FindVariable(name.AsString)
        ?? (
            defaultValue is null
                ? ResolveMissingInput("the environment variable", name.AsString, name.At)
                : ResolveDefaultValue(name.AsString, defaultValue)
        );

    /// <summary>
    /// Returns the default value of a root parameter. If the default selects a different environment than the analyzed one and
    /// the root supports both, returns the analyzed environment instead, because a real deployment would override the default.
    /// </summary>
    public Value ResolveDefaultValue(string name, Value defaultValue)
    {
        if (parameters.HasGeneratedFile && !defaultValue.IsNull)
        {
            if (!GetEnvironmentParameterRegex().IsMatch(name))
            {
                return evaluation.Symbols.GetOrCreateUnknown(
                    $"generated file {name}",
                    $"a file that the pipeline generates may set '{name}'",
                    name
                );
            }

            if (NamesAnalyzedEnvironment && NamesOtherEnvironment(defaultValue))
            {
                return defaultValue with { Data = ChooseEnvironmentSpelling(name, defaultValue.At) ?? NamedEnvironment };
            }
        }

        var isEnvironmentChosen =
            (parameters.Variant is not null && (parameters.Paths.Count > 0 || !NamesAnalyzedEnvironment))
            || root.ExplicitParameterFiles is not null
            || EnvironmentNames.FindEnvironmentName(root.Name, environment) is not null;
        if (isEnvironmentChosen || !GetEnvironmentParameterRegex().IsMatch(name) || !NamesOtherEnvironment(defaultValue))
        {
            return defaultValue;
        }

        return ChooseEnvironmentSpelling(name, defaultValue.At) is { } word ? defaultValue with { Data = word } : defaultValue;
    }

    private bool NamesOtherEnvironment(Value value) =>
        value is { Unknown: null, Text: { } name }
        && EnvironmentNames.GetDistanceFromProduction(name) >= 0
        && !EnvironmentNames.AreEquivalent(name, environment);

    /// <summary>Merges maps of parameter values, of which a later one overrides an earlier one.</summary>
    public Value MergeInputs(Value[] layers)
    {
        Array.ForEach(layers, layer => evaluation.DeclaredSecrets?.AddAssignments(layer));
        return ValueOperations.MergeObjects(layers);
    }

    public void AddResource(CloudResource resource)
    {
        evaluation.Budget.Spend(BudgetStepsPerResource);
        Resources.Add(resource);
    }

    /// <summary>
    /// Returns the value that another deployment exports under a name, or null if there is no single best match. Unknown parts of
    /// a name match any text. The deployment with the nearest folder and the most similar name is preferred.
    /// </summary>
    public Value? ResolveImport(string name)
    {
        var matches = ImportCandidates
            .SelectMany(d => d.Exports, (d, export) => (Deployment: d, Name: export.Key, GetValue: export.Value))
            .Where(e => MatchesPattern(e.Name, name) || MatchesPattern(name, e.Name))
            .ToList();
        var candidates = matches.Exists(e => e.Name == name) ? matches.Where(e => e.Name == name) : matches;
        var rootFileName = RepositoryPath.GetFileName(root.Name);
        var nearest = CloudRootModule.FindNearest(candidates, e => e.Deployment.Root.Path, root.Path);
        var bestMatches = nearest
            .GroupBy(e => RepositoryPath.GetFileName(e.Deployment.Root.Name).AsSpan().CommonPrefixLength(rootFileName))
            .MaxBy(group => group.Key);
        if (bestMatches?.ToList() is not [var only])
        {
            return null;
        }

        ImportedDeployments.Add(only.Deployment);
        return only.GetValue();

        bool MatchesPattern(string pattern, string text) =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(
                evaluation.Symbols.ReplacePlaceholders(pattern, _ => "*"),
                text
            )
            && evaluation.Symbols.GetDisplayName(pattern) != "";
    }

    /// <summary>Returns the first document of a JSON or YAML file.</summary>
    /// <exception cref="EvaluationException">The file is not in the scanned tree, or is invalid.</exception>
    public YamlNode ReadDocument(string path) => ParseDocument(OpenFile(path));

    /// <summary>
    /// Reads a JSON parameter file and substitutes environment variables as the Azure Developer CLI does. A parameter that
    /// consists of an unset variable keeps its default value.
    /// </summary>
    public Value ReadParameterFile(string path) =>
        YamlValueConverter.Default.ToValue(ParseDocument(OpenParameterFile(path))).Copy(SubstituteVariables);

    /// <summary>Opens a parameter file. It may contain tokens; see <see cref="DeploymentInputs.ReplaceTokens"/>.</summary>
    public ManifestFile OpenParameterFile(string path) => DeploymentInputs.QuoteTokens(OpenFile(path));

    /// <summary>Parses the first document of a file. JSON may contain comments and tabs, as ARM templates do.</summary>
    public static YamlNode ParseDocument(ManifestFile file)
    {
        var isJson = !ManifestFileExtensions.IsYaml(file.Name) && file.Text.AsSpan().TrimStart() is ['{' or '[' or '/', ..];
        var yaml = isJson
            ? YamlReader.Read(file.Path, Proxies.Yarp.JsonComments.ReplaceWithSpaces(file.Text).Replace('\t', ' '))
            : file.Yaml;
        if (yaml.FirstFatalError is { } error)
        {
            throw new EvaluationException(error.Message, error.At);
        }

        return yaml.Documents.FirstOrDefault() ?? throw new EvaluationException("the file is empty", file.Start);
    }

    /// <summary>Creates the availability zone names of a region. By default, a region is assumed to have three zones.</summary>
    public static Value CreateZoneNames(Value region, int count = 3)
    {
        var regionName = region.Unknown is null ? region.Text : null;
        return Value.CreateList(Enumerable.Range('a', count).Select(letter => $"{regionName}{(char)letter}"));
    }

    [GeneratedRegex(@"\$\{(\w+)(?::?[=-]([^}]*))?\}|\$\(secretOr[^)]*\)")]
    private static partial Regex GetSubstitutionRegex();

    [GeneratedRegex("env|stage", RegexOptions.IgnoreCase)]
    private static partial Regex GetEnvironmentParameterRegex();

    public ManifestFile OpenFile(string path) =>
        evaluation.OpenFile(path) ?? throw new EvaluationException($"'{path}' is not in the scanned files");

    private string Substitute(Match reference)
    {
        var (name, fallback) = (reference.Groups[1].Value, reference.Groups[2]);
        var value = Inputs.FindVariable(name)
            ?? (
                fallback.Success
                    ? ResolveDefaultValue(name, fallback.Value)
                    : evaluation.CreateMissingInput("the environment variable", name, null)
            );
        return value.AsString;
    }

    private Value SubstituteVariables(Value scalar)
    {
        var original = scalar.Text ?? "";
        var text = GetSubstitutionRegex().Replace(original, Substitute);
        if (text == original)
        {
            return Inputs.ReplaceTokens(scalar);
        }

        if (
            evaluation.Symbols.GetSingleSymbol(text) is not null
            && Inputs.FindVariable(GetSubstitutionRegex().Match(original).Groups[1].Value) is null
        )
        {
            return Value.Null;
        }

        var substituted = scalar with { Data = YamlValueConverter.ResolvePlainScalar(text, isHelm: false) };
        return evaluation.Symbols.InferUnknownFromPlaceholders(substituted);
    }
}
