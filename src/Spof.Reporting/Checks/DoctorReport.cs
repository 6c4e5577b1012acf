namespace Spof.Reporting;

/// <summary>Formats the checks of <c>spof doctor</c> as terminal text.</summary>
public static class DoctorReport
{
    private const int MaxDetailsPerCheck = 8;

    /// <summary>Writes each check with its details and fix, followed by the suggested <c>spof.yml</c> entries.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="checks">The checks to write.</param>
    /// <param name="showAllDetails">True to write all details instead of the first few.</param>
    /// <param name="screen">The color support of the terminal.</param>
    public static void Write(TextWriter output, ImmutableArray<SystemCheck> checks, bool showAllDetails, TerminalStyle screen)
    {
        var width = checks.Max(c => c.Name.Length);
        foreach (var check in checks)
        {
            output.WriteLine(
                $"{FormatState(check.State, screen)}  {SafeText.MakeSafe(check.Name).PadRight(width)}  {SafeText.MakeSafe(check.Text, 500)}"
            );
            var shown = showAllDetails ? check.Details.Length : MaxDetailsPerCheck;
            foreach (var detail in check.Details.Take(shown))
            {
                output.WriteWrapped("- ", detail);
            }

            if (check.Details.Length > shown)
            {
                output.WriteWrapped("  ", $"and {check.Details.Length - shown} more (use -v detailed)");
            }

            if (check.Repair is { } repair)
            {
                output.WriteWrapped("fix  ", repair);
            }
        }

        if (SuggestedSetting.BuildYaml(checks) is { } yaml)
        {
            output.WriteLine();
            output.WriteLine(
                screen.FormatBold(
                    "Add this to spof.yml. Replace each <placeholder>, and delete the entries that you cannot fill in."
                )
            );
            output.WriteLine();
            output.Write(yaml.ReplaceLineEndings(output.NewLine));
        }
    }

    private static string FormatState(CheckState state, TerminalStyle screen) =>
        state switch
        {
            CheckState.Ok => screen.FormatGreen("OK") + "   ",
            CheckState.Warning => screen.FormatYellow("WARN") + " ",
            _ => screen.FormatRed("ERROR"),
        };
}
