namespace Spof.Reporting;

/// <summary>Which single losses stop which entry points of a target, a line each.</summary>
internal sealed class EntryPointSummary
{
    private static readonly Mode[] Serving = [Mode.Read, Mode.Write];

    private readonly DeploymentTarget _target;
    private readonly ILookup<string, EntryPointAssessment> _answers;
    private readonly Dictionary<string, OpenCalls> _openCalls;
    private readonly Finding[] _findings;
    private readonly ILookup<string, Finding> _sharedHostsOf;
    private readonly ILookup<string, (Finding Finding, int Rank)> _findingsOf;
    private readonly Dictionary<string, Component> _components;

    /// <param name="assessment">The answer.</param>
    /// <param name="target">One of its targets.</param>
    public EntryPointSummary(Assessment assessment, DeploymentTarget target)
    {
        _target = target;
        var answer = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id);
        _answers = (answer?.EntryPoints ?? []).ToLookup(e => e.EntryPointId, StringComparer.Ordinal);
        _openCalls = (answer?.OpenCalls ?? []).ToDictionary(o => o.EntryPointId, StringComparer.Ordinal);
        _findings = [.. assessment.Findings.Where(f => f.TargetId == target.Id)];
        _findingsOf = _findings
            .Select((finding, rank) => (finding, rank))
            .ToLookup(f => f.finding.NodeId, StringComparer.Ordinal);
        _sharedHostsOf = _findings
            .Where(f =>
                f
                    is {
                        Class: FailureClass.Host or FailureClass.Zone,
                        Verdict: Verdict.Possible,
                        Level: > FindingLevel.None,
                        Nodes.IsEmpty: true
                    }
            )
            .SelectMany(f => f.Stops, (f, entryPoint) => (EntryPoint: entryPoint, Shared: f))
            .ToLookup(s => s.EntryPoint, s => s.Shared, StringComparer.Ordinal);
        _components = target.Components.ToDictionary(c => c.Id, StringComparer.Ordinal);
        Domain[] domains = [.. DomainsThatStop().DistinctBy(d => d.Name)];
        OfAll = [.. domains.Where(d => d.Stops.Count == target.EntryPoints.Length && d.Stops.Count > 1).Select(d => d.Name)];
        Lines =
        [
            .. target.EntryPoints.Select(e =>
                Line(e, [.. domains.Where(d => d.Stops.Contains(e.Id) && !OfAll.Contains(d.Name)).Select(d => d.Name)])
            ),
        ];
    }

    /// <summary>One for each entry point, in their order.</summary>
    public IReadOnlyList<EntryPointLine> Lines { get; }

    /// <summary>Hosts, zones and regions that stop all of several entry points, and so stand in no line.</summary>
    public IReadOnlyList<string> OfAll { get; }

    private EntryPointLine Line(EntryPoint entry, string[] domains)
    {
        var losses = _answers[entry.Id]
            .SelectMany(
                a => a.CutSets.Where(c => c is { Order: 1 } && c.Events[0].Class <= FailureClass.ThirdParty),
                (a, c) => (a.Mode, Lost: c.Events[0], c.Verdict)
            )
            .GroupBy(l => l.Lost)
            .Select(g =>
                (
                    Name: NameOf(g.Key, entry),
                    Rank: _findingsOf[g.Key.NodeId].Select(f => f.Rank).FirstOrDefault(int.MaxValue),
                    Modes: g.Where(l => l.Verdict == Verdict.Certain).Select(l => l.Mode).Order().ToArray()
                )
            )
            .OrderBy(l => l.Rank)
            .ThenBy(l => l.Name, StringComparer.Ordinal)
            .ToArray();
        (string Words, IReadOnlyList<string> Names)[] parts =
        [
            ("stops without", [.. NamesOf(m => Serving.All(m.Contains)), .. domains]),
            ("writing, without", NamesOf(m => m.Contains(Mode.Write) && !m.Contains(Mode.Read))),
            ("reading, without", NamesOf(m => m.Contains(Mode.Read) && !m.Contains(Mode.Write))),
            ("starts only with", NamesOf(m => m is [Mode.Start])),
            (EntryPointLine.NotKnown, [.. NamesOf(m => m.Length == 0), .. OpenCallsOf(entry), .. SharedHostsOf(entry)]),
        ];
        parts = [.. parts.Where(p => p.Names.Count > 0)];
        if (parts is [(var first and ("writing, without" or "reading, without"), var names), ..])
        {
            parts[0] = ($"stops {first}", names);
        }

        return new EntryPointLine(SafeText.MakeSafe(entry.Name), parts, _answers.Contains(entry.Id))
        {
            Routes = entry.Routes,
            MayNeedMore = !_target.Unreached.IsEmpty,
        };

        string[] NamesOf(Func<Mode[], bool> isSo) => [.. losses.Where(l => isSo(l.Modes)).Select(l => l.Name).Distinct()];
    }

    /// <summary>A call that leads nobody knows where may lead to anything: such an entry point is never said to survive.</summary>
    private string[] OpenCallsOf(EntryPoint entry) =>
        !_openCalls.TryGetValue(entry.Id, out var open)
            ? []
            :
            [
                $"where {SafeText.MakeSafe(open.Calls[0].Text, 60)} leads",
                .. open.Count > 1 ? new[] { $"{open.Count - 1} more calls" } : [],
            ];

    /// <summary>Several instances help only where they are apart, and nothing may say that they are.</summary>
    private string[] SharedHostsOf(EntryPoint entry)
    {
        string[] together = [.. _sharedHostsOf[entry.Id].Select(f => SafeText.MakeSafe(f.NodeName)).Distinct()];
        var domain = _sharedHostsOf[entry.Id].Any(f => f.Class == FailureClass.Host) ? "host" : "zone";
        return together.Length == 0 ? [] : [$"whether one {domain} holds all of {Words.List(together, 2)}"];
    }

    private string NameOf(FailureEvent lost, EntryPoint entry)
    {
        var component = _components.GetValueOrDefault(lost.NodeId);
        var name =
            component is null || component.Id != entry.ComponentId ? SafeText.MakeSafe(component?.Name ?? lost.NodeId)
            : component.Instances.Max == 1 ? "its one instance"
            : component.Instances.IsUnknown ? EntryPointLine.ItsInstances
            : SafeText.MakeSafe(component.Name);
        var isAccepted = _findingsOf[lost.NodeId].Any(f => f.Finding.IsAccepted && f.Finding.Stops.Contains(entry.Id));
        return (
                lost.Role is not null ? $"the primary of {name}"
                : component?.Instances.Min > 1 ? $"one of {component.Instances.Min} {name}"
                : name
            ) + (isAccepted ? " (accepted)" : "");
    }

    /// <summary>What the analysis found worth saying of hosts, zones and regions.</summary>
    private IEnumerable<Domain> DomainsThatStop() =>
        _findings
            .Where(f => f is { Class: > FailureClass.ThirdParty, Verdict: Verdict.Certain, Level: > FindingLevel.None })
            .Select(f => new Domain(
                _target.Domains.Any(d => d.Id == f.NodeId)
                    ? $"{Words.Describe(f.Class!.Value)} {SafeText.MakeSafe(f.NodeName)}"
                    : $"the one {Words.Describe(f.Class!.Value)} of {SafeText.MakeSafe(f.NodeName)}",
                f.Stops.ToHashSet(StringComparer.Ordinal)
            ));

    private sealed record Domain(string Name, IReadOnlySet<string> Stops);
}
