using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>Compares an assessment with a baseline to find what a change makes worse.</summary>
public sealed class BaselineComparison
{
    private readonly Assessment _current;
    private readonly Baseline _baseline;
    private readonly HashSet<string?> _targetIds;
    private readonly Dictionary<(string? Target, string Id), EntryPoint> _entryPoints;
    private readonly ILookup<(string? Target, string Whole), BaselineEntryPoint> _baselineEntryPointsById;
    private readonly ILookup<string, BaselineEntryPoint> _baselineEntryPointsByName;
    private readonly Dictionary<string, BaselineFinding> _currentFindingsByFingerprint;
    private readonly Dictionary<string, Lazy<ServiceMap>> _serviceMapsByTarget;

    private BaselineComparison(Assessment current, Baseline baseline)
    {
        (_current, _baseline) = (current, baseline);
        _targetIds = [.. current.System.AnalyzedTargets.Select(t => t.Id)];
        _entryPoints = current
            .System.AnalyzedTargets.SelectMany(t => t.EntryPoints, (t, e) => (Key: ((string?)t.Id, e.Id), e))
            .DistinctBy(e => e.Key)
            .ToDictionary();
        _baselineEntryPointsById = baseline.EntryPoints.ToLookup(e => ((string?)e.TargetId, GetBaseEntryPointId(e.Id, e.Routes)));
        _baselineEntryPointsByName = baseline.EntryPoints.ToLookup(e => e.Name, StringComparer.Ordinal);
        _serviceMapsByTarget = current
            .System.AnalyzedTargets.DistinctBy(t => t.Id)
            .ToDictionary(t => t.Id, t => new Lazy<ServiceMap>(() => new(t)));
        _currentFindingsByFingerprint = BaselineBuilder
            .GetFindings(current)
            .DistinctBy(f => f.Fingerprint)
            .ToDictionary(f => f.Fingerprint, StringComparer.Ordinal);
    }

    /// <summary>Compares a result with a baseline.</summary>
    /// <param name="now">The result after the change.</param>
    /// <param name="before">The state before the change.</param>
    /// <param name="applySettings">
    /// Applies the user's severities and accepted risks to the findings about the change; null for none.
    /// </param>
    /// <returns>
    /// The result with its <see cref="Assessment.Changes"/>, with the findings of the change rules, and with a mark on
    /// each finding that the baseline has.
    /// </returns>
    public static Assessment Compare(Assessment now, Baseline before, Func<Assessment, Assessment>? applySettings = null)
    {
        // A stored result may come from an earlier comparison, so remove the findings that the comparison added.
        var withoutChangeFindings = now with { Findings = now.Findings.RemoveAll(f => f.Rule.Subject == RuleSubject.Change) };
        applySettings ??= assessment => assessment;
        var compared = new BaselineComparison(
            withoutChangeFindings,
            ComponentStateMigration.Migrate(before.RemoveAlternativesOutside(now.System), withoutChangeFindings)
        ).CompareWithBaseline(applySettings);
        return UncheckedChange.AddFinding(compared, applySettings);
    }

    /// <summary>Returns a baseline without the findings that a later result has resolved.</summary>
    public static Baseline RemoveResolved(Baseline baseline, Assessment later)
    {
        var resolved = Compare(later, baseline).Changes!.Findings.Where(change => change.Kind == FindingChangeKind.Gone);
        return baseline with { Findings = [.. baseline.Findings.Except(resolved.Select(change => change.Before!))] };
    }

    /// <summary>
    /// Records the findings that disappear or become less severe only because <c>spof.yml</c> changed. They no longer count as
    /// resolved.
    /// </summary>
    /// <param name="compared">The result of <see cref="Compare"/>.</param>
    /// <param name="withEarlierSettings">
    /// The result of the same comparison, with the files scanned under the baseline's settings.
    /// </param>
    public static Assessment AddFindingsHiddenBySettings(Assessment compared, Assessment withEarlierSettings)
    {
        var severitiesByFingerprint = compared.AnalyzedFindings.ToLookup(
            f => f.Fingerprint,
            f => f.Level,
            StringComparer.Ordinal
        );
        ImmutableArray<Finding> hidden =
        [
            .. withEarlierSettings.UnacceptedFindings.Where(f =>
                f.Level >= FindingLevel.Warning && severitiesByFingerprint[f.Fingerprint].All(severity => severity < f.Level)
            ),
        ];
        var fingerprints = hidden.Select(f => f.Fingerprint).ToHashSet(StringComparer.Ordinal);
        var changes = compared.Changes!.Findings.RemoveAll(c =>
            c.Kind is FindingChangeKind.Better or FindingChangeKind.Gone && fingerprints.Contains(c.Before!.Fingerprint)
        );
        return compared with { Changes = compared.Changes with { Findings = changes, Hidden = hidden } };
    }

