using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Recognizes scripts and tools, which may use the Web SDK only for its libraries and settings files.</summary>
internal static class HostlessPrograms
{
    /// <summary>Parts of the names with which a program builds a host, or prepares one that a package starts.</summary>
    private static readonly string[] HostingWords =
    [
        "WebApplication",
        "WebHost",
        "HostBuilder",
        "Host.Create",
        "Host.Run",
        "ApplicationBuilder",
        "Startup",
    ];

    /// <summary>Returns true if a program has no entry point but <c>Main</c>, and nothing suggests that it starts a host.</summary>
    public static bool IsHostless(CallGraph graph, IEnumerable<EntryPointAnalysisResult> results) =>
        graph is { IsHostStartMissing: true, IsStepLimitExceeded: false }
        && results.All(result => result.Entry.Category == EntryKind.Startup)
        && !graph.Program.Compilations[0].SyntaxTrees.Any(tree => MentionsHost(tree.ToString()));

    private static bool MentionsHost(string source) =>
        Array.Exists(HostingWords, word => source.Contains(word, StringComparison.Ordinal));
}
