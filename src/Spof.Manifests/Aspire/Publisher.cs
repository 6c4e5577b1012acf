namespace Spof.Manifests.Aspire;

/// <summary>What makes a deployment of an app model, and what it keeps of it. By the source of Aspire 13.6 and of the Azure Developer CLI, August 2026.</summary>
/// <param name="Name">As the subject of a sentence.</param>
/// <param name="Platform">The format that it writes; null where that is not known.</param>
/// <param name="SecondInstance">How a program gets one there.</param>
internal sealed record Publisher(string Name, TargetKind? Platform, Remedy SecondInstance)
{
    private const string ContainerApp = "Microsoft.App/containerApps";

    /// <summary>Where the app host names none, the model is taken at its word.</summary>
    public static Publisher None { get; } =
        new("the app model", null, new("Run two instances on different hosts."))
        {
            KeepsReplicas = true,
            KeepsProbes = true,
            Waits = StartCondition.Healthy,
            Repair = SelfRepair.Unknown,
            Deploys = _ => true,
        };

    /// <summary>One that is not in this table, or of which it is not known which it is.</summary>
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

    /// <summary>Of an app host without a compute environment it sees the manifest alone.</summary>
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

    /// <summary>The method whose callback changes what is written for a resource.</summary>
    public string Callback { get; private init; } = "";

    /// <summary>Where the number of instances stands in what that callback is handed.</summary>
    public string ReplicasAt { get; private init; } = "";

    /// <summary>The type of resource that a program becomes; null outside of a cloud.</summary>
    public string? CloudType { get; private init; }

    public bool KeepsReplicas { get; private init; }

    /// <summary>True where it writes nothing for <c>WithDaprSidecar</c>.</summary>
    public bool DropsSidecars { get; private init; }

    public bool KeepsProbes { get; private init; }

    /// <summary>What <c>WaitFor</c> becomes; null where no order of starts is kept.</summary>
    public StartCondition? Waits { get; private init; }

    /// <summary>What a volume becomes unless the publisher is told otherwise.</summary>
    public VolumeKind Volumes { get; private init; } = VolumeKind.Claim;

    public SelfRepair Repair { get; private init; } = SelfRepair.OnExitOrUnhealthy;

    /// <summary>False for a program that it leaves out.</summary>
    public Func<AppResource, bool> Deploys { get; private init; } = resource => resource.HasImage;
}
