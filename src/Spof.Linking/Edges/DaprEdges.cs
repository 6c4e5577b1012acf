namespace Spof.Linking;

/// <summary>
/// Adds the dependencies that one program has through Dapr: the servers behind its components, other apps, their sidecars and,
/// for actors, the control plane.
/// </summary>
/// <param name="graph">The graph of the deployment target.</param>
/// <param name="from">The id of the program's component.</param>
/// <param name="link">Resolves an address to an edge, or returns null if it is unresolved.</param>
internal sealed class DaprEdges(TargetGraph graph, string from, Func<CodeDependency, Setting, Dependency?> link)
{
    /// <summary>Dapr's default policy between sidecars: three retries and no timeout (runtime 1.18).</summary>
    private static readonly Resilience BuiltIn = new() { HasRetry = true, HasCircuitBreaker = false };

    private static readonly Remedy OutOfScope = new(
        "Remove the Dapr component from startup: limit its 'scopes' to the apps that use it, or set 'ignoreErrors'.",
        "With 'ignoreErrors', the sidecar starts without the component."
    );

    private readonly WorkloadDeclaration? _own = graph.DaprApps.FirstOrDefault(app => graph.Find(app.Id)!.Id == from);

    private ImmutableArray<DaprComponent> Components => _own?.Dapr!.Components ?? [];

    public static bool IsCall(CodeDependency dependency) =>
        dependency.Technology.StartsWith(Technology.Dapr, StringComparison.Ordinal);

    /// <summary>
    /// Returns a copy of the program in which routes targeted by subscriptions or input bindings are consumers.
    /// </summary>
    public static CodeProject WithSubscriptions(CodeProject program, DaprSidecar? sidecar)
    {
        var bindings = (sidecar?.Components ?? [])
            .Where(c =>
                c.Type.Split('.') is ["bindings", not ("http" or "smtp"), ..]
                && !program.Dependencies.Any(d => IsCall(d) && d.Name == c.Name)
            )
            .Select(c => new DaprSubscription(c.Name, null, c.Name, c.At));
        foreach (var subscription in bindings.Concat(sidecar?.Subscriptions ?? []))
        {
            var path = "/" + subscription.Path.Trim('/');
            if (
                program.Entries.FirstOrDefault(e =>
                    e.Name.Split(' ', 2) is ["POST" or "ANY", var own] && own.Equals(path, StringComparison.OrdinalIgnoreCase)
                ) is
                { } route
            )
            {
                var source = Call($"{program.Id}/subscription {path}", subscription.Component, subscription.At);
                program = program with
                {
                    Dependencies = program.Dependencies.Add(source),
                    Messages = program.Messages.Add(
                        new(IsSent: false, subscription.Topic is { } topic ? [topic] : [], subscription.At)
                    ),
                    Entries = program.Entries.Replace(
                        route,
                        route with
                        {
                            Kind = EntryKind.Consumer,
                            Name = "consume " + path,
                            Needs = route.Needs.Add(new(source.Id, NeedLevel.Hard, Access.Both, null, source.Evidence)),
                        }
                    ),
                };
            }
        }

        return program;
    }

    /// <summary>Adds the edges for one call through Dapr.</summary>
    /// <param name="call">The dependency, with the strength and phase that the program's entry points require.</param>
    /// <param name="name">The name of the component, app or actor type, or null if it is unknown.</param>
    public void AddCall(CodeDependency call, string? name)
    {
        AddNeed(call, _own?.Dapr!.WorkloadId);
        switch (call.Technology)
        {
            case Technology.DaprApp when name is not null && !Components.Any(c => c.Name == name && c.Type == ""):
                AddApp(call with { Resilience = PolicyOf("apps", name) ?? BuiltIn }, name);
                break;
            case Technology.DaprActor:
                AddActor(call with { Resilience = PolicyOf("actors", name) ?? BuiltIn }, name);
                break;
            case Technology.DaprActorState or Technology.DaprWorkflow:
                AddComponent(call, Components.FirstOrDefault(c => c.KeepsActorState), "stores actor state");
                AddControlPlane(
                    call,
                    call.Technology == Technology.DaprWorkflow
                        ? [DaprSidecar.Placement, DaprSidecar.Scheduler]
                        : [DaprSidecar.Placement]
                );
                break;
            case Technology.DaprScheduler:
                AddControlPlane(call, DaprSidecar.Scheduler);
                break;
            case var block when name is null:
                var only = Components.Where(c => (Technology.Dapr + c.Type).StartsWith(block, StringComparison.Ordinal)).ToList()
                    is [var one]
                    ? one
                    : null;
                AddComponent(call with { Evidence = [call.Evidence[0] with { How = Certainty.Inferred }] }, only, null);
                break;
            case Technology.Dapr + "secretstores" when name == "kubernetes":
                break;
            default:
                AddComponent(call, Components.FirstOrDefault(c => c.Name == name), $"is named '{name}'");
                break;
        }
    }

