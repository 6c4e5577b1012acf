using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Evaluates one call on an Aspire resource builder. Most Aspire methods do not affect availability and only return the builder.
/// </summary>
internal sealed class ResourceBuilderCallHandler(AppModel model, AppResource resource, InterpretedCall call)
{
    public const string HostStorageVariableName = "AzureWebJobsStorage";

    /// <summary>The placeholder for a port that the publisher chooses.</summary>
    public const string PortPlaceholder = "{port}";

    /// <summary>The type name of the scale object that the publisher creates for a container app.</summary>
    public const string DefaultScaleTypeName = "<scale>";

    private static readonly string[] ScalingMethodKeywords =
    [
        "Replica",
        "Scal",
        "Instances",
        "Availab",
        "Redundan",
        "ECSFargate",
        "ElasticCache",
        "LambdaFunction",
    ];

    private readonly CSharpInterpreter _interpreter = model.Interpreter;

    private Value ResourceValue => new(resource);

    private Value TrueAtCallSite => new(true, call.At);

    /// <summary>Applies the call to the app model and returns its result, or null if the method is not recognized.</summary>
    public Value? Evaluate() =>
        call.Name switch
        {
            nameof(ToString)
            or "ConnectionStringExpression"
            or "UriExpression"
            or "GetConnectionStringAsync"
            or "GetValueAsync"
            or "Value"
            or "AsProvisioningParameter" => resource.ConnectionString,
            "Resource" or "Annotations" => ResourceValue,
            "Name" => resource.Name,
            "Parent" => new(resource.Parent),
            "ApplicationBuilder" => new(model),
            "GetEndpoint" or "PrimaryEndpoint" => CreateEndpointReference(resource),
            "GetOutput" or "GetSecretOutput" or "Host" or "HostName" => resource.Host,
            "Port" => PortPlaceholder,
            "GetConnectionProperty" => _interpreter.GetMember(ResourceValue, call[0].Text ?? ""),
            _ when call.IsPropertyRead && IsAddressPropertyName(call.Name) => resource.ConnectionString,
            _ when call.IsPropertyRead => resource.CustomInstance is { } customInstance
                ? resource.Members.GetValueOrDefault(call.Name) ?? _interpreter.GetMember(new(customInstance), call.Name)
                : _interpreter.CreateUnknown($"'{call.Name}' of '{resource.Name}' is known only after deployment"),
            ['A', 'd', 'd', _, ..] when call[0, "name"].Data is string => AddChild(),
            ['W', 'i', 't', 'h', ..] or ['W', 'a', 'i', 't', ..] or ['A', 'd', 'd', ..] or ['A', 's', ..] or ['O', 'n', ..] =>
                ApplyFluentCall(),
            _ => Array.Exists(["Get", "Try", "Has", "Is", "Of", "Any", "Where"], MethodNameStartsWith) ? null : ApplyFluentCall(),
        };

    private static bool IsAddressPropertyName(string name) =>
        Array.Exists(["ConnectionString", "Uri", "Endpoint"], suffix => name.EndsWith(suffix, StringComparison.Ordinal));

    private bool MethodNameStartsWith(string start) => call.Name.StartsWith(start, StringComparison.Ordinal);

    private Value CreateEndpointReference(AppResource owner)
    {
        var endpoint = new InterpretedObject { CallHandler = GetEndpointProperty };
        return endpoint.InitializeMembers(("Resource", new(owner)));

        Value? GetEndpointProperty(InterpretedCall access)
        {
            var property = access.Name == "Property" ? (access[0].Data as StaticSymbolName)?.SimpleName : access.Name;
            return property switch
            {
                nameof(ToString) or "Url" => owner.Given.DefaultIfNull("http://" + owner.Host),
                "Host" or "IPV4Host" => owner.Host,
                "Port" or "TargetPort" => owner.Port.DefaultIfNull(PortPlaceholder),
                "HostAndPort" => _interpreter.JoinAsText(":", owner.Host, owner.Port.DefaultIfNull(PortPlaceholder)),
                "Scheme" => "http",
                "Exists" => true,
                _ => null,
            };
        }
    }

