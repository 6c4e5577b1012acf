using Spof.Code.Packages;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds hosted services. The host awaits <c>StartAsync</c>, so that method is part of startup. Code that keeps running afterward
/// is background work.
/// </summary>
internal static class HostedServiceEntryPoints
{
    private static readonly string[] DequeueMethodNames =
    [
        "ReadAsync",
        "ReadAllAsync",
        "TryRead",
        "Take",
        "TryTake",
        "GetConsumingEnumerable",
        "TryDequeue",
    ];
    private static readonly string[] StartMethodNames = ["StartingAsync", "StartAsync", "StartedAsync"];

    public static List<ProgramEntryPoint> Find(CallGraph graph, ProgramEntryPoint? startup)
    {
        var entries = new List<ProgramEntryPoint>();
        if (startup is null)
        {
            return entries;
        }

        var host = startup.Scope with { StartupCondition = null };
        var startupDependencies = graph.Dependencies.ExtractedDependencies.Where(dependency =>
            dependency.Library is { } library
            && (library.IsRequiredAtStartup || graph.Log.Find(library.ConnectAtStartupMethods).Count > 0)
        );
        foreach (var dependency in startupDependencies)
        {
            host.AddRemoteCall(new(ClientConnection.FromDependency(dependency), startup.Location));
        }

        RunOptionsValidators(host);

        var hostedServiceType = graph.Types.GetByName(ServiceIntrinsics.HostedServiceTypeName);
        foreach (var (registration, value) in graph.Services.CreateServiceForEachRegistration(hostedServiceType, key: null, host))
        {
            var registrationScope = (host with { Location = registration.Call.NameSyntax }).WithCondition(
                registration.Call.Condition
            );
            PackageCallIntrinsics
                .Get(graph)
                .AddCallbackCalls(
                    registration.Implementation?.Symbol,
                    HostPhase.Startup,
                    registration.Call.Syntax,
                    registrationScope
                );
            foreach (var (option, condition) in value.GetAlternatives())
            {
                if (option is Instance { Type: { IsSource: true } type } service)
                {
                    service.IsWorker = true;
                    entries.Add(CreateEntryPoint(service, type, registrationScope.WithCondition(condition)));
                }
            }
        }

        // A service that is registered several times is one entry point, which exists if any registration applies.
        var duplicates = entries.GroupBy(entry => entry.Name);
        return [.. duplicates.Select(group => group.Aggregate(MergeConditions))];

        static ProgramEntryPoint MergeConditions(ProgramEntryPoint first, ProgramEntryPoint next) =>
            first with
            {
                Condition = first.Condition.Or(next.Condition),
            };
    }

    /// <summary>Evaluates the validators that <c>ValidateOnStart</c> makes the host run before it starts.</summary>
    private static void RunOptionsValidators(CallScope host)
    {
        string[] methodNames = ["ValidateOnStart", "AddOptionsWithValidateOnStart"];
        if (!methodNames.SelectMany(host.Graph.Program.GetInvocations).Any())
        {
            return;
        }

        var services = host.Graph.Services;
        foreach (var type in services.GetServiceTypes("IValidateOptions"))
        {
            foreach (var (registration, validator) in services.CreateServiceForEachRegistration(type, key: null, host))
            {
                HandlerInvoker.CallWithInjection(validator, host.WithCondition(registration.Call.Condition), "Validate");
            }
        }
    }

    private static ProgramEntryPoint CreateEntryPoint(Instance service, ClosedType type, CallScope host)
    {
        HandlerInvoker.CallWithInjection(service, host, StartMethodNames);
        var scope = host.Graph.CreateScope(type.Symbol.GetSyntax());
        var isBackgroundService = type.FindLibraryType("BackgroundService") is not null;
        host.Graph.Log.ObservedNames.UnionWith(DequeueMethodNames);
        var earlierReadCount = CountQueueReads(host.Graph);
        HandlerInvoker.CallWithInjection(service, scope, isBackgroundService ? ["ExecuteAsync"] : StartMethodNames);
        return new(EntryKind.Background, "background " + type.Name, scope)
        {
            Condition = host.Condition,
            IsHostedServiceStart = !isBackgroundService,

            // A service that polls runs again, but an item that it takes from a queue in memory is gone.
            IsRepeated = CountQueueReads(host.Graph) == earlierReadCount,
        };
    }

    private static int CountQueueReads(CallGraph graph) =>
        graph
            .Log.Find(DequeueMethodNames)
            .Count(call => call.ReceiverType?.Name is "ChannelReader" or "BlockingCollection" or "ConcurrentQueue");
}
