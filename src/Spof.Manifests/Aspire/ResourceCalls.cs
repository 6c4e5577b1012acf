using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>
/// Evaluates one call on an Aspire resource builder. Most Aspire methods do not affect availability and only return the builder.
/// </summary>
internal sealed class ResourceCalls(AppModel model, AppResource resource, MethodCall call)
{
    public const string HostStorage = "AzureWebJobsStorage";

    /// <summary>The placeholder for a port that the publisher chooses.</summary>
    public const string AnyPort = "{port}";

    /// <summary>The type name of the scale object that the publisher creates for a container app.</summary>
    public const string ScaleOfPublisher = "<scale>";

    private static readonly string[] WordsOfScale =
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

    private readonly Interpreter _program = model.Program;

    private Value Self => new(resource);

    private Value Yes => new(true, call.At);

    /// <summary>Applies the call to the app model and returns its result, or null if the method is not recognized.</summary>
    public Value? Answer() =>
        call.Name switch
        {
            nameof(ToString)
            or "ConnectionStringExpression"
            or "UriExpression"
            or "GetConnectionStringAsync"
            or "GetValueAsync"
            or "Value"
            or "AsProvisioningParameter" => resource.ConnectionString,
            "Resource" or "Annotations" => Self,
            "Name" => resource.Name,
            "Parent" => new(resource.Parent),
            "ApplicationBuilder" => new(model),
            "GetEndpoint" or "PrimaryEndpoint" => Endpoint(resource),
            "GetOutput" or "GetSecretOutput" or "Host" or "HostName" => resource.Host,
            "Port" => AnyPort,
            "GetConnectionProperty" => _program.Member(Self, call[0].Text ?? ""),
            var name
                when call.IsRead
                    && Array.Exists(["ConnectionString", "Uri", "Endpoint"], end =>
                        name.EndsWith(end, StringComparison.Ordinal)
                    ) => resource.ConnectionString,
            _ when call.IsRead => resource.Own is { } own
                ? resource.Members.GetValueOrDefault(call.Name) ?? _program.Member(new(own), call.Name)
                : _program.Unknown($"'{call.Name}' of '{resource.Name}' is known only after deployment"),
            ['A', 'd', 'd', _, ..] when call[0, "name"].Data is string => AddChild(),
            ['W', 'i', 't', 'h', ..] or ['W', 'a', 'i', 't', ..] or ['A', 'd', 'd', ..] or ['A', 's', ..] or ['O', 'n', ..] =>
                Change(),
            _ => Array.Exists(["Get", "Try", "Has", "Is", "Of", "Any", "Where"], Starts) ? null : Change(),
        };

    private bool Starts(string start) => call.Name.StartsWith(start, StringComparison.Ordinal);

    private Value Endpoint(AppResource owner)
    {
        var endpoint = new Instance { Methods = GetEndpointProperty };
        return endpoint.Fill(("Resource", new(owner)));

        Value? GetEndpointProperty(MethodCall access)
        {
            var property = access.Name == "Property" ? (access[0].Data as StaticName)?.Last : access.Name;
            return property switch
            {
                nameof(ToString) or "Url" => owner.Given.Or("http://" + owner.Host),
                "Host" or "IPV4Host" => owner.Host,
                "Port" or "TargetPort" => owner.Port.Or(AnyPort),
                "HostAndPort" => _program.Join(":", owner.Host, owner.Port.Or(AnyPort)),
                "Scheme" => "http",
                "Exists" => true,
                _ => null,
            };
        }
    }

    /// <summary>
    /// Adds a child resource. A child of a stack or workspace is an independent resource; any other child fails with its parent.
    /// </summary>
    private Value AddChild() =>
        new(
            (resource.Kind == ResourceKind.Value || call.Name == "AddEFMigrations") && Integrations.Find(call.Name) is not null
                ? model.Add(call)
                : model.Add(call[0, "name"], resource.Integration, call.At!, resource.Server)
        );

    private Value Change()
    {
        model.MindsPublishing |= Starts("Publish");
        if (!Connect() && !Shape() && !Publish())
        {
            model.Miss(Self, call);
            if (
                Array.Exists(WordsOfScale, word => call.Name.Contains(word, StringComparison.Ordinal))
                && !call.Name.Contains("Scalar", StringComparison.Ordinal)
            )
            {
                resource.UnknownReason = $"the effect of '{call.Name}' is unknown";
            }
        }

        return Self;
    }

