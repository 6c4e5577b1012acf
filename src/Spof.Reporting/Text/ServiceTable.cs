namespace Spof.Reporting;

/// <summary>Formats the name, size and dependencies of each service as a table for the terminal.</summary>
internal sealed class ServiceTable
{
    /// <summary>The maximum width of the name column. A row with a longer name is not aligned with the others.</summary>
    private const int WidestName = 32;

    private const int NarrowestText = 24;

    private readonly Screen _screen;
    private readonly NextCommands _commands;
    private readonly (string Name, Lazy<ServiceSummary> Summary)[] _rows;

    public ServiceTable(Assessment assessment, Screen screen, NextCommands commands)
    {
        _screen = screen;
        _commands = commands;
        var services = (
            from target in assessment.System.JudgedTargets
            let summaries = new ServiceSummaries(assessment, target)
            from service in summaries.Services.Index()
            select (Target: target.Id, Service: service.Item, Position: service.Index, Summaries: summaries)
        ).ToArray();
        var targets = new TargetNames(assessment.System);
        var byName = services.ToLookup(s => s.Service.Name, s => s.Target, StringComparer.Ordinal);
        var ordered = targets.AreSeveral
            ? services.OrderBy(s => s.Service.Role).ThenBy(s => s.Position)
            : services.AsEnumerable();
        _rows =
        [
            .. ordered.Select(s =>
                (
                    SafeText.MakeSafe(GetName(s.Service, s.Target)),
                    new Lazy<ServiceSummary>(() => s.Summaries.Summarize(s.Service))
                )
            ),
        ];

        string GetName(Service service, string target)
        {
            var name = byName[service.Name].Count(other => other == target) > 1 ? service.Id : service.Name;
            return byName[service.Name].Any(other => other != target) ? $"{name} in {targets.NameOfTarget(target)}" : name;
        }
    }

    public int Count => _rows.Length;

    /// <summary>Returns at most <paramref name="mostLines"/> lines. The last line counts the services that do not fit.</summary>
    public List<string> Format(int mostLines)
    {
        var shown = _rows.Take(mostLines).ToArray();
        var nameWidth = shown.Select(row => row.Name.Length).Where(length => length <= WidestName).DefaultIfEmpty().Max();
        var sizeWidth = shown.Select(row => row.Summary.Value.Size.Length).DefaultIfEmpty().Max();
        var lines = new List<string>();
        var count = 0;
        foreach (var (name, summary) in shown)
        {
            var row = FormatRow($"  {name.PadRight(nameWidth)}  {summary.Value.Size.PadRight(sizeWidth)}  ", summary.Value);
            var footer = count + 1 < _rows.Length ? 1 : 0;
            if (lines.Count + row.Count + footer > mostLines)
            {
                break;
            }

            lines.AddRange(row);
            count++;
        }

        if (count < _rows.Length)
        {
            lines.Add(
                SafeText.MakeSafe(
                    $"  {Phrases.Count(_rows.Length - count, "more service", "more services")}: {_commands.Routes()}",
                    2000
                )
            );
        }

        return lines;
    }

    private List<string> FormatRow(string head, ServiceSummary summary)
    {
        var room = _screen.Width - head.Length;
        var text = SafeText.MakeSafe(summary.Format(room), 2000);
        if (room >= NarrowestText && text.Length <= room)
        {
            return [head + Color(text, summary.Health)];
        }

        const string Indent = "      ";
        var below = WrappedText.Wrap(Indent, summary.Format(_screen.Width - Indent.Length), _screen.Width);
        return [head.TrimEnd(), .. below.Select(line => Color(line, summary.Health))];
    }

    private string Color(string text, ServiceHealth health) =>
        health switch
        {
            ServiceHealth.Redundant => _screen.Green(text),
            ServiceHealth.Unknown => _screen.Yellow(text),
            _ => text,
        };
}
