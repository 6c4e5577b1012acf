using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Connections;

/// <summary>Represents an address that is passed to an API that connects to it.</summary>
/// <param name="Address">The address and its origin.</param>
/// <param name="Server">The kind of server that the API connects to.</param>
/// <param name="Owner">The name of the type that contains the operation.</param>
/// <param name="Location">The location of the call, object creation or assignment.</param>
/// <param name="IsDevelopmentOnly">True if the code is proven to run only in development.</param>
internal sealed record EndpointSink(AddressFact Address, Server Server, string Owner, Location Location, bool IsDevelopmentOnly)
{
    /// <summary>True if the address is set only when none is configured yet.</summary>
    public bool IsDefault { get; init; }

    /// <summary>The library member that receives the address.</summary>
    public required ClientApi Api { get; init; }
}

/// <summary>Finds the operations that pass an address to an API that connects to it.</summary>
internal static class EndpointSinks
{
    /// <summary>Caches sinks, because several rules query the same operation and tracing its address is expensive.</summary>
    private static readonly ConditionalWeakTable<IOperation, EndpointSink> Known = new();

    /// <summary>Returns the sink for the operation, or null if the operation does not pass an address to a client.</summary>
    public static EndpointSink? SinkOfOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IInvocationOperation call => OfCall(
                call,
                call.TargetMethod,
                context.Options.Models.MethodsNamed(call.TargetMethod.Name),
                call.Arguments,
                context,
                cancellationToken
            ),
            IObjectCreationOperation { Constructor: { } constructor } creation => OfCall(
                creation,
                constructor,
                context.Options.Models.ConstructorsOf(constructor.ContainingType.Name),
                creation.Arguments,
                context,
                cancellationToken
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment => OfAssignment(
                assignment,
                target.Property,
                context,
                cancellationToken
            ),
            _ => null,
        };

    /// <summary>Returns all sinks in the files, in source order. Only syntax with a matching name is bound.</summary>
    public static IReadOnlyList<EndpointSink> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var sinks = new List<EndpointSink>();
        foreach (var tree in trees)
        {
            foreach (
                var node in Candidates(tree, context.Options.Models, cancellationToken)
                    .OrderBy(n => n.SpanStart)
                    .ThenByDescending(n => n.Span.Length)
            )
            {
                if (
                    sources.At(node, cancellationToken) is { } operation
                    && SinkOfOperation(operation, context, cancellationToken) is { } sink
                )
                {
                    sinks.Add(sink);
                }
            }
        }

        return sinks;
    }

    private static IEnumerable<ExpressionSyntax> Candidates(
        SyntaxTree tree,
        LibraryModels models,
        CancellationToken cancellationToken
    )
    {
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        return models
            .MethodNames.SelectMany(names.Calls)
            .Concat<ExpressionSyntax>(models.TypeNames.SelectMany(names.Creations))
            .Concat(names.Creations(""))
            .Concat(models.PropertyNames.SelectMany(names.Assignments));
    }

    private static EndpointSink? OfCall(
        IOperation operation,
        IMethodSymbol method,
        ClientApi[] apis,
        ImmutableArray<IArgumentOperation> arguments,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var api in apis)
        {
            if (Value(api, arguments) is { } value && api.Means(method))
            {
                return Sink(operation, value, api, context, cancellationToken);
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the argument that holds the address, or null. Settings properties and connection string names are ignored because
    /// they do not specify a host.
    /// </summary>
    private static IOperation? Value(ClientApi api, ImmutableArray<IArgumentOperation> arguments)
    {
        foreach (var carrier in api.IsNamed || api.Server == Server.FileShare ? [] : api.Address.Parameters)
        {
            if (arguments.Argument(carrier) is { } value)
            {
                return value;
            }
        }

        return null;
    }

    private static EndpointSink? OfAssignment(
        ISimpleAssignmentOperation assignment,
        IPropertySymbol property,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var api in context.Options.Models.PropertiesNamed(property.Name))
        {
            if (api.Means(property))
            {
                return Sink(assignment, assignment.Value, api, context, cancellationToken);
            }
        }

        return null;
    }

    private static EndpointSink Sink(
        IOperation operation,
        IOperation value,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (Known.TryGetValue(operation, out var known))
        {
            return known;
        }

        var sink = new EndpointSink(
            ValueFlow.ResolveAddress(value, context, cancellationToken),
            api.Server,
            operation.GetContainingTypeName(),
            operation.Syntax.GetLocation(),
            DevelopmentOnly.Covers(operation)
        )
        {
            IsDefault = UnsetOnly.Covers(operation),
            Api = api,
        };
        return Known.GetValue(operation, _ => sink);
    }
}
