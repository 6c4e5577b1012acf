using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Architecture;

/// <summary>
/// Library knowledge that several files need belongs in the library's model. These tests count the C# files that quote a client,
/// service, entry point or exception of a model. <c>RepeatedLibraryNames.txt</c> lists the repetitions that predate the models,
/// and must only shrink.
/// </summary>
public sealed partial class LibraryKnowledgeTests
{
    private static readonly string[] NameProperties =
    [
        "constructor",
        "services",
        "derivedClients",
        "healthChecks",
        "exceptions",
        "baseType",
        "attribute",
        "dispatchers",
        "handlers",
        "notificationHandlers",
        "behaviors",
    ];

    [Fact]
    public void No_name_of_a_library_is_quoted_in_more_files_than_before()
    {
        var allowed = File.ReadLines(Checkout.GetPath("tests", "Spof.Tests", "Tool", "Architecture", "RepeatedLibraryNames.txt"))
            .Select(line => line.Split(' '))
            .ToDictionary(words => words[0], words => int.Parse(words[1], CultureInfo.InvariantCulture));
        var models = ListFiles("SpofAnalyzers/Models", "*.json").Select(File.ReadAllText);
        var sources = ListFiles("SpofAnalyzers", "*.cs").Concat(ListFiles("Spof.Code", "*.cs")).Select(File.ReadAllText);

        var repeated = CountRepetitions(models, sources);

        var added = repeated
            .Where(name => name.Value > allowed.GetValueOrDefault(name.Key))
            .Select(name => $"{name.Key} {name.Value}");
        Assert.True(!added.Any(), "Read these names from LibraryModels instead of quoting them:\n" + string.Join('\n', added));
    }

    [Theory]
    [InlineData("""Is("ShopClient")""", true)]
    [InlineData("""Is("Shop.ShopClient")""", true)]
    [InlineData("""Is("AddShop")""", true)]
    [InlineData("""Report("Call AddShop first.")""", false)]
    [InlineData("""Is("IServiceCollection")""", false)]
    [InlineData("""Is("Connect")""", false)]
    [InlineData("""Is("System.TimeoutException")""", false)]
    public void A_name_counts_if_it_identifies_the_library_and_two_files_quote_it(string source, bool isCounted)
    {
        const string Model = """
            { "libraries": [{
              "packages": ["Shop"],
              "clients": [{ "constructor": "Shop.ShopClient" }, { "method": { "type": "IServiceCollection", "name": ["AddShop", "Connect"] } }],
              "exceptions": ["System.TimeoutException"]
            }] }
            """;

        Assert.Equal(isCounted, CountRepetitions([Model], [source, source]).Count == 1);
        Assert.Empty(CountRepetitions([Model], [source + source]));
    }

    private static IEnumerable<string> ListFiles(string folder, string pattern) =>
        Directory
            .EnumerateFiles(Checkout.GetPath("src", folder), pattern, SearchOption.AllDirectories)
            .Where(path =>
                !path.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}", StringComparison.Ordinal)
            );

    /// <summary>Returns the number of files for each name that at least two files quote.</summary>
    private static SortedDictionary<string, int> CountRepetitions(IEnumerable<string> models, IEnumerable<string> sources)
    {
        // Names of the framework, and names that are a single word, do not identify a library.
        var names = models
            .SelectMany(model => JsonNode.Parse(model)!["libraries"]!.AsArray())
            .Where(library => library!["packages"] is not null)
            .SelectMany(library => ListNames(library, isName: false))
            .Where(name => !name.StartsWith("System.", StringComparison.Ordinal))
            .Select(name => name.Split('.')[^1])
            .Where(name => name.Count(char.IsUpper) > 1)
            .ToHashSet();
        var counts = sources
            .SelectMany(source => GetQuotedNameRegex().Matches(source).Select(match => match.Groups[1].Value).Distinct())
            .Where(names.Contains)
            .CountBy(name => name)
            .Where(name => name.Value > 1);
        return new(counts.ToDictionary(), StringComparer.Ordinal);
    }

    private static IEnumerable<string> ListNames(JsonNode? node, bool isName) =>
        node switch
        {
            JsonArray items => items.SelectMany(item => ListNames(item, isName)),
            JsonObject group when isName => ListNames(group["name"], isName),
            JsonObject model => model
                .Where(property => property.Key != "addressSetters")
                .SelectMany(property =>
                    ListNames(property.Value, property.Key is "method" or "staticMethod" || NameProperties.Contains(property.Key))
                ),
            JsonValue value when isName => [value.GetValue<string>()],
            _ => [],
        };

    [GeneratedRegex("""["](?:\w+\.)*(\w+)(?:`\d)?["]""")]
    private static partial Regex GetQuotedNameRegex();
}
