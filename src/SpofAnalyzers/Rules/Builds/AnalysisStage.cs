using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Specifies when a build runs the code rules for a project.</summary>
internal enum AnalysisStage
{
    /// <summary>The analyzers run them, because no other project affects the findings.</summary>
    InCompiler,

    /// <summary><see cref="BuildAnalysis"/> runs them, for this project or for its hosts.</summary>
    AfterCompiler,
}

/// <summary>Reads the <see cref="AnalysisStage"/> from the additional file that the package's targets write.</summary>
internal static class AnalysisStages
{
    public const string FileName = "spof.stage";

    /// <summary>Returns null in an editor and in <c>dotnet format</c>.</summary>
    public static AnalysisStage? Read(AnalyzerOptions options, CancellationToken cancellationToken)
    {
        var file = options.AdditionalFiles.FirstOrDefault(file => file.Path.EndsWith(FileName, StringComparison.Ordinal));
        return Enum.TryParse<AnalysisStage>(file?.GetText(cancellationToken)?.ToString(), out var stage) ? stage : null;
    }
}