    /// <summary>
    /// Adds a child resource. A child of a stack or workspace is an independent resource; any other child fails with its parent.
    /// </summary>
    private Value AddChild()
    {
        var mayBeIndependent = resource.Kind == ResourceKind.Value || call.Name == "AddEFMigrations";
        if (mayBeIndependent && HostingIntegrations.Find(call.Name) is not null)
        {
            return new(model.AddResource(call));
        }

        return new(model.AddResource(call[0, "name"], resource.Integration, call.At!, resource.Server));
    }

    private Value ApplyFluentCall()
    {
        model.IsPublishAware |= MethodNameStartsWith("Publish");
        if (!TryApplyConnectionCall() && !TryApplyWorkloadCall() && !TryApplyPublishingCall())
        {
            model.OnUnresolvedCall(ResourceValue, call);
            // "Scalar", the API reference UI, contains the keyword "Scal" but has nothing to do with scaling.
            var mayAffectScaling =
                Array.Exists(ScalingMethodKeywords, word => call.Name.Contains(word, StringComparison.Ordinal))
                && !call.Name.Contains("Scalar", StringComparison.Ordinal);
            if (mayAffectScaling)
            {
                resource.UnknownReason = $"the effect of '{call.Name}' is unknown";
            }
        }

        return ResourceValue;
    }

    /// <summary>Applies a call that sets references, environment variables, arguments or start dependencies.</summary>
    private bool TryApplyConnectionCall()
    {
        switch (call.Name)
        {
            case "WithReference" when call[0] is { Unknown: null, Data: string name }:
                SetEnvironmentVariable($"services__{name}__default__0", call[1]);
                break;
            case "WithReference":
                ForEachResource(call[0], other =>
                    AddReference(
                        other,
                        (call[1].Data as string) ?? other.Name,
                        isEndpoint: call[0].Data is InterpretedObject and not AppResource
                    )
                );
                break;
            case "WithClustering"
            or "WithGrainStorage"
            or "WithReminders"
            or "WithStreaming"
            or "WithGrainDirectory"
            or "WithPostgres":
                ForEachResource(
                    call.ArgumentValues.LastOrDefault(value => value.Data is AppResource or ConditionalObject, Value.Null),
                    other => AddReference(other, other.Name, isEndpoint: false)
                );
                break;
            case "WithConnectionStringRedirection" when call[0].Data is AppResource other:
                resource.Given = other.ConnectionString;
                break;
            case "WithAnnotation"
            or "Add" when call[0].Data is InterpretedObject { Type: "EnvironmentCallbackAnnotation" } annotation:
                resource.Invoke(
                    new(
                        "WithEnvironment",
                        call.At,
                        [.. annotation.ConstructorArguments.Select(argument => ((string?)null, argument))]
                    )
                );
                break;
            case "WithMember" when resource is { Kind: ResourceKind.Value, Integration.Type: "mongo" }:
                ForEachResource(call[0], AddReplicaSetMember);
                break;
            case "WithHostStorage":
                SetEnvironmentVariable(HostStorageVariableName, call[0]);
                break;
            case "WithEnvironment" or "WithMetadata" when call.Arguments.Count > 1:
                SetEnvironmentVariable(
                    _interpreter.ConvertToText(call[0]).AsString,
                    call[1].Data is InterpretedFunction ? _interpreter.CallFunction(call[1]) : call[1]
                );
                break;
            case "WithEnvironment" or "WithArgs" when !call.Callback.IsNull:
                _interpreter.CallFunction(
                    call.Callback,
                    InterpretedObject.FromMembers(
                        ("EnvironmentVariables", new(resource.Environment)),
                        ("Args", new(resource.CommandLine)),
                        ("ExecutionContext", model.ExecutionContext),
                        ("Resource", ResourceValue)
                    )
                );
                break;
            case "WithArgs" or "WithEntrypoint":
                var insertIndex = call.Name == "WithArgs" ? resource.CommandLine.Count : 0;
                var arguments = call[0].IsList ? call[0].Items : call.ArgumentValues;
                resource.CommandLine.InsertRange(insertIndex, new CollectionEmulator(_interpreter).CreateList(arguments).Items);
                break;
            case "WaitFor" or "WaitForStart" or "WaitForCompletion":
                var until = call.Name switch
                {
                    "WaitFor" => StartCondition.Healthy,
                    "WaitForStart" => StartCondition.Started,
                    _ => StartCondition.Completed,
                };
                ForEachResource(call[0], other => resource.Waits.Add((other, until, call.At!)));
                break;
            case "WithDaprSidecar":
                var sidecarOptions = call[0].Data switch
                {
                    InterpretedObject => call[0],
                    string => InterpretedObject.FromMembers(("AppId", call[0])),
                    _ => InterpretedObject.FromMembers(("AppId", Value.Null)),
                };
                resource.Sidecar = sidecarOptions with { At = call.At };
                _interpreter.CallFunction(call.Callback, ResourceValue);
                break;
            case "WithOptions" when !resource.Sidecar.IsNull && call[0].Data is InterpretedObject:
                resource.Sidecar = call[0];
                break;
            case "WithConfiguration" when resource.Integration.Type == "yarp":
                _interpreter.CallFunction(call.Callback, new YarpConfigurationCollector(_interpreter, resource).ToValue());
                break;
            default:
                return false;
        }

        return true;
    }

