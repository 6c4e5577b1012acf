using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Describes how a publisher deploys one resource, and how that differs from the app model.</summary>
/// <param name="model">The app model.</param>
/// <param name="resource">A resource that is not part of another server.</param>
/// <param name="environment">The compute environment of the resource, or null if the model specifies none.</param>
/// <param name="publisher">The publisher that deploys the resource.</param>
internal sealed class PublishedResource(AppModel model, AppResource resource, AppResource? environment, Publisher publisher)
{
    private const string LossRule = "SPOF6011";
    private const string StartRule = "SPOF6012";

    public AppResource Resource => resource;

    public Publisher Publisher => publisher;

    public ResourceContainer Container { get; } = new(model, resource);

    public string Id => $"aspire:{resource.Name}";

    /// <summary>The instance count in the resource's Azure Developer CLI template, or a null value.</summary>
    public Value InTemplate { get; init; } = Value.Null;

    /// <summary>True if another resource of the same name may be deployed instead.</summary>
    public bool HasAlternative { get; init; }

    /// <summary>The reason why this deployment does not create the resource, or null if it does.</summary>
    public string? WhyElsewhere
    {
        get
        {
            if (resource.Kind == ResourceKind.External)
            {
                return resource.UnknownReason
                    ?? (resource.Path is null ? "the app model only references it" : "a template defines it");
            }

            if (model.IsPublished && (resource.IsExcluded.Data is true || resource.Integration.IsForDevelopment))
            {
                return "the AppHost excludes it from publishing";
            }

            if (!resource.IsConnectionString.IsNull && environment is null)
            {
                return "its manifest has only a connection string for it";
            }

            return IsDropped ? $"{publisher.Name} does not deploy it" : null;
        }
    }

    public bool IsDropped =>
        resource
            is {
                IsProgram: true,
                Kind: not ResourceKind.StaticFiles,
                IsExcluded.Data: not true,
                Integration.IsForDevelopment: false
            }
        && !publisher.Deploys(resource);

    /// <summary>
    /// The object that was passed to the resource's publisher callback, with the changes that the callback made.
    /// </summary>
    private Instance Written => resource.Part(publisher.Callback);

    private Value Stated =>
        InTemplate.Or(OfAutoscaler).Or(Written.Find(publisher.ReplicasAt)).Or(IsScaleReplaced ? 1 : Value.Null);

    private Value OfAutoscaler =>
        Written
            .Part("AdditionalResources")
            .Members.Values.Select(added => added.Data)
            .OfType<Instance>()
            .Select(added => added.Find("Spec.MinReplicas"))
            .FirstOrDefault(least => !least.IsNull, Value.Null);

    /// <summary>True if the callback replaced the scale object, which discards the values that the publisher set.</summary>
    private bool IsScaleReplaced => Written.Find("Template.Scale").Data is Instance { Type: not ResourceCalls.ScaleOfPublisher };

    private Value Replicas => Stated.Or(publisher.KeepsReplicas ? resource.Replicas : Value.Null).Or(1);

    private (ComponentKind Kind, string Technology)? Store =>
        ProductImages.ProductFromImage(Container.Image ?? resource.Integration.Type ?? "") is { } product
        && product.Kind.IsStore()
            ? product
            : null;

    /// <summary>The kind of volume that the publisher creates. An unknown storage type is assumed to be persistent.</summary>
    private VolumeKind VolumeKind
    {
        get
        {
            if (publisher != Publisher.Kubernetes)
            {
                return publisher.Volumes;
            }

            if (resource.HasClaim)
            {
                return VolumeKind.Claim;
            }

            return environment!.Infrastructure.Find("DefaultStorageType").Text?.ToLowerInvariant() switch
            {
                null or "emptydir" => publisher.Volumes,
                "hostpath" => VolumeKind.Host,
                _ => VolumeKind.Claim,
            };
        }
    }

