using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>The <c>.editorconfig</c> and <c>.globalconfig</c> files of a project.</summary>
/// <param name="Settings">The settings of the files that could be read.</param>
/// <param name="Gaps">The gaps for the files that could not be read.</param>
internal sealed record ProjectAnalyzerConfig(AnalyzerSettings Settings, ImmutableArray<Gap> Gaps)
{
    /// <summary>The paths and texts that determine the settings, for cache keys.</summary>
    public ImmutableArray<string> Inputs { get; init; } = [];
}
