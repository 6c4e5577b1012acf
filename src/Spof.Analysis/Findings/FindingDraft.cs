using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>
/// What a finding about a deployment target says of its own. What all of them have in common is filled in here: the target, the entry
/// points by their ids, rank and fingerprint.
/// </summary>
internal sealed record FindingDraft
{
    /// <summary>
    /// How many of the entry points that go on are named. With thousands of them, naming all in each finding would be most of the answer.
    /// </summary>
    private const int SurvivorsNamed = 20;

    /// <summary>The tier that counts where no entry point is concerned.</summary>
    private const int LeastTier = 3;

    public required string RuleId { get; init; }

    public required JudgedLevel Level { get; init; }

    public required string NodeId { get; init; }

    public required string NodeName { get; init; }

    /// <summary>The problem. <see cref="Messages.Complete"/> adds the consequence of a failure, and the action.</summary>
    public required string Message { get; init; }

    public required string Fix { get; init; }

    public required Confidence Confidence { get; init; }

    public Verdict Verdict { get; init; } = Verdict.Certain;

    public FailureClass? Class { get; init; }

    /// <summary>The class that counts for the rank, where the finding is not about the loss itself.</summary>
    public FailureClass? RankedAs { get; init; }

    public ImmutableArray<Mode> Modes { get; init; } = [];

    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>Those that it is about, which decide how much it matters.</summary>
    public IReadOnlyCollection<EntryPoint> EntryPoints { get; init; } = [];

    /// <summary>Ids of further components that are down, such as the routes of services that are no entry points.</summary>
    public IEnumerable<string> DownComponents { get; init; } = [];

    /// <summary>False where they are concerned, and do not stop.</summary>
    public bool Stops { get; init; } = true;

    /// <summary>
    /// Positions of the entry points that stop or may stop, ascending: the others go on, unless a call on their way leads nobody knows where. Null
    /// where that was not asked.
    /// </summary>
    public IReadOnlyList<int>? Hit { get; init; }

    public ImmutableArray<Evidence> Chain { get; init; } = [];

    public ImmutableArray<string> Witness { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];

    /// <summary>Tells findings of one rule about one node apart, where their class does not.</summary>
    public string? Discriminator { get; init; }

    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    public Finding In(TargetAnalysis analysis)
    {
        var target = analysis.Index.Target;
        var finding = In(target, analysis.Index.Services);
        if (Hit is null)
        {
            return finding;
        }

        var hit = Hit.Select(e => target.EntryPoints[e]).ToDictionary(e => e.Id, StringComparer.Ordinal);
        OpenCalls[] open =
        [
            .. analysis.Open.After(Nodes.IsEmpty ? [NodeId] : [.. Nodes.Distinct()]).Where(o => !hit.ContainsKey(o.EntryPointId)),
        ];
        EntryPoint[] possible = [.. hit.Values.ExceptBy(EntryPoints.Select(e => e.Id), e => e.Id)];
        return open.Length + possible.Length == 0
            ? finding
            : finding with
            {
                Survives = FirstOthers(target.EntryPoints, Hit, open),
                SurvivesCount = finding.SurvivesCount - open.Length,
                NotKnown = [.. possible.Select(e => e.Id).Concat(open.Select(o => o.EntryPointId)).Take(SurvivorsNamed)],
            };
    }

    private Finding In(DeploymentTarget target, ServiceMap services)
    {
        var impact = services.GetImpact(EntryPoints.Select(e => e.ComponentId).Concat(DownComponents));
        return CreateFinding(target, impact, services.GetShare(impact));
    }

    private Finding CreateFinding(DeploymentTarget target, ImmutableArray<ServiceImpact> impact, double share) =>
        new()
        {
            RuleId = RuleId,
            Level = Level.Level,
            LevelReason = Level.Reason,
            Message = Message,
            NodeId = NodeId,
            NodeName = NodeName,
            TargetId = target.Id,
            TargetRole = target.Role,
            Class = Class,
            Modes = Modes,
            Nodes = Nodes,
            Services = impact,
            Stops = Stops ? [.. EntryPoints.Select(e => e.Id)] : [],
            Survives = Hit is null ? [] : FirstOthers(target.EntryPoints, Hit, []),
            SurvivesCount = Hit is null ? 0 : target.EntryPoints.Length - Hit.Count,
            Chain = Chain,
            Witness = Witness,
            Confidence = Confidence,
            Verdict = Verdict,
            Fix = Fix,
            Unknowns = Unknowns,
            Fingerprint = Fingerprints.FingerprintOf(
                RuleId,
                NodeId,
                $"{target.Id}/{Discriminator ?? Class?.ToString() ?? "state"}"
            ),
            Rank = Ranks.RankOfFinding(
                Level.Level,
                EntryPoints.Select(e => e.Tier).DefaultIfEmpty(LeastTier).Min(),
                share,
                RankedAs ?? Class,
                Confidence,
                target.Role
            ),
            Properties = Properties,
        };

    private static ImmutableArray<string> FirstOthers(
        ImmutableArray<EntryPoint> entryPoints,
        IReadOnlyList<int> hit,
        OpenCalls[] open
    )
    {
        var others = ImmutableArray.CreateBuilder<string>(SurvivorsNamed);
        var notKnown = open.Length == 0 ? null : open.Select(o => o.EntryPointId).ToHashSet(StringComparer.Ordinal);
        for (var (e, next) = (0, 0); e < entryPoints.Length && others.Count < SurvivorsNamed; e++)
        {
            if (next < hit.Count && hit[next] == e)
            {
                next++;
            }
            else if (notKnown?.Contains(entryPoints[e].Id) != true)
            {
                others.Add(entryPoints[e].Id);
            }
        }

        return others.DrainToImmutable();
    }
}