    /// <summary>
    /// Returns the ID of an entry point without the '#' suffix that selects some of its routes. Returns an empty string for an
    /// entry point that lists routes but has no such suffix.
    /// </summary>
    private static string GetBaseEntryPointId(string id, ImmutableArray<string> routes)
    {
        if (routes.IsEmpty)
        {
            return id;
        }

        return ChildId.ParseInnermost(id) is { Name: not null } group ? group.Parent : "";
    }

    private static IEnumerable<(string Target, Component Part)> GetComponentsThatCanFail(Assessment assessment) =>
        assessment.System.AnalyzedTargets.SelectMany(t => t.Components.Where(c => c.CanFail), (t, c) => (t.Id, c));

    /// <summary>Returns the yearly downtime of each entry point, using the worse of reads and writes.</summary>
    private static Dictionary<(string? Target, string Id), (double? Minutes, bool IsStated)> GetDowntimesByEntryPoint(
        Assessment assessment
    ) =>
        assessment
            .Targets.SelectMany(
                t => t.Availability?.EntryPoints ?? [],
                (t, e) => (Key: ((string?)t.TargetId, e.EntryPointId), Estimate: e)
            )
            .GroupBy(e => e.Key, e => e.Estimate)
            .ToDictionary(modes => modes.Key, GetWorstDowntime);

    private static (double? Minutes, bool IsStated) GetWorstDowntime(IEnumerable<EntryPointAvailability> estimates)
    {
        double? minutes = null;
        if (estimates.All(e => e.Percent is not null))
        {
            minutes = EntryPointAvailability.GetDowntimeMinutesPerYear(estimates.Min(e => e.Percent!.Value));
        }

        return (minutes, estimates.All(e => e.IsStated));
    }

