using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF1004: Reports a cloud client whose region is a constant. If that region fails, the same build cannot run against another
/// one.
/// </summary>
internal sealed class Spof1004() : OperationRule(Rule)
{
    public const string Id = "SPOF1004";

    private const string Fix =
        "Read the region from configuration or the environment. The same build can then run in another region.";

    private const string AmazonClientConfig = "Amazon.Runtime.ClientConfig";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        Id,
        DiagnosticSeverity.Info,
        "Cloud region is hard-coded",
        "'{0}' uses the hard-coded region '{1}'. If that region fails, switching requires a new build. Read the region from configuration or the environment.",
        "Failing over to another region should not require a new build."
    );

    /// <summary>
    /// The clients of regional AWS services. Global services (IAM, Route 53, CloudFront) require a fixed region.
    /// </summary>
    private static readonly string[] RegionalAwsClientTypes =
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
    private static readonly string[] InfrastructureAssemblies = ["Aspire.Hosting", "Amazon.CDK.Lib", "Pulumi", "Constructs"];

    public override IReadOnlyList<string> TriggerAssemblies => ["AWSSDK.Core", "Microsoft.Azure.Cosmos.Client"];

    public override IReadOnlyList<string> CreatedTypeNames => RegionalAwsClientTypes;

    public override IReadOnlyList<string> AssignedMemberNames =>
        ["RegionEndpoint", "Region", "AuthenticationRegion", "ApplicationRegion"];

    public override IReadOnlyList<string> CalledMethodNames => ["WithApplicationRegion"];

    public override bool AppliesTo(FactContext context) =>
        base.AppliesTo(context) && !Array.Exists(InfrastructureAssemblies, context.ReferencedAssemblies.Contains);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (FindRegionSetting(operation, context) is not var (clientTypeName, value))
        {
            return null;
        }

        if (CloudRegion.Resolve(value, context, cancellationToken) is not { } region)
        {
            return null;
        }

        if (HardCodedAddress.IsOverridable(region.Location) || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return null;
        }

        if (!ReportedConstants.Get(context).IsFirstUse(Id, region.Location, operation.Syntax.GetLocation()))
        {
            return null;
        }

        return CreateFinding(region.Location, Fix, clientTypeName, region.Name)
            .WithAdditionalLocations(operation.Syntax.GetLocation())
            .WithProperty("dependencyKind", "cloud");
    }

    /// <summary>
    /// Returns the type whose region the operation sets, and the region value. Returns null for other operations.
    /// </summary>
    private static (string Owner, IOperation Value)? FindRegionSetting(IOperation operation, FactContext context)
    {
        switch (operation)
        {
            case IObjectCreationOperation creation when creation.Type.IsInNamespace("Amazon"):
                var regionArgument = creation.Arguments.FirstOrDefault(argument =>
                    context.IsType(argument.Parameter?.Type, "Amazon.RegionEndpoint")
                );
                return regionArgument is null ? null : (creation.Type!.Name, regionArgument.Value);
            case IInvocationOperation { TargetMethod.ContainingType: var builder } call
                when context.IsType(builder, "Microsoft.Azure.Cosmos.Fluent.CosmosClientBuilder"):
                return call.Arguments.FindArgument("applicationRegion") is { } applicationRegion
                    ? ("CosmosClient", applicationRegion)
                    : null;
            case ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property: var property } target } assignment
                when IsRegionProperty(property, context):
                // With a custom service URL, as for S3-compatible storage, the region is only used to sign requests.
                return SetsServiceUrl(target, assignment) ? null : (property.ContainingType.Name, assignment.Value);
            default:
                return null;
        }
    }

    private static bool IsRegionProperty(IPropertySymbol property, FactContext context) =>
        property.Name switch
        {
            "RegionEndpoint" or "AuthenticationRegion" => context.IsOrInherits(property.ContainingType, AmazonClientConfig),
            "Region" => context.IsType(property.ContainingType, "Amazon.Extensions.NETCore.Setup.AWSOptions"),
            _ => context.IsType(property.ContainingType, "Microsoft.Azure.Cosmos.CosmosClientOptions"),
        };

    private static bool SetsServiceUrl(IPropertyReferenceOperation target, IOperation assignment)
    {
        var config = target.Instance is IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver }
            ? assignment.Parent?.Parent
            : target.Instance;
        return config is IObjectCreationOperation or ILocalReferenceOperation
            && ObjectPropertyValues.FromExpression(config)["ServiceURL"] is not null;
    }
}
