namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5007: what an AppHost adds is what it deploys. A store is one container with one volume, a project one instance, unless the AppHost
/// says otherwise.
/// </summary>
internal sealed class Spof5007() : OperationRule(Rule)
{
    private const string FixStore =
        "Publish it as a managed resource. Use an 'AddAzure*' method, or 'AddConnectionString' in publish mode for your own cluster. If it is only for development, call 'ExcludeFromManifest'.";

    private const string FixProject = "Add 'WithReplicas(2)', or set the replica count in the 'PublishAs*' call.";

    private static readonly string[] Stores =
    [
        "AddPostgres",
        "AddSqlServer",
        "AddMySql",
        "AddOracle",
        "AddMongoDB",
        "AddRedis",
        "AddValkey",
        "AddGarnet",
        "AddRabbitMQ",
        "AddKafka",
        "AddNats",
        "AddElasticsearch",
        "AddMilvus",
        "AddQdrant",
        "AddKeycloak",
    ];

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF5007",
        DiagnosticSeverity.Info,
        "AppHost resource deploys as a single container",
        "'{0}' is deployed as a single {1}. If it fails, {2}. {3}.",
        "An Aspire AppHost resource that others depend on is deployed as a single container or replica."
    );

    public override IReadOnlyList<string> Calls { get; } = [.. Stores, "AddProject"];

    public override IReadOnlyList<string> Assemblies => ["Aspire.Hosting"];

    /// <summary>An AppHost is a program that serves nobody.</summary>
    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Tool;

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod: { } method } call
            || !method.Extends("IDistributedApplicationBuilder")
            || call.Arguments.Argument("name")?.ConstantValue is not { HasValue: true, Value: string name }
            || IsChosen(call)
            || DevelopmentOnly.Covers(call)
        )
        {
            return null;
        }

        var uses = ResourceUses.UsesOfResource(call);
        if (uses.IsUnclear || uses.Calls.Any(c => PublishesOtherwise(c.TargetMethod.Name) || IsChosen(c)))
        {
            return null;
        }

        return method.Name != "AddProject"
            ? uses.IsReferenced
                ? Finding(
                        call.NameLocation(),
                        FixStore,
                        name,
                        "container",
                        "it is unavailable to every project that references it",
                        "Publish it as a managed resource"
                    )
                    .With("dependencyKind", "store")
                    .With("host", name)
                : null
            : uses.Call("WithExternalHttpEndpoints") is not null && IsOneInstance(uses.Call("WithReplicas"))
                ? Finding(
                    call.NameLocation(),
                    FixProject,
                    name,
                    "replica",
                    "its public endpoints are down",
                    "Add WithReplicas(2)"
                )
                : null;
    }

    /// <summary>True without a count, which means 1, and with a constant below two.</summary>
    private static bool IsOneInstance(IInvocationOperation? replicas) =>
        replicas is null || replicas.Arguments.Argument("replicas").ConstantNumber() is < 2;

    private static bool PublishesOtherwise(string method) =>
        method.StartsWith("PublishAs", StringComparison.Ordinal)
        || method.StartsWith("AsAzure", StringComparison.Ordinal)
        || method == "ExcludeFromManifest";

    /// <summary>True under any condition, such as whether the AppHost runs or publishes: what is deployed is then a choice.</summary>
    private static bool IsChosen(IOperation operation)
    {
        for (IOperation? at = operation.Parent, below = operation; at is not null; below = at, at = at.Parent)
        {
            if (at is IConditionalOperation choice && below != choice.Condition)
            {
                return true;
            }
        }

        return false;
    }
}
