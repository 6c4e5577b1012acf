using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2007: Reports a MongoDB client with a direct connection. The driver then uses one member of a replica set and never
/// discovers the others, so the service is down when that member fails.
/// </summary>
internal sealed class Spof2007() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2007",
        DiagnosticSeverity.Warning,
        "MongoDB client is bound to one server",
        "The MongoDB client {0}.",
        "A client that is bound to one server does not follow a replica set election."
    );

    public override IReadOnlyList<string> Assemblies => ["MongoDB.Driver", "MongoDB.Driver.Core"];

    public override IReadOnlyList<string> Creations => ["MongoClient"];

    public override IReadOnlyList<string> Assignments => ["DirectConnection"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation when context.Is(creation.Type, "MongoDB.Driver.MongoClient") => OfClient(
                creation,
                context,
                cancellationToken
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.Is(target.Property.ContainingType, "MongoDB.Driver.MongoClientSettings")
                    || context.Is(target.Property.ContainingType, "MongoDB.Driver.MongoUrlBuilder") => OfSetting(
                assignment,
                target,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private static RuleFinding? OfClient(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            creation.Arguments.Length == 0
            || DevelopmentOnly.Covers(creation)
            || Spof2007Address.AddressOfArgument(creation.Arguments[0].Value, context, cancellationToken) is not { } address
            || ConnectionValues.IsIgnored(address.Key, context)
        )
        {
            return null;
        }

        return ConnectionTexts.Judge(
            Rule,
            creation.NameLocation(),
            ConnectionTexts.UseOf(ConnectionDriver.Other, "", address, [], context),
            address,
            context
        );
    }

    private RuleFinding? OfSetting(
        ISimpleAssignmentOperation assignment,
        IPropertyReferenceOperation target,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            assignment.Value.Core().ConstantValue is not { HasValue: true, Value: true }
            || UnconditionalCode.IsChosen(assignment)
            || DevelopmentOnly.Covers(assignment)
            || assignment.Ancestors().Any(a => a is IForEachLoopOperation)
        )
        {
            return null;
        }

        // Skip settings that are known to connect to a local server.
        var settings = target.Instance is IInstanceReferenceOperation ? assignment.Parent?.Parent : target.Instance;
        if (
            settings is not null
            && Spof2007Address.OfSettings(settings, context, cancellationToken)
                is { Source: AddressSource.Literal, Text: { } text }
            && EndpointParser.Parse(text, ConnectionProvider.MongoDb).Endpoints.All(e => SingleHost.IsLocal(e.Host))
        )
        {
            return null;
        }

        return Finding(
                assignment.Syntax.GetLocation(),
                SingleHost.MongoFix,
                "is bound to one server by 'DirectConnection = true'. It does not fail over if that server fails or steps down. Remove the setting and list the replica set members"
            )
            .With("dependencyKind", "database");
    }
}
