namespace Spof.Model;

/// <summary>A code model with the files that were read to create it.</summary>
/// <param name="HashesByPath">The content hash of each file, by its path relative to the repository root.</param>
/// <param name="Model">The result of the analysis.</param>
public sealed record CachedCodeModel(ImmutableSortedDictionary<string, string> HashesByPath, CodeModel Model);
