namespace Spof.Analysis.Changes;

/// <summary>Compares an assessment with a baseline to find what a change makes worse.</summary>
public sealed class Comparison
{
    private readonly Assessment _now;
    private readonly Baseline _before;
    private readonly HashSet<string?> _targets;
    private readonly Dictionary<(string? Target, string Id), EntryPoint> _entryPoints;
    private readonly ILookup<(string? Target, string Whole), KnownEntryPoint> _known;
    private readonly ILookup<string, KnownEntryPoint> _named;
    private readonly Dictionary<string, KnownFinding> _today;
    private readonly Dictionary<string, Lazy<ServiceMap>> _services;

    private Comparison(Assessment now, Baseline before)
    {
        (_now, _before) = (now, before);
        _targets = [.. now.System.JudgedTargets.Select(t => t.Id)];
        _entryPoints = now
            .System.JudgedTargets.SelectMany(t => t.EntryPoints, (t, e) => (Key: ((string?)t.Id, e.Id), e))
            .DistinctBy(e => e.Key)
            .ToDictionary();
        _known = before.EntryPoints.ToLookup(e => ((string?)e.TargetId, WholeOf(e.Id, e.Routes)));
        _named = before.EntryPoints.ToLookup(e => e.Name, StringComparer.Ordinal);
        _services = now
            .System.JudgedTargets.DistinctBy(t => t.Id)
            .ToDictionary(t => t.Id, t => new Lazy<ServiceMap>(() => new(t)));
        _today = BaselineBuilder
            .GetFindings(now)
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
    /// The result with its <see cref="Assessment.Changes"/>, with the findings of <see cref="ChangeRules"/>, and with a mark on
    /// each finding that the baseline has.
    /// </returns>
    public static Assessment Compare(Assessment now, Baseline before, Func<Assessment, Assessment>? applySettings = null)
    {
        // A stored result may come from an earlier comparison.
        var plain = now with { Findings = now.Findings.RemoveAll(f => ChangeRules.Contains(f.RuleId)) };
        return new Comparison(plain, before).Run(applySettings ?? (assessment => assessment));
    }

    /// <summary>
    /// Records the findings that disappear or become less severe only because <c>spof.yml</c> changed. They no longer count as
    /// resolved.
    /// </summary>
    /// <param name="compared">The result of <see cref="Compare"/>.</param>
    /// <param name="withEarlierSettings">
    /// The result of the same comparison, with the files scanned under the baseline's settings.
    /// </param>
    public static Assessment AddHidden(Assessment compared, Assessment withEarlierSettings)
    {
        var levels = compared.JudgedFindings.ToLookup(f => f.Fingerprint, f => f.Level, StringComparer.Ordinal);
        ImmutableArray<Finding> hidden =
        [
            .. withEarlierSettings.OpenFindings.Where(f =>
                f.Level >= FindingLevel.Warning && levels[f.Fingerprint].All(level => level < f.Level)
            ),
        ];
        var fingerprints = hidden.Select(f => f.Fingerprint).ToHashSet(StringComparer.Ordinal);
        var changes = compared.Changes!.Findings.RemoveAll(c =>
            c.Kind is ChangeKind.Better or ChangeKind.Gone && fingerprints.Contains(c.Before!.Fingerprint)
        );
        return compared with { Changes = compared.Changes with { Findings = changes, Hidden = hidden } };
    }

    /// <summary>Returns the ID of an entry point without the '#' suffix that selects some of its routes.</summary>
    private static string WholeOf(string id, ImmutableArray<string> routes) =>
        routes.IsEmpty ? id : id[..Math.Max(0, id.LastIndexOf('#'))];

    private static IEnumerable<(string Target, Component Part)> PartsOf(Assessment assessment) =>
        assessment.System.JudgedTargets.SelectMany(t => t.Components.Where(c => c.CanFail), (t, c) => (t.Id, c));

    /// <summary>Returns the yearly downtime of each entry point, using the worse of reads and writes.</summary>
    private static Dictionary<(string? Target, string Id), (double? Minutes, bool IsStated)> DowntimesOf(Assessment assessment) =>
        assessment
            .Targets.SelectMany(
                t => t.Availability?.EntryPoints ?? [],
                (t, e) => (Key: ((string?)t.TargetId, e.EntryPointId), Estimate: e)
            )
            .GroupBy(e => e.Key, e => e.Estimate)
            .ToDictionary(
                modes => modes.Key,
                modes =>
                    (
                        modes.All(e => e.Percent is not null)
                            ? EntryPointAvailability.MinutesPerYear(modes.Min(e => e.Percent!.Value))
                            : (double?)null,
                        modes.All(e => e.IsStated)
                    )
            );

    private Assessment Run(Func<Assessment, Assessment> applySettings)
    {
        var earlier = Match();
        var changes = _now
            .JudgedFindings.Select(f => ChangeOf(f, earlier.GetValueOrDefault(f.Fingerprint)))
            .OfType<FindingChange>()
            .ToList();
        var counting = changes
            .Where(c => c.Kind <= ChangeKind.Worse)
            .Select(c => c.Now!.Fingerprint)
            .ToHashSet(StringComparer.Ordinal);
        ImmutableArray<Gap> broken = [.. _now.System.Gaps.Where(g => g.IsError).ExceptBy(_before.Broken, g => g.At.Path)];

        // Components declared in an unreadable file would wrongly appear to be removed.
        var ofChange = applySettings(
            _now with
            {
                Findings = broken.IsEmpty ? ChangeFindings.Find(_now.System, _before, changes) : [],
            }
        );
        changes.InsertRange(0, ofChange.JudgedFindings.Select(f => ChangeOf(f, null)!));
        changes.AddRange(
            _before
                .Findings.ExceptBy(earlier.Values.Select(f => f.Fingerprint), f => f.Fingerprint)
                .OrderByDescending(f => f.Level)
                .Select(f => new FindingChange(ChangeKind.Gone, null, f, []))
        );

        // A finding that disappears behind an outage is not resolved.
        if (
            ofChange.OpenFindings.Any(f =>
                f is { RuleId: ChangeRules.Outage or ChangeRules.NewUnknown, Level: >= FindingLevel.Warning }
            )
        )
        {
            changes.RemoveAll(c => c.Kind is ChangeKind.Uncertain or ChangeKind.Better or ChangeKind.Gone);
        }

        return _now with
        {
            Findings =
            [
                .. ofChange.Findings,
                .. _now.Findings.Select(f =>
                    f with
                    {
                        IsInBaseline =
                            earlier.ContainsKey(f.Fingerprint)
                            && !counting.Contains(f.Fingerprint)
                            && (f.Acceptance is null || f.IsAccepted),
                    }
                ),
            ],
            Changes = new()
            {
                Findings = [.. changes.OrderBy(c => c.Kind)],
                Downtimes = [.. GetSortedDowntimeChanges()],
                Parts = _before.Source is { } source ? [.. Parts(source)] : [],
                Broken = broken,
                KnownBefore = GetBaselineCoverageIfReduced(),
            },
        };
    }

    private IEnumerable<DowntimeChange> GetSortedDowntimeChanges() =>
        _before.Source is { } source
            ? Downtimes(source).Distinct().OrderByDescending(d => d.IsWorse).ThenByDescending(d => d.Now - d.Before)
            : Enumerable.Empty<DowntimeChange>();

    /// <summary>Returns the coverage of the baseline if the change reduced it; otherwise, null.</summary>
    private double? GetBaselineCoverageIfReduced()
    {
        if (_before.Source is not { } source)
        {
            return null;
        }

        var (baseline, current) = (source.System.Coverage, _now.System.Coverage);
        return current.Missing > baseline.Missing && current.Share < baseline.Share ? baseline.Share : null;
    }

    /// <summary>
    /// Maps the fingerprint of each current finding to its baseline finding. Fingerprints change when a folder or namespace is
    /// renamed, so the remaining findings are matched by rule and name when that is unambiguous.
    /// </summary>
    private Dictionary<string, KnownFinding> Match()
    {
        var earlier = _before
            .Findings.Where(f => _today.ContainsKey(f.Fingerprint))
            .DistinctBy(f => f.Fingerprint)
            .ToDictionary(f => f.Fingerprint, StringComparer.Ordinal);
        var lasting = _before.EntryPoints.Select(e => (string?)e.TargetId).Where(_targets.Contains).ToHashSet();
        var orphans = _before
            .Findings.Where(f => f.TargetId is not null && !_today.ContainsKey(f.Fingerprint))
            .ToLookup(Likeness);
        foreach (
            var same in _today
                .Values.Where(f => f.TargetId is not null && !earlier.ContainsKey(f.Fingerprint))
                .ToLookup(Likeness)
                .Where(same => same.Count() == orphans[same.Key].Count())
        )
        {
            foreach (
                var (now, before) in same.OrderBy(f => f.Level)
                    .Zip(orphans[same.Key].OrderBy(f => f.Level))
                    .Where(pair => (pair.First.TargetId, pair.First.NodeId) != (pair.Second.TargetId, pair.Second.NodeId))
            )
            {
                earlier.Add(now.Fingerprint, before);
            }
        }

        return earlier;

        (string, string?, FailureClass?, string?) Likeness(KnownFinding finding)
        {
            var target = lasting.Contains(finding.TargetId) ? finding.TargetId : null;

            // The host of a Compose project has the name of the project, which is also in the id of the target.
            var isNamedAfterTarget =
                finding.Class == FailureClass.Host
                && finding.TargetId!.EndsWith($":{finding.NodeName}", StringComparison.Ordinal);
            return (finding.RuleId, isNamedAfterTarget ? null : finding.NodeName, finding.Class, target);
        }
    }

    private FindingChange? ChangeOf(Finding now, KnownFinding? before)
    {
        var stopped = (before?.Stops ?? []).ToHashSet(StringComparer.Ordinal);
        var added =
            from id in before is null ? [] : now.Stops
            let entryPoint = _entryPoints.GetValueOrDefault((now.TargetId, id))
            where entryPoint is not null && Earlier(before!.TargetId, entryPoint).Any(e => !stopped.Contains(e.Id))
            select id;
        var alsoStops = DescribeByService(now.TargetId, [.. added]);
        return Classify(now, before, stopsMore: !alsoStops.IsEmpty) is { } kind ? new(kind, now, before, alsoStops) : null;
    }

    private ChangeKind? Classify(Finding now, KnownFinding? before, bool stopsMore)
    {
        if (now.IsAccepted)
        {
            return before?.IsAccepted == true && !stopsMore ? null : ChangeKind.Accepted;
        }

        if (before is null or { IsAccepted: true })
        {
            return ChangeKind.New;
        }

        if (now.Level < before.Level)
        {
            return now.Verdict == Verdict.Possible ? ChangeKind.Uncertain : ChangeKind.Better;
        }

        var current = _today[now.Fingerprint];
        var hasFewerInstances = now.StopsAlone && current.Instances < before.Instances;
        if (
            now.Level > before.Level
            || stopsMore
            || hasFewerInstances
            || current.CheckedDependencies > before.CheckedDependencies
        )
        {
            return ChangeKind.Worse;
        }

        return now.Place?.At.Path != before.Path ? ChangeKind.Moved : null;
    }

    private ImmutableArray<string> DescribeByService(string? targetId, string[] entryPointIds) =>
        entryPointIds.Length == 0
            ? []
            : [.. _services[targetId!].Value.GetImpactOfEntryPoints(entryPointIds).Select(s => s.Describe())];

    /// <summary>Returns the baseline entry points that served some of the same requests, matched by ID or else by name.</summary>
    private IEnumerable<KnownEntryPoint> Earlier(string? target, EntryPoint now) =>
        _known[(target, WholeOf(now.Id, now.Routes))]
            .DefaultIfEmpty()
            .SelectMany(known => known is not null ? [known] : _named[now.Name].Where(e => e.TargetId == target))
            .Where(e => e.Routes.IsEmpty || now.Routes.IsEmpty || e.Routes.Intersect(now.Routes).Any());

    private IEnumerable<DowntimeChange> Downtimes(Assessment source)
    {
        var (before, now) = (DowntimesOf(source), DowntimesOf(_now));
        return from entryPoint in _entryPoints
            let earlier = Earlier(entryPoint.Key.Target, entryPoint.Value)
                .Select(e => before.GetValueOrDefault((e.TargetId, e.Id)))
                .OrderBy(e => e.Minutes ?? double.MaxValue)
                .ToArray()
            where earlier.Length > 0
            let estimate = now.GetValueOrDefault(entryPoint.Key)
            let change = new DowntimeChange(
                _services[entryPoint.Key.Target!].Value.GetLabel(entryPoint.Value),
                earlier[0].Minutes,
                estimate.Minutes,
                earlier[0].IsStated && estimate.IsStated
            )
            where Downtime.InYear(change.Before, change.IsStated) != Downtime.InYear(change.Now, change.IsStated)
            select change;
    }

    private IEnumerable<PartChange> Parts(Assessment source)
    {
        var areSeveral = _targets.Count > 1;
        var (before, now) = (PartsOf(source).ToLookup(Key, p => p.Part), PartsOf(_now).ToLookup(Key, p => p.Part));
        return from key in now.Concat(before).Select(same => same.Key).Distinct()
            let was = before[key].FirstOrDefault()
            let part = now[key].FirstOrDefault()
            where $"{was?.Instances}" != $"{part?.Instances}"
            let either = part ?? was!
            select new PartChange(
                either.Id,
                either.Name,
                either.Kind == ComponentKind.ThirdParty,
                was?.Instances,
                part?.Instances
            );

        (string?, string) Key((string Target, Component Part) one) => (areSeveral ? one.Target : null, one.Part.Name);
    }
}
