namespace Spof.Linking;

/// <summary>
/// Adds the dependencies that one program has through Dapr: the servers behind its components, other apps, their sidecars and,
/// for actors, the control plane.
/// </summary>
/// <param name="graph">The graph of the deployment target.</param>
/// <param name="programId">The id of the program's component.</param>
/// <param name="linkAddress">Resolves an address to an edge, or returns null if it is unresolved.</param>
internal sealed class DaprEdges(TargetGraph graph, string programId, Func<CodeDependency, Setting, Dependency?> linkAddress)
{
    /// <summary>Dapr's default policy between sidecars: three retries and no timeout (runtime 1.18).</summary>
    private static readonly Resilience DefaultSidecarResilience = new() { HasRetry = true, HasCircuitBreaker = false };

    private static readonly Remedy LimitComponentScopesRemedy = new(
        "Remove the Dapr component from startup: limit its 'scopes' to the apps that use it, or set 'ignoreErrors'.",
        "With 'ignoreErrors', the sidecar starts without the component."
    );

    private readonly WorkloadDeclaration? _workload = graph.DaprApps.FirstOrDefault(app =>
        graph.FindComponent(app.Id)!.Id == programId
    );

    private ImmutableArray<DaprComponent> Components => _workload?.Dapr!.Components ?? [];

    public static bool IsDaprCall(CodeDependency dependency) =>
        dependency.Technology.StartsWith(TechnologyIds.DaprPrefix, StringComparison.Ordinal);

    /// <summary>
    /// Returns a copy of the program in which routes targeted by subscriptions or input bindings are consumers.
    /// </summary>
    public static CodeProject WithSubscriptions(CodeProject program, DaprSidecar? sidecar)
    {
        var bindings = (sidecar?.Components ?? [])
            .Where(c =>
                c.Type.Split('.') is ["bindings", not ("http" or "smtp"), ..]
                && !program.Dependencies.Any(d => IsDaprCall(d) && d.Name == c.Name)
            )
            .Select(c => new DaprSubscription(c.Name, null, c.Name, c.At));
        foreach (var subscription in bindings.Concat(sidecar?.Subscriptions ?? []))
        {
            program = ApplySubscription(program, subscription);
        }

        return program;
    }

    /// <summary>
    /// Turns the route that a subscription delivers to into a consumer that requires the subscription's Dapr component. Returns
    /// the program unchanged if it has no such route.
    /// </summary>
    private static CodeProject ApplySubscription(CodeProject program, DaprSubscription subscription)
    {
        var path = "/" + subscription.Path.Trim('/');
        var route = program.Entries.FirstOrDefault(e =>
            e.Name.Split(' ', 2) is ["POST" or "ANY", var routePath] && routePath.Equals(path, StringComparison.OrdinalIgnoreCase)
        );
        if (route is null)
        {
            return program;
        }

        var source = CreateDaprDependency($"{program.Id}/subscription {path}", subscription.Component, subscription.At);
        var message = new MessageUse(IsSent: false, subscription.Topic is { } topic ? [topic] : [], subscription.At);
        var sourceDependency = new ProgramEntryDependency(
            source.Id,
            DependencyStrength.Hard,
            AccessModes.Both,
            Reason: null,
            source.Evidence
        );
        var consumer = route with
        {
            Kind = EntryKind.Consumer,
            Name = "consume " + path,
            Needs = route.Needs.Add(sourceDependency),
        };
        return program with
        {
            Dependencies = program.Dependencies.Add(source),
            Messages = program.Messages.Add(message),
            Entries = program.Entries.Replace(route, consumer),
        };
    }

