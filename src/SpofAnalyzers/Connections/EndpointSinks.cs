using System.Collections.Concurrent;

namespace SpofAnalyzers.Connections;

/// <summary>Represents an address that is passed to an API that connects to it.</summary>
/// <param name="Address">The address and its origin.</param>
/// <param name="Server">The kind of server that the API connects to.</param>
/// <param name="ContainingTypeName">The name of the type that contains the operation.</param>
/// <param name="Location">The location of the call, object creation or assignment.</param>
/// <param name="IsDevelopmentOnly">True if the code is proven to run only in development.</param>
internal sealed record EndpointSink(
    AddressFact Address,
    Server Server,
    string ContainingTypeName,
    Location Location,
    bool IsDevelopmentOnly
)
{
    /// <summary>True if the address is set only when none is configured yet.</summary>
    public bool IsUsedOnlyWhenUnconfigured { get; init; }

    /// <summary>The library member that receives the address; null if only a call graph has traced it.</summary>
    public ClientApi? Api { get; init; }

    /// <summary>The expression that gives the address; null if only a call graph has traced it.</summary>
    public IOperation? Value { get; init; }
}

/// <summary>Finds the operations that pass an address to an API that connects to it.</summary>
internal static class EndpointSinks
{
    /// <summary>Returns the sink for the operation, or null if the operation does not pass an address to a client.</summary>
    public static EndpointSink? FindSink(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        FindAddress(operation, context.Options.Models) is var (api, value)
            ? GetOrCreateSink(operation, value, api, context, cancellationToken)
            : null;

    /// <summary>Returns true if the operation passes an address to a client. It does not trace the address.</summary>
    public static bool IsSink(IOperation operation, LibraryModels models) => FindAddress(operation, models) is not null;

    /// <summary>Returns all sinks in the files, in source order. Only syntax with a matching name is bound.</summary>
    public static IReadOnlyList<EndpointSink> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceOperations.Get(context);
        var sinks = new List<EndpointSink>();
        foreach (var tree in trees)
        {
            var candidates = CodeAccessLog
                .RunCandidateSearch(() => FindCandidates(tree, context.Options.Models, cancellationToken))
                .Where(node => MayBeSink(node, context, cancellationToken));
            foreach (var node in candidates.OrderBy(n => n.SpanStart).ThenByDescending(n => n.Span.Length))
            {
                if (
                    sources.GetOperation(node, cancellationToken) is { } operation
                    && FindSink(operation, context, cancellationToken) is { } sink
                )
                {
                    CodeAccessLog.MarkAsRead(node);
                    sinks.Add(sink);
                }
            }
        }

        return sinks;
    }

    /// <summary>Returns false for a call whose receiver is not a client. It binds no method.</summary>
    public static bool MayBeSink(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node is not InvocationExpressionSyntax call
        || context
            .Options.Models.GetMethodModels(SyntaxNameIndex.GetSimpleName(call)!)
            .Any(api =>
                TakesHost(api) && DeclaredReceivers.Get(context).MayHaveType(call, api.ReceiverTypeNames, cancellationToken)
            );

    private static IEnumerable<ExpressionSyntax> FindCandidates(
        SyntaxTree tree,
        LibraryModels models,
        CancellationToken cancellationToken
    )
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var calls = names.FindCalls(models.MethodNames);
        var namedCreations = names.FindObjectCreations(models.TypeNames);
        var targetTypedCreations = names
            .GetObjectCreations(name: "")
            .Where(creation => creation.ArgumentList?.Arguments.Count > 0);
        var assignments = models.PropertyNames.SelectMany(names.GetAssignments);
        return calls.Concat<ExpressionSyntax>(namedCreations).Concat(targetTypedCreations).Concat(assignments);
    }

    private static (ClientApi Api, IOperation Value)? FindAddress(IOperation operation, LibraryModels models) =>
        operation switch
        {
            IInvocationOperation { TargetMethod: var method } call => FindAddressInCall(
                method,
                models.GetMethodModels(method.Name),
                call.Arguments
            ),
            IObjectCreationOperation { Constructor: { } constructor } creation => FindAddressInCall(
                constructor,
                models.GetConstructorModels(constructor.ContainingType.Name),
                creation.Arguments
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when FindPropertyModel(target.Property, models) is { } api => (api, assignment.Value),
            IInvalidOperation { Syntax: InvocationExpressionSyntax call } => FindAddressInUnboundCall(operation, call, models),
            _ => null,
        };

    /// <summary>Finds the address in a call that has no single overload, because the type of another argument is missing.</summary>
    private static (ClientApi Api, IOperation Value)? FindAddressInUnboundCall(
        IOperation call,
        InvocationExpressionSyntax syntax,
        LibraryModels models
    )
    {
        var addresses =
            from method in call.SemanticModel!.GetSymbolInfo(syntax).CandidateSymbols.OfType<IMethodSymbol>()
            from api in models.GetMethodModels(method.Name)
            where TakesHost(api) && api.Matches(method)
            from pair in syntax.ArgumentList.Arguments.Zip(method.Parameters, (argument, parameter) => (argument, parameter))
            where api.Address.Parameters.Contains(pair.argument.NameColon?.Name.Identifier.ValueText ?? pair.parameter.Name)
            from value in call.ChildOperations
            where value.Syntax == pair.argument.Expression
            select ((ClientApi, IOperation)?)(api, value);
        return addresses.FirstOrDefault();
    }

    private static (ClientApi Api, IOperation Value)? FindAddressInCall(
        IMethodSymbol method,
        ClientApi[] apis,
        ImmutableArray<IArgumentOperation> arguments
    )
    {
        foreach (var api in apis)
        {
            if (FindAddressArgument(api, arguments) is { } value && api.Matches(method))
            {
                return (api, value);
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the argument that holds the address, or null. Settings properties and connection string names are ignored because
    /// they do not specify a host.
    /// </summary>
    private static IOperation? FindAddressArgument(ClientApi api, ImmutableArray<IArgumentOperation> arguments)
    {
        if (!TakesHost(api))
        {
            return null;
        }

        foreach (var parameterName in api.Address.Parameters)
        {
            if (arguments.FindArgument(parameterName) is { } value)
            {
                return value;
            }
        }

        return null;
    }

    private static bool TakesHost(ClientApi api) => !api.TakesConnectionOrServiceName && api.Server != Server.FileShare;

    private static ClientApi? FindPropertyModel(IPropertySymbol property, LibraryModels models) =>
        models.GetPropertyModels(property.Name).FirstOrDefault(api => api.Matches(property));

    private static EndpointSink GetOrCreateSink(
        IOperation operation,
        IOperation value,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (GetSinkCache(context).TryGetValue(operation, out var cached))
        {
            return cached;
        }

        var sink = new EndpointSink(
            ValueFlow.ResolveAddress(value, context, cancellationToken),
            api.Server,
            operation.GetContainingTypeName(),
            operation.Syntax.GetLocation(),
            DevelopmentOnlyCode.IsDevelopmentOnly(operation)
        )
        {
            IsUsedOnlyWhenUnconfigured =
                DefaultAddressGuards.RunsOnlyIfUnset(operation) || DefaultAddressGuards.MayBeOverwritten(operation),
            Api = api,
            Value = value,
        };
        return GetSinkCache(context).GetOrAdd(operation, sink);
    }

    /// <summary>Caches sinks, because several rules query the same operation and tracing its address is expensive.</summary>
    private static ConcurrentDictionary<IOperation, EndpointSink> GetSinkCache(FactContext context) =>
        context.GetOrCreate(_ => new ConcurrentDictionary<IOperation, EndpointSink>());
}
