using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>By what one repository knows something of another.</summary>
public enum NameKind
{
    /// <summary>A name in DNS; that of a Service of Kubernetes as <c>name.namespace</c>.</summary>
    Host,

    /// <summary>The same, where a database, cache or broker answers.</summary>
    Database,

    /// <summary>A public host with the path below which one route answers.</summary>
    Route,

    /// <summary>A reference of a Backstage catalog, such as <c>api:payments</c> or <c>resource:orders-db</c>.</summary>
    Api,

    /// <summary>A queue, a topic or a type of message. Who sends it provides it.</summary>
    Message,

    /// <summary>The last part of the name of an image, in lower case and without punctuation.</summary>
    Image,

    /// <summary>The id of a NuGet package, in lower case.</summary>
    Package,

    /// <summary>A class of Ingresses; empty for the default one. Its controller provides it.</summary>
    IngressClass,

    /// <summary>The number of instances of a workload, as <c>Kind/name.namespace</c>. An autoscaler provides it.</summary>
    Scale,
}

/// <summary>A name without what stands behind it.</summary>
public sealed record BareName(NameKind Kind, string Name);

/// <summary>A name that a repository provides or needs.</summary>
/// <param name="Kind">What is called so.</param>
/// <param name="Name">The name.</param>
/// <param name="NodeId">The component or project that provides it, or that needs it; for a host that is needed, the component that stands in its place.</param>
/// <param name="At">Where it stands.</param>
public sealed record SharedName(NameKind Kind, string Name, string NodeId, Evidence At)
{
    /// <summary>Of a route: its path as it is written; null for all paths.</summary>
    public string? Path { get; init; }

    /// <summary>What the name reaches of a store with roles; null for all that it offers.</summary>
    public Access? Serves { get; init; }

    /// <summary>Of a provided scale: how many instances run.</summary>
    public Count? Instances { get; init; }

    /// <summary>Of a provided host: the cluster of which it names one member.</summary>
    public string? Cluster { get; init; }

    /// <summary>Of a needed host: true where its client asks one member for the others.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FindsMembers { get; init; }

    /// <summary>Of a needed host: true where the address itself says in which namespace it is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NamesNamespace { get; init; }

    /// <summary>Of a needed host: true where it is a third party or a managed service unless some repository provides it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayBeOutside { get; init; }

    /// <summary>The name of kind <see cref="NameKind.Scale"/> for a workload of Kubernetes.</summary>
    public static SharedName OfScale(string? kind, string name, string space, string nodeId, Evidence at) =>
        new(NameKind.Scale, $"{kind}/{name}.{space}", nodeId, at);
}

/// <summary>What must be known of a fragment to tell with which others it is joined.</summary>
/// <param name="Repository">Name of the repository; its paths and ids begin with that.</param>
/// <param name="Key">Hash of all that it was made of: files, commit, options and tool. Empty where the repository could not be read.</param>
/// <param name="Tool">Version of the tool that made it.</param>
public sealed record FragmentHead(string Repository, string Key, string Tool)
{
    /// <summary>The layout of this version of the tool.</summary>
    public const int Layout = 1;

    [JsonPropertyOrder(-1)]
    public required int FragmentVersion { get; init; }

    /// <summary>Null for a folder that is no work tree of git.</summary>
    public string? Commit { get; init; }

    /// <summary>Why the repository could not be read; null where it could.</summary>
    public string? Error { get; init; }

    /// <summary>The names in <see cref="FragmentBody.Provides"/>, each once.</summary>
    public ImmutableArray<BareName> Provides { get; init; } = [];

    /// <summary>The names in <see cref="FragmentBody.Needs"/>, each once.</summary>
    public ImmutableArray<BareName> Needs { get; init; } = [];

    /// <summary>True for names of letters, digits, dots, dashes and underscores, with slashes between them: they become folders.</summary>
    public static bool IsRepositoryName(string name) =>
        name.Length <= 200
        && name.Split('/')
            .All(part => part is [not ('.' or '-'), ..] && part.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_'));
}