    /// <summary>Adds the edges for one call through Dapr.</summary>
    /// <param name="call">The dependency, with the strength and phase that the program's entry points require.</param>
    /// <param name="name">The name of the component, app or actor type, or null if it is unknown.</param>
    public void AddCall(CodeDependency call, string? name)
    {
        AddEdgeToComponentIfAny(call, _workload?.Dapr!.WorkloadId);
        switch (call.Technology)
        {
            // An HTTPEndpoint resource is invoked like an app, but is stored as a component with an empty type (default case).
            case TechnologyIds.DaprApp when name is not null && !Components.Any(c => c.Name == name && c.Type == ""):
                AddAppInvocation(call with { Resilience = FindResiliencePolicy("apps", name) ?? DefaultSidecarResilience }, name);
                break;
            case TechnologyIds.DaprActor:
                AddActorEdges(call with { Resilience = FindResiliencePolicy("actors", name) ?? DefaultSidecarResilience }, name);
                break;
            case TechnologyIds.DaprActorState or TechnologyIds.DaprWorkflow:
                AddDaprComponentEdge(call, Components.FirstOrDefault(c => c.IsActorStateStore), "stores actor state");
                AddControlPlaneEdges(
                    call,
                    call.Technology == TechnologyIds.DaprWorkflow
                        ? [DaprSidecar.Placement, DaprSidecar.Scheduler]
                        : [DaprSidecar.Placement]
                );
                break;
            case TechnologyIds.DaprScheduler:
                AddControlPlaneEdges(call, DaprSidecar.Scheduler);
                break;
            case var buildingBlock when name is null:
                // The code does not show which Dapr component it calls. If only one has the right type, assume that one.
                var candidates = Components
                    .Where(c => (TechnologyIds.DaprPrefix + c.Type).StartsWith(buildingBlock, StringComparison.Ordinal))
                    .ToList();
                var onlyCandidate = candidates is [var single] ? single : null;
                var inferredEvidence = call.Evidence[0].MarkAsGuess();
                AddDaprComponentEdge(call with { Evidence = [inferredEvidence] }, onlyCandidate, searchCriterion: null);
                break;
            case TechnologyIds.DaprPrefix + "secretstores" when name == "kubernetes":
                // This secret store is built into Dapr on Kubernetes and needs no component.
                break;
            default:
                AddDaprComponentEdge(call, Components.FirstOrDefault(c => c.Name == name), $"is named '{name}'");
                break;
        }
    }

    /// <summary>
    /// Adds the sidecar's dependencies. A sidecar cannot start without the components that it connects to, even unused ones. If
    /// the program's code was not read, only the component scopes indicate which ones it uses.
    /// </summary>
    public void AddSidecarEdges(bool isCodeRead)
    {
        var sidecar = _workload!.Dapr!;
        var relevantComponents = Components.Where(c =>
            !isCodeRead || c is { IsRequiredAtStartup: true, Address.Endpoints.IsEmpty: false }
        );
        foreach (var component in relevantComponents)
        {
            var dependency = CreateDaprDependency(programId, component.Name, sidecar.At.MarkAsGuess(!isCodeRead));
            var unknown = new UnknownFact(
                UnknownFact.StrengthSubject,
                $"the code of '{_workload.Name}' was not read, so it is unknown whether it uses the component '{component.Name}'",
                component.At.At
            );
            if (isCodeRead)
            {
                dependency = dependency with { Phase = UsagePhases.Startup };
            }
            else if (!component.IsScoped)
            {
                dependency = dependency with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] };
            }

