namespace Spof.Model;

/// <summary>
/// Limits values that are composed of other values. Each value can include another one twice, so a few lines could otherwise
/// exhaust the memory.
/// </summary>
public static class ComposedValueLimits
{
    /// <summary>The maximum length of a composed value, in characters.</summary>
    public const int MaxLength = 64 * 1024;

    /// <summary>The reason that is reported when a longer value is treated as unknown.</summary>
    public static readonly string TooLongReason = $"the value is longer than {MaxLength} characters";
}
