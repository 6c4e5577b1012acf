using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Represents a resource of an app model, and also its <c>IResourceBuilder</c>.</summary>
internal sealed class AppResource(AppModel model, string name, Integration integration, SourcePosition at) : Instance
{
    private readonly Integration _added = integration;

    public string Name => name;

    public SourcePosition At => at;

    public Integration Integration { get; set; } = integration;

    /// <summary>The parent resource, such as the server of a database or the account of a queue, or null.</summary>
    public AppResource? Parent { get; init; }

    /// <summary>The unresolved condition under which the resource is added, or null if it is always added.</summary>
    public Value? Condition { get; } = model.Program.Branches.Condition;

    /// <summary>The object that was passed to <c>AddResource</c>, or null.</summary>
    public Instance? Own { get; set; }

    /// <summary>The path of the project file, Dockerfile or template, relative to the scanned root.</summary>
    public string? Path { get; set; }

    /// <summary>The reason why the resource's deployment is unknown, or null if the model specifies it.</summary>
    public string? UnknownReason { get; set; }

    public List<(AppResource Other, StartCondition Until, SourcePosition At)> Waits { get; } = [];

    public List<(Value Source, Value Target, bool IsBind, SourcePosition At)> Mounts { get; } = [];

    public List<(Value Path, bool IsLiveness, SourcePosition At)> Probes { get; } = [];

    public List<Value> CommandLine { get; } = [];

    /// <summary>The routes of a YARP resource in configuration form, each with its cluster under <c>Cluster</c>.</summary>
    public List<Value> Routes { get; } = [];

    /// <summary>The resources that were passed to <c>WithReference</c>.</summary>
    public HashSet<AppResource> References { get; } = [];

    /// <summary>The environment variables or, for a Dapr component, its metadata.</summary>
    public Instance Environment => Part(nameof(Environment));

    /// <summary>The provisioning object that <c>ConfigureInfrastructure</c> and <c>WithProperties</c> modify.</summary>
    public Instance Infrastructure => Part(nameof(Infrastructure));

    public Value Replicas
    {
        get => this[nameof(Replicas)];
        set => Set(value);
    }

    public Value Image
    {
        get => this[nameof(Image)].Or(Kind == ResourceKind.Container ? Integration.Type : null);
        set => Set(value);
    }

    public Value Port
    {
        get => this[nameof(Port)];
        set => Set(value);
    }

    /// <summary>The value of a parameter, or the address that the model specifies for an external resource.</summary>
    public Value Given
    {
        get => this[nameof(Given)];
        set => Set(value);
    }

    public Value IsPublic
    {
        get => this[nameof(IsPublic)];
        set => Set(value);
    }

    public Value IsExcluded
    {
        get => this[nameof(IsExcluded)];
        set => Set(value);
    }

    /// <summary>True if the manifest contains only a connection string for it. A compute environment still deploys it.</summary>
    public Value IsConnectionString
    {
        get => this[nameof(IsConnectionString)];
        set => Set(value);
    }

    public Value HasHealthCheck
    {
        get => this[nameof(HasHealthCheck)];
        set => Set(value);
    }

    /// <summary>True if the resource is bound to a Kubernetes persistent volume.</summary>
    public bool HasClaim { get; set; }

    public WorkloadRole Role { get; set; }

    public AppResource? ComputeEnvironment { get; set; }

    /// <summary>The options of the resource's Dapr sidecar, or a null value if it has none.</summary>
    public Value Sidecar
    {
        get => this[nameof(Sidecar)];
        set => Set(value);
    }

    public ResourceKind Kind => Integration.Kind;

    public bool HasImage => Kind is ResourceKind.Project or ResourceKind.Container;

    public bool IsProgram => HasImage || Kind is ResourceKind.Executable or ResourceKind.StaticFiles;

    /// <summary>
    /// The resource that fails as a unit with this one: its server, or itself. Each Azure SQL database has its own redundancy.
    /// </summary>
    public AppResource Server =>
        Parent is null || Parent is { Parent: null, Kind: ResourceKind.Cloud, Integration.Class: "SqlDatabase" }
            ? this
            : Parent.Server;

    /// <summary>The host name by which other resources reach this one.</summary>
    public string Host => Server.Name.ToLowerInvariant();

    public Value ConnectionString =>
        Given.Or(Server.Given).Or(Server.Integration.Connection.Replace("*", Host, StringComparison.Ordinal));

    public Evidence ToEvidence(SourcePosition? place = null, string? text = null) =>
        new(EvidenceLayer.Manifest, place ?? at, text ?? $"'{name}' in the app model");

    public override Value? Invoke(MethodCall call) => new ResourceCalls(model, this, call with { At = call.At ?? at }).Answer();

    public override bool? IsA(string type) =>
        type switch
        {
            "IResource" or "IResourceBuilder" => true,
            "ProjectResource" => Kind == ResourceKind.Project,
            "IComputeResource" or "IResourceWithEnvironment" => IsProgram || Own is not null,
            "IDistributedApplicationBuilder" => false,
            _ when Own?.IsA(type) == true => true,
            "ContainerResource" => Kind == ResourceKind.Container && Parent is null,
            "ParameterResource" => Kind == ResourceKind.Value,
            _ => IsIntegrationResourceType(type),
        };

    /// <summary>Returns whether this resource is of an integration's resource class, or null if the class is unknown.</summary>
    private bool? IsIntegrationResourceType(string type)
    {
        if (RowOf(type, "DatabaseResource") is { } server)
        {
            return Parent is not null && server == _added;
        }

        return (RowOf(type, "Resource") ?? RowOf(type, "ServerResource")) is { } row ? row == _added && Server == this : null;
    }

    /// <summary>Finds the integration for a resource class, which is named after the method that adds it.</summary>
    private static Integration? RowOf(string type, string ending) =>
        type.EndsWith(ending, StringComparison.Ordinal) ? Integrations.Find("Add" + type[..^ending.Length]) : null;

    private void Set(Value value, [System.Runtime.CompilerServices.CallerMemberName] string member = "") =>
        model.Program.Branches.Set(this, member, value);
}
