using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Compares the scans before and after an edit, and decides whether the edit may be offered.</summary>
/// <param name="before">The result before the edit.</param>
/// <param name="after">The result of scanning the edited files.</param>
internal sealed class EditProof(Assessment before, Assessment after)
{
    /// <summary>The rules that show harm even as notes: a transaction that throws, and pods that cannot be scheduled.</summary>
    private static readonly string[] BreakingRuleIds = [RuleIds.TransactionOutsideRetry, RuleIds.UnschedulableInstances];

    private readonly ILookup<FindingKey, Finding> _findingsBefore = ListFindings(before).ToLookup(GetKey);
    private readonly ILookup<FindingKey, Finding> _findingsAfter = ListFindings(after).ToLookup(GetKey);

    /// <summary>Returns the finding of another scan that is the same as a given one; null if there is none.</summary>
    public static Finding? FindSame(Finding finding, Assessment assessment)
    {
        // The fingerprint of a code finding contains its ordinal, which changes when an earlier finding is resolved.
        var candidates = ListFindings(assessment).Where(other => GetKey(other) == GetKey(finding));
        return finding.TargetId is null
            ? candidates.FirstOrDefault(other => other.Message == finding.Message)
            : candidates.FirstOrDefault(other => other.Fingerprint == finding.Fingerprint);
    }

    /// <summary>
    /// Returns why an edit changes more than it should; null if it changes only its own objects in one environment.
    /// </summary>
    /// <param name="edit">The edit.</param>
    /// <param name="objectsBefore">What all environments deploy before the edit.</param>
    /// <param name="objectsAfter">What they deploy after it.</param>
    public static Refusal? FindSideEffect(
        ProposedEdit edit,
        ImmutableHashSet<RenderedObject> objectsBefore,
        ImmutableHashSet<RenderedObject> objectsAfter
    )
    {
        var (changed, results) = (objectsBefore.Except(objectsAfter), objectsAfter.Except(objectsBefore));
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

        static string DescribeEnvironment(RenderedObject item) => item.Environment == "" ? "the defaults" : item.Environment;
    }

    /// <summary>Returns true if a finding is gone. A finding that only became uncertain or less severe is not resolved.</summary>
    public bool IsResolved(Finding finding) =>
        FindSame(finding, after) is null && _findingsAfter[GetKey(finding)].Count() < _findingsBefore[GetKey(finding)].Count();

    /// <summary>Returns an input or an address that an edit of a manifest makes unreadable; null if there is none.</summary>
    public Refusal? FindNewUnknown() =>
        ListUnknowns(after).Except(ListUnknowns(before)).FirstOrDefault() is { } reason
        && ListUnknowns(after).Count() > ListUnknowns(before).Count()
            ? new(
                $"The edit cannot be confirmed, because the scan would then report: {reason.TrimEnd('.')}. Make it by hand, and check the rendered result."
            )
            : null;

    /// <summary>Returns the harm that the edit does; null if the scan shows none.</summary>
    /// <param name="finding">The finding that the edit resolves.</param>
    public Refusal? FindHarm(Finding finding)
    {
        if (after.System.Gaps.Count(gap => gap.IsError) > before.System.Gaps.Count(gap => gap.IsError))
        {
            return new("The edited files cannot be read.");
        }

        if (ListWorkloadNames(before).Except(ListWorkloadNames(after)).FirstOrDefault() is { } lost)
        {
            return new($"The edit cannot be confirmed, because the scan would no longer find '{lost}'. Make it by hand.");
        }

        var scaledOut = FindScaledOutComponents().ToList();
        var scaleOut = new ScaleOutCheck(after.System);
        foreach (var component in scaledOut)
        {
            if (scaleOut.FindObstacles(component).FirstOrDefault()?.Describe() is { } obstacle)
            {
                return obstacle with { Reason = $"'{component.Name}' would also run twice. {obstacle.Reason}" };
            }
        }

        string[] changedIds = [finding.NodeId, .. scaledOut.Select(component => component.Id)];
        var raised = _findingsAfter
            .Where(group => CountSevere(group) > CountSevere(_findingsBefore[group.Key]))
            .Select(group => group.MaxBy(other => other.Level)!)
            .FirstOrDefault(other => !IsNextWeakness(other, changedIds) && !IsRevealedBy(other, finding));
        return raised switch
        {
            null => null,
            { Condition: { } condition, TargetId: { } id } when finding.TargetId is not null && id != finding.TargetId => new(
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

    /// <summary>Retries do not remove the dependency on a third party, so its clients count as findings of their own.</summary>
    private static IEnumerable<Finding> ListFindings(Assessment assessment) =>
        assessment.AnalyzedFindings.Concat(CodeRuleFindings.ListMergedClients(assessment).Select(pair => pair.Client));

    private static IEnumerable<string> ListUnknowns(Assessment assessment) =>
        assessment
            .System.Gaps.Where(gap => gap.Kind != GapKind.Note)
            .Select(gap => gap.Reason)
            .Concat(
                assessment
                    .System.AnalyzedTargets.SelectMany(target => target.Unlinked)
                    .Select(address => $"{address.Describe()} is unresolved")
            );

    private static FindingKey GetKey(Finding finding) =>
        finding.TargetId is null
            ? new(
                finding.RuleId,
                finding.NodeId,
                $"{finding.Properties.GetValueOrDefault(FindingKeys.ProjectId)} {finding.NodeName} {finding.Properties.ContainsKey(FindingKeys.IsAdoNet)}"
            )
            : new(finding.RuleId, finding.NodeId, finding.TargetId);

    private static int CountSevere(IEnumerable<Finding> findings) =>
        findings.Count(finding => finding.Level >= FindingLevel.Warning || BreakingRuleIds.Contains(finding.RuleId));

    /// <summary>A code rule reports a server once, so a fix can reveal another client that had the same problem before.</summary>
    private static bool IsRevealedBy(Finding finding, Finding resolved) =>
        finding.TargetId is null && finding.RuleId == resolved.RuleId;

    /// <summary>Returns true for the host or zone of a changed component. Its single instance depended on these too.</summary>
    private static bool IsNextWeakness(Finding finding, string[] changedIds) =>
        (finding.Class is FailureClass.Host or FailureClass.Zone || finding.RuleId == RuleIds.SingleCloudZone)
        && finding.Witness.Append(finding.NodeId).Any(changedIds.Contains);

    /// <summary>
    /// Returns the components that ran one instance and now run several, such as all apps of an App Service plan.
    /// </summary>
    public IEnumerable<Component> FindScaledOutComponents()
    {
        var singleInstanceIds = before
            .System.AnalyzedTargets.SelectMany(target =>
                target.Components.Where(component => component.Instances.Min <= 1).Select(component => (target.Id, component.Id))
            )
            .ToHashSet();
        return from target in after.System.AnalyzedTargets
            from component in target.Components
            where component.Instances.Min > 1 && singleInstanceIds.Contains((target.Id, component.Id))
            select component;
    }

    private readonly record struct FindingKey(string RuleId, string NodeId, string Scope);
}
