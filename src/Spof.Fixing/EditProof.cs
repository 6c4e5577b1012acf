using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Compares the scans before and after an edit, and decides whether the edit may be offered.</summary>
/// <param name="earlier">The scan before the edit.</param>
/// <param name="later">The scan of the edited files.</param>
internal sealed class EditProof(EditableScan earlier, EditableScan later)
{
    /// <summary>The rules that show harm even as notes: a transaction that throws, and pods that cannot be scheduled.</summary>
    private static readonly string[] BreakingRuleIds = [RuleIds.TransactionOutsideRetry, RuleIds.UnschedulableInstances];

    private readonly Assessment _before = earlier.Assessment;
    private readonly Assessment _after = later.Assessment;

    /// <summary>The findings that are gone, in the order in which they would be fixed.</summary>
    public List<Finding> Resolved => field ??= [.. earlier.Selector.ListFindings().Where(IsResolved)];

    /// <summary>The components that ran one instance and now run several, such as all apps of an App Service plan.</summary>
    public List<Component> ScaledOut => field ??= [.. FindScaledOutComponents()];

    /// <summary>The objects of all environments that the edit changes or removes, as they were before it.</summary>
    private ILookup<string, RenderedObject> Changed =>
        field ??= earlier.Manifests.RenderedObjects.Except(later.Manifests.RenderedObjects).ToLookup(item => item.Name);

    /// <summary>The objects that the edit changes or adds, as they are after it.</summary>
    private ILookup<string, RenderedObject> Results =>
        field ??= later.Manifests.RenderedObjects.Except(earlier.Manifests.RenderedObjects).ToLookup(item => item.Name);

    /// <summary>The components that stood for one of several equally redundant stores, of which the edit has made one differ.</summary>
    private HashSet<string> DissolvedIds => field ??= [.. ListUndecidedStoreIds(_before).Except(ListUndecidedStoreIds(_after))];

    /// <summary>The most severe finding of each kind that has become more frequent.</summary>
    private IEnumerable<Finding> Raised =>
        later
            .Findings.ByKey.Where(group => CountSevere(group) > CountSevere(earlier.Findings.ByKey[group.Key]))
            .Select(group => group.MaxBy(other => other.Level)!);

    /// <summary>Returns true if several edits have done no harm together.</summary>
    /// <param name="findings">The findings that the edits are meant to resolve.</param>
    /// <param name="edits">The edits. One of the code may add an unknown, because its new package is not restored.</param>
    public bool IsHarmless(IReadOnlyList<Finding> findings, List<ProposedEdit> edits) =>
        (edits.Exists(edit => edit.ChangesCode) || FindNewUnknown() is null) && FindHarm(findings) is null;

    /// <summary>Returns true if the edits have changed only their own objects.</summary>
    /// <remarks>Code that would throw may come from any of them, so it does not count as revealed by only one.</remarks>
    public bool IsLimitedTo(IReadOnlyList<Finding> findings, List<ProposedEdit> edits)
    {
        var editsByName = edits
            .SelectMany(edit => edit.ObjectNames, (edit, name) => (Name: name, Edit: edit))
            .ToLookup(pair => pair.Name, pair => pair.Edit);
        return Changed
                .Concat(Results)
                .SelectMany(objects => objects)
                .All(item => editsByName[item.Name].Any(edit => edit.MayAffect(item.Source)))
            && Raised.All(other =>
                !BreakingRuleIds.Contains(other.RuleId) || findings.All(finding => IsRevealedBy(other, finding))
            );
    }