    private Assessment CompareWithBaseline(Func<Assessment, Assessment> applySettings)
    {
        var baselineByFingerprint = MatchBaselineFindings();
        var changes = _current
            .AnalyzedFindings.Select(f => DescribeFindingChange(f, baselineByFingerprint.GetValueOrDefault(f.Fingerprint)))
            .OfType<FindingChange>()
            .ToList();
        var newOrWorseFingerprints = changes
            .Where(c => c.Kind <= FindingChangeKind.Worse)
            .Select(c => c.Now!.Fingerprint)
            .ToHashSet(StringComparer.Ordinal);
        ImmutableArray<Gap> newErrorGaps =
        [
            .. _current
                .System.Gaps.Where(g => g is { IsError: true, Subject: not GapSubject.Packages })
                .Where(g => _baseline.UnreadHashes?.Contains(g.ContentHash!) != true)
                .ExceptBy(_baseline.Broken, g => g.At.Path),
        ];

        var matchedFingerprints = baselineByFingerprint.Values.Select(f => f.Fingerprint);
        var goneFindings = _baseline.Findings.ExceptBy(matchedFingerprints, f => f.Fingerprint).OrderByDescending(f => f.Level);

        newErrorGaps = newErrorGaps.AddRange(_baseline.HasComponents ? FindMissingRequiredValues(goneFindings.Any()) : []);

        // Components declared in an unreadable file would wrongly appear to be removed.
        var findingsAboutChange =
            newErrorGaps.IsEmpty && _baseline.HasComponents
                ? ChangeFindings.Find(_current.System, _baseline, changes, goneFindings.Select(f => f.RuleId).ToHashSet())
                : [];
        var changeAssessment = applySettings(_current with { Findings = findingsAboutChange });
        changes.InsertRange(0, changeAssessment.AnalyzedFindings.Select(f => DescribeFindingChange(f, before: null)!));

        // An error about the change itself usually has the same cause as the warnings that the change adds.
        var hasError = changeAssessment.UnacceptedFindings.Any(f => f.Level == FindingLevel.Error);
        var harmful = changes
            .Where(change => !hasError && newOrWorseFingerprints.Contains(change.Now!.Fingerprint))
            .Select(change => ComparedFindings.MarkAsAdded(change.Now!))
            .Where(finding => finding.Status.IsAddedHarm)
            .DistinctBy(finding => finding.Fingerprint)
            .ToDictionary(finding => finding.Fingerprint);
        changes = changes.ConvertAll(change =>
            change with
            {
                Now = harmful.GetValueOrDefault(change.Now!.Fingerprint, change.Now),
            }
        );
        changes.AddRange(goneFindings.Select(f => new FindingChange(FindingChangeKind.Gone, null, f, [])));

        // What a checkout lacks was not removed.
        var isPartMissing = newErrorGaps.Any(gap => gap.IsMissingInput);

        // If the change breaks something, such as by deleting a database, findings that disappear are not improvements.
        var mayCauseOutage = changeAssessment.UnacceptedFindings.Any(f =>
            f is { RuleId: RuleIds.ChangeCausesOutage or RuleIds.ChangeAddsUnknown, Level: >= FindingLevel.Warning }
        );
        if (mayCauseOutage || hasError || harmful.Count > 0 || isPartMissing)
        {
            changes.RemoveAll(c => c.Kind is FindingChangeKind.Uncertain or FindingChangeKind.Better or FindingChangeKind.Gone);
        }

        var editedPathsByIsUpdate = FindUnreadEdits()
            .ToLookup(gap => _baseline.UnreadHashes?.Contains(gap.MajorVersionHash!) == true, gap => gap.At.Path);
        var markedFindings = _current.Findings.Select(f =>
            ComparedFindings.Mark(harmful.GetValueOrDefault(f.Fingerprint, f), IsCoveredByBaseline(f))
        );
        return _current with
        {
            Findings = [.. changeAssessment.Findings, .. markedFindings],
            Changes = new()
            {
                Findings = [.. changes.OrderBy(c => c.Kind)],
                Downtimes = isPartMissing ? [] : [.. GetSortedDowntimeChanges()],
                Parts = _baseline.Source is { } source && !isPartMissing ? [.. FindComponentChanges(source)] : [],
                Broken = newErrorGaps,
                KnownGaps =
                [
                    .. CoverageGap
                        .FindAll(_current)
                        .IntersectBy(_baseline.Gaps, gap => gap.Id)
                        .Select(gap => new KnownGap(gap.Id, gap.Reason)),
                ],
                UnreadEdits =
                [
                    .. editedPathsByIsUpdate[false]
                        .Concat(FindDeletedInvalidManifests())
                        .Except(newErrorGaps.Select(gap => gap.At.Path)),
                ],
                UnreadUpdates = [.. editedPathsByIsUpdate[true].Distinct()],
                SkippedChecks =
                [
                    .. BaselineContent.FindSkippedChecks(_baseline, _current.System, _currentFindingsByFingerprint.Values),
                ],
                KnownBefore = GetBaselineCoverageIfReduced(),
                OneSidedPackages = PackageAvailability.FromSystem(_current.System).FindDifferences(_baseline.Packages),
            },
        };

        bool IsCoveredByBaseline(Finding finding) =>
            baselineByFingerprint.ContainsKey(finding.Fingerprint)
            && !newOrWorseFingerprints.Contains(finding.Fingerprint)
            && (finding.Acceptance is null || finding.IsAccepted);
    }

    /// <summary>
    /// Returns the values that a chart requires and newly lacks. If the baseline lacked others, a pipeline outside the repository
    /// supplies such values, so they count only if the result has lost something.
    /// </summary>
    private IEnumerable<Gap> FindMissingRequiredValues(bool isFindingGone)
    {
        var added = _baseline.FindNewUnreadInputs(_current.System);
        var isKnown = _current.System.Gaps.Where(gap => gap.IsRequiredValue).ToLookup(gap => !added.Contains(gap));
        var mayBeSupplied =
            isKnown[true].Any() && !isFindingGone && CountFacts(BaselineBuilder.Build(_current)) >= CountFacts(_baseline);
        return mayBeSupplied ? [] : isKnown[false];

        static int CountFacts(Baseline state) =>
            state.Components.Sum(c => 1 + c.Projects.Length + c.Dependencies - c.AssumedDependencies);
    }

    /// <summary>Returns the edited unread inputs. Without their hashes, the check is reported as skipped.</summary>
    private IEnumerable<Gap> FindUnreadEdits() =>
        _baseline.UnreadHashes is { } known
            ? BaselineBuilder
                .GetUnreadInputs(_current.System)
                .Where(gap => gap.ContentHash is not null && !known.Contains(gap.ContentHash))
            : [];

    /// <summary>Returns the invalid deployment files of a base commit that were neither kept, moved nor repaired.</summary>
    private IEnumerable<string> FindDeletedInvalidManifests() =>
        (_baseline.Source?.System.Gaps ?? [])
            .Where(gap => gap is { IsError: true, ContentHash: not null })
            .ExceptBy(_current.System.Gaps.Select(gap => gap.ContentHash), gap => gap.ContentHash)
            .Select(gap => gap.At.Path)
            .Except(_current.System.Inputs.Select(input => input.Path))
            .Except(_current.System.Gaps.Select(gap => gap.At.Path));

