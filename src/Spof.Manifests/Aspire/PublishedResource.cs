using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Describes how a publisher deploys one resource, and how that differs from the app model.</summary>
/// <param name="model">The app model.</param>
/// <param name="resource">A resource that is not part of another server.</param>
/// <param name="environment">The compute environment of the resource, or null if the model specifies none.</param>
/// <param name="publisher">The publisher that deploys the resource.</param>
internal sealed class PublishedResource(AppModel model, AppResource resource, AppResource? environment, AspirePublisher publisher)
{
    public AppResource Resource => resource;

    public AspirePublisher Publisher => publisher;

    public AspireContainerMapper Container { get; } = new(model, resource);

    public string Id => $"aspire:{resource.Name}";

    /// <summary>The instance count in the resource's Azure Developer CLI template, or a null value.</summary>
    public Value TemplateReplicas { get; init; } = Value.Null;

    /// <summary>True if another resource of the same name may be deployed instead.</summary>
    public bool HasAlternative { get; init; }

    /// <summary>The reason why this deployment does not create the resource, or null if it does.</summary>
    public string? NotDeployedReason
    {
        get
        {
            if (resource.Kind == ResourceKind.External)
            {
                return resource.UnknownReason
                    ?? (resource.Path is null ? "the app model only references it" : "a template defines it");
            }

            if (model.IsPublishMode && (resource.IsExcluded.Data is true || resource.Integration.IsForDevelopment))
            {
                return "the AppHost excludes it from publishing";
            }

            if (!resource.IsConnectionString.IsNull && environment is null)
            {
                return "its manifest has only a connection string for it";
            }

            return IsDroppedByPublisher ? $"{publisher.Name} does not deploy it" : null;
        }
    }

    public bool IsDroppedByPublisher =>
        resource
            is {
                IsProgram: true,
                Kind: not ResourceKind.StaticFiles,
                IsExcluded.Data: not true,
                Integration.IsForDevelopment: false
            }
        && !publisher.CanDeploy(resource);

    /// <summary>
    /// The object that was passed to the resource's publisher callback, with the changes that the callback made.
    /// </summary>
    private InterpretedObject PublisherSettings => resource.GetOrCreateMemberObject(publisher.CustomizationMethodName);

    private Value ExplicitReplicas =>
        TemplateReplicas
            .DefaultIfNull(AutoscalerMinReplicas)
            .DefaultIfNull(PublisherSettings.FindByPath(publisher.ReplicaCountPath))
            .DefaultIfNull(IsScaleReplaced ? 1 : Value.Null);

    private Value AutoscalerMinReplicas =>
        PublisherSettings
            .GetOrCreateMemberObject("AdditionalResources")
            .Members.Values.Select(added => added.Data)
            .OfType<InterpretedObject>()
            .Select(added => added.FindByPath("Spec.MinReplicas"))
            .FirstOrDefault(minReplicas => !minReplicas.IsNull, Value.Null);

    /// <summary>True if the callback replaced the scale object, which discards the values that the publisher set.</summary>
    private bool IsScaleReplaced =>
        PublisherSettings.FindByPath("Template.Scale").Data
            is InterpretedObject { Type: not ResourceBuilderCallHandler.DefaultScaleTypeName };

    private Value Replicas =>
        ExplicitReplicas.DefaultIfNull(publisher.SupportsReplicas ? resource.Replicas : Value.Null).DefaultIfNull(1);

    private Value IsExpress => environment?.IsExpress ?? Value.Null;

    /// <summary>True if the minimum is zero, which is the default of Container Apps Express.</summary>
    private bool ScalesToZeroByDefault => IsExpress.Data is true && ExplicitReplicas.IsNull && resource.Replicas.IsNull;

    private (ComponentKind Kind, string Technology)? StoreProduct =>
        ProductImages.FindProductByImage(Container.Image ?? resource.Integration.Type ?? "") is { } product
        && product.Kind.IsStore()
            ? product
            : null;

    /// <summary>The kind of volume that the publisher creates. An unknown storage type is assumed to be persistent.</summary>
    private VolumeKind VolumeKind
    {
        get
        {
            if (publisher != AspirePublisher.Kubernetes)
            {
                return publisher.DefaultVolumeKind;
            }

            if (resource.HasPersistentVolumeClaim)
            {
                return VolumeKind.Claim;
            }

            return environment!.Infrastructure.FindByPath("DefaultStorageType").Text?.ToLowerInvariant() switch
            {
                null or "emptydir" => publisher.DefaultVolumeKind,
                "hostpath" => VolumeKind.Host,
                _ => VolumeKind.Claim,
            };
        }
    }

