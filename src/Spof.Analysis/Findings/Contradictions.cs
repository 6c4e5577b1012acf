namespace Spof.Analysis.Findings;

/// <summary>Represents the property of a server that a violation defeats.</summary>
/// <param name="Server">The name of the server.</param>
internal abstract record Contradiction(string Server)
{
    /// <summary>The server has a standby, whose failover a client does not survive.</summary>
    public sealed record Standby(string Server) : Contradiction(Server);

    /// <summary>Few routes require the server, but a service cannot start without it.</summary>
    /// <param name="Server">The name of the server.</param>
    /// <param name="Routes">The number of routes that are known to require it.</param>
    /// <param name="Service">The name of the service; null if it is the one that contains the code.</param>
    public sealed record OptionalUse(string Server, int Routes, string? Service) : Contradiction(Server);
}

/// <summary>Adds the other side to a violation that defeats a property of a server, such as a standby or its minor use.</summary>
internal sealed class Contradictions(Assessment assessment)
{
    /// <summary>The largest share of the primary function for which a server counts as optional.</summary>
    private const double MaxOptionalShare = 0.5;

    private readonly ILookup<string, FailureModeRow> _rowsByFinding = assessment
        .FailureModes.Rows.SelectMany(row => row.GetFingerprints(), (row, fingerprint) => (Row: row, Fingerprint: fingerprint))
        .ToLookup(pair => pair.Fingerprint, pair => pair.Row);

    /// <summary>Returns the violation with its contradiction, or unchanged if there is none.</summary>
    /// <param name="violation">The violation.</param>
    /// <param name="finding">The finding with which it was ranked.</param>
    public Violation Add(Violation violation, Finding finding)
    {
        if (_rowsByFinding[finding.Fingerprint].FirstOrDefault() is not { } row)
        {
            return violation;
        }

        return finding switch
        {
            { Rule.Use: RequiredUse.Startup } => AddOptionalUse(violation, row, service: null),
            { IsCertainSingleFailure: true, CannotRestart.Services: [var service], MayBeDown.IsEmpty: true }
                when row.Loss.Certain is not null && IsOnlyCaller(service, finding) => AddOptionalUse(violation, row, service),
            { Rule.Subject: RuleSubject.Client, Properties.IsDatabase: true } => AddStandby(violation, row),
            _ => violation,
        };
    }

    /// <summary>The clients of an identity provider start without it, so its few routes contradict nothing.</summary>
    private static bool IsOnlyCaller(string service, Finding finding) =>
        !finding.Properties.ContainsKey(SingleFailureDescription.IdentityProviderProperty)
        && finding.Services.All(s => s.Backends is not null || s.ServiceId == finding.NodeId || s.Name == service);

    private static Violation AddOptionalUse(Violation violation, FailureModeRow row, string? service)
    {
        int? routes = row.Loss switch
        {
            { BlocksRestart: false } or { Share: > MaxOptionalShare } => null,
            { Certain: null } => 0,
            { Certain: { Routes: > 0 and var count, Services: 0, Jobs: 0 } } => count,
            _ => null,
        };
        return routes is null
            ? violation
            : violation with
            {
                Contradiction = new Contradiction.OptionalUse(row.Name, routes.Value, service),
            };
    }

    private Violation AddStandby(Violation violation, FailureModeRow row)
    {
        var components = assessment.System.Targets.First(target => target.Id == row.TargetId).Components;
        if (
            row.Loss.Kind != LossKind.Failover
            || components.FirstOrDefault(c => c.Id == row.NodeId) is not { Evidence: [var declaration, ..] } server
        )
        {
            return violation;
        }

        return violation with
        {
            Contradiction = new Contradiction.Standby(server.Name),
            Chain = [.. violation.Chain.Union([declaration])],
            KeyEvidence = [violation.Chain[0], declaration],
        };
    }
}
