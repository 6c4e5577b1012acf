namespace Spof.Reporting;

/// <summary>Represents the failure mode table of the HTML report.</summary>
internal sealed class FailureModeTable
{
    private readonly FailureModeAnalysis _analysis;
    private readonly bool _hasFailedRestore;

    public FailureModeTable(Assessment assessment)
    {
        _analysis = assessment.FailureModes;
        _hasFailedRestore = assessment.System.Gaps.Any(gap => gap is { IsError: true, Subject: GapSubject.Packages });
        var rows = _analysis.Rows.Select(new FailureModeText(assessment).Describe);
        Rows = [.. rows.OrderByDescending(row => assessment.Changes is not null && row.IsNew)];
    }

    /// <summary>The services that were taken to serve users, such as "web (212 routes)".</summary>
    public ImmutableArray<string> ServedBy => [.. _analysis.Services.Select(service => service.ToString())];

    /// <summary>The rows in the order of the analysis. After a comparison with a baseline, new risks come first.</summary>
    public ImmutableArray<FailureModeCells> Rows { get; }

    /// <summary>Returns the sentences about the calls that no row represents; null if there are none.</summary>
    /// <param name="routesCommand">The command that lists those calls.</param>
    public string? DescribeUnresolvedCalls(string routesCommand = "spof routes")
    {
        var restore = _hasFailedRestore ? "Fix the restore, and scan again." : "Run 'dotnet restore', and scan again.";
        if (_analysis.UnresolvedCalls is not var (calls, routes, jobs))
        {
            return _analysis.HasCallsIntoMissingPackages ? $"Not resolved: calls into missing packages. {restore}" : null;
        }

        var callers =
            routes > 0
                ? $"on {Phrases.FormatCount(routes, "route", "routes")}"
                : $"in {Phrases.FormatCount(jobs, "job", "jobs")}";
        var step = _analysis.HasCallsIntoMissingPackages ? restore : $"Details: {routesCommand}";
        return $"Not resolved: {Phrases.FormatCount(calls, "call", "calls")} {callers}. {step}";
    }
}
