namespace Spof.Model;

/// <summary>
/// Limits the length of values that are built by substituting other values, such as variables. If each variable includes the
/// previous one twice, the length doubles with every line, so a short file could otherwise exhaust the memory.
/// </summary>
public static class ComposedValueLimits
{
    /// <summary>The maximum length of a composed value, in characters.</summary>
    public const int MaxLength = 64 * 1024;

    /// <summary>The reason that is reported when a longer value is treated as unknown.</summary>
    public static readonly string TooLongReason = $"the value is longer than {MaxLength} characters";
}
