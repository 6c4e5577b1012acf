namespace Spof.Reporting;

/// <summary>Writes the blast radius of each failure domain, third party and shared resource that can cause an outage.</summary>
internal sealed class JointLossReport(TextWriter output, DeploymentTarget target)
{
    private const int RowsOfCause = 8;
    private readonly ServiceMap _services = new(target);

    public void Write(IEnumerable<JointLoss> losses)
    {
        var rows = losses.GroupBy(l => l.Cause).SelectMany(RowsOf).ToArray();
        if (rows.Length == 0)
        {
            return;
        }

        output.WriteLine("Blast radius of shared causes");
        foreach (var (cause, text) in rows)
        {
            output.WriteWrapped($"{Word(cause), -15}", text);
        }

        output.WriteLine();
    }

    private IEnumerable<(JointCause Cause, string Text)> RowsOf(IGrouping<JointCause, JointLoss> cause)
    {
        // A bad deployment that affects only one component is not a common cause.
        var harmful = cause
            .Where(l =>
                (!l.Stops.IsEmpty || !l.MayStop.IsEmpty) && (cause.Key != JointCause.BadDeployment || l.TakesDown.Length > 1)
            )
            .ToArray();
        foreach (var loss in harmful.Take(RowsOfCause))
        {
            yield return (cause.Key, $"{loss.Name}: {Effect(loss)}");
        }

        if (harmful.Length > RowsOfCause)
        {
            yield return (cause.Key, $"{harmful.Length - RowsOfCause} more, in spof.json");
        }
        else if (harmful.Length == 0 && cause.Key <= JointCause.ThirdParty)
        {
            yield return (
                cause.Key,
                cause.Count() == 1 ? $"{cause.First().Name}: takes nothing down" : $"none of {cause.Count()} takes anything down"
            );
        }
    }

    private string Effect(JointLoss loss)
    {
        var parts = new List<string>();
        Add(loss.OnlyWrites ? "blocks the writes of" : "takes down", loss.Stops);
        Add("may take down", loss.MayStop);
        Add("degrades", loss.Degrades);
        return string.Join("; ", parts);

        void Add(string verb, IReadOnlyCollection<string> entryPoints)
        {
            if (entryPoints.Count > 0)
            {
                parts.Add(
                    $"{verb} {(entryPoints.Count == target.EntryPoints.Length && entryPoints.Count > 1 ? "all entry points" : _services.Describe(entryPoints))}"
                );
            }
        }
    }

    private static string Word(JointCause cause) =>
        cause switch
        {
            JointCause.ThirdParty => "third party",
            JointCause.BadDeployment => "bad deployment",
            JointCause.DataLoss => "data loss",
            _ => Words.Describe<JointCause>(cause),
        };
}