    /// <summary>
    /// Adds the sidecar's dependencies. A sidecar cannot start without the components that it connects to, even unused ones. If
    /// the program's code was not read, only the component scopes indicate which ones it uses.
    /// </summary>
    public void AddSidecar(bool isCodeRead)
    {
        var sidecar = _own!.Dapr!;
        foreach (
            var component in Components.Where(c =>
                !isCodeRead || c is { IsNeededAtStart: true, Address.Endpoints.IsEmpty: false }
            )
        )
        {
            var loaded = Call(
                from,
                component.Name,
                sidecar.At with
                {
                    How = isCodeRead ? Certainty.Resolved : Certainty.Inferred,
                }
            );
            var doubt = new Unknown(
                Unknown.Strength,
                $"the code of '{_own.Name}' was not read, so it is unknown whether it uses the component '{component.Name}'",
                component.At.At
            );
            if (isCodeRead)
            {
                loaded = loaded with { Phase = Phase.Startup };
            }
            else if (!component.IsScoped)
            {
                loaded = loaded with { Strength = Strength.Unknown, Unknowns = [doubt] };
            }

            AddComponent(loaded, component, null);
        }

        var start = Call(from, sidecar.AppId, sidecar.At) with { Phase = Phase.Startup };
        AddNeed(start with { Phase = Phase.Request }, isCodeRead ? null : sidecar.WorkloadId);
        AddNeed(start, PartOfControlPlane(DaprSidecar.Sentry));
        AddNeed(start, PartOfControlPlane(DaprSidecar.Operator));
    }

    private static CodeDependency Call(string id, string name, Evidence at) =>
        new()
        {
            Id = id,
            Technology = Technology.Dapr,
            Name = name,
            Strength = Strength.Hard,
            Address = new() { Endpoints = [new(name)] },
            Evidence = [at],
        };

    private Resilience? PolicyOf(string kind, string? name) =>
        _own?.Dapr!.Policies is { } policies
            ? policies.GetValueOrDefault($"{kind}/{name}") ?? policies.GetValueOrDefault(kind + "/")
            : null;

    private string? PartOfControlPlane(string technology) => graph.Components.FirstOrDefault(c => c.Technology == technology)?.Id;

    private void AddApp(CodeDependency call, string name)
    {
        if (graph.DaprAppsCalled(name, _own?.Scope) is [_, ..] apps)
        {
            AddApps(call, apps);
        }
        else
        {
            var host = SettingFactory.Create("Url", name.Contains("://", StringComparison.Ordinal) ? name : "http://" + name, []);
            AddAddress(
                call with
                {
                    Technology = Technology.Http,
                },
                graph.DaprApps.Count == 0 || graph.Ends is not null || name.Contains(':')
                    ? host
                    : SettingFactory.Missing(name, $"no program of this target has the app id '{name}'", [])
            );
        }
    }

    private void AddApps(CodeDependency call, List<WorkloadDeclaration> apps)
    {
        graph.CountEndpoint(resolved: true);
        graph.AddDependency(
            Need(call, [.. apps.Select(app => app.Id)]) with
            {
                Client = call.Resilience,
                Evidence = [call.Evidence[0], apps[0].Dapr!.At with { How = Certainty.Resolved }],
            }
        );
        AddNeed(call, apps is [var only] ? only.Dapr!.WorkloadId : null);
    }