    /// <summary>Converts the resource to the cloud resource that is deployed for it, or returns null if there is none.</summary>
    public CloudResource? ToCloud()
    {
        if (WhyElsewhere is not null || (resource.IsProgram ? publisher.CloudType : resource.Integration.Type) is not { } type)
        {
            return null;
        }

        var properties = Provisioning
            .ToData(new(resource.IsProgram ? Written : resource.Infrastructure), model.Program)
            .Or(Value.MapOf());
        properties.Entries["Name"] = resource.Name;
        if (resource.IsProgram)
        {
            var scale = properties.Section("Template").Section("Scale");
            scale.Entries["MinReplicas"] = Provisioning.ToData(Replicas, model.Program);
            scale.Entries["MaxReplicas"] = Store is null ? scale["MaxReplicas"] : scale["MinReplicas"];
            properties.Entries["EnvironmentId"] = properties.Entries["ServerFarmId"] = environment is null
                ? null
                : $"aspire:{environment.Name}";
        }

        return new(Id, Id, type, resource.Name, resource.At, properties);
    }

    /// <summary>Creates the workload declaration for the resource.</summary>
    /// <param name="scope">The name resolution scope of the target.</param>
    /// <param name="inCloud">The workload that the cloud catalog derives from <see cref="ToCloud"/>, or null.</param>
    /// <param name="inFiles">The matching workload in the published files, which takes precedence, or null.</param>
    public WorkloadDeclaration Declare(string scope, WorkloadDeclaration? inCloud, WorkloadDeclaration? inFiles)
    {
        var workload = inFiles
            ?? Doubted(inCloud is null ? OnPlatform() : InCloud(inCloud)) with
            {
                Scope = scope,
                At = resource.ToEvidence(),
            };
        var own = Container.Declare(publisher.KeepsProbes);
        if (inFiles?.Containers is [var written, ..])
        {
            var isKnown = written.Environment.ToLookup(s =>
                s.UnknownReason is null && s.Endpoints.Any(e => !e.Host.AsSpan().ContainsAny("${"))
            );
            own = own with
            {
                Probes = written.Probes,
                Resources = written.Resources,
                Environment =
                [
                    .. isKnown[true]
                        .Concat(own.Environment)
                        .Concat(isKnown[false].Where(s => s.Plain is not null))
                        .DistinctBy(s => s.Key),
                ],
            };
        }

        var isAwaitedToComplete = model.Resources.Exists(other =>
            other.Waits.Exists(wait => wait.Other == resource && wait.Until == StartCondition.Completed)
        );
        var role = isAwaitedToComplete ? WorkloadRole.Job : resource.Role;
        var deployerName = inFiles is null ? publisher.Name : "the published file";
        var skipComparison = (publisher.Platform is null && inFiles is null) || (WhyElsewhere is not null && !IsDropped);
        var differences = skipComparison ? [] : Differences(workload, own, deployerName);
        return workload with
        {
            Name = resource.Name,
            Kind = Store?.Kind ?? workload.Kind,
            Technology = Store?.Technology ?? workload.Technology,
            Containers = resource.IsProgram && (WhyElsewhere is null || IsDropped) ? [own] : [],
            Role = role,
            Checks = [.. workload.Checks, .. differences],
        };
    }

    private static Count CountOf(Value number) =>
        number switch
        {
            { Unknown: null } when ushort.TryParse(number.Text, out var exact) => Count.Exactly(exact),
            { Unknown: { Options: [_, ..] options } doubt }
                when options.Select(option => CountOf(option.Or(1)).Min ?? 0).ToList() is var all => new(
                all.Min() > 1 ? all.Min() : null,
                all.Max(),
                doubt.Reason
            ),
            _ => Count.Unknown(number.Unknown?.Reason ?? "the number of replicas is not in the scanned files"),
        };

    private string? FindUnknownDeploymentReason(WorkloadDeclaration workload)
    {
        if ((WhyElsewhere ?? resource.UnknownReason) is { } reason)
        {
            return reason;
        }

        if (publisher == Publisher.AppService && resource.IsProgram && environment?.UnknownReason is { } environmentReason)
        {
            return environmentReason;
        }

        if (resource.IsProgram && Store is null && (publisher == Publisher.Unknown || !publisher.Deploys(resource)))
        {
            return "it is unknown how its publisher deploys it";
        }

        return workload.Instances.Min < 2 || HasAlternative
            ? (resource.Condition?.Unknown ?? resource.IsExcluded.Unknown)?.Reason
            : null;
    }

