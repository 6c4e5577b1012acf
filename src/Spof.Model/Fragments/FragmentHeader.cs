using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies the kind of name by which one repository refers to something in another.</summary>
public enum SharedNameKind
{
    /// <summary>A DNS name. A Kubernetes Service is written as <c>name.namespace</c>.</summary>
    Host,

    /// <summary>The DNS name of a database, cache or broker.</summary>
    Database,

    /// <summary>A public host with the path prefix that one route serves.</summary>
    Route,

    /// <summary>A reference of a Backstage catalog, such as <c>api:payments</c> or <c>resource:orders-db</c>.</summary>
    Api,

    /// <summary>A queue, topic or message type. The sender is its provider.</summary>
    Message,

    /// <summary>The last part of the name of an image, in lower case and without punctuation.</summary>
    Image,

    /// <summary>The id of a NuGet package, in lower case.</summary>
    Package,

    /// <summary>An IngressClass; empty for the default class. The ingress controller is its provider.</summary>
    IngressClass,

    /// <summary>The number of instances of a workload, as <c>Kind/name.namespace</c>. An autoscaler provides it.</summary>
    Scale,
}

/// <summary>The kind and name of a <see cref="SharedName"/>, without its details.</summary>
public sealed record SharedNameKey(SharedNameKind Kind, string Name);

/// <summary>
/// A name through which repositories are connected: one repository provides it, for example by declaring a host, and another
/// one depends on it.
/// </summary>
/// <param name="Kind">The kind of name.</param>
/// <param name="Name">The name.</param>
/// <param name="NodeId">
/// The id of the component or project that provides or depends on the name. For a host that the repository depends on, it is
/// the id of the placeholder component that represents the host until repositories are merged.
/// </param>
/// <param name="At">The location of the name.</param>
public sealed record SharedName(SharedNameKind Kind, string Name, string NodeId, Evidence At)
{
    /// <summary>For a route, the path as it is written; null for all paths.</summary>
    public string? Path { get; init; }

    /// <summary>For a store with primary and replica roles, the operations available under this name; null for all.</summary>
    public AccessModes? Serves { get; init; }

    /// <summary>For a provided <see cref="SharedNameKind.Scale"/>, the number of instances.</summary>
    public Count? Instances { get; init; }

    /// <summary>For a provided host that is one member of a cluster, the cluster.</summary>
    public string? Cluster { get; init; }

    /// <summary>For a host that is called, true if the client discovers the other cluster members through it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FindsMembers { get; init; }

    /// <summary>For a host that is called, true if the address includes the Kubernetes namespace.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NamesNamespace { get; init; }

    /// <summary>
    /// For a host that is called, true if it counts as a third party or managed service when no repository provides it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayBeOutside { get; init; }

    /// <summary>Creates the <see cref="SharedNameKind.Scale"/> name for a Kubernetes workload.</summary>
    public static SharedName CreateForScale(string? kind, string name, string namespaceName, string nodeId, Evidence at) =>
        new(SharedNameKind.Scale, $"{kind}/{name}.{namespaceName}", nodeId, at);
}

/// <summary>
/// The header of a <see cref="RepositoryFragment"/>, the stored scan result of one repository. It shows which other
/// repositories the fragment connects to, without reading the much larger body.
/// </summary>
/// <param name="Repository">The name of the repository, which prefixes its paths and ids.</param>
/// <param name="Key">A hash of the files, commit, options and tool version. Empty if the repository could not be read.</param>
/// <param name="Tool">The version of the tool that created the fragment.</param>
public sealed record FragmentHeader(string Repository, string Key, string Tool)
{
    /// <summary>The fragment format version that this version of the tool writes.</summary>
    public const int CurrentFormatVersion = 3;

    [JsonPropertyOrder(-1)]
    public required int FragmentVersion { get; init; }

    /// <summary>The scanned commit; null if the folder is not a Git working tree.</summary>
    public string? Commit { get; init; }

    /// <summary>The reason why the repository could not be read; null if it was read.</summary>
    public string? Error { get; init; }

    /// <summary>The distinct names in <see cref="FragmentBody.Provides"/>.</summary>
    public ImmutableArray<SharedNameKey> Provides { get; init; } = [];

    /// <summary>The distinct names in <see cref="FragmentBody.Needs"/>.</summary>
    public ImmutableArray<SharedNameKey> Needs { get; init; } = [];

    /// <summary>
    /// Returns whether a name is safe as a folder path: slash-separated letters, digits, dots, dashes, underscores.
    /// </summary>
    public static bool IsValidRepositoryName(string name) => name.Length <= 200 && name.Split('/').All(IsValidNameSegment);

    private static bool IsValidNameSegment(string segment) =>
        segment is [not ('.' or '-'), ..] && segment.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_');
}
