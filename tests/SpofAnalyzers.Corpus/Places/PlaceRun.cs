using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus.Places;

/// <summary>All places, and what the rules say about one.</summary>
internal static class PlaceRun
{
    private static readonly string Folder = Checkout.Folder("tests", "SpofAnalyzers.Corpus", "Places");

    public static IReadOnlyList<PublicPlace> All { get; } =
    [.. Directory.GetFiles(Path.Join(Folder, "Programs"), "*.cs").Order(StringComparer.Ordinal).SelectMany(PublicPlace.Read)];

    /// <summary>What every rule says; of it only warnings are alarms.</summary>
    public static async Task<IReadOnlyList<Diagnostic>> RunAsync(PublicPlace place)
    {
        var test = new RuleTest
        {
            Analyzer = AllRules.Analyzers[0],
            Others = [.. AllRules.Analyzers.Skip(1)],
            AdditionalFiles = place.Settings,
            Libraries = place.Shared.Contains("Hangfire", StringComparison.Ordinal)
                ? [("Hangfire.Core", File.ReadAllText(Path.Join(Folder, "Libraries", "Hangfire.Core.cs")))]
                : [],
        };
        return await test.RunAsync(place.Source, place.Shared);
    }
}
