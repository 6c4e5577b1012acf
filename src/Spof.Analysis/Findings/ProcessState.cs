namespace Spof.Analysis.Findings;

/// <summary>Critical state that the code of a component, its libraries included, keeps in its process, so that a second instance would have another one.</summary>
internal sealed class ProcessState(IEnumerable<CodeProject> projects)
{
    private const int NamesShown = 3;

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

    /// <summary>Names, such as "SeatMap._holds"; null where none is known.</summary>
    public string? StateNames(Component component)
    {
        string[] names = [.. HoldersIn(component).Select(s => s.Name).Distinct()];
        return names.Length == 0
            ? null
            : string.Join(", ", names.Take(NamesShown))
                + (names.Length > NamesShown ? $" and {names.Length - NamesShown} more" : "");
    }
}