    private IEnumerable<DowntimeChange> GetSortedDowntimeChanges()
    {
        if (_baseline.Source is not { } source)
        {
            return [];
        }

        return FindDowntimeChanges(source).Distinct().OrderByDescending(d => d.IsWorse).ThenByDescending(d => d.Now - d.Before);
    }

    /// <summary>Returns the coverage of the baseline if the change reduced it; otherwise, null.</summary>
    private double? GetBaselineCoverageIfReduced()
    {
        if (_baseline.Source is not { } source)
        {
            return null;
        }

        var (baseline, current) = (source.System.Coverage, _current.System.Coverage);
        return current.UnknownCount > baseline.UnknownCount && current.Share < baseline.Share ? baseline.Share : null;
    }

    /// <summary>
    /// Maps the fingerprint of each current finding to its baseline finding. Fingerprints change when a folder, namespace or
    /// class is renamed, so the remaining findings are matched by rule and name or purpose when that is unambiguous.
    /// </summary>
    private Dictionary<string, BaselineFinding> MatchBaselineFindings()
    {
        var baselineByFingerprint = _baseline
            .Findings.Where(f => _currentFindingsByFingerprint.ContainsKey(f.Fingerprint))
            .DistinctBy(f => f.Fingerprint)
            .ToDictionary(f => f.Fingerprint, StringComparer.Ordinal);
        var retainedTargetIds = _baseline.EntryPoints.Select(e => (string?)e.TargetId).Where(_targetIds.Contains).ToHashSet();
        var unmatchedBaselineFindings = _baseline
            .Findings.Where(f =>
                (f.TargetId ?? f.Client) is not null && !_currentFindingsByFingerprint.ContainsKey(f.Fingerprint)
            )
            .ToLookup(GetFallbackMatchKey);
        var unmatchedCurrentFindings = _currentFindingsByFingerprint
            .Values.Where(f => (f.TargetId ?? f.Client) is not null && !baselineByFingerprint.ContainsKey(f.Fingerprint))
            .ToLookup(GetFallbackMatchKey);
        foreach (var currentGroup in unmatchedCurrentFindings)
        {
            var baselineGroup = unmatchedBaselineFindings[currentGroup.Key];
            if (currentGroup.Count() != baselineGroup.Count())
            {
                continue;
            }

            var pairs = currentGroup.OrderBy(f => f.Level).Zip(baselineGroup.OrderBy(f => f.Level));
            foreach (var (current, baseline) in pairs)
            {
                var isRenamed =
                    current.TargetId is null || (current.TargetId, current.NodeId) != (baseline.TargetId, baseline.NodeId);
                if (isRenamed)
                {
                    baselineByFingerprint.Add(current.Fingerprint, baseline);
                }
            }
        }

        foreach (var part in _current.AnalyzedFindings.Where(_ => _baseline.OmitsParts))
        {
            if ((part.PartOf ?? []).Any(baselineByFingerprint.ContainsKey))
            {
                baselineByFingerprint.TryAdd(part.Fingerprint, _currentFindingsByFingerprint[part.Fingerprint]);
            }
        }

        return baselineByFingerprint;

        (string, string?, FailureClass?, string?) GetFallbackMatchKey(BaselineFinding finding)
        {
            var target = retainedTargetIds.Contains(finding.TargetId) ? finding.TargetId : null;

            // The host of a Compose project is named after its folder, which differs between checkouts.
            return (
                finding.RuleId,
                finding.Class == FailureClass.Host ? null : finding.Client ?? finding.NodeName,
                finding.Class,
                target
            );
        }
    }

    private FindingChange? DescribeFindingChange(Finding now, BaselineFinding? before)
    {
        var previouslyDownIds = (before?.Stops ?? []).ToHashSet(StringComparer.Ordinal);
        var newlyDownIds =
            from id in before is null ? [] : now.Stops
            let entryPoint = _entryPoints.GetValueOrDefault((now.TargetId, id))
            where
                entryPoint is not null
                && FindBaselineEntryPoints(before!.TargetId, entryPoint).Any(e => !previouslyDownIds.Contains(e.Id))
            select id;
        var newlyAffectedServices = DescribeAffectedServices(now.TargetId, [.. newlyDownIds]);
        return ClassifyChange(now, before, affectsMoreEntryPoints: !newlyAffectedServices.IsEmpty) is { } kind
            ? new(kind, now, before, newlyAffectedServices)
            : null;
    }

