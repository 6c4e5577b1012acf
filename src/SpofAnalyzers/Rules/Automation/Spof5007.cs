namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5007: Reports Aspire AppHost resources that deploy as a single instance. By default, a data store is one container with one
/// volume, and a project has one replica.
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

    /// <summary>Includes tools, because an AppHost serves no requests and is classified as one.</summary>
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

        if (method.Name != "AddProject")
        {
            if (!uses.IsReferenced)
            {
                return null;
            }

            return Finding(
                    call.NameLocation(),
                    FixStore,
                    name,
                    "container",
                    "it is unavailable to every project that references it",
                    "Publish it as a managed resource"
                )
                .With("dependencyKind", "store")
                .With("host", name);
        }

        if (uses.Call("WithExternalHttpEndpoints") is null || !IsOneInstance(uses.Call("WithReplicas")))
        {
            return null;
        }

        return Finding(call.NameLocation(), FixProject, name, "replica", "its public endpoints are down", "Add WithReplicas(2)");
    }

    /// <summary>Returns true if there is no <c>WithReplicas</c> call, which means one replica, or if its count is below two.</summary>
    private static bool IsOneInstance(IInvocationOperation? replicas) =>
        replicas is null || replicas.Arguments.Argument("replicas").ConstantNumber() is < 2;

    private static bool PublishesOtherwise(string method) =>
        method.StartsWith("PublishAs", StringComparison.Ordinal)
        || method.StartsWith("AsAzure", StringComparison.Ordinal)
        || method == "ExcludeFromManifest";

    /// <summary>Returns true inside any conditional branch, such as a test for publish mode. The deployed resource is then unknown.</summary>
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