    /// <summary>
    /// Adds the edges for an actor call. An actor runs in the app that registers its type, so a remote actor's own dependencies
    /// are reached through that app.
    /// </summary>
    private void AddActor(CodeDependency call, string? type)
    {
        var hosts = graph
            .DaprApps.Where(app =>
                graph
                    .ProgramOf(graph.Find(app.Id)!)
                    ?.Entries.Any(e => e.Name.EndsWith("/actors/" + type, StringComparison.Ordinal)) == true
            )
            .ToList();
        AddControlPlane(call, DaprSidecar.Placement);
        if (hosts.Contains(_own!))
        {
            AddComponent(call, Components.FirstOrDefault(c => c.KeepsActorState), "stores actor state");
        }
        else if (hosts.Count > 0)
        {
            AddApps(call, hosts);
        }
        else
        {
            AddAddress(
                call,
                SettingFactory.Missing(call.Name, "no registration of this actor type was found in a program with a sidecar", [])
            );
        }
    }

    /// <summary>
    /// Adds edges to control plane services. One that no file installs is added with an unknown instance count.
    /// </summary>
    private void AddControlPlane(CodeDependency call, params string[] parts)
    {
        foreach (var technology in _own is { Dapr.IsManaged: false } ? parts : [])
        {
            if (PartOfControlPlane(technology) is null)
            {
                var name = technology.ToLowerInvariant().Replace(' ', '-');
                graph.AddComponent(
                    ComponentFactory.External(
                        new(name),
                        ComponentKind.Coordination,
                        technology,
                        "no scanned file installs the Dapr control plane",
                        _own!.Dapr!.At
                    )
                );
            }

            AddNeed(call, PartOfControlPlane(technology));
        }
    }

    private void AddComponent(CodeDependency call, DaprComponent? component, string? wanted)
    {
        if (component is null)
        {
            var reason = (_own, wanted) switch
            {
                (null, _) => "no scanned file adds a Dapr sidecar to the program",
                (_, null) => "the code does not show which component or app it calls",
                _ => $"no component in the scope of '{_own.Dapr!.AppId}' {wanted}",
            };
            AddAddress(call, SettingFactory.Missing(call.Name, reason, []));
        }
        else if (component.Address is { } address)
        {
            AddAddress(
                call with
                {
                    Technology = component.Technology,
                    Resilience = PolicyOf("components", component.Name) ?? new(),
                },
                address
            );
        }
        else if (
            component.Type.Split('.') is [_, "in-memory" or "sqlite"]
            && call.Strength == Strength.Hard
            && graph.Find(from) is { } program
            && !program.Checks.Any(c => c.At == component.At)
        )
        {
            var problem =
                $"uses the component '{component.Name}', which stores its data in one sidecar. The data is not shared and is lost with the instance";
            graph.Replace(
                program with
                {
                    Checks = program.Checks.Add(
                        new("dapr.in-memory " + component.Name, "SPOF6013", problem, component.At)
                        {
                            Fix = "Use a component type that is backed by a server, such as Redis or PostgreSQL.",
                        }
                    ),
                }
            );
        }
    }

    /// <summary>Adds an edge to an address. The sidecar is the client, so .NET driver defaults do not apply.</summary>
    private void AddAddress(CodeDependency call, Setting address)
    {
        if (link(call with { Address = new() { Key = call.Name } }, address) is { } edge)
        {
            graph.AddDependency(edge with { Client = call.Resilience, StartFix = call.Id == from ? OutOfScope : null });
        }
    }

    private void AddNeed(CodeDependency call, string? target)
    {
        if (target is not null)
        {
            graph.AddDependency(Need(call, [target]));
        }
    }

    private Dependency Need(CodeDependency call, string[] targets) =>
        new()
        {
            From = from,
            Code = [call.Id],
            Targets = [.. targets.Select(id => graph.Find(id)!.Id)],
            Strength = call.Strength,
            Phase = call.Phase,
            Evidence = call.Evidence[..1],
            Unknowns = call.Unknowns,
            StartFix = call.Id == from ? graph.Find(targets[0])!.InstanceFix : null,
        };
}
