using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>Rounds reported numbers to six significant digits. Further digits differ between machines.</summary>
internal static class Rounded
{
    public static double RoundToShown(double value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
