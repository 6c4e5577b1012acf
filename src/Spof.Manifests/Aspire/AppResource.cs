using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Represents a resource of an app model, and also its <c>IResourceBuilder</c>.</summary>
internal sealed class AppResource(AppModel model, string name, HostingIntegration integration, SourcePosition at)
    : InterpretedObject
{
    private readonly HostingIntegration _originalIntegration = integration;

    public string Name => name;

    public SourcePosition At => at;

    public HostingIntegration Integration { get; set; } = integration;

    /// <summary>The parent resource, such as the server of a database or the account of a queue, or null.</summary>
    public AppResource? Parent { get; init; }

    /// <summary>The unresolved condition under which the resource is added, or null if it is always added.</summary>
    public Value? Condition { get; } = model.Interpreter.Branches.CurrentCondition;

    /// <summary>The object that was passed to <c>AddResource</c>, or null.</summary>
    public InterpretedObject? CustomInstance { get; set; }

    /// <summary>The path of the project file, Dockerfile or template, relative to the scanned root.</summary>
    public string? Path { get; set; }

    /// <summary>The reason why the resource's deployment is unknown, or null if the model specifies it.</summary>
    public string? UnknownReason { get; set; }

    public List<(AppResource Other, StartCondition Until, SourcePosition At)> Waits { get; } = [];

    public List<(Value Source, Value Target, bool IsBind, SourcePosition At)> Mounts { get; } = [];

    public List<(Value Path, bool IsLiveness, SourcePosition At)> Probes { get; } = [];

    public List<Value> CommandLine { get; } = [];

    /// <summary>The call that added the resource, unless it is a child, and then the calls on its builder.</summary>
    public List<InterpretedCall> Calls { get; } = [];

    /// <summary>The routes of a YARP resource in configuration form, each with its cluster under <c>Cluster</c>.</summary>
    public List<Value> Routes { get; } = [];

    /// <summary>The resources that were passed to <c>WithReference</c>.</summary>
    public HashSet<AppResource> References { get; } = [];

    /// <summary>The environment variables or, for a Dapr component, its metadata.</summary>
    public InterpretedObject Environment => GetOrCreateMemberObject(nameof(Environment));

    /// <summary>The provisioning object that <c>ConfigureInfrastructure</c> and <c>WithProperties</c> modify.</summary>
    public InterpretedObject Infrastructure => GetOrCreateMemberObject(nameof(Infrastructure));

    public Value Replicas
    {
        get => this[nameof(Replicas)];
        set => SetMember(value);
    }

    public Value Image
    {
        get => this[nameof(Image)].DefaultIfNull(Kind == ResourceKind.Container ? Integration.Type : null);
        set => SetMember(value);
    }

    public Value Port
    {
        get => this[nameof(Port)];
        set => SetMember(value);
    }

    /// <summary>The value of a parameter, or the address that the model specifies for an external resource.</summary>
    public Value Given
    {
        get => this[nameof(Given)];
        set => SetMember(value);
    }

    public Value IsPublic
    {
        get => this[nameof(IsPublic)];
        set => SetMember(value);
    }

    public Value IsExcluded
    {
        get => this[nameof(IsExcluded)];
        set => SetMember(value);
    }

    /// <summary>True if the manifest contains only a connection string for it. A compute environment still deploys it.</summary>
    public Value IsConnectionString
    {
        get => this[nameof(IsConnectionString)];
        set => SetMember(value);
    }

    /// <summary>True for a Container Apps environment after <c>AsExpress</c>.</summary>
    public Value IsExpress
    {
        get => this[nameof(IsExpress)];
        set => SetMember(value);
    }

    public Value HasHealthCheck
    {
        get => this[nameof(HasHealthCheck)];
        set => SetMember(value);
    }

    /// <summary>True if the resource is bound to a Kubernetes persistent volume.</summary>
    public bool HasPersistentVolumeClaim { get; set; }

    public WorkloadRole Role { get; set; }

    public AppResource? ComputeEnvironment { get; set; }

    /// <summary>The options of the resource's Dapr sidecar, or a null value if it has none.</summary>
    public Value Sidecar
    {
        get => this[nameof(Sidecar)];
        set => SetMember(value);
    }

    public ResourceKind Kind => Integration.Kind;

    public bool HasImage => Kind is ResourceKind.Project or ResourceKind.Container;

    public bool IsProgram => HasImage || Kind is ResourceKind.Executable or ResourceKind.StaticFiles;

    /// <summary>
    /// The resource that fails as a unit with this one: its server, or itself. Each Azure SQL database has its own redundancy.
    /// </summary>
    public AppResource Server =>
        Parent is null || Parent is { Parent: null, Kind: ResourceKind.Cloud, Integration.ProvisioningClass: "SqlDatabase" }
            ? this
            : Parent.Server;

    /// <summary>The host name by which other resources reach this one.</summary>
    public string Host => Server.Name.ToLowerInvariant();

    public Value ConnectionString =>
        Given
            .DefaultIfNull(Server.Given)
            .DefaultIfNull(Server.Integration.ConnectionStringTemplate.Replace("*", Host, StringComparison.Ordinal));

    public Evidence ToEvidence(SourcePosition? location = null, string? text = null) =>
        new(EvidenceLayer.Manifest, location ?? at, text ?? $"'{name}' in the app model");

    public override Value? Invoke(InterpretedCall call)
    {
        Calls.Add(call);
        return new ResourceBuilderCallHandler(model, this, call with { At = call.At ?? at }).Evaluate();
    }

    public override bool? IsOfType(string type) =>
        type switch
        {
            "IResource" or "IResourceBuilder" => true,
            "ProjectResource" => Kind == ResourceKind.Project,
            "IComputeResource" or "IResourceWithEnvironment" => IsProgram || CustomInstance is not null,
            "IDistributedApplicationBuilder" => false,
            _ when CustomInstance?.IsOfType(type) == true => true,
            "ContainerResource" => Kind == ResourceKind.Container && Parent is null,
            "ParameterResource" => Kind == ResourceKind.Value,
            _ => IsIntegrationResourceType(type),
        };

    /// <summary>Returns whether this resource is of an integration's resource class, or null if the class is unknown.</summary>
    private bool? IsIntegrationResourceType(string type)
    {
        if (FindIntegrationByClassName(type, "DatabaseResource") is { } server)
        {
            return Parent is not null && server == _originalIntegration;
        }

        return
            (FindIntegrationByClassName(type, "Resource") ?? FindIntegrationByClassName(type, "ServerResource"))
                is { } resourceIntegration
            ? resourceIntegration == _originalIntegration && Server == this
            : null;
    }

    /// <summary>Finds the integration for a resource class, which is named after the method that adds it.</summary>
    private static HostingIntegration? FindIntegrationByClassName(string type, string suffix) =>
        type.EndsWith(suffix, StringComparison.Ordinal) ? HostingIntegrations.Find("Add" + type[..^suffix.Length]) : null;

    private void SetMember(Value value, [System.Runtime.CompilerServices.CallerMemberName] string member = "") =>
        model.Interpreter.Branches.SetMember(this, member, value);
}
