namespace Spof.Manifests.EnvFiles;

/// <summary>Represents text in which variable references have been expanded.</summary>
/// <param name="Text">The expanded text. Unset variables remain as <c>${NAME}</c>.</param>
/// <param name="UnknownReason">The reason why part of the text is unknown, or null if it is fully known.</param>
/// <param name="VariableDefinitions">The distinct definitions of the referenced variables, in order of use.</param>
internal sealed record InterpolatedText(string Text, string? UnknownReason, ImmutableArray<Evidence> VariableDefinitions)
{
    public bool IsKnown => UnknownReason is null;

    public static InterpolatedText FromLiteral(string text) => new(text, null, []);
}
