namespace Spof.Reporting;

/// <summary>Findings in one line each: what it is, where a person would change it, and the first step of the remedy.</summary>
internal sealed class FindingLines(TextWriter output, Assessment assessment, Screen screen)
{
    private const int WidestName = 28;

    private readonly Dictionary<(string? Target, string Id), Component> _components = assessment
        .System.Targets.SelectMany(t => t.Components, (t, c) => (Key: ((string?)t.Id, c.Id), Component: c))
        .DistinctBy(c => c.Key)
        .ToDictionary(c => c.Key, c => c.Component);

    private readonly TargetNames _targets = new(assessment.System);

    /// <param name="findings">The findings, most urgent first.</param>
    /// <param name="most">How many get a line; the names of the others share one more.</param>
    public void Write(IReadOnlyList<Finding> findings, int most)
    {
        var shown = findings
            .Take(findings.Count <= most + 1 ? findings.Count : most)
            .Select(f => new Row(
                f.IsInBaseline ? FindingLevel.None : f.Level,
                Cut(Name(f), WidestName),
                What(f),
                f.Place is { } main ? SafeText.MakeSafe(main.At.ToString()) : "",
                SafeText.MakeSafe(Words.FirstStep(f.Fix, f.NodeName))
            ))
            .ToArray();
        var (name, what, step) = (Widest(r => r.Name), Widest(r => r.What), Widest(r => r.Step));

        // What it is can be looked up, and where it stands; what to do cannot be left out.
        if (2 + name + 2 + Widest(r => r.Place) + 2 + step > screen.Width)
        {
            shown = [.. shown.Select(r => r with { Place = FileOf(r.Place) })];
        }

        var place = Widest(r => r.Place);
        var showsWhat = 2 + name + 2 + what + 2 + place + 2 + step <= screen.Width;
        var room = screen.Width - (2 + name + 2 + (showsWhat ? what + 2 : 0) + place + 2);
        foreach (var row in shown)
        {
            var mark = row.Level switch
            {
                FindingLevel.Error => screen.Red("✖"),
                FindingLevel.None => screen.Faint("="),
                _ => screen.Yellow("!"),
            };
            var kind = showsWhat ? row.What.PadRight(what) + "  " : "";
            output.WriteLine(
                $"{mark} {screen.Bold(row.Name)}{new string(' ', name - row.Name.Length)}  {kind}{screen.Faint(row.Place)}{new string(' ', place - row.Place.Length)}  {Cut(row.Step, Math.Max(room, 24))}".TrimEnd()
            );
        }

        if (shown.Length < findings.Count)
        {
            string[] rest =
            [
                .. findings
                    .Skip(shown.Length)
                    .GroupBy(Name, StringComparer.Ordinal)
                    .Select(g => g.Count() == 1 ? g.Key : $"{g.Key} ({g.Count()})"),
            ];
            var head = $"{findings.Count - shown.Length} more";
            var lines = Enumerable
                .Range(1, Math.Min(rest.Length, screen.Width / 2))
                .Reverse()
                .Select(most => $"{head}: {Words.List(rest, most)}");
            output.WriteLine($"{screen.Yellow("!")} {lines.FirstOrDefault(l => 2 + l.Length <= screen.Width) ?? head}");
        }

        int Widest(Func<Row, string> column) => shown.Max(r => column(r).Length);
    }

    private static string FileOf(string place) => place.LastIndexOf('/') is > 1 and var slash ? "…" + place[slash..] : place;

    private string Name(Finding finding) =>
        SafeText.MakeSafe(finding.NodeName)
        + (_targets.AreSeveral && finding.TargetId is { } target ? " in " + _targets.NameOfTarget(target) : "");

    private string What(Finding finding) =>
        _components.GetValueOrDefault((finding.TargetId, finding.NodeId)) is { } component ? Words.Describe(component)
        : finding.Class is { } failureClass ? Words.Describe(failureClass)
        : finding.RuleId;

    private sealed record Row(FindingLevel Level, string Name, string What, string Place, string Step);

    /// <summary>Cut between two words where there is one to cut between.</summary>
    private static string Cut(string text, int width)
    {
        if (text.Length <= width)
        {
            return text;
        }

        var space = text.LastIndexOf(' ', width - 2);
        return (space > width / 2 ? text[..space] : text[..(width - 1)]) + "…";
    }
}
