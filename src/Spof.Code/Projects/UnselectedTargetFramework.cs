namespace Spof.Code.Projects;

/// <summary>Describes the compiler inputs for a framework of a multi-targeted project that is not being analyzed.</summary>
/// <param name="Moniker">The target framework moniker as written in the project file.</param>
/// <param name="PreprocessorSymbols">The preprocessor symbols that are defined for the framework.</param>
/// <param name="Sources">The full paths of the source files that are compiled for the framework.</param>
internal sealed record UnselectedTargetFramework(
    string Moniker,
    ImmutableArray<string> PreprocessorSymbols,
    ImmutableArray<string> Sources
);