    /// <summary>Marks the redundancy as unknown if the resource may not be deployed, or may be deployed differently.</summary>
    private WorkloadDeclaration Doubted(WorkloadDeclaration workload) =>
        FindUnknownDeploymentReason(workload) is { } reason
            ? workload with
            {
                Instances = Count.Unknown(reason),
                InstancesAt = resource.ToEvidence(),
                Replication = null,
                Checks = [],
                Cloud = null,
                InstanceFix = null,
                Repair = SelfRepair.Unknown,
            }
            : workload;

    private WorkloadDeclaration OnPlatform()
    {
        var (isCompose, isCluster) = (publisher == Publisher.Compose, publisher == Publisher.Kubernetes);
        PlacementDeclaration placement = isCompose
            ? new() { Host = environment!.Name, LimitedBy = [new(DomainKind.Host, environment.ToEvidence())] }
            : new();
        return new()
        {
            Id = Id,
            Name = resource.Name,
            Scope = "",
            SourceKind = $"{resource.Kind}",
            At = resource.ToEvidence(),
            Instances = CountOf(Replicas),
            InstancesAt = resource.ToEvidence(Replicas.At, $"'{resource.Name}', instances: {CountOf(Replicas)}"),
            InstanceFix = SecondInstance(),
            Volumes = Container.VolumesAs(VolumeKind),
            Placement = placement,
            Repair = Written.Find("Restart").Or(Written.Find("Deploy.RestartPolicy")).Data is not (null or "no")
                ? SelfRepair.OnExit
                : publisher.Repair,
            Update = (isCompose, isCluster) switch
            {
                (true, _) => UpdateStyle.AllAtOnce,
                (_, true) => UpdateStyle.Rolling,
                _ => UpdateStyle.Unknown,
            },
            Relocation = (isCompose, isCluster) switch
            {
                (true, _) => Relocation.None,
                (_, false) => Relocation.Unknown,
                (_, true) when Store is null => Relocation.Elsewhere,
                _ => Relocation.OnceHostIsGone,
            },
        };
    }

