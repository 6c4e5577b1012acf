using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Models a bus that finds its handlers by their names, such as Wolverine. A message that has a handler stays in the process,
/// unless the program routes it to a broker.
/// </summary>
internal sealed class ConventionBusIntrinsics(CallGraph graph, LibraryUses uses) : IIntrinsic
{
    private readonly ConventionBusModel[] _models =
    [
        .. graph.Dependencies.Models.Libraries.Select(library => library.ConventionBus).OfType<ConventionBusModel>(),
    ];
    private readonly ClientConnection _brokers = graph.Dependencies.ConnectToBrokers();
    private ConventionBusModel? _bus;
    private List<ClosedMethod> _handlers = [];

    /// <summary>Returns the type of the message that a call sends; null if the source does not declare it.</summary>
    public static ClosedType? GetMessageType(EvaluatedCall call)
    {
        var type = (call[0] as Instance)?.Type ?? call.Arguments.FirstOrDefault()?.Type;
        return type is { IsSource: true, IsConcrete: true } ? type : null;
    }

    /// <summary>Returns the handlers that can receive messages from a broker.</summary>
    public IEnumerable<ClosedMethod> GetListeners() =>
        _bus is not null && graph.Log.Find(_bus.ListenMethods).Count > 0 ? _handlers : [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        if (_bus is null)
        {
            if (scope.IsStartup && Array.Find(_models, model => model.Registrations.Contains(call.Name)) is { } bus)
            {
                Register(bus, call);
            }

            return null;
        }

        var receiver = call.ReceiverType?.Name ?? "";
        if (_bus.InvokeCalls.Contains(receiver, call.Name))
        {
            return Invoke(call, scope);
        }

        return _bus.SendCalls.Contains(receiver, call.Name) ? Send(_bus, call, scope) : null;
    }

    private void Register(ConventionBusModel bus, EvaluatedCall call)
    {
        _bus = bus;
        _handlers =
        [
            .. from type in graph.Types.SourceTypes
            where !type.IsInterface && bus.HandlerSuffixes.Any(suffix => type.Name.EndsWith(suffix, StringComparison.Ordinal))
            from method in type.Symbol.GetMembers().OfType<IMethodSymbol>()
            where bus.HandlerMethods.Contains(method.Name) && IsHandler(method)
            select new ClosedMethod(method, type),
        ];
        uses.Add(_brokers, call, CallDependencyStrength.Soft, "the bus restores its connection in the background");
    }

    private static bool IsHandler(IMethodSymbol method) =>
        method
            is { DeclaredAccessibility: Accessibility.Public, IsAbstract: false, IsOverride: false, Parameters.IsEmpty: false };

    private List<ClosedMethod> FindHandlers(ClosedType? message) =>
        _handlers.FindAll(handler =>
            graph.Types.Close(handler.Method.Parameters[0].Type, bindings: null) is { IsSource: true } handled
            && message?.IsSubtypeOf(handled) == true
        );

    private Value Invoke(EvaluatedCall call, CallScope scope)
    {
        var handlers = FindHandlers(GetMessageType(call));
        if (handlers.Count == 0)
        {
            scope.AddUnresolvedCall("the handler of the message could not be determined");
        }

        var handlerScope = scope.WithCallbackMode();
        foreach (var handler in handlers)
        {
            var receiver = handler.Method.IsStatic ? Value.Unknown : HandlerInvoker.CreateInstance(handler.Owner, handlerScope);
            HandlerInvoker.CallWithInjection(receiver, handler, handlerScope);
        }

        return Value.Unknown;
    }

    private Value Send(ConventionBusModel bus, EvaluatedCall call, CallScope scope)
    {
        var message = GetMessageType(call);
        var isRouted = graph
            .Log.Find(bus.RouteMethods)
            .Any(route => route.TypeArguments is not [var routed] || message?.IsSubtypeOf(routed) == true);
        if (!isRouted && FindHandlers(message).Count > 0)
        {
            return Value.Unknown;
        }

        var mayStayInProcess = !isRouted && message is null && _handlers.Count > 0;
        var sender = mayStayInProcess
            ? scope.WithMaxStrength(CallDependencyStrength.Unknown, "the message may have a handler in this process")
            : scope;

        // The bus discards a message that it cannot send, so no catch clause around the call can make up for the loss.
        (sender with { Point = null }).AddRemoteCall(new(_brokers, call.Syntax));
        return Value.Unknown;
    }
}
