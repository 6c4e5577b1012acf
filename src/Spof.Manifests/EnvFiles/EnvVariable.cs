namespace Spof.Manifests.EnvFiles;

/// <summary>Represents a variable set by an <c>.env</c> file, an environment entry, or a Dockerfile ARG or ENV.</summary>
/// <param name="Name">The name, in its original casing.</param>
/// <param name="Text">The value. Unknown parts remain as <c>${NAME}</c>.</param>
/// <param name="UnknownReason">The reason why the value is not fully known, or null if it is.</param>
/// <param name="At">The location that sets the variable. The evidence contains the name but not the value.</param>
internal sealed record EnvVariable(string Name, string Text, string? UnknownReason, Evidence At)
{
    public bool IsKnown => UnknownReason is null;
}