    /// <summary>
    /// Returns why an edit changes more than it should; null if it changes only its own objects in one environment.
    /// </summary>
    /// <param name="edit">The edit.</param>
    /// <param name="isOneOfSeveral">True if other edits of the same scan explain the changes to all other objects.</param>
    public Refusal? FindSideEffect(ProposedEdit edit, bool isOneOfSeveral)
    {
        var (changed, results) = (Select(Changed), Select(Results));
        string[] environments = [.. changed.Concat(results).Select(DescribeEnvironment).Distinct().Order(StringComparer.Ordinal)];
        if (environments.Length > 1 && !edit.SuitsAllEnvironments)
        {
            return new(
                $"The edit would change several environments: {Phrases.FormatList(environments)}. Make the value a parameter, and set it for production."
            );
        }

        if (edit.ObjectNames.IsEmpty)
        {
            var sharedBy = changed
                .GroupBy(item => (item.Environment, item.Source), item => item.Name)
                .FirstOrDefault(names => names.Count() > 1);
            return edit.MaxChangedValues > 0 && sharedBy is not null
                ? new($"{Phrases.FormatList(sharedBy.Order(StringComparer.Ordinal))} share the value. Give each its own.")
                : null;
        }

        // A chart may add objects for a workload that has several replicas, such as a PodDisruptionBudget.
        var names = changed.Concat(results.Where(item => item.IsWorkload)).Select(item => item.Name);
        string[] others = [.. names.Except(edit.ObjectNames).Order(StringComparer.Ordinal)];
        if (others.Length > 0)
        {
            return new($"The edit would also change {Phrases.FormatList(others)}.");
        }

        var resultsByName = results.ToLookup(item => (item.Source, item.Name));
        return changed
            .OrderBy(item => item.Name, StringComparer.Ordinal)
            .Select(item => FindUnintendedChange(edit, item, [.. resultsByName[(item.Source, item.Name)]]))
            .FirstOrDefault(refusal => refusal is not null);

        List<RenderedObject> Select(ILookup<string, RenderedObject> objects) =>
            [
                .. isOneOfSeveral
                    ? edit.ObjectNames.Distinct().SelectMany(name => objects[name]).Where(item => edit.MayAffect(item.Source))
                    : objects.SelectMany(named => named),
            ];

        static string DescribeEnvironment(RenderedObject item) => item.Environment == "" ? "the defaults" : item.Environment;
    }

    /// <summary>Returns true if a finding is gone. A finding that only became uncertain or less severe is not resolved.</summary>
    public bool IsResolved(Finding finding) =>
        later.Findings.FindSame(finding) is null
        && later.Findings.ByKey[FindingKey.From(finding)].Count() < earlier.Findings.ByKey[FindingKey.From(finding)].Count()
        && !DissolvedIds.Contains(finding.NodeId);

    /// <summary>Returns an input or an address that an edit of a manifest makes unreadable; null if there is none.</summary>
    public Refusal? FindNewUnknown()
    {
        // The address of such a client was already unknown. It only did not matter while its possible servers were alike.
        var undecidedIds = _before
            .System.AnalyzedTargets.SelectMany(target => target.Dependencies)
            .Where(dependency => dependency.Targets.Any(DissolvedIds.Contains))
            .SelectMany(dependency => dependency.CodeDependencyIds)
            .ToHashSet();
        var (before, after) = (ListUnknowns(_before, undecidedIds).ToList(), ListUnknowns(_after, undecidedIds).ToList());
        return after.Count > before.Count && after.Except(before).FirstOrDefault() is { } reason
            ? new(
                $"The edit cannot be confirmed, because the scan would then report: {reason.TrimEnd('.')}. Make it by hand, and check the rendered result."
            )
            : null;
    }

    /// <summary>Returns the harm that the edit does; null if the scan shows none.</summary>
    /// <param name="findings">The findings that the edit resolves.</param>
    public Refusal? FindHarm(IReadOnlyList<Finding> findings)
    {
        if (_after.System.Gaps.Count(gap => gap.IsError) > _before.System.Gaps.Count(gap => gap.IsError))
        {
            return new("The edited files cannot be read.");
        }

        if (ListWorkloadNames(_before).Except(ListWorkloadNames(_after)).FirstOrDefault() is { } lost)
        {
            return new($"The edit cannot be confirmed, because the scan would no longer find '{lost}'. Make it by hand.");
        }

        var scaleOut = new ScaleOutCheck(_after.System);
        foreach (var component in ScaledOut)
        {
            if (scaleOut.FindObstacles(component).FirstOrDefault()?.Describe() is { } obstacle)
            {
                return obstacle with { Reason = $"'{component.Name}' would also run twice. {obstacle.Reason}" };
            }
        }

        HashSet<string> changedIds =
        [
            .. findings.Select(finding => finding.NodeId),
            .. ScaledOut.Select(component => component.Id),
        ];
        var raised = Raised.FirstOrDefault(other =>
            !IsNextWeakness(other, changedIds) && !findings.Any(finding => IsRevealedBy(other, finding))
        );
        return raised switch
        {
            null => null,
            { Condition: { } condition, TargetId: { } id } when findings is [{ TargetId: { } ownId }] && id != ownId => new(
                $"After the edit, the scan would assume that {condition}. Name the production deployment under 'targets' in spof.yml.",
                raised.PrimaryEvidence?.At
            ),
            _ => new($"The edit would cause {raised.RuleId}: {raised.Message}", raised.PrimaryEvidence?.At),
        };
    }

