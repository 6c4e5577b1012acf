using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1004: Reports a cloud client whose region is a constant. If that region fails, the same build cannot run against another one.
/// </summary>
internal sealed class Spof1004() : OperationRule(Rule)
{
    public const string Id = "SPOF1004";

    private const string Fix =
        "Read the region from configuration or the environment. The same build can then run in another region.";

    private const string AmazonClientConfig = "Amazon.Runtime.ClientConfig";

    private static readonly DiagnosticDescriptor Rule = Describe(
        Id,
        DiagnosticSeverity.Info,
        "Cloud region is hard-coded",
        "'{0}' uses the hard-coded region '{1}'. If that region fails, switching requires a new build. Read the region from configuration or the environment.",
        "Failing over to another region should not require a new build."
    );

    /// <summary>The clients of regional AWS services. Global services (IAM, Route 53, CloudFront) require a fixed region.</summary>
    private static readonly string[] AmazonClients =
    [
        "AmazonS3Client",
        "AmazonSQSClient",
        "AmazonSimpleNotificationServiceClient",
        "AmazonDynamoDBClient",
        "AmazonKinesisClient",
        "AmazonKinesisFirehoseClient",
        "AmazonEventBridgeClient",
        "AmazonLambdaClient",
        "AmazonStepFunctionsClient",
        "AmazonSecretsManagerClient",
        "AmazonSimpleSystemsManagementClient",
        "AmazonKeyManagementServiceClient",
        "AmazonCognitoIdentityProviderClient",
        "AmazonCognitoIdentityClient",
        "AmazonSimpleEmailServiceClient",
        "AmazonSimpleEmailServiceV2Client",
        "AmazonCloudWatchClient",
        "AmazonCloudWatchLogsClient",
        "AmazonBedrockRuntimeClient",
        "AmazonTextractClient",
        "AmazonRekognitionClient",
        "AmazonComprehendClient",
        "AmazonTranslateClient",
        "AmazonPollyClient",
        "AmazonTranscribeServiceClient",
        "AmazonSecurityTokenServiceClient",
        "AmazonECSClient",
        "AmazonEC2Client",
        "AmazonRDSClient",
        "AmazonElastiCacheClient",
        "AmazonAthenaClient",
        "AmazonGlueClient",
        "AmazonRedshiftDataAPIServiceClient",
        "AmazonTimestreamWriteClient",
        "AmazonOpenSearchServiceClient",
        "AmazonDAXClient",
        "AmazonAppConfigDataClient",
        "AmazonPinpointClient",
        "AmazonLocationServiceClient",
        "AmazonSchedulerClient",
        "AmazonSageMakerRuntimeClient",
        "TransferUtility",
        "AmazonGlacierClient",
        "AmazonMQClient",
        "AmazonBatchClient",
        "AmazonAppSyncClient",
        "AmazonIotDataClient",
        "AmazonQLDBClient",
    ];

    /// <summary>The assemblies of infrastructure-as-code projects, which are expected to name regions.</summary>
    private static readonly string[] InfrastructureCode = ["Aspire.Hosting", "Amazon.CDK.Lib", "Pulumi", "Constructs"];

    public override IReadOnlyList<string> Assemblies => ["AWSSDK.Core", "Microsoft.Azure.Cosmos.Client"];

    public override IReadOnlyList<string> Creations => AmazonClients;

    public override IReadOnlyList<string> Assignments =>
        ["RegionEndpoint", "Region", "AuthenticationRegion", "ApplicationRegion"];

    public override IReadOnlyList<string> Calls => ["WithApplicationRegion"];

    public override bool AppliesTo(FactContext context) =>
        base.AppliesTo(context) && !Array.Exists(InfrastructureCode, context.ReferencedAssemblies.Contains);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Region(operation, context) is not var (owner, value)
            || CloudRegion.Read(value, context, cancellationToken) is not { } region
            || HardCodedAddress.IsOverridable(region.Location)
            || DevelopmentOnly.Covers(operation)
            || !FirstReports.ReportsInCompilation(context).IsFirst(Id, region.Location, operation.Syntax.GetLocation())
        )
        {
            return null;
        }

        return Finding(region.Location, Fix, owner, region.Name)
            .AlsoAt(operation.Syntax.GetLocation())
            .With("dependencyKind", "cloud");
    }

    /// <summary>Returns the type whose region the operation sets, and the region value. Returns null for other operations.</summary>
    private static (string Owner, IOperation Value)? Region(IOperation operation, FactContext context)
    {
        switch (operation)
        {
            case IObjectCreationOperation creation when creation.Type.IsInNamespace("Amazon"):
                return
                    creation.Arguments.FirstOrDefault(a => context.Is(a.Parameter?.Type, "Amazon.RegionEndpoint")) is { } region
                    ? (creation.Type!.Name, region.Value)
                    : null;
            case IInvocationOperation { TargetMethod.ContainingType: var builder } call
                when context.Is(builder, "Microsoft.Azure.Cosmos.Fluent.CosmosClientBuilder"):
                return call.Arguments.Argument("applicationRegion") is { } given ? ("CosmosClient", given) : null;
            case ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property: var property } target } assignment
                when IsRegion(property, context):
                // With a custom service URL, as for S3-compatible storage, the region is only used to sign requests.
                return SetsServiceUrl(target, assignment) ? null : (property.ContainingType.Name, assignment.Value);
            default:
                return null;
        }
    }

    private static bool IsRegion(IPropertySymbol property, FactContext context) =>
        property.Name switch
        {
            "RegionEndpoint" or "AuthenticationRegion" => context.IsOrInherits(property.ContainingType, AmazonClientConfig),
            "Region" => context.Is(property.ContainingType, "Amazon.Extensions.NETCore.Setup.AWSOptions"),
            _ => context.Is(property.ContainingType, "Microsoft.Azure.Cosmos.CosmosClientOptions"),
        };

    private static bool SetsServiceUrl(IPropertyReferenceOperation target, IOperation assignment)
    {
        var config = target.Instance is IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver }
            ? assignment.Parent?.Parent
            : target.Instance;
        return config is IObjectCreationOperation or ILocalReferenceOperation
            && ObjectSettings.SettingsOfObject(config)["ServiceURL"] is not null;
    }
}
