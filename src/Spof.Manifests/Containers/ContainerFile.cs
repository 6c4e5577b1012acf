namespace Spof.Manifests.Containers;

/// <summary>Represents a configuration file that a container needs but that is not in the scanned files.</summary>
/// <param name="Path">The path in the container.</param>
/// <param name="Reason">A description of what is missing, such as "ConfigMap 'edge-nginx' is missing".</param>
/// <param name="At">The location that mounts or copies the file.</param>
/// <param name="IsSecret">Whether the file comes from a Secret, which is rarely stored with the manifests.</param>
internal sealed record MissingFile(string Path, string Reason, SourcePosition At, bool IsSecret = false);