    /// <summary>Returns the source of the replica count; null unless the resource is a project whose count is published.</summary>
    public Scanning.AspireProjectSource? FindReplicaSource(string targetId, string workloadId) =>
        resource.Kind == ResourceKind.Project && (publisher.SupportsReplicas || !ExplicitReplicas.IsNull)
            ? new(targetId, workloadId, resource.At, Replicas)
            : null;

    /// <summary>Converts the resource to the cloud resource that is deployed for it, or returns null if there is none.</summary>
    public CloudResource? ToCloudResource()
    {
        if (NotDeployedReason is not null)
        {
            return null;
        }

        var type = resource.IsProgram ? publisher.CloudResourceType : resource.Integration.Type;
        if (type is null)
        {
            return null;
        }

        var properties = AzureProvisioning
            .ToData(new(resource.IsProgram ? PublisherSettings : resource.Infrastructure), model.Interpreter)
            .DefaultIfNull(Value.CreateMap());
        properties.Entries["Name"] = resource.Name;
        if (resource.IsProgram)
        {
            var scale = properties.GetOrCreateMap("Template").GetOrCreateMap("Scale");
            scale.Entries["MinReplicas"] = AzureProvisioning.ToData(Replicas, model.Interpreter);
            scale.Entries["MaxReplicas"] = StoreProduct is null ? scale["MaxReplicas"] : scale["MinReplicas"];
            properties.Entries["EnvironmentId"] = properties.Entries["ServerFarmId"] = environment is null
                ? null
                : $"aspire:{environment.Name}";
        }

        if (resource.IsProgram && publisher == AspirePublisher.AppService)
        {
            AddContainerToSite(properties.GetOrCreateMap("SiteConfig"));
        }

        return new(Id, Id, type, resource.Name, resource.At, properties);
    }

    /// <summary>Adds what the App Service publisher sets: a custom container, and its variables as app settings.</summary>
    private void AddContainerToSite(Value siteConfig)
    {
        var variables = resource.Environment.Members.Select(variable =>
            Value.CreateMap(("Name", variable.Key), ("Value", AzureProvisioning.ToData(variable.Value, model.Interpreter)))
        );
        siteConfig.Entries["LinuxFxVersion"] = "SITECONTAINERS";
        siteConfig.Entries["AppSettings"] = Value.CreateList(variables.Concat(siteConfig["AppSettings"].Items));
    }

    /// <summary>Creates the workload declaration for the resource.</summary>
    /// <param name="scope">The name resolution scope of the target.</param>
    /// <param name="cloudWorkload">The workload that the cloud catalog derives from <see cref="ToCloudResource"/>, or null.</param>
    /// <param name="publishedWorkload">The matching workload in the published files, which takes precedence, or null.</param>
    public WorkloadDeclaration CreateWorkload(
        string scope,
        WorkloadDeclaration? cloudWorkload,
        WorkloadDeclaration? publishedWorkload
    )
    {
        var workload = publishedWorkload;
        if (workload is null)
        {
            var derived = cloudWorkload is null ? CreatePlatformWorkload() : AdaptCloudWorkload(cloudWorkload);
            workload = MarkUnknownIfUncertain(derived) with { Scope = scope, At = resource.ToEvidence() };
        }

        var container = Container.CreateDeclaration(publisher.SupportsProbes);
        if (publishedWorkload?.Containers is [var publishedContainer, ..])
        {
            container = MergePublishedContainer(container, publishedContainer);
        }

        var isAwaitedToComplete = model.Resources.Exists(other =>
            other.Waits.Exists(wait => wait.Other == resource && wait.Until == StartCondition.Completed)
        );
        var role = isAwaitedToComplete ? WorkloadRole.Job : resource.Role;
        var deployerName = publishedWorkload is null ? publisher.Name : "the published file";
        var isMeantToBeDeployed = NotDeployedReason is null || IsDroppedByPublisher;
        var hasDeployer = publisher.Platform is not null || publishedWorkload is not null;
        var differences = hasDeployer && isMeantToBeDeployed ? FindDifferencesFromModel(workload, container, deployerName) : [];
        return workload with
        {
            Name = resource.Name,
            Kind = StoreProduct?.Kind ?? workload.Kind,
            Technology = StoreProduct?.Technology ?? workload.Technology,
            Containers = resource.IsProgram && isMeantToBeDeployed ? [container] : [],
            Role = role,
            FailedChecks = [.. workload.FailedChecks, .. differences],
        };
    }

