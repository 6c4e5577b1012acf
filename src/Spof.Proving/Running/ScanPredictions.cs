using Spof.Analysis;
using Spof.Libraries;
using Spof.Proving.Planning;

namespace Spof.Proving.Running;

/// <summary>What the scan predicts for a route during an outage.</summary>
/// <param name="Prediction">Whether the route works.</param>
/// <param name="IsDependent">True if the route calls the dependency or may call it.</param>
/// <param name="WaitSeconds">How long the route waits for a silent dependency; 0 if it does not wait, null if unknown.</param>
/// <param name="At">The call, or else the declaration of the route.</param>
internal sealed record RoutePrediction(Prediction Prediction, bool IsDependent, double? WaitSeconds, SourcePosition? At);

/// <summary>Reads the claims about one dependency from the failure simulation that <c>spof fail</c> shows.</summary>
internal sealed class ScanPredictions
{
    private readonly DeploymentTarget _target;
    private readonly ServiceMap _services;
    private readonly PlannedDependency _dependency;
    private readonly List<CodeFinding> _databasesWithoutRetries;
    private readonly FailureSimulationResult _refused;
    private readonly FailureSimulationResult _silent;

    /// <param name="plan">The plan.</param>
    /// <param name="dependency">The unavailable dependency.</param>
    /// <param name="expectsCrashes">True if background work that ends its process runs often enough to meet each outage.</param>
    public ScanPredictions(ProofPlan plan, PlannedDependency dependency, bool expectsCrashes = false)
    {
        _dependency = dependency;
        var localCalls = plan.Target.Dependencies.RemoveAll(IsCausedByPlatform);
        var surviving = plan.Target with { Dependencies = localCalls.RemoveAll(call => call.EndsProcess) };
        _target = expectsCrashes ? plan.Target with { Dependencies = localCalls } : surviving;
        _services = new(_target);
        _databasesWithoutRetries =
        [
            .. plan.System.CodeFindings.Where(f =>
                f is { Rule.Use: RequiredUse.FailingCall, Properties.IsDatabase: true, Caveat: null }
            ),
        ];
        _refused = Simulate(_target, FailureMode.Refused);
        _silent = Simulate(surviving, FailureMode.Silent);

        FailureSimulationResult Simulate(DeploymentTarget target, FailureMode mode)
        {
            FailedNode[] failed = [.. dependency.ComponentIds.Select(id => new FailedNode(id))];
            return FailureSimulator.SimulateFailure(plan.System with { Targets = [target] }, target.Id, failed, mode, fixIds: []);
        }
    }

    /// <summary>Returns the prediction for a route or health check. For a route that the scan did not find, it is unknown.</summary>
    public RoutePrediction PredictRoute(PlannedProgram program, ProgramEntry? entry, bool isSilent)
    {
        if (entry is null)
        {
            return new(Prediction.Unknown, IsDependent: false, WaitSeconds: 0, At: null);
        }

        var call = entry.Needs.FirstOrDefault(need =>
            program.DependenciesByClient.GetValueOrDefault(need.Dependency) == _dependency
        );
        var at = call?.Chain.LastOrDefault()?.At ?? entry.At?.At;
        var outcome = GetRoutes(program, isSilent).FirstOrDefault(route => route.Route.Name == entry.Name);
        if (outcome is null || _dependency.ComponentIds.IsEmpty)
        {
            return PredictFromCode(program, entry, call) with { At = at };
        }

        var prediction = outcome.State switch
        {
            RouteState.Down or RouteState.Hangs => Prediction.Fails,
            RouteState.MayBeDown or RouteState.Unknown => Prediction.Unknown,
            _ => Prediction.Works,
        };

        // The states about restarts apply to all routes of a program, and hide whether a route has a fallback.
        var isDependent = outcome.State is RouteState.CannotRestart or RouteState.MayNotRestart
            ? outcome.Wait is not null || call?.Level >= DependencyStrength.Soft
            : outcome.State != RouteState.Up;
        return new(prediction, isDependent, outcome.Wait is null ? 0 : outcome.Wait.Seconds, at);
    }

    /// <summary>Returns the prediction for a short outage, which a route that requires the dependency survives only with retries.</summary>
    public RoutePrediction PredictShortOutage(PlannedProgram program, ProgramEntry? entry)
    {
        var route = PredictRoute(program, entry, isSilent: false);
        if (route.Prediction != Prediction.Fails)
        {
            return route;
        }

        // Most other drivers hold calls back while they reconnect, without calling that a retry.
        var failsAtOnce = _dependency.Technology.IsRelational || _dependency.Technology == Server.Http;
        var clients = GetRequiredClients(program, entry);
        var prediction = clients switch
        {
            _ when failsAtOnce && clients.Exists(client => client.HasRetry == false) => Prediction.Fails,

            // Jitter can halve the delays.
            [_, ..] when clients.TrueForAll(client => client.RetryDelaySeconds >= 2 * ProofResult.ShortOutageSeconds) =>
                Prediction.Works,
            _ => Prediction.Unknown,
        };
        return route with { Prediction = prediction };
    }

    /// <summary>Determines whether a route may wait for retries before it fails.</summary>
    public bool MayRetry(PlannedProgram program, ProgramEntry? entry) =>
        GetRequiredClients(program, entry).Exists(client => client.HasRetry != false);

