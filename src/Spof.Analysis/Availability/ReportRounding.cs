using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>Rounds reported numbers to six significant digits. Further digits differ between machines.</summary>
internal static class ReportRounding
{
    public static double RoundToSixDigits(double value) =>
        double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
}