    /// <summary>Applies a call that sets references, environment variables, arguments or start dependencies.</summary>
    private bool Connect()
    {
        switch (call.Name)
        {
            case "WithReference" when call[0] is { Unknown: null, Data: string name }:
                SetVariable($"services__{name}__default__0", call[1]);
                break;
            case "WithReference":
                ForEachResource(call[0], other =>
                    Refer(other, (call[1].Data as string) ?? other.Name, isEndpoint: call[0].Data is Instance and not AppResource)
                );
                break;
            case "WithClustering"
            or "WithGrainStorage"
            or "WithReminders"
            or "WithStreaming"
            or "WithGrainDirectory"
            or "WithPostgres":
                ForEachResource(call.Values.LastOrDefault(value => value.Data is AppResource or OneOf, Value.Null), other =>
                    Refer(other, other.Name, isEndpoint: false)
                );
                break;
            case "WithConnectionStringRedirection" when call[0].Data is AppResource other:
                resource.Given = other.ConnectionString;
                break;
            case "WithAnnotation" or "Add" when call[0].Data is Instance { Type: "EnvironmentCallbackAnnotation" } annotation:
                resource.Invoke(
                    new("WithEnvironment", call.At, [.. annotation.Arguments.Select(given => ((string?)null, given))])
                );
                break;
            case "WithHostStorage":
                SetVariable(HostStorage, call[0]);
                break;
            case "WithEnvironment" or "WithMetadata" when call.Arguments.Count > 1:
                SetVariable(_program.TextOf(call[0]).String, call[1].Data is Function ? _program.Call(call[1]) : call[1]);
                break;
            case "WithEnvironment" or "WithArgs" when !call.Callback.IsNull:
                _program.Call(
                    call.Callback,
                    Instance.With(
                        ("EnvironmentVariables", new(resource.Environment)),
                        ("Args", new(resource.CommandLine)),
                        ("ExecutionContext", model.ExecutionContext),
                        ("Resource", Self)
                    )
                );
                break;
            case "WithArgs" or "WithEntrypoint":
                var insertIndex = call.Name == "WithArgs" ? resource.CommandLine.Count : 0;
                var arguments = call[0].IsList ? call[0].Items : call.Values;
                resource.CommandLine.InsertRange(insertIndex, new Collections(_program).ListOf(arguments).Items);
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
                    Instance => call[0],
                    string => Instance.With(("AppId", call[0])),
                    _ => Instance.With(("AppId", Value.Null)),
                };
                resource.Sidecar = sidecarOptions with { At = call.At };
                _program.Call(call.Callback, Self);
                break;
            case "WithOptions" when !resource.Sidecar.IsNull && call[0].Data is Instance:
                resource.Sidecar = call[0];
                break;
            case "WithConfiguration" when resource.Integration.Type == "yarp":
                _program.Call(call.Callback, new YarpBuilder(_program, resource).ToValue());
                break;
            default:
                return false;
        }

