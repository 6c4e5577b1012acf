namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5007: Reports Aspire AppHost resources that deploy as a single instance. By default, a data store is one container with
/// one volume, and a project has one replica.
/// </summary>
internal sealed class Spof5007() : OperationRule(Rule)
{
    private const string DataStoreFix =
        "Publish it as a managed resource. Use an 'AddAzure*' method, or 'AddConnectionString' in publish mode for your own cluster. If it is only for development, call 'ExcludeFromManifest'.";

    private const string ProjectReplicasFix = "Add 'WithReplicas(2)', or set the replica count in the 'PublishAs*' call.";

    private static readonly string[] DataStoreMethods =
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

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF5007",
        DiagnosticSeverity.Info,
        "AppHost resource deploys as a single container",
        "'{0}' is deployed as a single {1}. If it fails, {2}. {3}.",
        "An Aspire AppHost resource that others depend on is deployed as a single container or replica."
    );

    public override IReadOnlyList<string> CalledMethodNames { get; } = [.. DataStoreMethods, "AddProject"];

    public override IReadOnlyList<string> TriggerAssemblies => ["Aspire.Hosting"];

    /// <summary>Includes tool projects, because an AppHost serves no requests and is therefore classified as a tool.</summary>
    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Tool;

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod: { } method } call
            || !method.IsExtensionOn("IDistributedApplicationBuilder")
        )
        {
            return null;
        }

        if (call.Arguments.FindArgument("name")?.ConstantValue is not { HasValue: true, Value: string name })
        {
            return null;
        }

        if (IsConditional(call) || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        var uses = AspireResourceUsage.Collect(call);
        if (uses.HasUntrackedUse || uses.Calls.Any(c => ChangesPublishing(c.TargetMethod.Name) || IsConditional(c)))
        {
            return null;
        }

        return method.Name == "AddProject"
            ? AnalyzeProjectResource(call, name, uses)
            : AnalyzeDataStoreResource(call, name, uses);
    }

    private RuleFinding? AnalyzeDataStoreResource(IInvocationOperation call, string name, AspireResourceUsage uses)
    {
        if (!uses.IsReferenced)
        {
            return null;
        }

        var finding = CreateFinding(
            call.GetNameLocation(),
            DataStoreFix,
            name,
            "container",
            "it is unavailable to every project that references it",
            "Publish it as a managed resource"
        );
        return finding.WithProperty("dependencyKind", "store").WithProperty("host", name);
    }

    private RuleFinding? AnalyzeProjectResource(IInvocationOperation call, string name, AspireResourceUsage uses)
    {
        if (uses.FindCall("WithExternalHttpEndpoints") is null || !IsSingleReplica(uses.FindCall("WithReplicas")))
        {
            return null;
        }

        return CreateFinding(
            call.GetNameLocation(),
            ProjectReplicasFix,
            name,
            "replica",
            "its public endpoints are down",
            "Add WithReplicas(2)"
        );
    }

    /// <summary>
    /// Returns true if there is no <c>WithReplicas</c> call, which means one replica, or if its count is below two.
    /// </summary>
    private static bool IsSingleReplica(IInvocationOperation? replicas) =>
        replicas is null || replicas.Arguments.FindArgument("replicas").GetConstantInt32() is < 2;

    private static bool ChangesPublishing(string method) =>
        method.StartsWith("PublishAs", StringComparison.Ordinal)
        || method.StartsWith("AsAzure", StringComparison.Ordinal)
        || method == "ExcludeFromManifest";

    /// <summary>
    /// Returns true inside any conditional branch, such as a test for publish mode. What is deployed cannot be determined then.
    /// </summary>
    private static bool IsConditional(IOperation operation)
    {
        for (
            IOperation? ancestor = operation.Parent, child = operation;
            ancestor is not null;
            child = ancestor, ancestor = ancestor.Parent
        )
        {
            if (ancestor is IConditionalOperation choice && child != choice.Condition)
            {
                return true;
            }
        }

        return false;
    }
}
