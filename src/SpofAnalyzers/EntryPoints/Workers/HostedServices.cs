namespace SpofAnalyzers.EntryPoints;

/// <summary>
/// Finds hosted services. The host awaits <c>StartAsync</c>, so that method is part of startup. Code that keeps running afterward
/// is background work.
/// </summary>
internal static class HostedServices
{
    private static readonly string[] StartMethods = ["StartingAsync", "StartAsync", "StartedAsync"];

    public static List<Entry> Find(CallGraph graph, Entry? startup)
    {
        var entries = new List<Entry>();
        if (startup is null)
        {
            return entries;
        }

        var host = startup.Scope with { StartupCondition = null };
        foreach (var dependency in graph.Dependencies.Declared.Where(dependency => dependency.Library?.IsNeededAtStart == true))
        {
            host.AddRemoteCall(new(Connection.To(dependency), startup.Location));
        }

        foreach (
            var (registration, value) in graph.Services.GetAll(graph.Types.GetByName(ServiceIntrinsics.HostedService), null, host)
        )
        {
            foreach (var (option, condition) in value.GetOptions())
            {
                if (option is Instance { Type: { IsSource: true } type } service)
                {
                    service.IsWorker = true;
                    entries.Add(
                        Create(
                            service,
                            type,
                            (host with { Location = registration.Call.NameSyntax }).When(
                                registration.Call.Condition.And(condition)
                            )
                        )
                    );
                }
            }
        }

        return
        [
            .. entries.GroupBy(
                entry => entry.Name,
                (_, same) => same.Aggregate((first, next) => first with { Condition = first.Condition.Or(next.Condition) })
            ),
        ];
    }

    private static Entry Create(Instance service, ClosedType type, CallScope host)
    {
        Handlers.Call(service, host, StartMethods);
        var scope = host.Graph.CreateScope(type.Symbol.GetSyntax());
        var isBackgroundService = type.FindLibraryType("BackgroundService") is not null;
        Handlers.Call(service, scope, isBackgroundService ? ["ExecuteAsync"] : StartMethods);
        return new(EntryCategory.Background, "background " + type.Name, scope)
        {
            Condition = host.Condition,
            IsHostedStart = !isBackgroundService,
        };
    }
}