    /// <summary>Applies the published container. Its variables take precedence only if they hold a known address.</summary>
    private static ContainerDeclaration MergePublishedContainer(ContainerDeclaration container, ContainerDeclaration published)
    {
        var variablesByHasResolvedAddress = published.Environment.ToLookup(s =>
            s.UnknownReason is null && s.Endpoints.Any(e => !e.Host.AsSpan().ContainsAny("${"))
        );
        var variables = variablesByHasResolvedAddress[true]
            .Concat(container.Environment)
            .Concat(variablesByHasResolvedAddress[false].Where(s => s.NonSecretValue is not null));
        return container with
        {
            Probes = published.Probes,
            Resources = published.Resources,
            Environment = [.. variables.DistinctBy(s => s.Key)],
        };
    }

    private static Count ToCount(Value number) =>
        number switch
        {
            { Unknown: null } when ushort.TryParse(number.Text, out var exact) => Count.FromExact(exact),
            { Unknown: { PossibleValues: [_, ..] options } unknown } => ToCountRange(options, unknown.Reason),
            _ => Count.CreateUnknown(number.Unknown?.Reason ?? "the number of replicas is not in the scanned files"),
        };

    /// <summary>Returns the range of several possible replica counts. The minimum stays unknown unless each count exceeds 1.</summary>
    private static Count ToCountRange(IEnumerable<Value> options, string reason)
    {
        var counts = options.Select(option => ToCount(option.DefaultIfNull(1)).Min ?? 0).ToList();
        int? minimum = counts.Min() > 1 ? counts.Min() : null;
        return new(minimum, counts.Max(), reason);
    }

    private string? FindUnknownDeploymentReason(WorkloadDeclaration workload)
    {
        if ((NotDeployedReason ?? resource.UnknownReason) is { } reason)
        {
            return reason;
        }

        if (publisher == AspirePublisher.AppService && resource.IsProgram && environment?.UnknownReason is { } environmentReason)
        {
            return environmentReason;
        }

        if (
            resource.IsProgram
            && StoreProduct is null
            && (publisher == AspirePublisher.Unknown || !publisher.CanDeploy(resource))
        )
        {
            return "it is unknown how its publisher deploys it";
        }

        return workload.Instances.Min < 2 || HasAlternative
            ? (resource.Condition?.Unknown ?? resource.IsExcluded.Unknown)?.Reason
            : null;
    }

    /// <summary>Marks the redundancy as unknown if the resource may not be deployed, or may be deployed differently.</summary>
    private WorkloadDeclaration MarkUnknownIfUncertain(WorkloadDeclaration workload) =>
        FindUnknownDeploymentReason(workload) is { } reason
            ? workload with
            {
                Instances = Count.CreateUnknown(reason),
                InstancesAt = resource.ToEvidence(),
                Replication = null,
                FailedChecks = [],
                Cloud = null,
                ScaleToZero = null,
                InstanceFix = null,
                Repair = SelfHealingPolicy.Unknown,
            }
            : workload;

    private WorkloadDeclaration CreatePlatformWorkload()
    {
        var (isCompose, isKubernetes) = (publisher == AspirePublisher.Compose, publisher == AspirePublisher.Kubernetes);
        PlacementDeclaration placement = isCompose
            ? new() { Host = environment!.Name, Restrictions = [new(FailureDomainKind.Host, environment.ToEvidence())] }
            : new();
        return new()
        {
            Id = Id,
            Name = resource.Name,
            Scope = "",
            SourceKind = $"{resource.Kind}",
            At = resource.ToEvidence(),
            Instances = ToCount(Replicas),
            InstancesAt = resource.ToEvidence(Replicas.At, $"'{resource.Name}', instances: {ToCount(Replicas)}"),
            InstanceFix = CreateRedundancyRemedy(),
            Volumes = Container.CreateVolumes(VolumeKind),
            Placement = placement,
            Repair = HasRestartPolicy() ? SelfHealingPolicy.OnExit : publisher.RestartBehavior,
            Update = (isCompose, isKubernetes) switch
            {
                (true, _) => UpdateStyle.AllAtOnce,
                (_, true) => UpdateStyle.Rolling,
                _ => UpdateStyle.Unknown,
            },
            Relocation = (isCompose, isKubernetes) switch
            {
                (true, _) => RelocationPolicy.None,
                (_, false) => RelocationPolicy.Unknown,
                (_, true) when StoreProduct is null => RelocationPolicy.Elsewhere,
                _ => RelocationPolicy.AfterHostRemoval,
            },
        };
    }

