namespace Spof.Manifests.EnvFiles;

/// <summary>Represents a parsed env file.</summary>
/// <param name="Variables">The variables in file order. A later variable overrides an earlier one with the same name.</param>
/// <param name="Gaps">The lines that could not be read.</param>
internal sealed record EnvFile(ImmutableArray<EnvVariable> Variables, ImmutableArray<Gap> Gaps);
