using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>With which parameters each root is deployed, by files, by commands of scripts and pipelines and by the user, and which of these deployments are judged.</summary>
internal sealed class ParameterChoice(IReadOnlyList<CloudRoot> roots, ManifestReading reading)
{
    private static readonly string[] SharedWords =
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
    private static readonly string[] Delimiters = ["\"", "'", "=", ":", ",", "[", "]", "- "];
    private static readonly string[] Directions = ["north", "east", "south", "west", "central"];

    private readonly ILookup<CloudRoot, ParameterSet> _commands = PipelineParameters.Find(roots, reading);

    /// <summary>
    /// Judged are the sets of the environment that is asked about; else, where there are only such as <c>eu</c> and <c>us</c>, each; else the default. In Terraform, files
    /// without an environment lie below all others.
    /// </summary>
    public IEnumerable<(ParameterSet Set, bool IsJudged)> SetsOf(CloudRoot root)
    {
        var isLayered = root.Kind == TargetKind.Terraform;
        var found = root
            .Parameters.Where(s => s.Variant?.Split('-').Any(word => word is "example" or "sample") != true)
            .ToLookup(s => string.Join('-', (s.Variant?.Split('-') ?? []).Except(isLayered ? SharedWords : [])));
        var names = found.Select(same => same.Key).Where(name => name != "").ToList();
        names.AddRange([
            .. _commands[root]
                .Select(c => c.Variant)
                .OfType<string>()
                .Distinct()
                .Where(name => !names.Exists(other => IsFor(name, other))),
        ]);
        var named = names.ConvertAll(name => Combine(name, [.. found[""].Where(_ => isLayered), .. found[name]]));
        var chosen =
            named.FindAll(s => DistanceOf(s.Variant!) < 0) is [_, ..] meant ? meant
            : (isLayered || !found.Contains("")) && named.FindAll(s => DistanceOf(s.Variant!) is null) is [_, ..] plain ? plain
            : [Combine(null, [.. found[""]])];
        var given = (isLayered ? reading.Stated.Variables : reading.Stated.Parameters)
            .Where(text => text.Contains('='))
            .Select(text => (Value)text);
        var judged = root.Stated is { } stated ? [OfStated(stated)] : chosen;
        return judged
            .Select(set => (WithGiven(set), !IsOfOtherEnvironment(root)))
            .Concat(named.ExceptBy(judged.Select(set => set.Variant), set => set.Variant).Select(set => (set, false)));

        ParameterSet WithGiven(ParameterSet set) => set with { Assignments = [.. set.Assignments, .. given] };

        ParameterSet OfStated(IReadOnlyList<string> paths)
        {
            var variant = paths is [.., var last] ? ParameterSet.OfFile(last, root.Name).Variant : null;
            var alike = EnvironmentNames.NameIn(variant ?? "", reading.Environment) is { } environment
                ? named.FindAll(set => IsFor(environment, set.Variant))
                : [];
            return new(variant, paths) { Alternatives = [.. (alike.Count > 0 ? alike : chosen.Union(named)).Select(WithGiven)] };
        }

        ParameterSet Combine(string? name, ParameterSet[] own)
        {
            // A command that names a file is about the variant of that file alone.
            var parts = own.Concat(
                    _commands[root]
                        .Where(c =>
                            c.Variant is null
                            || (
                                IsFor(c.Variant, name)
                                && (
                                    !found.Contains(name!)
                                    || c.Paths.Count == 0
                                    || found[name!].Any(s => s.Paths.Intersect(c.Paths).Any())
                                )
                            )
                        )
                )
                .ToList();
            return new(name, [.. parts.SelectMany(s => s.Paths)]) { Assignments = [.. parts.SelectMany(s => s.Assignments)] };
        }
    }

    /// <summary>What some files call an environment, by preference in a line about one input; null where they do not name it.</summary>
    public static string? WordFor(string environment, string input, IEnumerable<string> paths, FileSet files) =>
        paths
            .SelectMany(path => (files.Open(path)?.Text ?? "").Split('\n'))
            .Where(line => line.TrimStart() is not ['#' or '/', ..])
            .OrderBy(line =>
                !line.Contains(input, StringComparison.Ordinal) && !line.Contains("allowed", StringComparison.OrdinalIgnoreCase)
            )
            .SelectMany(line => line.Split(Delimiters, StringSplitOptions.TrimEntries))
            .FirstOrDefault(word => EnvironmentNames.AreSame(word, environment));

    private bool IsFor(string environment, string? variant) =>
        EnvironmentNames.NameIn(variant ?? "", reading.Environment) is { } own && EnvironmentNames.AreSame(own, environment);

    /// <summary>How far the environment in a name is from that which is asked about: negative for the same, null where it names none.</summary>
    private int? DistanceOf(string name) =>
        EnvironmentNames.NameIn(name, reading.Environment) is not { } own ? null
        : EnvironmentNames.AreSame(own, reading.Environment) ? -1
        : EnvironmentNames.RankOf(own);

    /// <summary><c>dev-portal</c> is no environment, unless there is another portal.</summary>
    private bool IsOfOtherEnvironment(CloudRoot root) =>
        root.Stated is null
        && DistanceOf(Words(root)) is { } own
        && roots.Any(other =>
            DistanceOf(Words(other)) < own
            && (root.Name.Split('/').Any(step => EnvironmentNames.RankOf(step) >= 0) || Stem(root) == Stem(other))
        );

    private static string Words(CloudRoot root) =>
        string.Join('/', root.Name.Split('/').Select(System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName));

    /// <summary>Its name without environments and without the words of regions, which are short or hold a direction.</summary>
    private static string Stem(CloudRoot root) =>
        EnvironmentNames.Bare(
            string.Join(
                '-',
                Words(root)
                    .Split('/', '.', '_', '-')
                    .Select(word => word.TrimEnd([.. "0123456789"]))
                    .Where(word => word.Length > 2 && !Array.Exists(Directions, word.Contains))
            )
        );
}