    private bool HasRestartPolicy()
    {
        var policy = PublisherSettings.FindByPath("Restart").DefaultIfNull(PublisherSettings.FindByPath("Deploy.RestartPolicy"));
        return policy.Data is not (null or "no");
    }

    private WorkloadDeclaration AdaptCloudWorkload(WorkloadDeclaration workload)
    {
        if (resource.IsProgram)
        {
            return workload with
            {
                // The publishers for Container Apps set autoConfigureDataProtection, except for Express.
                Cloud = workload.Cloud! with
                {
                    IsWorker = false,
                    SharesDataProtectionKeys =
                        (publisher != AspirePublisher.AppService && IsExpress.IsNull) || workload.Cloud.SharesDataProtectionKeys,
                    UnknownKeySharingReason = IsExpress.Unknown?.Reason ?? workload.Cloud.UnknownKeySharingReason,
                },
                // The publisher derives the ingress from the endpoints of the project, which the app model does not show.
                // Express hosts only HTTP applications.
                ScaleToZero = ScalesToZeroByDefault
                    ? new(WakeUpTrigger.Requests, resource.ToEvidence(IsExpress.At, "Express, minimum 0 by default"))
                    : null,
                InstanceFix = CreateRedundancyRemedy(),
                Volumes = Container.CreateVolumes(VolumeKind),
                FailedChecks = workload.FailedChecks.RemoveAll(check =>
                    check.Concept == "paas.health-check" && resource.Probes.Count > 0
                ),
            };
        }

        return workload with
        {
            InstanceFix = workload.InstanceFix is { } fix
                ? fix with
                {
                    Caution = $"In the AppHost, set this in 'ConfigureInfrastructure'. {fix.Caution}".TrimEnd(),
                }
                : null,
        };
    }

    private Remedy CreateRedundancyRemedy()
    {
        if (StoreProduct is not null)
        {
            var managedOption = resource.Integration.ManagedServiceMethod is { } managed
                ? $"'{managed}' with 'RunAsContainer' and high availability, or "
                : "";
            return new(
                $"Publish it as a service with a standby: {managedOption}'AddConnectionString' in publish mode for an external server.",
                "Aspire deploys a data store as one container. A second container would not replicate its data."
            );
        }

        if (
            resource.Replicas.Data is > 1L
            && !publisher.SupportsReplicas
            && publisher.AddReplicaRemedy is { Change: var change } remedy
        )
        {
            return remedy with
            {
                Change = $"Publish its {resource.Replicas.Text} replicas: {char.ToLowerInvariant(change[0])}{change[1..]}",
            };
        }

        if (resource.Kind == ResourceKind.Project && publisher.SupportsReplicas && ExplicitReplicas.IsNull)
        {
            return new("Add 'WithReplicas(2)' in the AppHost.");
        }

        return publisher.AddReplicaRemedy;
    }

