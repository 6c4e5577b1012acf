using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Finds a program by the end of its name, which is what images and resources are usually named after. For example,
/// <c>mooring-webapi</c> names <c>Town.Harbour.Mooring.WebApi</c>.
/// </summary>
internal sealed class ProgramNames(IEnumerable<CodeProject> programs)
{
    private const int MaxWords = 12;

    /// <summary>The words that naming conventions add for the type of a resource.</summary>
    private static readonly string[] ResourceWords =
    [
        "aca",
        "app",
        "as",
        "ca",
        "container",
        "deployment",
        "ecs",
        "fa",
        "fn",
        "func",
        "image",
        "lambda",
        "wa",
        "webapp",
    ];

    /// <summary>The words that say what kind of program it is, but not which.</summary>
    private static readonly string[] RoleWords =
    [
        "api",
        "app",
        "backend",
        "function",
        "functions",
        "host",
        "job",
        "jobs",
        "server",
        "service",
        "svc",
        "ui",
        "web",
        "webapi",
        "webapp",
        "worker",
    ];

    private static readonly string[] ServerWords =
    [
        "api",
        "webapi",
        "service",
        "svc",
        "server",
        "host",
        "app",
        "backend",
        "web",
        "webapp",
    ];

    private readonly ILookup<string, CodeProject> _byEnding = IndexByEnding([.. programs]);

    /// <summary>Returns the programs that a name fits best.</summary>
    /// <param name="name">The name of an image or workload.</param>
    /// <param name="sharedWords">The words that name the whole system instead of one of its programs.</param>
    public IEnumerable<CodeProject> Find(string name, IReadOnlySet<string> sharedWords)
    {
        var words = SplitIntoWords(name);
        if (words.Length > MaxWords || WorkloadTraits.IsTestDouble(name))
        {
            return [];
        }

        var matches =
            from length in Enumerable.Range(1, words.Length)
            from start in Enumerable.Range(0, words.Length - length + 1)
            let ending = string.Concat(words[start..(start + length)])
            from program in _byEnding[ending]
            let isGeneric = RoleWords.Contains(ending)
            where words[(start + length)..].All(word => IsSuffix(word, program) || (!isGeneric && ServerWords.Contains(word)))
            where !isGeneric || words[..start].All(word => IsPrefix(word, program))
            let ownName = NameNormalizer.Normalize(program.AssemblyName)
            group program by (words.Where(ownName.Contains).Sum(word => word.Length), -program.AssemblyName.Count('.'));
        return matches.MaxBy(match => match.Key)?.DistinctBy(program => program.Path) ?? [];

        bool IsPrefix(string word, CodeProject program) => IsFiller(word) || SplitIntoWords(program.AssemblyName).Contains(word);

        // Two letters are a region or an audience, unless they are a role.
        bool IsSuffix(string word, CodeProject program) =>
            IsPrefix(word, program) || (word.Length <= 2 && word is not ("ui" or "db" or "fe"));

        bool IsFiller(string word) =>
            sharedWords.Contains(word)
            || ResourceWords.Contains(word)
            || word.All(char.IsDigit)
            || EnvironmentNames.GetDistanceFromProduction(word) >= 0;
    }

    /// <summary>Returns false for a name such as <c>web_app</c>, which could be that of any program.</summary>
    public static bool IsDistinctive(string name) => SplitIntoWords(name).Except(RoleWords).Except(ResourceWords).Any();

    public static string[] SplitIntoWords(string name) => [.. NameTokenizer.SplitIntoWords(name)];

    private static ILookup<string, CodeProject> IndexByEnding(CodeProject[] programs)
    {
        // A segment that most programs share names the product, and so fits every one of them.
        HashSet<string> productNames =
        [
            .. from segment in programs.SelectMany(p => p.AssemblyName.Split('.').Distinct()).CountBy(segment => segment)
            where segment.Value > 1 && segment.Value * 2 > programs.Length
            select NameNormalizer.TrimServiceSuffixes(segment.Key),
        ];
        return programs
            .SelectMany(p => GetEndings(p.AssemblyName, productNames), (program, ending) => (Ending: ending, Program: program))
            .ToLookup(pair => pair.Ending, pair => pair.Program, StringComparer.Ordinal);
    }

    /// <summary>Returns the last segments of a name, also without its role: <c>Shop.Tax.Api</c> gives <c>taxapi</c> and <c>tax</c>.</summary>
    private static IEnumerable<string> GetEndings(string assemblyName, HashSet<string> productNames)
    {
        var segments = assemblyName.Split('.');
        var endings = segments.Select((_, start) => NameNormalizer.Normalize(string.Concat(segments[start..]))).ToList();
        var withoutRole = endings.Skip(1).Except(RoleWords).Select(NameNormalizer.TrimServiceSuffixes).Except(productNames);
        return endings.Concat(withoutRole).Concat(endings[^1] == "webapi" ? ["api"] : []).Distinct();
    }
}