            AddDaprComponentEdge(dependency, component, searchCriterion: null);
        }

        var startupDependency = CreateDaprDependency(programId, sidecar.AppId, sidecar.At) with { Phase = UsagePhases.Startup };
        AddEdgeToComponentIfAny(startupDependency with { Phase = UsagePhases.Request }, isCodeRead ? null : sidecar.WorkloadId);
        AddEdgeToComponentIfAny(startupDependency, FindControlPlaneComponentId(DaprSidecar.Sentry));
        AddEdgeToComponentIfAny(startupDependency, FindControlPlaneComponentId(DaprSidecar.Operator));
    }

    private static CodeDependency CreateDaprDependency(string id, string name, Evidence evidence) =>
        new()
        {
            Id = id,
            Technology = TechnologyIds.DaprPrefix,
            Name = name,
            Strength = DependencyStrength.Hard,
            Address = new() { Endpoints = [new(name)] },
            Evidence = [evidence],
        };

    private Resilience? FindResiliencePolicy(string kind, string? name) =>
        _workload?.Dapr!.Policies is { } policies
            ? policies.GetValueOrDefault($"{kind}/{name}") ?? policies.GetValueOrDefault(kind + "/")
            : null;

    private string? FindControlPlaneComponentId(string technology) =>
        graph.Components.FirstOrDefault(c => c.Technology == technology)?.Id;

    private void AddAppInvocation(CodeDependency call, string name)
    {
        if (graph.FindDaprApps(name, _workload?.Scope) is [_, ..] apps)
        {
            AddEdgesToApps(call, apps);
            return;
        }

        var url = name.Contains("://", StringComparison.Ordinal) ? name : "http://" + name;
        var host = SettingFactory.Create("Url", url, evidence: []);
        var mayBeOutsideTarget = graph.DaprApps.Count == 0 || graph.ExternalConnections is not null || name.Contains(':');
        var address = mayBeOutsideTarget
            ? host
            : SettingFactory.CreateUnknown(name, $"no program of this target has the app id '{name}'", evidence: []);
        AddEdgeToAddress(call with { Technology = TechnologyIds.Http }, address);
    }

    private void AddEdgesToApps(CodeDependency call, List<WorkloadDeclaration> apps)
    {
        graph.CountEndpoint(resolved: true);
        graph.AddDependency(
            CreateEdge(call, [.. apps.Select(app => app.Id)]) with
            {
                Client = call.Resilience,
                Evidence = [call.Evidence[0], apps[0].Dapr!.At],
            }
        );
        AddEdgeToComponentIfAny(call, apps is [var only] ? only.Dapr!.WorkloadId : null);
    }

    /// <summary>
    /// Adds the edges for an actor call. An actor runs in the app that registers its type, so a remote actor's own dependencies
    /// are reached through that app.
    /// </summary>
    private void AddActorEdges(CodeDependency call, string? type)
    {
        var hosts = graph
            .DaprApps.Where(app =>
                graph
                    .GetProgram(graph.FindComponent(app.Id)!)
                    ?.Entries.Any(e => e.Name.EndsWith("/actors/" + type, StringComparison.Ordinal)) == true
            )
            .ToList();
        AddControlPlaneEdges(call, DaprSidecar.Placement);
        if (hosts.Contains(_workload!))
        {
            AddDaprComponentEdge(call, Components.FirstOrDefault(c => c.IsActorStateStore), "stores actor state");
        }
        else if (hosts.Count > 0)
        {
            AddEdgesToApps(call, hosts);
        }
        else
        {
            var unknownAddress = SettingFactory.CreateUnknown(
                call.Name,
                "no registration of this actor type was found in a program with a sidecar",
                evidence: []
            );
            AddEdgeToAddress(call, unknownAddress);
        }
    }

    /// <summary>
    /// Adds edges to services of the Dapr control plane. If no scanned file installs such a service, it is added as a component
    /// with an unknown number of instances.
    /// </summary>
    private void AddControlPlaneEdges(CodeDependency call, params string[] technologies)
    {
        foreach (var technology in _workload is { Dapr.IsManaged: false } ? technologies : [])
        {
            if (FindControlPlaneComponentId(technology) is null)
            {
                var name = technology.ToLowerInvariant().Replace(' ', '-');
                graph.AddComponent(
                    ComponentFactory.CreateExternalHost(
                        new(name),
                        ComponentKind.Coordination,
                        technology,
                        "no scanned file installs the Dapr control plane",
                        _workload!.Dapr!.At
                    )
                );
            }

            AddEdgeToComponentIfAny(call, FindControlPlaneComponentId(technology));
        }
    }

    private void AddDaprComponentEdge(CodeDependency call, DaprComponent? component, string? searchCriterion)
    {
        if (component is null)
        {
            var reason = (_workload, searchCriterion) switch
            {
                (null, _) => "no scanned file adds a Dapr sidecar to the program",
                (_, null) => "the code does not show which component or app it calls",
                _ => $"no component in the scope of '{_workload.Dapr!.AppId}' {searchCriterion}",
            };
            AddEdgeToAddress(call, SettingFactory.CreateUnknown(call.Name, reason, []));
        }
        else if (component.Address is { } address)
        {
            AddEdgeToAddress(
                call with
                {
                    Technology = component.Technology,
                    Resilience = FindResiliencePolicy("components", component.Name) ?? new(),
                },
                address
            );
        }
    }

    /// <summary>Adds an edge to an address. The sidecar is the client, so .NET driver defaults do not apply.</summary>
    private void AddEdgeToAddress(CodeDependency call, Setting address)
    {
        if (linkAddress(call with { Address = new() { Key = call.Name } }, address) is { } edge)
        {
            graph.AddDependency(
                edge with
                {
                    Client = call.Resilience,
                    StartFix = call.Id == programId ? LimitComponentScopesRemedy : null,
                }
            );
        }
    }

    private void AddEdgeToComponentIfAny(CodeDependency call, string? componentId)
    {
        if (componentId is not null)
        {
            graph.AddDependency(CreateEdge(call, [componentId]));
        }
    }

    private Dependency CreateEdge(CodeDependency call, string[] targets) =>
        new()
        {
            From = programId,
            CodeDependencyIds = [call.Id],
            Targets = [.. targets.Select(id => graph.FindComponent(id)!.Id)],
            Strength = call.Strength,
            Phase = call.Phase,
            Evidence = call.Evidence[..1],
            Unknowns = call.Unknowns,
            StartFix = call.Id == programId ? graph.FindComponent(targets[0])!.InstanceFix : null,
        };
}
