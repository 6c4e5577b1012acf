namespace Spof.Manifests.Aspire;

/// <summary>
/// Describes a publisher that turns an Aspire app model into a deployment, and the features of the model that it preserves.
/// Based on the source of Aspire 13.6 and of the Azure Developer CLI, August 2026.
/// </summary>
/// <param name="Name">The display name, phrased as the subject of a sentence.</param>
/// <param name="Platform">The format that the publisher writes, or null if it is unknown.</param>
/// <param name="SecondInstance">The advice on how to run a second instance of a workload with this publisher.</param>
internal sealed record Publisher(string Name, TargetKind? Platform, Remedy SecondInstance)
{
    private const string ContainerApp = "Microsoft.App/containerApps";

    /// <summary>Gets the publisher assumed if the AppHost specifies none. It preserves the whole app model.</summary>
    public static Publisher None { get; } =
        new("the app model", null, new("Run two instances on different hosts."))
        {
            KeepsReplicas = true,
            KeepsProbes = true,
            Waits = StartCondition.Healthy,
            Repair = SelfRepair.Unknown,
            Deploys = _ => true,
        };

    /// <summary>Gets the publisher assumed if the actual one is unsupported or cannot be determined.</summary>
    public static Publisher Unknown { get; } = None with { Name = "an unknown publisher" };

    public static Publisher Compose { get; } =
        new(
            "the Docker Compose publisher",
            TargetKind.Compose,
            new(
                "Set 'service.Deploy = new() { Replicas = 2 }' in 'PublishAsDockerComposeService'.",
                "Both replicas still run on one machine, and a published port needs a proxy in front of them."
            )
        )
        {
            Callback = "PublishAsDockerComposeService",
            ReplicasAt = "Deploy.Replicas",
            Waits = StartCondition.Started,
            Volumes = VolumeKind.Host,
            Repair = SelfRepair.None,
            DropsSidecars = true,
        };

    public static Publisher Kubernetes { get; } =
        new(
            "the Kubernetes publisher",
            TargetKind.Kubernetes,
            new("Set 'Spec.Replicas' of its workload to 2 in 'PublishAsKubernetesService'.")
        )
        {
            Callback = "PublishAsKubernetesService",
            ReplicasAt = "Workload.Spec.Replicas",
            KeepsReplicas = true,
            KeepsProbes = true,
            Volumes = VolumeKind.Ephemeral,
            DropsSidecars = true,
        };

    public static Publisher ContainerApps { get; } =
        new(
            "the Container Apps publisher",
            TargetKind.Arm,
            new("Set 'app.Template.Scale.MinReplicas' to 2 in 'PublishAsAzureContainerApp'.")
        )
        {
            Callback = "PublishAsAzureContainerApp",
            ReplicasAt = "Template.Scale.MinReplicas",
            CloudType = ContainerApp,
            KeepsReplicas = true,
            KeepsProbes = true,
        };

    public static Publisher AppService { get; } =
        new(
            "the App Service publisher",
            TargetKind.Arm,
            new(
                "Set 'Sku.Capacity' of the 'AppServicePlan' to 2 in 'ConfigureInfrastructure' of the environment.",
                "Each instance is billed, and all apps of the plan run on every instance."
            )
        )
        {
            Callback = "PublishAsAzureAppServiceWebsite",
            CloudType = "Microsoft.Web/sites",
            Volumes = VolumeKind.Ephemeral,
            DropsSidecars = true,
            Deploys = resource => resource.HasImage && resource.Image.IsNull,
        };

    /// <summary>Gets the Azure Developer CLI, which reads only the manifest if there is no compute environment.</summary>
    public static Publisher AzureDeveloper { get; } =
        new(
            "the Azure Developer CLI",
            TargetKind.Arm,
            new(
                "Add 'AddAzureContainerAppEnvironment' to the AppHost, and set two replicas.",
                "Without it, 'WithReplicas' is not published."
            )
        )
        {
            CloudType = ContainerApp,
        };

    /// <summary>Gets the name of the Aspire method whose callback customizes the output for a resource.</summary>
    public string Callback { get; private init; } = "";

    /// <summary>Gets the dotted path of the replica count in the object passed to the customization callback.</summary>
    public string ReplicasAt { get; private init; } = "";

    /// <summary>Gets the cloud resource type that a workload is deployed as, or null if the target is not a cloud.</summary>
    public string? CloudType { get; private init; }

    public bool KeepsReplicas { get; private init; }

    /// <summary>Gets a value indicating whether the publisher writes nothing for <c>WithDaprSidecar</c>.</summary>
    public bool DropsSidecars { get; private init; }

    public bool KeepsProbes { get; private init; }

    /// <summary>Gets the start condition that <c>WaitFor</c> is published as, or null if start order is lost.</summary>
    public StartCondition? Waits { get; private init; }

    /// <summary>Gets the kind that a volume is published as unless the publisher is configured otherwise.</summary>
    public VolumeKind Volumes { get; private init; } = VolumeKind.Claim;

    public SelfRepair Repair { get; private init; } = SelfRepair.OnExitOrUnhealthy;

    /// <summary>Gets a predicate that returns false for a resource that the publisher omits.</summary>
    public Func<AppResource, bool> Deploys { get; private init; } = resource => resource.HasImage;
}