        return true;
    }

    /// <summary>Applies a call that sets the image, replicas, endpoints, volumes or health checks.</summary>
    private bool Shape()
    {
        switch (call.Name)
        {
            case "WithReplicas":
                resource.Replicas = call[0].PlacedAt(call.At);
                break;
            case "WithAnnotation" or "Add" when call[0].Data is Instance { Type: "ReplicaAnnotation", Arguments: [var count] }:
                resource.Replicas = count.PlacedAt(call.At);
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
                resource.IsPublic = Yes;
                break;
            case "WithEndpoint" or "WithHttpEndpoint" or "WithHttpsEndpoint":
                var endpoint = new Instance
                {
                    Members = { ["IsExternal"] = call[6, "isExternal"], ["TargetPort"] = call[1, "targetPort"] },
                };
                _program.Call(call.Callback, new Value(endpoint));
                resource.IsPublic = endpoint["IsExternal"].Data is null or false ? resource.IsPublic : Yes;
                resource.Port = resource.Port.Or(endpoint["TargetPort"].Data is long ? endpoint["TargetPort"] : Value.Null);
                break;
            case "WithPath" or "WithRoute" or "WithDefaultBackend" when resource.Kind == ResourceKind.Environment:
                ForEachResource(call.Values.FirstOrDefault(value => value.Data is Instance, Value.Null), other =>
                    other.IsPublic = Yes
                );
                break;
            case "WithDataVolume" or "WithDataBindMount":
                resource.Mounts.Add((Value.Null, "/data", IsBind: false, call.At!));
                break;
            case "WithVolume" or "WithBindMount":
                resource.Mounts.Add((call[0, "source"], call[1, "target"].Or(call[0]), call.Name == "WithBindMount", call.At!));
                break;
            case "WithPersistentVolume":
                resource.HasClaim = true;
                resource.Mounts.Add((Value.Null, call[1].Or("/data"), IsBind: false, call.At!));
                break;
            case "WithHttpHealthCheck" or "WithHttpsHealthCheck":
                resource.HasHealthCheck = Yes;
                break;
            case "WithHttpProbe" when call[0].Data is StaticName { Last: "Liveness" or "Readiness" } probe:
                resource.Probes.Add((call[1, "path"].Or("/"), probe.Last == "Liveness", call.At!));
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
            resource.Path ??= model.PathOf(
                _program.Join("/", call[0, "contextPath"], call[1, "dockerfilePath"].Or("Dockerfile"))
            );
        }

        _program.Call(call.Name == "PublishAsDockerFile" && model.IsPublished ? call.Callback : Value.Null, Self);
    }

    /// <summary>Applies a call whose effect differs between run mode and publish mode.</summary>
    private bool Publish()
    {
        switch (call.Name)
        {
            case "RunAsContainer" or "RunAsEmulator" or "RunAsPreviewEmulator" when !model.IsPublished:
                resource.Integration = resource.Integration with { Kind = ResourceKind.Container, Type = null };
                break;
            case var _ when Starts(model.IsPublished ? "RunAs" : "Publish"):
                break;
            case "ExcludeFromManifest":
                resource.IsExcluded = Yes;
                break;
            case "PublishWithContainerFiles" or "PublishWithStaticFiles":
                ForEachResource(call[0], other => other.IsExcluded = other.HasImage ? other.IsExcluded : Yes);
                break;
            case "PublishAsConnectionString":
                resource.IsConnectionString = Yes;
                break;
            case var name when name.Contains("AsExisting", StringComparison.Ordinal) && resource.Kind != ResourceKind.Environment:
                resource.Integration = resource.Integration with
                {
                    Kind = resource.Kind == ResourceKind.Value ? resource.Kind : ResourceKind.External,
                };
                break;
            case "WithComputeEnvironment":
                ForEachResource(call[0], other => resource.ComputeEnvironment = other);
                break;
            case "ConfigureInfrastructure" or "ConfigureConstruct":
                model.Defer(resource, () => model.Configure(resource, call, Provisioning.InfrastructureOf(resource, model)));
                break;
            case "WithProperties":
                _program.Call(call.Callback, new Value(resource.Infrastructure));
                break;
            case "ConfigureComposeFile":
                model.Defer(resource, () => _program.Call(call.Callback, CreateComposeFile()));
                break;
            case "PublishAsAzureContainerAppJob" or "PublishAsScheduledAzureContainerAppJob":
                resource.Role = call.Name.Contains("Scheduled", StringComparison.Ordinal)
                    ? WorkloadRole.ScheduledJob
                    : WorkloadRole.Job;
                break;
            case var name
                when name.Split("As", 2) is ["" or "Publish", var service]
                    && Integrations.Find("Add" + service) is { Kind: ResourceKind.Cloud } managed:
                resource.Integration = managed;
                Provisioning.Prepare(resource);
                break;
            case "PublishAsKubernetesService":
                resource
                    .Part(call.Name)
                    .Members.TryAdd(
                        "Workload",
                        new(new Instance(resource.Integration.Type is null or "yarp" ? "Deployment" : "StatefulSet"))
                    );
                model.Configure(resource, call, new Value(resource.Part(call.Name)));
                break;
            case "PublishAsDockerComposeService" or "PublishAsAzureContainerApp" or "PublishAsAzureAppServiceWebsite":
                resource.Part(call.Name).Part("Template").Members.TryAdd("Scale", new(new Instance(ScaleOfPublisher)));
                model.Configure(resource, call, new(new Instance()), new(resource.Part(call.Name)));
                break;
            default:
                return false;
        }

        return true;
    }

    private Value CreateComposeFile()
    {
        var services = model
            .Resources.Where(r => r is { HasImage: true, Parent: null })
            .Select(r => (r.Host, new Value(r.Part(Publisher.Compose.Callback))));
        return Instance.With(("Services", new Instance(Collections.Dictionary).Fill(services)));
    }

    /// <summary>Runs an action for each resource that a value may refer to. An endpoint refers to its resource.</summary>
    private void ForEachResource(Value value, Action<AppResource> step) => _program.OnEach(value, one =>
        {
            if ((one.Data as AppResource ?? (one.Data as Instance)?["Resource"].Data) is AppResource other)
            {
                step(other);
            }
            else if (call.Name == "WithReference" && !one.IsNull)
            {
                model.Evaluation.AddGap(
                    call.At,
                    $"a reference of '{resource.Name}' is unresolved: {_program.UnknownOf(one).Unknown!.Reason}"
                );
            }

            return Value.Null;
        });

    /// <summary>
    /// Adds the environment variables of a reference: a connection string for a data store, or a service discovery entry for a
    /// service. A reference to an Orleans cluster copies the cluster's own references.
    /// </summary>
    private void Refer(AppResource other, string name, bool isEndpoint)
    {
        resource.References.Add(other);
        if (other is { Kind: ResourceKind.Value, Integration.Connection: "", Given.IsNull: true })
        {
            other.Environment.Members.ToList().ForEach(variable => SetVariable(variable.Key, variable.Value));
        }
        else if (other.Kind != ResourceKind.DaprComponent)
        {
            var isService =
                isEndpoint
                || other.Integration.IsService
                || other is { IsProgram: true, Integration: { Type: null or "yarp" or "keycloak", Class: "" }, Own: null };
            if (isService)
            {
                SetVariable($"services__{name}__http__0", Endpoint(other));
            }
            else
            {
                SetVariable($"ConnectionStrings__{name}", new(other));
            }
        }
    }

    private void SetVariable(string name, Value value) =>
        _program.Branches.Set(resource.Environment, name, value with { At = call.At });
}