    private FindingChangeKind? ClassifyChange(Finding now, BaselineFinding? before, bool affectsMoreEntryPoints)
    {
        if (now.IsAccepted)
        {
            return before?.IsAccepted == true && !affectsMoreEntryPoints ? null : FindingChangeKind.Accepted;
        }

        if (before is null or { IsAccepted: true })
        {
            return FindingChangeKind.New;
        }

        if (now.Level < before.Level)
        {
            return now.Verdict == OutageCertainty.Possible ? FindingChangeKind.Uncertain : FindingChangeKind.Better;
        }

        var current = _currentFindingsByFingerprint[now.Fingerprint];
        var hasFewerInstances = now.IsCertainSingleFailure && current.Instances < before.Instances;
        if (
            now.Level > before.Level
            || affectsMoreEntryPoints
            || hasFewerInstances
            || current.DependencyCount > before.DependencyCount
        )
        {
            return FindingChangeKind.Worse;
        }

        return now.PrimaryEvidence?.At.Path != before.Path ? FindingChangeKind.Moved : null;
    }

    private ImmutableArray<string> DescribeAffectedServices(string? targetId, string[] entryPointIds) =>
        entryPointIds.Length == 0
            ? []
            : [.. _serviceMapsByTarget[targetId!].Value.GetImpactOfEntryPoints(entryPointIds).Select(s => s.Describe())];

    /// <summary>Returns the baseline entry points that served some of the same requests, matched by ID or else by name.</summary>
    private IEnumerable<BaselineEntryPoint> FindBaselineEntryPoints(string? target, EntryPoint now)
    {
        var matches = _baselineEntryPointsById[(target, GetBaseEntryPointId(now.Id, now.Routes))];
        if (!matches.Any())
        {
            matches = _baselineEntryPointsByName[now.Name].Where(e => e.TargetId == target);
        }

        // An entry point that has gained no route is compared only with itself, not with the other work of its program.
        var same = matches
            .Where(e => e.Id == now.Id && e.Routes.IsEmpty == now.Routes.IsEmpty && !now.Routes.Except(e.Routes).Any())
            .ToList();
        if (same.Count > 0)
        {
            return same;
        }

        return matches.Where(e => e.Routes.IsEmpty || now.Routes.IsEmpty || e.Routes.Intersect(now.Routes).Any());
    }

    private IEnumerable<DowntimeChange> FindDowntimeChanges(Assessment source)
    {
        var (before, now) = (GetDowntimesByEntryPoint(source), GetDowntimesByEntryPoint(_current));
        return _entryPoints.Select(pair => FindChange(pair.Key, pair.Value)).OfType<DowntimeChange>();

        DowntimeChange? FindChange((string? Target, string Id) key, EntryPoint entryPoint)
        {
            var earlier = FindBaselineEntryPoints(key.Target, entryPoint)
                .Select(e => before.GetValueOrDefault((e.TargetId, e.Id)))
                .OrderBy(e => e.Minutes ?? double.MaxValue)
                .ToArray();
            if (earlier.Length == 0)
            {
                return null;
            }

            var estimate = now.GetValueOrDefault(key);
            var label = _serviceMapsByTarget[key.Target!].Value.GetLabel(entryPoint);
            var change = new DowntimeChange(
                label,
                earlier[0].Minutes,
                estimate.Minutes,
                earlier[0].IsStated && estimate.IsStated
            );
            var textBefore = DowntimeFormatter.FormatPerYear(change.Before, change.IsStated);
            var textNow = DowntimeFormatter.FormatPerYear(change.Now, change.IsStated);
            return textBefore == textNow ? null : change;
        }
    }

    private IEnumerable<ComponentChange> FindComponentChanges(Assessment source)
    {
        var hasSeveralTargets = _targetIds.Count > 1;
        var before = GetComponentsThatCanFail(source).ToLookup(GetMatchKey, p => p.Part);
        var now = GetComponentsThatCanFail(_current).ToLookup(GetMatchKey, p => p.Part);
        var keys = now.Concat(before).Select(group => group.Key).Distinct();
        return keys.Select(key => FindChange(before[key].FirstOrDefault(), now[key].FirstOrDefault())).OfType<ComponentChange>();

        static ComponentChange? FindChange(Component? previous, Component? current)
        {
            if ($"{previous?.Instances}" == $"{current?.Instances}")
            {
                return null;
            }

            var component = current ?? previous!;
            var isThirdParty = component.Kind == ComponentKind.ThirdParty;
            return new ComponentChange(component.Id, component.Name, isThirdParty, previous?.Instances, current?.Instances);
        }

        (string?, string) GetMatchKey((string Target, Component Part) entry) =>
            (hasSeveralTargets ? entry.Target : null, entry.Part.Name);
    }
}
