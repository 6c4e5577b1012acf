namespace Spof.Reporting;

/// <summary>Writes the blast radius of each failure domain, third party and shared resource that can cause an outage.</summary>
internal sealed class CommonCauseFailureReport(TextWriter output, DeploymentTarget target)
{
    private const int MaxRowsPerCause = 8;
    private readonly ServiceMap _services = new(target);

    public void Write(IEnumerable<CommonCauseFailure> failures)
    {
        var rows = failures.GroupBy(l => l.Cause).SelectMany(CreateRows).ToArray();
        if (rows.Length == 0)
        {
            return;
        }

        output.WriteLine("Blast radius of shared causes");
        foreach (var (cause, text) in rows)
        {
            output.WriteWrapped($"{DescribeCause(cause), -15}", text);
        }

        output.WriteLine();
    }

    private IEnumerable<(CommonFailureCause Cause, string Text)> CreateRows(
        IGrouping<CommonFailureCause, CommonCauseFailure> cause
    )
    {
        // A bad deployment that affects only one component is not a common cause.
        var harmful = cause
            .Where(l =>
                (!l.Stops.IsEmpty || !l.MayStop.IsEmpty)
                && (cause.Key != CommonFailureCause.BadDeployment || l.TakesDown.Length > 1)
            )
            .ToArray();
        foreach (var failure in harmful.Take(MaxRowsPerCause))
        {
            yield return (cause.Key, $"{failure.Name}: {DescribeImpact(failure)}");
        }

        if (harmful.Length > MaxRowsPerCause)
        {
            yield return (cause.Key, $"{harmful.Length - MaxRowsPerCause} more, in spof.json");
        }
        else if (harmful.Length == 0 && cause.Key <= CommonFailureCause.ThirdParty)
        {
            yield return (
                cause.Key,
                cause.Count() == 1 ? $"{cause.First().Name}: takes nothing down" : $"none of {cause.Count()} takes anything down"
            );
        }
    }

    private string DescribeImpact(CommonCauseFailure failure)
    {
        var parts = new List<string>();
        Add(failure.OnlyWrites ? "blocks the writes of" : "takes down", failure.Stops);
        Add("may take down", failure.MayStop);
        Add("degrades", failure.Degrades);
        return string.Join("; ", parts);

        void Add(string verb, IReadOnlyCollection<string> entryPoints)
        {
            if (entryPoints.Count > 0)
            {
                var affectsAll = entryPoints.Count == target.EntryPoints.Length && entryPoints.Count > 1;
                var affected = affectsAll ? "all entry points" : _services.Describe(entryPoints);
                parts.Add($"{verb} {affected}");
            }
        }
    }

    private static string DescribeCause(CommonFailureCause cause) =>
        cause switch
        {
            CommonFailureCause.ThirdParty => "third party",
            CommonFailureCause.BadDeployment => "bad deployment",
            CommonFailureCause.DataLoss => "data loss",
            _ => DisplayText.Describe<CommonFailureCause>(cause),
        };
}
