namespace Spof.Manifests.Aspire;

/// <summary>
/// Describes a publisher that turns an Aspire app model into a deployment, and the features of the model that it preserves.
/// Based on the source of Aspire 13.6 and of the Azure Developer CLI, August 2026.
/// </summary>
/// <param name="Name">The display name, phrased as the subject of a sentence.</param>
/// <param name="Platform">The format that the publisher writes, or null if it is unknown.</param>
/// <param name="AddReplicaRemedy">The advice on how to run a second instance of a workload with this publisher.</param>
internal sealed record AspirePublisher(string Name, TargetKind? Platform, Remedy AddReplicaRemedy)
{
    private const string ContainerAppResourceType = "Microsoft.App/containerApps";

    /// <summary>Gets the publisher assumed if the AppHost specifies none. It preserves the whole app model.</summary>
    public static AspirePublisher None { get; } =
        new("the app model", null, new("Run two instances on different hosts."))
        {
            SupportsReplicas = true,
            SupportsProbes = true,
            WaitForCondition = StartCondition.Healthy,
            RestartBehavior = SelfHealingPolicy.Unknown,
            CanDeploy = _ => true,
        };

    /// <summary>Gets the publisher assumed if the actual one is unsupported or cannot be determined.</summary>
    public static AspirePublisher Unknown { get; } = None with { Name = "an unknown publisher" };

    public static AspirePublisher Compose { get; } =
        new(
            "the Docker Compose publisher",
            TargetKind.Compose,
            new(
                "Set 'service.Deploy = new() { Replicas = 2 }' in 'PublishAsDockerComposeService'.",
                "Both replicas still run on one machine, and a published port needs a proxy in front of them."
            )
        )
        {
            CustomizationMethodName = "PublishAsDockerComposeService",
            ReplicaCountPath = "Deploy.Replicas",
            WaitForCondition = StartCondition.Started,
            DefaultVolumeKind = VolumeKind.Host,
            RestartBehavior = SelfHealingPolicy.None,
            IgnoresDaprSidecars = true,
        };

    public static AspirePublisher Kubernetes { get; } =
        new(
            "the Kubernetes publisher",
            TargetKind.Kubernetes,
            new("Set 'Spec.Replicas' of its workload to 2 in 'PublishAsKubernetesService'.")
        )
        {
            CustomizationMethodName = "PublishAsKubernetesService",
            ReplicaCountPath = "Workload.Spec.Replicas",
            SupportsReplicas = true,
            SupportsProbes = true,
            DefaultVolumeKind = VolumeKind.Ephemeral,
            IgnoresDaprSidecars = true,
        };

    public static AspirePublisher ContainerApps { get; } =
        new(
            "the Container Apps publisher",
            TargetKind.Arm,
            new("Set 'app.Template.Scale.MinReplicas' to 2 in 'PublishAsAzureContainerApp'.")
        )
        {
            CustomizationMethodName = "PublishAsAzureContainerApp",
            ReplicaCountPath = "Template.Scale.MinReplicas",
            CloudResourceType = ContainerAppResourceType,
            SupportsReplicas = true,
            SupportsProbes = true,
        };

    public static AspirePublisher AppService { get; } =
        new(
            "the App Service publisher",
            TargetKind.Arm,
            new(
                "Set 'Sku.Capacity' of the 'AppServicePlan' to 2 in 'ConfigureInfrastructure' of the environment.",
                "Each instance is billed, and all apps of the plan run on every instance."
            )
        )
        {
            CustomizationMethodName = "PublishAsAzureAppServiceWebsite",
            CloudResourceType = "Microsoft.Web/sites",
            DefaultVolumeKind = VolumeKind.Ephemeral,
            IgnoresDaprSidecars = true,
            CanDeploy = resource => resource.HasImage && resource.Image.IsNull,
        };

    /// <summary>Gets the Azure Developer CLI, which reads only the manifest if there is no compute environment.</summary>
    public static AspirePublisher AzureDeveloperCli { get; } =
        new(
            "the Azure Developer CLI",
            TargetKind.Arm,
            new(
                "Add 'AddAzureContainerAppEnvironment' to the AppHost, and set two replicas.",
                "Without it, 'WithReplicas' is not published."
            )
        )
        {
            CloudResourceType = ContainerAppResourceType,
        };

    /// <summary>Gets the name of the Aspire method whose callback customizes the output for a resource.</summary>
    public string CustomizationMethodName { get; private init; } = "";

    /// <summary>Gets the dotted path of the replica count in the object passed to the customization callback.</summary>
    public string ReplicaCountPath { get; private init; } = "";

    /// <summary>Gets the cloud resource type that a workload is deployed as, or null if the target is not a cloud.</summary>
    public string? CloudResourceType { get; private init; }

    public bool SupportsReplicas { get; private init; }

    /// <summary>Gets a value indicating whether the publisher writes nothing for <c>WithDaprSidecar</c>.</summary>
    public bool IgnoresDaprSidecars { get; private init; }

    public bool SupportsProbes { get; private init; }

    /// <summary>Gets the start condition that <c>WaitFor</c> is published as, or null if start order is lost.</summary>
    public StartCondition? WaitForCondition { get; private init; }

    /// <summary>Gets the kind that a volume is published as unless the publisher is configured otherwise.</summary>
    public VolumeKind DefaultVolumeKind { get; private init; } = VolumeKind.Claim;

    public SelfHealingPolicy RestartBehavior { get; private init; } = SelfHealingPolicy.OnExitOrUnhealthy;

    /// <summary>Gets a predicate that returns false for a resource that the publisher omits.</summary>
    public Func<AppResource, bool> CanDeploy { get; private init; } = resource => resource.HasImage;
}
