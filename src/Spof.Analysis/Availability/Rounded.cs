using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>Numbers for a report: six digits, because further ones differ between machines and say nothing.</summary>
internal static class Rounded
{
    public static double RoundToShown(double value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
