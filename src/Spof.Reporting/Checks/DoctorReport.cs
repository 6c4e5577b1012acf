namespace Spof.Reporting;

/// <summary>The checks of a scan as a person reads them in a terminal, and as a program does.</summary>
public static class DoctorReport
{
    private const int MostDetails = 8;

    /// <param name="output">Where to.</param>
    /// <param name="checks">What was looked at.</param>
    /// <param name="isWhole">True to write all details.</param>
    public static void Write(TextWriter output, ImmutableArray<SystemCheck> checks, bool isWhole)
    {
        var width = checks.Max(c => c.Name.Length);
        foreach (var check in checks)
        {
            output.WriteLine(
                $"{Word(check.State), -5}  {SafeText.MakeSafe(check.Name).PadRight(width)}  {SafeText.MakeSafe(check.Text, 500)}"
            );
            var shown = isWhole ? check.Details.Length : MostDetails;
            foreach (var detail in check.Details.Take(shown))
            {
                output.WriteWrapped("- ", detail);
            }

            if (check.Details.Length > shown)
            {
                output.WriteWrapped("  ", $"and {check.Details.Length - shown} more: -v detailed");
            }

            if (check.Repair is { } repair)
            {
                output.WriteWrapped("fix  ", repair);
            }
        }
    }

    private static string Word(CheckState state) =>
        state switch
        {
            CheckState.Ok => "OK",
            CheckState.Warning => "WARN",
            _ => "ERROR",
        };
}
