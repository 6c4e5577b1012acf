using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Connections;

/// <summary>An address that reaches an API which connects to it.</summary>
/// <param name="Address">Where the address comes from.</param>
/// <param name="Server">What is connected to.</param>
/// <param name="Owner">Type that connects.</param>
/// <param name="Location">The call, creation or assignment.</param>
/// <param name="IsDevelopmentOnly">Proven to run in development only.</param>
internal sealed record EndpointSink(AddressFact Address, Server Server, string Owner, Location Location, bool IsDevelopmentOnly)
{
    /// <summary>True when it is set only where nobody else has set one.</summary>
    public bool IsDefault { get; init; }

    /// <summary>The member that is told the address.</summary>
    public required ClientApi Api { get; init; }
}

/// <summary>The APIs that take an endpoint and connect to it.</summary>
internal static class EndpointSinks
{
    /// <summary>Several rules ask about the same operation; the way back to its address is the expensive part.</summary>
    private static readonly ConditionalWeakTable<IOperation, EndpointSink> Known = new();

    /// <summary>The sink that the operation is, with the address that reaches it; null for any other operation.</summary>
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

    /// <summary>All sinks of the files, in their order: names first, then symbols only where a name fits.</summary>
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

    /// <summary>What the member is told by a parameter; a property of settings names a setting, and the name of a connection string no host.</summary>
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