    /// <summary>Applies a call that sets the image, replicas, endpoints, volumes or health checks.</summary>
    private bool TryApplyWorkloadCall()
    {
        switch (call.Name)
        {
            case "WithReplicas":
                resource.Replicas = call[0].WithKeyPosition(call.At);
                break;
            case "WithAnnotation"
            or "Add" when call[0].Data is InterpretedObject { Type: "ReplicaAnnotation", ConstructorArguments: [var count] }:
                resource.Replicas = count.WithKeyPosition(call.At);
                break;
            case "WithImage"
            or "WithDockerfile"
            or "PublishAsDockerFile"
            or "PublishAsStaticWebsite"
            or "PublishAsNodeServer"
            or "PublishAsPackageScript"
            or "PublishAsNpmScript":
                ApplyImageCall();
                break;
            case "WithExternalHttpEndpoints":
                resource.IsPublic = TrueAtCallSite;
                break;
            case "WithEndpoint" or "WithHttpEndpoint" or "WithHttpsEndpoint":
                var endpoint = new InterpretedObject
                {
                    Members = { ["IsExternal"] = call[6, "isExternal"], ["TargetPort"] = call[1, "targetPort"] },
                };
                _interpreter.CallFunction(call.Callback, new Value(endpoint));
                resource.IsPublic = endpoint["IsExternal"].Data is null or false ? resource.IsPublic : TrueAtCallSite;
                resource.Port = resource.Port.DefaultIfNull(
                    endpoint["TargetPort"].Data is long ? endpoint["TargetPort"] : Value.Null
                );
                break;
            case "WithPath" or "WithRoute" or "WithDefaultBackend" when resource.Kind == ResourceKind.Environment:
                ForEachResource(call.ArgumentValues.FirstOrDefault(value => value.Data is InterpretedObject, Value.Null), other =>
                    other.IsPublic = TrueAtCallSite
                );
                break;
            case "WithDataVolume" or "WithDataBindMount":
                resource.Mounts.Add((Value.Null, "/data", IsBind: false, call.At!));
                break;
            case "WithVolume" or "WithBindMount":
                resource.Mounts.Add(
                    (call[0, "source"], call[1, "target"].DefaultIfNull(call[0]), call.Name == "WithBindMount", call.At!)
                );
                break;
            case "WithPersistentVolume":
                resource.HasPersistentVolumeClaim = true;
                resource.Mounts.Add((Value.Null, call[1].DefaultIfNull("/data"), IsBind: false, call.At!));
                break;
            case "WithHttpHealthCheck" or "WithHttpsHealthCheck":
                resource.HasHealthCheck = TrueAtCallSite;
                break;
            case "WithHttpProbe" when call[0].Data is StaticSymbolName { SimpleName: "Liveness" or "Readiness" } probe:
                resource.Probes.Add((call[1, "path"].DefaultIfNull("/"), probe.SimpleName == "Liveness", call.At!));
                break;
            default:
                return false;
        }

        return true;
    }

