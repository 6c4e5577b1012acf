using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Determines the parameter sets of each root from parameter files, scripts, pipelines and user input, and selects the sets to
/// analyze.
/// </summary>
internal sealed class ParameterSetSelector(IReadOnlyList<CloudRootModule> roots, ManifestScanContext scanContext)
{
    private static readonly string[] SharedFileKeywords =
    [
        "common",
        "global",
        "shared",
        "base",
        "default",
        "defaults",
        "secret",
        "secrets",
        "backend",
    ];
    private static readonly string[] WordDelimiters = ["\"", "'", "=", ":", ",", "[", "]", "{", "- "];
    private static readonly string[] RegionDirectionWords = ["north", "east", "south", "west", "central"];

    private readonly ILookup<CloudRootModule, ParameterSet> _pipelineSetsByRoot = new PipelineParameterReader(
        roots,
        scanContext
    ).ReadParameterSets();

    /// <summary>Returns the parameter sets of a root and whether each one is analyzed.</summary>
    public IEnumerable<(ParameterSet Set, bool IsAnalyzed)> GetParameterSets(CloudRootModule root)
    {
        var filesByVariant = GroupFilesByVariant(root);
        var variantSets = GetVariantNames(root, filesByVariant).ConvertAll(name => CombineSets(root, name, filesByVariant));
        var selectedSets = SelectSets(root, variantSets, filesByVariant);
        var analyzedSets = root.ExplicitParameterFiles is { } paths
            ? [CreateExplicitSet(root, paths, variantSets, selectedSets)]
            : selectedSets;
        var otherSets = variantSets.ExceptBy(analyzedSets.Select(set => set.Variant), set => set.Variant);
        return analyzedSets
            .Select(set =>
                (
                    WithUserAssignments(root, set),
                    !BelongsToOtherEnvironment(root) && !IsTestRigBesideProduct(root) && !IsDeployedOnlyElsewhere(root)
                )
            )
            .Concat(otherSets.Select(set => (set, false)));
    }

