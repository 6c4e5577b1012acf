namespace Spof.Reporting;

/// <summary>Formats the name, size and dependencies of each service as a table for the terminal.</summary>
internal sealed class ServiceTable
{
    /// <summary>The maximum width of the name column. A row with a longer name is not aligned with the others.</summary>
    private const int MaxNameColumnWidth = 32;

    private const int MinSummaryColumnWidth = 24;

    private readonly TerminalStyle _screen;
    private readonly FollowUpCommands _commands;
    private readonly (string Name, Lazy<ServiceSummary> Summary)[] _rows;

    public ServiceTable(Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
    {
        _screen = screen;
        _commands = commands;
        var services = (
            from target in assessment.System.AnalyzedTargets
            let summaries = new ServiceSummarizer(assessment, target)
            from service in summaries.Services.Index()
            select (Target: target.Id, Service: service.Item, Position: service.Index, Summaries: summaries)
        ).ToArray();
        var targets = new TargetNames(assessment.System);
        var byName = services.ToLookup(s => s.Service.Name, s => s.Target, StringComparer.Ordinal);
        var ordered = targets.HasMultipleTargets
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
            return byName[service.Name].Any(other => other != target) ? $"{name} in {targets.GetShortName(target)}" : name;
        }
    }

    public int Count => _rows.Length;

    /// <summary>Returns at most <paramref name="maxLines"/> lines. The last line counts the services that do not fit.</summary>
    public List<string> Format(int maxLines)
    {
        var shown = _rows.Take(maxLines).ToArray();
        var nameWidth = shown.Select(row => row.Name.Length).Where(length => length <= MaxNameColumnWidth).DefaultIfEmpty().Max();
        var sizeWidth = shown.Select(row => row.Summary.Value.Size.Length).DefaultIfEmpty().Max();
        var lines = new List<string>();
        var count = 0;
        foreach (var (name, summary) in shown)
        {
            var row = FormatRow($"  {name.PadRight(nameWidth)}  {summary.Value.Size.PadRight(sizeWidth)}  ", summary.Value);
            var footerLineCount = count + 1 < _rows.Length ? 1 : 0;
            if (lines.Count + row.Count + footerLineCount > maxLines)
            {
                break;
            }

            lines.AddRange(row);
            count++;
        }

        if (count < _rows.Length)
        {
            var omitted = Phrases.FormatCount(_rows.Length - count, "more service", "more services");
            lines.Add(SafeText.MakeSafe($"  {omitted}: {_commands.FormatRoutesCommand()}", 2000));
        }

        return lines;
    }

    private List<string> FormatRow(string linePrefix, ServiceSummary summary)
    {
        var availableWidth = _screen.Width - linePrefix.Length;
        var text = SafeText.MakeSafe(summary.Format(availableWidth), 2000);
        if (availableWidth >= MinSummaryColumnWidth && text.Length <= availableWidth)
        {
            return [linePrefix + ColorByHealth(text, summary.Health)];
        }

        const string Indent = "      ";
        var below = WrappedText.Wrap(Indent, summary.Format(_screen.Width - Indent.Length), _screen.Width);
        return [linePrefix.TrimEnd(), .. below.Select(line => ColorByHealth(line, summary.Health))];
    }

    private string ColorByHealth(string text, ServiceHealth health) =>
        health switch
        {
            ServiceHealth.Redundant => _screen.FormatGreen(text),
            ServiceHealth.Unknown => _screen.FormatYellow(text),
            _ => text,
        };
}