    /// <summary>Returns the prediction for a new instance of a program, with the call that it depends on.</summary>
    public (Prediction Prediction, SourcePosition? At) PredictStartup(PlannedProgram program)
    {
        if (_dependency.ComponentIds.IsEmpty)
        {
            return (Prediction.Unknown, FindClient(program));
        }

        var calls = GetCalls(program).Where(call => call.Phase.HasFlag(UsagePhases.Startup)).ToList();
        if (calls.Find(call => call.Strength == DependencyStrength.Hard) is { } required)
        {
            return (Prediction.Fails, required.Evidence.FirstOrDefault()?.At);
        }

        // A singleton that connects on first use fails only the requests of a new instance that create it.
        var connectsOnFirstUse = program
            .Project.Entries.SelectMany(entry => entry.Needs)
            .Any(need =>
                need.Level == DependencyStrength.Start
                && program.DependenciesByClient.GetValueOrDefault(need.Dependency) == _dependency
            );
        var isUnknown =
            connectsOnFirstUse
            || GetCalls(program).Any(call => call.EndsProcess)
            || calls.Exists(call => call.Strength == DependencyStrength.Unknown);
        return (isUnknown ? Prediction.Unknown : Prediction.Works, FindClient(program));
    }

    /// <summary>Returns whether a program recovers after its connections were closed, with the client that decides it.</summary>
    public (Prediction Prediction, SourcePosition? At) PredictRecovery(PlannedProgram program)
    {
        if (GetCalls(program).FirstOrDefault(call => call.EndsProcess) is { } crash)
        {
            return (Prediction.Fails, crash.Evidence.FirstOrDefault()?.At);
        }

        var recoveries = _refused.Recoveries.Where(recovery => recovery.CallerId == program.ComponentId).ToList();
        if (recoveries.SelectMany(r => r.Delays).FirstOrDefault(d => d.After == RecoveryTrigger.Disconnect) is { } delay)
        {
            return (delay.IsCertain ? Prediction.Fails : Prediction.Unknown, delay.At?.At ?? FindClient(program));
        }

        var isKnown = !_dependency.ComponentIds.IsEmpty && recoveries.TrueForAll(recovery => recovery.IsKnown);
        return (isKnown ? Prediction.Works : Prediction.Unknown, FindClient(program));
    }

    /// <summary>Returns true for the effects of probes, init containers and the like, which a local run does not have.</summary>
    private static bool IsCausedByPlatform(Dependency call) => call.Mechanism is not null || call.Weakness is { IsProbe: true };

    /// <summary>Predicts an entry that is not in the dependency graph, such as a health check, from its own calls.</summary>
    private static RoutePrediction PredictFromCode(PlannedProgram program, ProgramEntry entry, ProgramEntryDependency? call)
    {
        var mayCallIndirectly =
            !entry.Unknowns.IsEmpty
            || entry.Needs.Any(need =>
                program.DependenciesByClient.GetValueOrDefault(need.Dependency) is null or { Program: not null }
            );
        var prediction = call?.Level switch
        {
            DependencyStrength.Hard => Prediction.Fails,
            DependencyStrength.Unknown => Prediction.Unknown,
            null when mayCallIndirectly => Prediction.Unknown,
            _ => Prediction.Works,
        };
        return new(prediction, call?.Level >= DependencyStrength.Soft, call is null ? 0 : null, At: null);
    }

    /// <summary>Returns the measures of the clients through which a route requires the dependency, with those of the deployment.</summary>
    private List<Resilience> GetRequiredClients(PlannedProgram program, ProgramEntry? entry) =>
        [
            .. from need in entry?.Needs ?? []
            where
                need.Level == DependencyStrength.Hard
                && program.DependenciesByClient.GetValueOrDefault(need.Dependency) == _dependency
            let client = program.Project.Dependencies.First(client => client.Id == need.Dependency)
            let call = GetCalls(program).FirstOrDefault(call => call.CodeDependencyIds.Contains(client.Id))
            let resilience = call?.Client ?? client.Resilience
            select IsReportedWithoutRetries(client) ? resilience with { HasRetry = false } : resilience,
        ];

    private bool IsReportedWithoutRetries(CodeDependency client) =>
        _databasesWithoutRetries.Exists(finding =>
            finding.NodeId == client.Id || client.Evidence.Select(GetLine).Intersect(finding.Evidence.Select(GetLine)).Any()
        );

    public static (string Path, int Line) GetLine(Evidence evidence) => (evidence.At.Path, evidence.At.Line);

    private IEnumerable<RouteOutcome> GetRoutes(PlannedProgram program, bool isSilent) =>
        (isSilent ? _silent : _refused).Services.Where(s => s.Service.Id == program.ComponentId).SelectMany(s => s.Routes);

    private IEnumerable<Dependency> GetCalls(PlannedProgram program) =>
        _target.Dependencies.Where(call =>
            _services.GetOwnerId(call.From) == program.ComponentId
            && !call.CodeDependencyIds.IsEmpty
            && call.Targets.Any(id => _dependency.ComponentIds.Contains(_services.GetOwnerId(id)))
        );

    private SourcePosition? FindClient(PlannedProgram program) =>
        program
            .Project.Dependencies.Where(client => program.DependenciesByClient.GetValueOrDefault(client.Id) == _dependency)
            .SelectMany(client => client.Evidence)
            .FirstOrDefault()
            ?.At;
}
