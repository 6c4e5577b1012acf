using System.Globalization;

namespace Spof.Analysis.Findings;

/// <summary>
/// Finds the critical state that the code of a component, including its libraries, keeps in memory and cannot share with a second
/// instance.
/// </summary>
internal sealed class CriticalStateFinder(IEnumerable<CodeProject> projects)
{
    public const string SharedStateCaution =
        "Until the state is shared, two instances return different results. The shared store needs a standby too.";

    private const string MoveStepFormat = "move {0} to a shared store";

    private readonly ILookup<string, CodeProject> _projectsById = projects.ToLookup(p => p.Id, StringComparer.Ordinal);
    private readonly ProjectReferenceGraph _projectReferences = new([.. projects]);

    /// <summary>Returns the projects that a component runs, and the projects that they reference.</summary>
    public CodeProject[] GetProjects(Component component) =>
        [.. component.Projects.SelectMany(id => _projectsById[id]).SelectMany(_projectReferences.GetProjectAndReferences)];

    public StateHolder[] FindStateHolders(Component component)
    {
        var projectsWithReferences = GetProjects(component);
        return
        [
            .. projectsWithReferences
                .SelectMany(p => p.State)
                .Where(s =>
                    s.IsCritical
                    && (s.RegisteredBy.IsEmpty || projectsWithReferences.Any(p => s.RegisteredBy.Contains(p.AssemblyName)))
                )
                .DistinctBy(s => (s.Id, s.Name)),
        ];
    }

    /// <summary>Returns everything that must leave the process before a second instance can run.</summary>
    public ScaleOutBlocker[] GetScaleOutBlockers(Component component)
    {
        var hasOwnVolume = component is { Kind: ComponentKind.Workload, Relocation: RelocationPolicy.WithVolume };
        ScaleOutBlocker[] volume = hasOwnVolume ? [new("the data on its volume")] : [];
        return
        [
            .. FindStateHolders(component)
                .Where(s => !s.IsAlternative)
                .Select(CodePremises.CreateBlocker)
                .UnionBy(component.ScaleOutBlockers, blocker => blocker.Key)
                .Concat(volume),
        ];
    }

    /// <summary>Returns true if a second instance needs a change of the design. A lock around a migration is none.</summary>
    public bool IsStateful(Component component) =>
        GetScaleOutBlockers(component).Any(blocker => blocker.Kind != ScaleOutBlockerKind.Migration);

    /// <summary>Returns the step that must precede a second instance, without a period; null when there is none.</summary>
    public string? DescribeFirstStep(Component component)
    {
        var steps = GetScaleOutBlockers(component)
            .GroupBy(GetStepFormat, blocker => blocker.Name)
            .OrderByDescending(names => names.Key == MoveStepFormat)
            .Select(names => string.Format(CultureInfo.InvariantCulture, names.Key, FormatNames([.. names.Distinct()])))
            .ToList();
        return steps.Count == 0 ? null : Phrases.Capitalize(string.Join(", ", steps));
    }

    private static string FormatNames(string[] names) =>
        names.Length > 2 || names.Any(name => name.Contains(" and ", StringComparison.Ordinal))
            ? Phrases.FormatList(names, maxShown: 2)
            : Phrases.FormatAll(names);

    private static string GetStepFormat(ScaleOutBlocker blocker) =>
        blocker switch
        {
            { Kind: ScaleOutBlockerKind.Migration } => "run {0} under a lock",
            { Kind: ScaleOutBlockerKind.Identity } => "replace {0}",
            { Kind: ScaleOutBlockerKind.Timer } => "run the timer of {0} once per period",
            { HoldsConnections: true } => "add a backplane for {0}",
            _ => MoveStepFormat,
        };
}