    private void ApplyImageCall()
    {
        if (resource.Kind != ResourceKind.Project)
        {
            resource.Integration = resource.Integration with { Kind = ResourceKind.Container };
        }

        if (call.Name == "WithImage" && resource.Integration.Type is null)
        {
            resource.Image = call[0, "image"];
        }

        if (call.Name == "WithDockerfile")
        {
            resource.Path ??= model.ResolvePath(
                _interpreter.JoinAsText("/", call[0, "contextPath"], call[1, "dockerfilePath"].DefaultIfNull("Dockerfile"))
            );
        }

        _interpreter.CallFunction(
            call.Name == "PublishAsDockerFile" && model.IsPublishMode ? call.Callback : Value.Null,
            ResourceValue
        );
    }

    /// <summary>Applies a call whose effect differs between run mode and publish mode.</summary>
    private bool TryApplyPublishingCall()
    {
        switch (call.Name)
        {
            case "RunAsContainer" or "RunAsEmulator" or "RunAsPreviewEmulator" when !model.IsPublishMode:
                resource.Integration = resource.Integration with { Kind = ResourceKind.Container, Type = null };
                break;
            case var _ when MethodNameStartsWith(model.IsPublishMode ? "RunAs" : "Publish"):
                break;
            case "ExcludeFromManifest":
                resource.IsExcluded = TrueAtCallSite;
                break;
            case "PublishWithContainerFiles" or "PublishWithStaticFiles":
                ForEachResource(call[0], other => other.IsExcluded = other.HasImage ? other.IsExcluded : TrueAtCallSite);
                break;
            case "PublishAsConnectionString":
                resource.IsConnectionString = TrueAtCallSite;
                break;
            case var name when name.Contains("AsExisting", StringComparison.Ordinal) && resource.Kind != ResourceKind.Environment:
                resource.Integration = resource.Integration with
                {
                    Kind = resource.Kind == ResourceKind.Value ? resource.Kind : ResourceKind.External,
                };
                break;
            case "AsExpress":
                resource.IsExpress = TrueAtCallSite;
                break;
            case "WithComputeEnvironment":
                ForEachResource(call[0], other => resource.ComputeEnvironment = other);
                break;
            case "ConfigureInfrastructure" or "ConfigureConstruct":
                model.Defer(resource, () =>
                    model.RunConfigurationCallback(
                        resource,
                        call,
                        AzureProvisioning.CreateInfrastructureArgument(resource, model)
                    )
                );
                break;
            case "WithProperties":
                _interpreter.CallFunction(call.Callback, new Value(resource.Infrastructure));
                break;
            case "ConfigureComposeFile":
                model.Defer(resource, () => _interpreter.CallFunction(call.Callback, CreateComposeFile()));
                break;
            case "PublishAsAzureContainerAppJob" or "PublishAsScheduledAzureContainerAppJob":
                resource.Role = call.Name.Contains("Scheduled", StringComparison.Ordinal)
                    ? WorkloadRole.ScheduledJob
                    : WorkloadRole.Job;
                break;
            case var name
                when name.Split("As", 2) is ["" or "Publish", var service]
                    && HostingIntegrations.Find("Add" + service) is { Kind: ResourceKind.Cloud } managed:
                // These obsolete methods do not set the defaults of children.
                resource.Integration = managed with { ChildDefaults = [] };
                AzureProvisioning.InitializeInfrastructure(resource, model);
                break;
            case "WithDefaultAzureSku":
                _interpreter.Branches.SetMember(resource.Infrastructure, "UseFreeLimit", new(false, call.At));
                break;
            case "PublishAsKubernetesService":
                var workloadType = resource.Integration.Type is null or "yarp" ? "Deployment" : "StatefulSet";
                resource.GetOrCreateMemberObject(call.Name).Members.TryAdd("Workload", new(new InterpretedObject(workloadType)));
                model.RunConfigurationCallback(resource, call, new Value(resource.GetOrCreateMemberObject(call.Name)));
                break;
            case "PublishAsDockerComposeService" or "PublishAsAzureContainerApp" or "PublishAsAzureAppServiceWebsite":
                resource
                    .GetOrCreateMemberObject(call.Name)
                    .GetOrCreateMemberObject("Template")
                    .Members.TryAdd("Scale", new(new InterpretedObject(DefaultScaleTypeName)));
                model.RunConfigurationCallback(
                    resource,
                    call,
                    new(new InterpretedObject()),
                    new(resource.GetOrCreateMemberObject(call.Name))
                );
                break;
            default:
                return false;
        }

        return true;
    }