    private IEnumerable<ConceptCheck> FindDifferencesFromModel(
        WorkloadDeclaration deployed,
        ContainerDeclaration container,
        string deployerName
    )
    {
        if (IsDroppedByPublisher)
        {
            yield return CreateDifferenceCheck(
                CheckKind.LostInPublishing,
                "resource",
                location: null,
                $"is in the app model, but {deployerName} does not deploy it",
                resource.HasImage
                    ? "Use a managed service for it, or another compute environment."
                    : "Add 'PublishAsDockerFile', or 'ExcludeFromManifest' if it is only for development."
            );
            yield break;
        }

        if (!resource.IsConnectionString.IsNull)
        {
            yield return CreateDifferenceCheck(
                CheckKind.LostInPublishing,
                "connection string",
                resource.IsConnectionString.At,
                $"is a connection string in the app model, but {deployerName} deploys it as one container",
                "Call 'AddConnectionString' in publish mode. 'PublishAsConnectionString' changes only the manifest."
            );
        }

        if (
            resource.Replicas is { Unknown: null, Data: long requestedCount }
            && deployed.Instances.Min is { } deployedCount
            && (deployedCount < requestedCount || (requestedCount == 0 && deployedCount > 0))
        )
        {
            yield return CreateDifferenceCheck(
                CheckKind.LostInPublishing,
                "replicas",
                resource.Replicas.At,
                $"has {requestedCount} replicas in the app model, but {deployerName} deploys {deployedCount}",
                $"{publisher.AddReplicaRemedy}"
            );
        }

        if (
            Container.CreateVolumes(VolumeKind.Claim).FirstOrDefault(v => v.CanHoldPersistentData) is { } volume
            && deployed.Volumes.Any(v => v.Kind == VolumeKind.Ephemeral)
            && !deployed.Volumes.Any(v => v.CanHoldPersistentData)
        )
        {
            var (replacement, volumeFix) =
                publisher == AspirePublisher.Kubernetes
                    ? ("an emptyDir", "Set 'DefaultStorageType' to \"pvc\" in 'WithProperties' of the environment.")
                    : ("none", "Keep the data in a storage account or a database.");
            yield return CreateDifferenceCheck(
                CheckKind.LostInPublishing,
                "volume",
                volume.At.At,
                $"has a volume in the app model, but {deployerName} gives it {replacement}, so its data is lost with the instance",
                volumeFix
            );
        }

        if (publisher.IgnoresDaprSidecars && IsDaprSidecarMissing(deployed))
        {
            yield return CreateDifferenceCheck(
                CheckKind.LostInPublishing,
                "sidecar",
                resource.Sidecar.At,
                $"has a Dapr sidecar in the app model, but {deployerName} deploys none, so all Dapr calls fail",
                publisher == AspirePublisher.Kubernetes
                    ? "Add the Dapr annotations to its pod in 'PublishAsKubernetesService', and deploy the components."
                    : "Add 'daprd' as a container in publish mode, or use Container Apps."
            );
        }

        var lostWaits = resource.Waits.FindAll(wait =>
            publisher.WaitForCondition is null || wait.Until == StartCondition.Healthy
        );
        if (lostWaits is [var first, ..] && !deployed.DependsOn.Any(order => order.Condition == StartCondition.Healthy))
        {
            var awaitedNames = ListBriefly(lostWaits.Select(wait => wait.Other.Name));
            var limitation = publisher.WaitForCondition is null ? "has no startup order" : "does not wait for health checks";
            yield return CreateDifferenceCheck(
                CheckKind.LostStartOrder,
                "start order",
                first.At,
                $"waits for {awaitedNames} in the app model, but {deployerName} {limitation}",
                "Retry at startup until its dependencies are available."
            );
        }

        if (resource.HasHealthCheck.Data is true && container.Probes.IsEmpty && publisher.SupportsProbes)
        {
            yield return CreateDifferenceCheck(
                CheckKind.LostStartOrder,
                "health check",
                resource.HasHealthCheck.At,
                $"has a health check in the app model, but {deployerName} creates no probe for it",
                "Add 'WithHttpProbe' for readiness and liveness."
            );
        }
    }

    private bool IsDaprSidecarMissing(WorkloadDeclaration deployed)
    {
        if (resource.Sidecar.IsNull || deployed.Dapr is not null)
        {
            return false;
        }

        // A publisher callback or another container in the model may add the sidecar.
        return PublisherSettings.IsEmptyPlaceholder
            && !model.Resources.Exists(other => other.Image.Text?.Contains("daprd", StringComparison.Ordinal) == true);
    }

    /// <summary>Quotes up to two names. A longer list is counted, so that a message stays short.</summary>
    private static string ListBriefly(IEnumerable<string> names)
    {
        string[] quoted = [.. names.Distinct().Select(name => $"'{name}'")];
        return quoted.Length <= 2 ? string.Join(", ", quoted) : $"{quoted[0]} and {quoted.Length - 1} more";
    }

    private ConceptCheck CreateDifferenceCheck(
        CheckKind kind,
        string aspect,
        SourcePosition? location,
        string problem,
        string fix
    ) =>
        new(
            "aspire." + aspect.Replace(' ', '-'),
            kind,
            problem,
            resource.ToEvidence(location, $"the {aspect} of '{resource.Name}' in the app model")
        )
        {
            Fix = fix,
        };
}