    /// <summary>
    /// Finds the other uses of an edited variable or YAML anchor, and objects of the same name in other namespaces.
    /// </summary>
    private static Refusal? FindUnintendedChange(ProposedEdit edit, RenderedObject original, RenderedObject[] results)
    {
        if (results is not [var result])
        {
            return new($"The edit would not change exactly one {original.Name}.");
        }

        // Charts put checksums of their values into annotations.
        var paths = original
            .Values.Where(value => result.Values.GetValueOrDefault(value.Key) != value.Value)
            .Select(value => value.Key)
            .Where(path => !path.Contains("metadata.annotations.", StringComparison.Ordinal))
            .ToList();
        return paths.Count > edit.MaxChangedValues
            ? new($"The edited value has other uses in {original.Name}. It would change {Phrases.FormatList(paths)}.")
            : null;
    }

    /// <summary>The findings of a workload also disappear if an edit breaks its declaration.</summary>
    private static IEnumerable<string> ListWorkloadNames(Assessment assessment) =>
        from target in assessment.System.Targets
        from component in target.Components
        where component is { Kind: ComponentKind.Workload, IsExternal: false }
        select component.Name;

    private static IEnumerable<string> ListUndecidedStoreIds(Assessment assessment) =>
        from target in assessment.System.AnalyzedTargets
        from component in target.Components
        where component.CandidateIds is not null
        select component.Id;

    private static IEnumerable<string> ListUnknowns(Assessment assessment, HashSet<string> ignoredClientIds) =>
        assessment
            .System.Gaps.Where(gap => gap.Kind != GapKind.Note)
            .Select(gap => gap.Reason)
            .Concat(
                assessment
                    .System.AnalyzedTargets.SelectMany(target => target.Unlinked)
                    .Where(address => !ignoredClientIds.Overlaps(address.CodeDependencyIds ?? []))
                    .Select(address => $"{address.Describe()} is unresolved")
            );

    private static int CountSevere(IEnumerable<Finding> findings) =>
        findings.Count(finding => finding.Level >= FindingLevel.Warning || BreakingRuleIds.Contains(finding.RuleId));

    /// <summary>A code rule reports a server once, so a fix can reveal another client that had the same problem before.</summary>
    private static bool IsRevealedBy(Finding finding, Finding resolved) =>
        finding.TargetId is null && finding.RuleId == resolved.RuleId;

    /// <summary>Returns true for the host or zone of a changed component. Its single instance depended on these too.</summary>
    private static bool IsNextWeakness(Finding finding, HashSet<string> changedIds) =>
        (finding.Class is FailureClass.Host or FailureClass.Zone || finding.RuleId == RuleIds.SingleCloudZone)
        && finding.Witness.Append(finding.NodeId).Any(changedIds.Contains);

    private IEnumerable<Component> FindScaledOutComponents()
    {
        var singleInstanceIds = _before
            .System.AnalyzedTargets.SelectMany(target =>
                target.Components.Where(component => component.Instances.Min <= 1).Select(component => (target.Id, component.Id))
            )
            .ToHashSet();
        return from target in _after.System.AnalyzedTargets
            from component in target.Components
            where component.Instances.Min > 1 && singleInstanceIds.Contains((target.Id, component.Id))
            select component;
    }
}
