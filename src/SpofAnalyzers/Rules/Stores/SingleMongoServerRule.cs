using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2007: Reports a MongoDB client with a direct connection. The driver then uses one member of a replica set and never
/// discovers the others, so the service is down when that member fails.
/// </summary>
internal sealed class SingleMongoServerRule() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.SingleMongoServer,
        DiagnosticSeverity.Warning,
        "MongoDB client is bound to one server",
        "The MongoDB client {0}.",
        "A client that is bound to one server does not follow a replica set election."
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, Cause: "one address");

    public override IReadOnlyList<string> TriggerAssemblies => ["MongoDB.Driver", "MongoDB.Driver.Core"];

    public override IReadOnlyList<string> CreatedTypeNames => ["MongoClient"];

    public override IReadOnlyList<string> AssignedMemberNames => ["DirectConnection"];

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            IObjectCreationOperation creation when context.IsType(creation.Type, "MongoDB.Driver.MongoClient") =>
                AnalyzeClientCreation(creation, context, cancellationToken),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.IsType(target.Property.ContainingType, "MongoDB.Driver.MongoClientSettings")
                    || context.IsType(target.Property.ContainingType, "MongoDB.Driver.MongoUrlBuilder") =>
                AnalyzeDirectConnectionAssignment(assignment, target, context, cancellationToken),
            _ => null,
        };

    private static RuleFinding? AnalyzeClientCreation(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            creation.Arguments.Length == 0
            || DevelopmentOnlyCode.IsDevelopmentOnly(creation)
            || MongoAddressResolver.ResolveArgument(creation.Arguments[0].Value, context, cancellationToken) is not { } address
            || ConnectionValues.IsIgnored(address.Key, context)
        )
        {
            return null;
        }

        var use = ConnectionStringRuleEvaluator.CreateConnectionUse(
            ConnectionCheck.SingleMongoHost,
            ConnectionDriver.Other,
            name: "",
            address,
            options: [],
            context
        );
        return ConnectionStringRuleEvaluator.Evaluate(Rule, creation.GetNameLocation(), use, address, context);
    }

    private RuleFinding? AnalyzeDirectConnectionAssignment(
        ISimpleAssignmentOperation assignment,
        IPropertyReferenceOperation target,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            assignment.Value.UnwrapConversionsAndAwaits().ConstantValue is not { HasValue: true, Value: true }
            || UnconditionalCode.IsConditional(assignment)
            || DevelopmentOnlyCode.IsDevelopmentOnly(assignment)
            || assignment.GetAncestors().Any(a => a is IForEachLoopOperation)
        )
        {
            return null;
        }

        // A direct connection to a hard-coded server on this machine, such as localhost, is not reported.
        var settings = target.Instance is IInstanceReferenceOperation ? assignment.Parent?.Parent : target.Instance;
        if (
            settings is not null
            && MongoAddressResolver.ResolveSettings(settings, context, cancellationToken)
                is { Source: AddressSource.Literal, Text: { } text }
            && EndpointParser
                .Parse(text, ConnectionProvider.MongoDb)
                .Endpoints.All(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host))
        )
        {
            return null;
        }

        return CreateFinding(
                assignment.Syntax.GetLocation(),
                SingleHostChecks.MongoFailoverAdvice,
                "is bound to one server by 'DirectConnection = true'.\nIt does not fail over if that server fails or steps down.\nRemove the setting and list the replica set members"
            )
            .WithProperty(FindingKeys.DependencyKind, "database");
    }
}
