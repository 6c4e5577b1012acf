namespace Spof.Model;

/// <summary>
/// Represents the ID of a component, project or failure domain. Results and settings store it as <c>scheme:path</c>, such as
/// <c>k8s:shop/Deployment/web</c>. See <see cref="ChildId"/> for the parts of a component.
/// </summary>
/// <param name="Value">The stored form.</param>
public readonly record struct NodeId(string Value)
{
    /// <summary>The text after the scheme, or the whole ID if it has no scheme.</summary>
    public string Path => Value[(Value.IndexOf(':') + 1)..];

    /// <summary>The last segment of the path, such as <c>web</c>.</summary>
    public string Name => Value[(Value.LastIndexOfAny(['/', ':']) + 1)..];

    /// <summary>The namespace or project, such as <c>shop</c>; null if the path has only one segment.</summary>
    public string? Scope => Path.Split('/', 2) is [var scope, _] ? scope : null;

    /// <summary>True for a server that is known only by its address, which is the <see cref="Path"/>.</summary>
    public bool IsHost => Scheme is "host";

    /// <summary>True for a machine, zone or region.</summary>
    public bool IsFailureDomain => Scheme is "domain";

    public bool IsImage => Scheme is "image";

    /// <summary>True for a server that the code uses, but that no scanned file declares.</summary>
    public bool IsUndeclared => Scheme is "undeclared";

    public bool IsKubernetesObject => Scheme is "k8s";

    /// <summary>True for a resource of Terraform, Bicep, ARM or CloudFormation.</summary>
    public bool IsCloudResource => Scheme is "tf" or "arm" or "cfn";

    private ReadOnlySpan<char> Scheme => Value.AsSpan(0, Math.Max(0, Value.IndexOf(':')));

    public static string FormatHost(string host) => $"host:{host}";

    public static string FormatFailureDomain(FailureDomainKind kind, string name) =>
        $"domain:{kind.ToString().ToLowerInvariant()}/{name}";

    public static string FormatImage(string image) => $"image:{image}";

    public static string FormatUndeclared(string? product, string name) => $"undeclared:{product}/{name}";

    public static string FormatKubernetesObject(string? ns, string kind, string name) => $"k8s:{ns}/{kind}/{name}";

    /// <summary>Returns the ID of a project, or of a client or type in it.</summary>
    public static string FormatCode(string project, string? member = null) =>
        member is null ? $"code:{project}" : $"code:{project}/{member}";

    /// <summary>Returns the stored form.</summary>
    public override string ToString() => Value;
}
