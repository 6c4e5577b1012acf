namespace Spof.Manifests.Compose;

/// <summary>Represents Compose files that are started together.</summary>
/// <param name="Folder">The folder of the first file, relative to the scanned root.</param>
/// <param name="Variant">The variant, such as "prod", or null for the files that <c>docker compose up</c> starts.</param>
/// <param name="Files">The file paths, starting with the base file.</param>
/// <param name="Document">The merged content of the files.</param>
internal sealed record ComposeGroup(string Folder, string? Variant, IReadOnlyList<string> Files, ComposeDocument Document)
{
    /// <summary>The variables that the files may use.</summary>
    public required ComposeVariables Variables { get; init; }
}
