namespace Spof.Model;

/// <summary>Represents a number that is exact, bounded or unknown.</summary>
/// <param name="Min">The inclusive lower bound; null if it is unknown.</param>
/// <param name="Max">The inclusive upper bound; null if it is unknown.</param>
/// <param name="Reason">The reason why the number is not exact; null if it is exact.</param>
public sealed record Count(int? Min, int? Max, string? Reason = null)
{
    /// <summary>True when both bounds are known and equal.</summary>
    public bool IsExact => Min is not null && Min == Max;

    /// <summary>True if neither bound is known.</summary>
    public bool IsUnknown => Min is null && Max is null;

    public static Count FromExact(int value) => new(value, value);

    public static Count FromRange(int min, int? max, string reason) => new(min, max, reason);

    public static Count CreateUnknown(string reason) => new(null, null, reason);

    public override string ToString() =>
        (Min, Max) switch
        {
            (null, null) => "unknown",
            var (min, max) when min == max => $"{min}",
            (null, var max) => $"up to {max}",
            (var min, null) => $"at least {min}",
            var (min, max) => $"{min} to {max}",
        };
}