    /// <summary>
    /// Returns the word that files use for an environment, such as "prod" for production, or null if they do not mention it.
    /// Lines that mention the parameter or its allowed values are searched first.
    /// </summary>
    public static string? FindEnvironmentSpelling(
        string environment,
        string parameterName,
        IEnumerable<string> paths,
        ScannedFiles files
    )
    {
        var lines = paths.SelectMany(path => (files.Open(path)?.Text ?? "").Split('\n')).Where(line => !IsComment(line));
        return lines
            .OrderByDescending(MentionsParameter)
            .SelectMany(line => line.Split(WordDelimiters, StringSplitOptions.TrimEntries))
            .FirstOrDefault(word => EnvironmentNames.AreEquivalent(word, environment));

        static bool IsComment(string line) => line.TrimStart() is ['#' or '/', ..];

        bool MentionsParameter(string line) =>
            line.Contains(parameterName, StringComparison.OrdinalIgnoreCase)
            || line.Contains("allowed", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns whether files without a variant also apply to every variant, as they do in Terraform.</summary>
    private static bool HasLayeredFiles(CloudRootModule root) => root.Kind == TargetKind.Terraform;

    /// <summary>Groups a root's parameter files by variant, ignoring samples. The default files have an empty key.</summary>
    private static ILookup<string, ParameterSet> GroupFilesByVariant(CloudRootModule root)
    {
        var ignoredWords = HasLayeredFiles(root) ? SharedFileKeywords : [];
        return root
            .DiscoveredParameterSets.Where(set => set.Variant?.Split('-').Any(word => word is "example" or "sample") != true)
            .ToLookup(set => string.Join('-', (set.Variant?.Split('-') ?? []).Except(ignoredWords)));
    }

    /// <summary>Returns the variants that have files, followed by the environments that only pipelines mention.</summary>
    private List<string> GetVariantNames(CloudRootModule root, ILookup<string, ParameterSet> filesByVariant)
    {
        var fileVariants = filesByVariant.Select(group => group.Key).Where(name => name != "").ToList();

        // A command without a file may still pass one that it names by a variable, such as that of a region.
        var hasNeutralFiles = fileVariants.Exists(name => GetEnvironmentDistance(name) is null);
        var pipelineVariants = _pipelineSetsByRoot[root]
            .Where(set =>
                set.Paths.Count > 0 || (!hasNeutralFiles && (set.Assignments.Count > 0 || IsForAnalyzedEnvironment(set)))
            )
            .Select(set => set.Variant)
            .OfType<string>()
            .DistinctBy(GetEnvironmentDistance)
            .Where(name => !fileVariants.Exists(other => IsVariantOfEnvironment(name, other)));
        return [.. fileVariants, .. pipelineVariants];
    }

    /// <summary>
    /// Selects the sets of the analyzed environment; otherwise, all sets that name no environment, such as <c>eu</c> and
    /// <c>us</c>; otherwise, the default set.
    /// </summary>
    private List<ParameterSet> SelectSets(
        CloudRootModule root,
        List<ParameterSet> variantSets,
        ILookup<string, ParameterSet> filesByVariant
    )
    {
        var environmentSets = variantSets.FindAll(set => GetEnvironmentDistance(set.Variant!) < 0);
        if (environmentSets.Count > 0)
        {
            return environmentSets;
        }

        if (HasLayeredFiles(root) || !filesByVariant.Contains(""))
        {
            var neutralSets = variantSets.FindAll(set => GetEnvironmentDistance(set.Variant!) is null);
            if (neutralSets.Count > 0)
            {
                return neutralSets;
            }
        }

        return [CombineSets(root, null, filesByVariant)];
    }

    /// <summary>Combines the files and pipeline parameters of a variant, or the default ones if the variant is null.</summary>
    private ParameterSet CombineSets(CloudRootModule root, string? variant, ILookup<string, ParameterSet> filesByVariant)
    {
        var commands = FindCommands(root, variant, filesByVariant);
        var ownFiles = filesByVariant[variant ?? ""]
            .SelectMany(set => set.Paths)
            .Concat(commands.Where(set => set.Variant is not null).SelectMany(set => set.Paths))
            .ToList();
        var usesBaseFiles =
            variant is not null && (HasLayeredFiles(root) || (ownFiles.Count == 0 && !filesByVariant.Contains(variant)));
        var baseFiles = usesBaseFiles ? filesByVariant[""] : [];
        List<ParameterSet> parts = [.. baseFiles, .. filesByVariant[variant ?? ""], .. commands];
        return new(variant, [.. baseFiles.SelectMany(set => set.Paths).Concat(ownFiles).Reverse().Distinct().Reverse()])
        {
            Assignments = [.. parts.SelectMany(set => set.Assignments)],
            HasGeneratedFile = commands.Exists(set => set.HasGeneratedFile),
            Steps = [.. commands.SelectMany(set => set.Steps)],
            Pipelines = [.. commands.SelectMany(set => set.Pipelines).Distinct()],
            Workspace = commands.LastOrDefault(set => set is { Variant: not null, Workspace: not null })?.Workspace,
        };
    }

    /// <summary>
    /// Returns the commands that deploy a variant, or else those that name no environment. The command that runs first comes last,
    /// and so takes precedence over previews, second installations and scripts that no pipeline calls.
    /// </summary>
    private List<ParameterSet> FindCommands(CloudRootModule root, string? variant, ILookup<string, ParameterSet> filesByVariant)
    {
        var ownFiles = filesByVariant[variant ?? ""].SelectMany(set => set.Paths).ToHashSet();
        var otherFiles = filesByVariant
            .Where(group => group.Key != "")
            .SelectMany(group => group)
            .SelectMany(set => set.Paths)
            .Except(ownFiles)
            .ToHashSet();

        // A command that names the file of another variant applies only to that variant.
        var commands = _pipelineSetsByRoot[root]
            .Where(set => ownFiles.Count == 0 || ownFiles.Overlaps(set.Paths) || !otherFiles.Overlaps(set.Paths))
            .Reverse()
            .ToList();
        var environment = GetEnvironmentDistance(variant ?? "") is null ? scanContext.Environment : variant;
        var forEnvironment = commands.FindAll(set =>
            set.Variant is not null && variant is not null && IsVariantOfEnvironment(set.Variant, environment)
        );
        return forEnvironment.Count > 0
            ? forEnvironment
            : commands.FindAll(set => set.Variant is null && (ownFiles.Overlaps(set.Paths) || !otherFiles.Overlaps(set.Paths)));
    }

    private bool IsForAnalyzedEnvironment(ParameterSet set) => GetEnvironmentDistance(set.Variant ?? "") < 0;

    /// <summary>Returns whether pipelines deploy a root only to other environments, and another root to the analyzed one.</summary>
    private bool IsDeployedOnlyElsewhere(CloudRootModule root)
    {
        var commands = _pipelineSetsByRoot[root].Where(set => set.Pipelines.Count > 0 && !set.Steps[0].Job.IsManual).ToList();
        var isMeantForIt =
            root.ExplicitParameterFiles is not null
            || root.DiscoveredParameterSets.Any(IsForAnalyzedEnvironment)
            || GetEnvironmentDistance(GetKebabCaseName(root)) < 0;
        return !isMeantForIt
            && commands.Count > 0
            && commands.TrueForAll(set => GetEnvironmentDistance(set.Variant ?? "") >= 0)
            && _pipelineSetsByRoot.Any(sets => sets.Key != root && sets.Any(IsForAnalyzedEnvironment));
    }

    /// <summary>Creates the set for the files that the user specified.</summary>
    private ParameterSet CreateExplicitSet(
        CloudRootModule root,
        IReadOnlyList<string> paths,
        List<ParameterSet> variantSets,
        List<ParameterSet> selectedSets
    )
    {
        var variant = paths is [.., var last] ? ParameterSet.FromFile(last, root.Name).Variant : null;
        var sameEnvironment = EnvironmentNames.FindEnvironmentName(variant ?? "", scanContext.Environment) is { } environment
            ? variantSets.FindAll(set => IsVariantOfEnvironment(environment, set.Variant))
            : [];
        var alternatives = sameEnvironment.Count > 0 ? sameEnvironment : selectedSets.Union(variantSets);
        return new(variant, paths) { Alternatives = [.. alternatives.Select(set => WithUserAssignments(root, set))] };
    }

    private ParameterSet WithUserAssignments(CloudRootModule root, ParameterSet set)
    {
        var inputs =
            root.Kind == TargetKind.Terraform
                ? scanContext.ConfiguredDeployments.Variables
                : scanContext.ConfiguredDeployments.Parameters;
        var assignments = inputs.Where(text => text.Contains('=')).Select(text => (Value)text);
        return set with { Assignments = [.. set.Assignments, .. assignments] };
    }

    private bool IsVariantOfEnvironment(string environment, string? variant) =>
        EnvironmentNames.FindEnvironmentName(variant ?? "", scanContext.Environment) is { } name
        && EnvironmentNames.AreEquivalent(name, environment);

    /// <summary>Returns -1 if a name contains the analyzed environment, the rank of any other one, or null for none.</summary>
    private int? GetEnvironmentDistance(string name)
    {
        if (EnvironmentNames.FindEnvironmentName(name, scanContext.Environment) is not { } environment)
        {
            return null;
        }

        return EnvironmentNames.AreEquivalent(environment, scanContext.Environment)
            ? -1
            : EnvironmentNames.GetDistanceFromProduction(environment);
    }

    /// <summary>
    /// Returns whether another root matches the analyzed environment better. A name such as <c>dev-portal</c> denotes an
    /// environment only if another root is also named <c>portal</c>.
    /// </summary>
    private bool BelongsToOtherEnvironment(CloudRootModule root)
    {
        if (root.ExplicitParameterFiles is not null || GetEnvironmentDistance(GetKebabCaseName(root)) is not { } distance)
        {
            return false;
        }

        var hasEnvironmentFolder = root.Name.Split('/').Any(segment => EnvironmentNames.GetDistanceFromProduction(segment) >= 0);
        return roots.Any(other =>
            GetEnvironmentDistance(GetKebabCaseName(other)) < distance
            && (hasEnvironmentFolder || GetBaseName(root) == GetBaseName(other))
        );
    }

    private bool IsTestRigBesideProduct(CloudRootModule root) =>
        root.ExplicitParameterFiles is null && IsTestRig(root) && !roots.All(IsTestRig);

    private static bool IsTestRig(CloudRootModule root) =>
        Array.Exists(NonProductNames.TestRigWords, word => EnvironmentNames.ContainsWholeWords(GetKebabCaseName(root), word));

    private static string GetKebabCaseName(CloudRootModule root) =>
        string.Join('/', root.Name.Split('/').Select(System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName));

    /// <summary>Returns a root's name without environments and region words, which are short or contain a direction.</summary>
    private static string GetBaseName(CloudRootModule root)
    {
        var words = GetKebabCaseName(root)
            .Split('/', '.', '_', '-')
            .Select(word => word.TrimEnd([.. "0123456789"]))
            .Where(word => word.Length > 2 && !Array.Exists(RegionDirectionWords, word.Contains));
        return EnvironmentNames.RemoveEnvironmentWords(string.Join('-', words));
    }
}
