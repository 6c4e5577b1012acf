using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Resilience;

namespace Spof.Code.EntryPoints;

/// <summary>Finds the consumers and jobs that library models describe, and the consumers of custom message buses.</summary>
internal static class ConsumerEntryPoints
{
    private static readonly string[] SubscribeMethodNames =
    [
        "Subscribe",
        "SubscribeAsync",
        "SubscribeDynamic",
        "AddSubscription",
    ];

    public static List<ProgramEntryPoint> Find(CallGraph graph, ConventionBusIntrinsics bus)
    {
        var libraryWorkers = graph.Dependencies.Models.EntryPoints.SelectMany(model => FindLibraryWorkers(model, graph));
        var customConsumers = FindConsumerInterfaceImplementations(graph)
            .Concat(FindSubscribers(graph))
            .Select(type => new WorkerDefinition(type.Name, type, GetContractMethods(type), EntryKind.Consumer, Server: null));
        var listeners = bus.GetListeners()
            .GroupBy(handler => handler.Owner)
            .Select(handlers => new WorkerDefinition(
                handlers.Key.Name,
                handlers.Key,
                [.. handlers],
                EntryKind.Consumer,
                Server: null
            ));
        var workers = libraryWorkers.Concat(customConsumers).Concat(listeners).Where(worker => worker.Methods.Count > 0);
        var distinctWorkers = workers
            .GroupBy(worker => (worker.Name, worker.Type.Definition), (_, duplicates) => duplicates.First())
            .ToList();
        return [.. distinctWorkers.Select(worker => CreateEntryPoint(worker, graph))];
    }

    /// <summary>Returns the name of an entry point that is not a route.</summary>
    public static string FormatEntryPointName(EntryKind category, string name) =>
        category switch
        {
            EntryKind.Consumer => "consume " + name,
            EntryKind.Job => "job " + name,
            _ => "background " + name,
        };

    private static IEnumerable<WorkerDefinition> FindLibraryWorkers(EntryPointModel model, CallGraph graph)
    {
        var category = (EntryKind)Enum.Parse(typeof(EntryKind), model.Kind.ToString());
        var server = model.Library.Server;
        if (model.BaseType is { } baseType)
        {
            return from type in graph.Types.GetSubclasses(MemberGroup.RemoveQualifier(baseType))
                where type.Supertypes.Any(supertype => !supertype.IsSource && supertype.HasName(baseType))
                let methods = model.Methods.SelectMany(name => MemberLookup.FindByName(type, name))
                select new WorkerDefinition(type.Name, type, [.. methods], category, server)
                {
                    IsRepeated = IsRepeated(type, model, graph),
                };
        }

        var attribute = MemberGroup.RemoveQualifier(model.Attribute!);
        return from type in graph.Types.SourceTypes
            where !type.IsInterface
            from method in FindMarkedMethods(type, attribute, model)
            select new WorkerDefinition($"{type.Name}.{method.Name}", type, [new(method, type)], category, server)
            {
                IsRepeated = IsRepeated(type, model, graph),
            };
    }

    private static bool IsRepeated(ClosedType worker, EntryPointModel model, CallGraph graph)
    {
        var inputs =
            from type in worker.Supertypes.Prepend(worker)
            from declaration in type.Symbol.DeclaringSyntaxReferences
            from token in declaration.GetSyntax().DescendantTokens()
            where model.InputMembers.Contains(token.ValueText)
            select token;
        return (model.IsRepeated && !inputs.Any())
            || model
                .RepeatedWith.SelectMany(graph.Program.GetInvocations)
                .Any(setup => MessageRetries.AppliesTo(setup, worker.Symbol));
    }

    private static IEnumerable<IMethodSymbol> FindMarkedMethods(ClosedType type, string attribute, EntryPointModel model)
    {
        var isTypeMarked = HasAttribute(type.Symbol);
        return type
            .Symbol.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => method.MethodKind == MethodKind.Ordinary)
            .Where(method => model.Methods.Length == 0 || model.Methods.Contains(method.Name))
            .Where(method => (isTypeMarked && method.DeclaredAccessibility == Accessibility.Public) || HasAttribute(method));

        bool HasAttribute(ISymbol symbol) => symbol.GetAttributes().Any(candidate => candidate.IsOrDerivesFrom(attribute));
    }

    /// <summary>Returns the classes that implement a generic source interface whose name ends in "Consumer".</summary>
    private static IEnumerable<ClosedType> FindConsumerInterfaceImplementations(CallGraph graph) =>
        graph
            .Types.SourceTypes.Where(type =>
                type is { IsInterface: true, Arguments.IsEmpty: false }
                && type.Name.EndsWith("Consumer", StringComparison.Ordinal)
            )
            .SelectMany(contract => graph.Types.GetImplementations(contract));

    /// <summary>Returns the handlers named in calls such as <c>bus.Subscribe&lt;OrderPaid, OrderPaidHandler&gt;()</c>.</summary>
    private static IEnumerable<ClosedType> FindSubscribers(CallGraph graph)
    {
        return SubscribeMethodNames.SelectMany(graph.Program.GetInvocations).SelectMany(FindHandlers);

        IEnumerable<ClosedType> FindHandlers(InvocationExpressionSyntax invocation)
        {
            var call = new EvaluatedCall(CallKind.Method, Name: "", invocation);
            if (call.NameSyntax is not GenericNameSyntax name)
            {
                return [];
            }

            var symbol = graph.Program.GetModel(name.SyntaxTree).GetTypeInfo(name.TypeArgumentList.Arguments.Last()).Type;
            var type = graph.Types.Close(symbol, bindings: null);
            return type is { IsSource: true } ? graph.Types.GetImplementations(type) : [];
        }
    }

    private static List<ClosedMethod> GetContractMethods(ClosedType type) =>
        [
            .. type
                .Supertypes.Where(contract => contract is { IsSource: true, IsInterface: true })
                .SelectMany(contract => contract.Symbol.GetMembers().OfType<IMethodSymbol>())
                .Where(method => method.MethodKind == MethodKind.Ordinary)
                .Select(method => method.Name)
                .Distinct()
                .SelectMany(name => MemberLookup.FindByName(type, name)),
        ];

    private static ProgramEntryPoint CreateEntryPoint(WorkerDefinition worker, CallGraph graph)
    {
        // A worker that is a single method is named "Type.Method".
        var declaration = worker.Name.Contains('.') ? worker.Methods[0].Method : (ISymbol)worker.Type.Symbol;
        var scope = graph.CreateScope(declaration.GetSyntax());
        if (worker.Category == EntryKind.Consumer)
        {
            scope.AddRemoteCall(new(graph.Dependencies.ConnectToBrokers(worker.Server), scope.Location));
        }

        var instance = worker.Type.IsConcrete ? HandlerInvoker.CreateInstance(worker.Type, scope, isWorker: true) : Value.Unknown;
        worker.Methods.ForEach(method => HandlerInvoker.CallWithInjection(instance, method, scope));
        return new(worker.Category, FormatEntryPointName(worker.Category, worker.Name), scope) { IsRepeated = worker.IsRepeated };
    }

    /// <summary>Describes a consumer or job. A consumer without a server may receive from any broker of the program.</summary>
    private sealed record WorkerDefinition(
        string Name,
        ClosedType Type,
        List<ClosedMethod> Methods,
        EntryKind Category,
        Server? Server
    )
    {
        public bool IsRepeated { get; init; }
    }
}
