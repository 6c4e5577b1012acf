using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus.PublicExamples;

/// <summary>Provides all examples from public code and runs the rules on them.</summary>
internal static class PublicExampleRunner
{
    private static readonly string Folder = Checkout.GetPath("tests", "Spof.Tests", "Corpus", "PublicExamples");

    public static IReadOnlyList<PublicCodeExample> All { get; } =
    [
        .. Directory
            .GetFiles(Path.Join(Folder, "Programs"), "*.cs")
            .Order(StringComparer.Ordinal)
            .SelectMany(PublicCodeExample.Read),
    ];

    /// <summary>Returns the diagnostics of all rules. Only warnings count as alarms.</summary>
    public static async Task<IReadOnlyList<Diagnostic>> RunAsync(PublicCodeExample place)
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