    private WorkloadDeclaration InCloud(WorkloadDeclaration workload)
    {
        if (resource.IsProgram)
        {
            return workload with
            {
                Cloud = workload.Cloud! with { IsWorker = false },
                InstanceFix = SecondInstance(),
                Volumes = Container.VolumesAs(VolumeKind),
                Checks = workload.Checks.RemoveAll(check => check.Concept == "paas.health-check" && resource.Probes.Count > 0),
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

    private Remedy SecondInstance()
    {
        if (Store is not null)
        {
            return new(
                $"Publish it as a service with a standby: {(resource.Integration.Managed is { } managed ? $"'{managed}' with 'RunAsContainer' and high availability, or " : "")}'AddConnectionString' in publish mode for an external server.",
                "Aspire deploys a data store as one container. A second container would not replicate its data."
            );
        }

        if (
            resource.Replicas.Data is > 1L
            && !publisher.KeepsReplicas
            && publisher.SecondInstance is { Change: var change } remedy
        )
        {
            return remedy with
            {
                Change = $"Publish its {resource.Replicas.Text} replicas: {char.ToLowerInvariant(change[0])}{change[1..]}",
            };
        }

        return resource.Kind == ResourceKind.Project && publisher.KeepsReplicas && Stated.IsNull
            ? new("Add 'WithReplicas(2)' in the AppHost.")
            : publisher.SecondInstance;
    }

    private IEnumerable<ConceptCheck> Differences(WorkloadDeclaration deployed, ContainerDeclaration container, string maker)
    {
        if (IsDropped)
        {
            yield return Difference(
                LossRule,
                "resource",
                null,
                $"is in the app model, but {maker} does not deploy it",
                resource.HasImage
                    ? "Use a managed service for it, or another compute environment."
                    : "Add 'PublishAsDockerFile', or 'ExcludeFromManifest' if it is only for development."
            );
            yield break;
        }

        if (!resource.IsConnectionString.IsNull)
        {
            yield return Difference(
                LossRule,
                "connection string",
                resource.IsConnectionString.At,
                $"is a connection string in the app model, but {maker} deploys it as one container",
                "Call 'AddConnectionString' in publish mode. 'PublishAsConnectionString' changes only the manifest."
            );
        }

        if (
            resource.Replicas is { Unknown: null, Data: long asked }
            && deployed.Instances.Min is { } runs
            && (runs < asked || (asked == 0 && runs > 0))
        )
        {
            yield return Difference(
                LossRule,
                "replicas",
                resource.Replicas.At,
                $"has {asked} replicas in the app model, but {maker} deploys {runs}",
                $"{publisher.SecondInstance}"
            );
        }

        if (
            Container.VolumesAs(VolumeKind.Claim).FirstOrDefault(v => v.MayKeepData) is { } volume
            && deployed.Volumes.Any(v => v.Kind == VolumeKind.Ephemeral)
            && !deployed.Volumes.Any(v => v.MayKeepData)
        )
        {
            var (replacement, volumeFix) =
                publisher == Publisher.Kubernetes
                    ? ("an emptyDir", "Set 'DefaultStorageType' to \"pvc\" in 'WithProperties' of the environment.")
                    : ("none", "Keep the data in a storage account or a database.");
            yield return Difference(
                LossRule,
                "volume",
                volume.At.At,
                $"has a volume in the app model, but {maker} gives it {replacement}, so its data is lost with the instance",
                volumeFix
            );
        }

        // A publisher callback or another container in the model may add the sidecar.
        if (
            publisher.DropsSidecars
            && !resource.Sidecar.IsNull
            && deployed.Dapr is null
            && Written.IsBlank
            && !model.Resources.Exists(other => other.Image.Text?.Contains("daprd", StringComparison.Ordinal) == true)
        )
        {
            yield return Difference(
                LossRule,
                "sidecar",
                resource.Sidecar.At,
                $"has a Dapr sidecar in the app model, but {maker} deploys none, so all Dapr calls fail",
                publisher == Publisher.Kubernetes
                    ? "Add the Dapr annotations to its pod in 'PublishAsKubernetesService', and deploy the components."
                    : "Add 'daprd' as a container in publish mode, or use Container Apps."
            );
        }

        if (
            resource.Waits.FindAll(wait => publisher.Waits is null || wait.Until == StartCondition.Healthy)
                is [var first, ..] lost
            && !deployed.DependsOn.Any(order => order.Condition == StartCondition.Healthy)
        )
        {
            yield return Difference(
                StartRule,
                "start order",
                first.At,
                $"waits for {ListBriefly(lost.Select(wait => wait.Other.Name))} in the app model, but {maker} {(publisher.Waits is null ? "has no startup order" : "does not wait for health checks")}",
                "Retry at startup until its dependencies are available."
            );
        }

        if (resource.HasHealthCheck.Data is true && container.Probes.IsEmpty && publisher.KeepsProbes)
        {
            yield return Difference(
                StartRule,
                "health check",
                resource.HasHealthCheck.At,
                $"has a health check in the app model, but {maker} creates no probe for it",
                "Add 'WithHttpProbe' for readiness and liveness."
            );
        }
    }

    /// <summary>Quotes up to two names. A longer list is counted, so that a message stays short.</summary>
    private static string ListBriefly(IEnumerable<string> names)
    {
        string[] quoted = [.. names.Distinct().Select(name => $"'{name}'")];
        return quoted.Length <= 2 ? string.Join(", ", quoted) : $"{quoted[0]} and {quoted.Length - 1} more";
    }

    private ConceptCheck Difference(string rule, string what, SourcePosition? at, string problem, string fix) =>
        new(
            "aspire." + what.Replace(' ', '-'),
            rule,
            problem,
            resource.ToEvidence(at, $"the {what} of '{resource.Name}' in the app model")
        )
        {
            Fix = fix,
        };
}
