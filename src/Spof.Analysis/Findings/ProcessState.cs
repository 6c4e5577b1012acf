namespace Spof.Analysis.Findings;

/// <summary>
/// Finds the critical state that the code of a component, including its libraries, keeps in memory and cannot share with a second
/// instance.
/// </summary>
internal sealed class ProcessState(IEnumerable<CodeProject> projects)
{
    public const string Caution =
        "Until the state is shared, two instances return different results. The shared store needs a standby too.";

    private readonly ILookup<string, CodeProject> _byId = projects.ToLookup(p => p.Id, StringComparer.Ordinal);
    private readonly ProjectClosure _closure = new([.. projects]);

    public StateHolder[] HoldersIn(Component component)
    {
        CodeProject[] parts = [.. component.Projects.SelectMany(id => _byId[id]).SelectMany(_closure.WithReferences)];
        return
        [
            .. parts
                .SelectMany(p => p.State)
                .Where(s => s.IsCritical && (s.RegisteredBy.IsEmpty || parts.Any(p => s.RegisteredBy.Contains(p.AssemblyName))))
                .DistinctBy(s => s.Id),
        ];
    }

    /// <summary>Returns everything that must leave the process before a second instance can run.</summary>
    public ScaleOutBlocker[] GetBlockers(Component component)
    {
        var hasOwnVolume = component is { Kind: ComponentKind.Workload, Relocation: Relocation.WithVolume };
        ScaleOutBlocker[] volume = hasOwnVolume ? [new("the data on its volume")] : [];
        return
        [
            .. HoldersIn(component).Select(s => new ScaleOutBlocker(s.Name)).Union(component.ScaleOutBlockers).Concat(volume),
        ];
    }

    /// <summary>Returns the step that must precede a second instance, without a period; null when there is none.</summary>
    public string? DescribeFirstStep(Component component)
    {
        var names = GetBlockers(component).ToLookup(b => b.IsTimer, b => b.Name);
        var steps = new List<string>();
        if (names.Contains(false))
        {
            steps.Add($"move {Phrases.List(names[false], most: 1)} to a shared store");
        }

        if (names.Contains(true))
        {
            steps.Add($"guard the timer of {Phrases.List(names[true], most: 1)} with a distributed lock");
        }

        return steps.Count == 0 ? null : Phrases.Capitalize(string.Join(" and ", steps));
    }
}
