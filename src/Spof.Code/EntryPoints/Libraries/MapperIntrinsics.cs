using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Adds possible calls from AutoMapper to the resolvers, converters and actions of the types that it creates.</summary>
internal sealed class MapperIntrinsics(CallGraph graph) : IIntrinsic
{
    /// <summary>The second type argument of each of these interfaces is the destination.</summary>
    private static readonly string[] InterfaceNames =
    [
        "IValueResolver",
        "IMemberValueResolver",
        "IValueConverter",
        "ITypeConverter",
        "IMappingAction",
    ];

    private readonly CallbackNodes _nodes = new(graph);
    private List<(ClosedType Type, ClosedType Destination)>? _resolvers;

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call is not { Name: "Map", ReceiverType.Name: "IMapper" or "IMapperBase" or "Mapper" })
        {
            return null;
        }

        _resolvers ??=
        [
            .. from type in graph.Types.SourceTypes
            where type.IsConcrete
            from contract in type.Supertypes
            where contract is { IsSource: false, Arguments.Length: > 1 } && InterfaceNames.Contains(contract.Name)
            select (type, contract.Arguments[1]),
        ];
        var result = call.TypeArguments.LastOrDefault() ?? call.ResultType;
        var uncertain = scope.WithCallbackMode().WithMaxStrength(CallDependencyStrength.Unknown, "AutoMapper may call this code");
        foreach (var (type, _) in _resolvers.Where(resolver => MayContain(result, resolver.Destination, visited: [])))
        {
            uncertain.AddEdge(_nodes.GetOrAdd(type, CallResolver));
        }

        return null;
    }

    private static void CallResolver(Value resolver, CallScope scope) =>
        HandlerInvoker.CallWithInjection(resolver, scope, "Resolve", "Convert", "Process");

    private bool MayContain(ClosedType? type, ClosedType part, HashSet<ClosedType> visited)
    {
        if (type is null or { Symbol.SpecialType: SpecialType.System_Object } || type.IsSubtypeOf(part))
        {
            return true;
        }

        var owners = visited.Add(type.Definition) ? type.Supertypes.Where(owner => owner.IsSource) : [];
        return owners
            .SelectMany(owner => owner.Symbol.GetMembers().OfType<IPropertySymbol>())
            .Select(property => graph.Types.Close(property.Type, bindings: null))
            .Concat(type.Arguments)
            .Any(inner => MayContain(inner, part, visited));
    }
}
