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
    private static readonly string[] WordDelimiters = ["\"", "'", "=", ":", ",", "[", "]", "- "];
    private static readonly string[] RegionDirectionWords = ["north", "east", "south", "west", "central"];

    private readonly ILookup<CloudRootModule, ParameterSet> _pipelineSetsByRoot = PipelineParameterReader.ReadParameterSets(
        roots,
        scanContext
    );

    /// <summary>Returns the parameter sets of a root and whether each one is analyzed.</summary>
    public IEnumerable<(ParameterSet Set, bool IsJudged)> GetParameterSets(CloudRootModule root)
    {
        var filesByVariant = GroupFilesByVariant(root);
        var variantSets = GetVariantNames(root, filesByVariant).ConvertAll(name => CombineSets(root, name, filesByVariant));
        var selectedSets = SelectSets(root, variantSets, filesByVariant);
        var analyzedSets = root.ExplicitParameterFiles is { } paths
            ? [CreateExplicitSet(root, paths, variantSets, selectedSets)]
            : selectedSets;
        var otherSets = variantSets.ExceptBy(analyzedSets.Select(set => set.Variant), set => set.Variant);
        return analyzedSets
            .Select(set => (WithUserAssignments(root, set), !BelongsToOtherEnvironment(root)))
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
            line.Contains(parameterName, StringComparison.Ordinal)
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
        var pipelineVariants = _pipelineSetsByRoot[root]
            .Select(set => set.Variant)
            .OfType<string>()
            .Distinct()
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
        var baseFiles = variant is not null && HasLayeredFiles(root) ? filesByVariant[""] : [];
        List<ParameterSet> parts =
        [
            .. baseFiles,
            .. filesByVariant[variant ?? ""],
            .. _pipelineSetsByRoot[root].Where(AppliesToVariant),
        ];
        return new(variant, [.. parts.SelectMany(set => set.Paths)])
        {
            Assignments = [.. parts.SelectMany(set => set.Assignments)],
        };

        bool AppliesToVariant(ParameterSet command)
        {
            if (command.Variant is null)
            {
                return true;
            }

            if (!IsVariantOfEnvironment(command.Variant, variant))
            {
                return false;
            }

            // A command that names a file applies only to the variant of that file.
            return !filesByVariant.Contains(variant!)
                || command.Paths.Count == 0
                || filesByVariant[variant!].Any(set => set.Paths.Intersect(command.Paths).Any());
        }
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
