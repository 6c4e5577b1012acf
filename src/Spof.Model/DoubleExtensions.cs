using System.Globalization;

namespace Spof.Model;

/// <summary>Converts numbers that were parsed from decimal text.</summary>
public static class DoubleExtensions
{
    /// <summary>
    /// Returns the shortest decimal that identifies the number, such as 0.07. A cast gives the exact binary value instead, which is
    /// 0.0700000000000000066….
    /// </summary>
    /// <exception cref="OverflowException">The number is not finite, or is too large for a decimal.</exception>
    public static decimal ToShortestDecimal(this double number) =>
        decimal.TryParse(
            number.ToString(CultureInfo.InvariantCulture),
            NumberStyles.Float,
            CultureInfo.InvariantCulture,
            out var result
        )
            ? result
            : throw new OverflowException($"{number} is outside the range of a decimal.");
}
