using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>A resource of an app model. It stands for its <c>IResourceBuilder</c> too.</summary>
internal sealed class AppResource(AppModel model, string name, Integration integration, SourcePosition at) : Instance
{
    private readonly Integration _added = integration;

    public string Name => name;

    public SourcePosition At => at;

    public Integration Integration { get; set; } = integration;

    /// <summary>The server of a database, the account of a queue.</summary>
    public AppResource? Parent { get; init; }

    /// <summary>The unknown that decides whether it is added; null where it surely is.</summary>
    public Value? Condition { get; } = model.Program.Branches.Condition;

    /// <summary>The object that was handed to <c>AddResource</c>.</summary>
    public Instance? Own { get; set; }

    /// <summary>Its project file, Dockerfile or template, relative to the scanned root.</summary>
    public string? Path { get; set; }

    /// <summary>Why nobody knows how it runs; null where the model says it.</summary>
    public string? UnknownReason { get; set; }

    public List<(AppResource Other, StartCondition Until, SourcePosition At)> Waits { get; } = [];

    public List<(Value Source, Value Target, bool IsBind, SourcePosition At)> Mounts { get; } = [];

    public List<(Value Path, bool IsLiveness, SourcePosition At)> Probes { get; } = [];

    public List<Value> CommandLine { get; } = [];

    /// <summary>Of YARP: each route as its settings would have it, with its cluster under <c>Cluster</c>.</summary>
    public List<Value> Routes { get; } = [];

    /// <summary>What it is told of by <c>WithReference</c>.</summary>
    public HashSet<AppResource> References { get; } = [];

    /// <summary>Of a component of Dapr its metadata.</summary>
    public Instance Environment => Part(nameof(Environment));

    /// <summary>What <c>ConfigureInfrastructure</c> and <c>WithProperties</c> change.</summary>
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

    /// <summary>The text that stands for it, where it is a parameter or an address that the model gives.</summary>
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

    /// <summary>True where its manifest has only a connection string for it. A compute environment deploys it all the same.</summary>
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

    /// <summary>True where it is bound to a persistent volume of the cluster.</summary>
    public bool HasClaim { get; set; }

    public WorkloadRole Role { get; set; }

    public AppResource? ComputeEnvironment { get; set; }

    /// <summary>The options of its sidecar of Dapr; null without one.</summary>
    public Value Sidecar
    {
        get => this[nameof(Sidecar)];
        set => Set(value);
    }

    public ResourceKind Kind => Integration.Kind;

    public bool HasImage => Kind is ResourceKind.Project or ResourceKind.Container;

    public bool IsProgram => HasImage || Kind is ResourceKind.Executable or ResourceKind.StaticFiles;

    /// <summary>What is lost when it is: itself or its server. Each database of Azure SQL has its own redundancy.</summary>
    public AppResource Server =>
        Parent is null || Parent is { Parent: null, Kind: ResourceKind.Cloud, Integration.Class: "SqlDatabase" }
            ? this
            : Parent.Server;

    /// <summary>The name by which the others reach it.</summary>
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
            _ => RowOf(type, "DatabaseResource") is { } server ? Parent is not null && server == _added
            : (RowOf(type, "Resource") ?? RowOf(type, "ServerResource")) is { } row ? row == _added && Server == this
            : null,
        };

    /// <summary>The class of a resource is called after the method that adds it.</summary>
    private static Integration? RowOf(string type, string ending) =>
        type.EndsWith(ending, StringComparison.Ordinal) ? Integrations.Find("Add" + type[..^ending.Length]) : null;

    private void Set(Value value, [System.Runtime.CompilerServices.CallerMemberName] string member = "") =>
        model.Program.Branches.Set(this, member, value);
}