    /// <summary>Adds a MongoDB server to a replica set, whose connection string lists all members. Aspire 17.0 only runs it locally.</summary>
    private void AddReplicaSetMember(AppResource member)
    {
        resource.References.Add(member);
        member.CommandLine.AddRange(new("--replSet", call.At), new(resource.Name, call.At));
        var hosts = string.Join(',', resource.References.Select(server => $"{server.Host}:27017"));
        resource.Given = new($"mongodb://{hosts}/?replicaSet={resource.Name}", call.At);
        if (model.IsPublishMode)
        {
            member.UnknownReason = "Aspire cannot publish a MongoDB replica set";
        }
    }

    private Value CreateComposeFile()
    {
        var services = model
            .Resources.Where(r => r is { HasImage: true, Parent: null })
            .Select(r => (r.Host, new Value(r.GetOrCreateMemberObject(AspirePublisher.Compose.CustomizationMethodName))));
        return InterpretedObject.FromMembers(
            ("Services", new InterpretedObject(CollectionEmulator.DictionaryTypeName).InitializeMembers(services))
        );
    }

    /// <summary>Runs an action for each resource that a value may refer to. An endpoint refers to its resource.</summary>
    private void ForEachResource(Value value, Action<AppResource> action) => _interpreter.MapAlternatives(value, alternative =>
        {
            var referenced = alternative.Data as AppResource ?? (alternative.Data as InterpretedObject)?["Resource"].Data;
            if (referenced is AppResource referencedResource)
            {
                action(referencedResource);
            }
            else if (call.Name == "WithReference" && !alternative.IsNull)
            {
                var reason = _interpreter.CreateUnknownFrom(alternative).Unknown!.Reason;
                model.Evaluation.AddGap(call.At, $"a reference of '{resource.Name}' is unresolved: {reason}");
            }

            return Value.Null;
        });

    /// <summary>
    /// Adds the environment variables of a reference: a connection string for a data store, or a service discovery entry for a
    /// service. A reference to an Orleans cluster copies the cluster's own references.
    /// </summary>
    private void AddReference(AppResource referenced, string name, bool isEndpoint)
    {
        resource.References.Add(referenced);
        // A resource without an address of its own, such as an Orleans cluster, only groups other references.
        if (referenced is { Kind: ResourceKind.Value, Integration.ConnectionStringTemplate: "", Given.IsNull: true })
        {
            referenced.Environment.Members.ToList().ForEach(variable => SetEnvironmentVariable(variable.Key, variable.Value));
        }
        else if (referenced.Kind != ResourceKind.DaprComponent)
        {
            var isService =
                isEndpoint
                || referenced.Integration.IsDiscoverableService
                || referenced
                    is {
                        IsProgram: true,
                        Integration: { Type: null or "yarp" or "keycloak", ProvisioningClass: "" },
                        CustomInstance: null
                    };
            if (isService)
            {
                SetEnvironmentVariable($"services__{name}__http__0", CreateEndpointReference(referenced));
            }
            else
            {
                SetEnvironmentVariable($"ConnectionStrings__{name}", new(referenced));
            }
        }
    }

    private void SetEnvironmentVariable(string name, Value value) =>
        _interpreter.Branches.SetMember(resource.Environment, name, value with { At = call.At });
}
