namespace Spof.Reporting;

/// <summary>Lists premises with their bases, and with the entries of <c>spof.yml</c> that confirm or deny them.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="system">The scanned system. A merged system has no <c>spof.yml</c>, so no entries are listed for it.</param>
/// <param name="screen">The color support of the terminal.</param>
public sealed class PremiseReport(TextWriter output, SystemModel system, TerminalStyle screen)
{
    /// <summary>Writes an empty line, the heading and the premises; nothing if there are none.</summary>
    public void Write(string heading, IEnumerable<Premise> premises)
    {
        var lines = premises.SelectMany(Describe).ToList();
        if (lines.Count == 0)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine(screen.FormatBold(SafeText.MakeSafe(heading)));
        lines.ForEach(line => output.WriteLine("  " + SafeText.MakeSafe(line, 2000)));
    }

    private IEnumerable<string> Describe(Premise premise)
    {
        yield return $"{DisplayText.Describe(premise.Basis), -9}  {premise.Statement}  {premise.At}".TrimEnd();
        if (!system.Repositories.IsEmpty || premise.Basis == PremiseBasis.Confirmed)
        {
            yield break;
        }

        if (premise is { IsOpen: true, Confirmation: { } confirmation })
        {
            yield return $"  confirm  {confirmation}";
        }

        if (premise.Denial is { } denial)
        {
            yield return $"  deny     {denial}";
        }
    }
}
