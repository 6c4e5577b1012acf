using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>What a call on the builder of a resource does. Most methods of Aspire change nothing that decides what stops, and hand the builder on.</summary>
internal sealed class ResourceCalls(AppModel model, AppResource resource, MethodCall call)
{
    public const string HostStorage = "AzureWebJobsStorage";

    /// <summary>What stands for a port that the publisher chooses.</summary>
    public const string AnyPort = "{port}";

    /// <summary>The type of the scale that a container app comes with.</summary>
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

    private Value Endpoint(AppResource of) =>
        (
            (Instance)
                Instance
                    .Answering(asked =>
                        (asked.Name == "Property" ? (asked[0].Data as StaticName)?.Last : asked.Name) switch
                        {
                            nameof(ToString) or "Url" => of.Given.Or("http://" + of.Host),
                            "Host" or "IPV4Host" => of.Host,
                            "Port" or "TargetPort" => of.Port.Or(AnyPort),
                            "HostAndPort" => _program.Join(":", of.Host, of.Port.Or(AnyPort)),
                            "Scheme" => "http",
                            "Exists" => true,
                            _ => null,
                        }
                    )
                    .Data!
        ).Fill(("Resource", new(of)));

    /// <summary>What is added to a stack or a workspace is a resource by itself; all else shares the fate of its parent.</summary>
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

    /// <summary>What it is told of the others.</summary>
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
                resource.CommandLine.InsertRange(
                    call.Name == "WithArgs" ? resource.CommandLine.Count : 0,
                    new Collections(_program).ListOf(call[0].IsList ? call[0].Items : call.Values).Items
                );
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

    /// <summary>What runs, how often, and who may call it.</summary>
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
                resource.Integration =
                    resource.Kind == ResourceKind.Project
                        ? resource.Integration
                        : resource.Integration with
                        {
                            Kind = ResourceKind.Container,
                        };
                resource.Image =
                    call.Name == "WithImage" && resource.Integration.Type is null ? call[0, "image"] : resource.Image;
                resource.Path ??=
                    call.Name == "WithDockerfile"
                        ? model.PathOf(_program.Join("/", call[0, "contextPath"], call[1, "dockerfilePath"].Or("Dockerfile")))
                        : null;
                _program.Call(call.Name == "PublishAsDockerFile" && model.IsPublished ? call.Callback : Value.Null, Self);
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

    /// <summary>What is different between running and publishing.</summary>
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
                model.Defer(resource, () =>
                    _program.Call(
                        call.Callback,
                        Instance.With(
                            (
                                "Services",
                                new Instance(Collections.Dictionary).Fill(
                                    model
                                        .Resources.Where(r => r is { HasImage: true, Parent: null })
                                        .Select(r => (r.Host, new Value(r.Part(Publisher.Compose.Callback))))
                                )
                            )
                        )
                    )
                );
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

    /// <summary>An endpoint stands for its resource.</summary>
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

    /// <summary>A store is named by a connection string and a service by service discovery; a cluster of Orleans hands on its own references.</summary>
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
            SetVariable(
                isService ? $"services__{name}__http__0" : $"ConnectionStrings__{name}",
                isService ? Endpoint(other) : new(other)
            );
        }
    }

    private void SetVariable(string name, Value value) =>
        _program.Branches.Set(resource.Environment, name, value with { At = call.At });
}
