namespace Spof.Model;

/// <summary>A declared host name that resolves to workloads.</summary>
public sealed record HostNameDeclaration
{
    /// <summary>
    /// The logical id of the declaring object, such as <c>k8s:shop/Service/orders</c>. If the name has only one target, this id
    /// is an alias of that target.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>The short host name, which is resolved in <see cref="Scope"/>.</summary>
    public required string Name { get; init; }

    public required string Scope { get; init; }

    public ImmutableArray<string> OtherNames { get; init; } = [];

    /// <summary>The ids of the workloads behind the name. If there are several, any one of them can respond.</summary>
    public ImmutableArray<string> WorkloadIds { get; init; } = [];

    /// <summary>The single StatefulSet pod or cloud cluster instance that the name resolves to; null for all of them.</summary>
    public string? Pod { get; init; }

    /// <summary>The external host that the name resolves to (ExternalName, manual Endpoints); null if there is none.</summary>
    public EndpointAddress? ExternalAddress { get; init; }

    /// <summary>The operations available under the name. An operator may point it at read replicas or at the primary.</summary>
    public AccessModes ServedAccess { get; init; } = AccessModes.Both;

    public ImmutableArray<PortMapping> Ports { get; init; } = [];

    /// <summary>True if it forwards only its <see cref="Ports"/>, as a Service with a cluster IP does.</summary>
    public bool HasOnlyListedPorts { get; init; }

    public required Evidence At { get; init; }
}

/// <summary>Maps a port that callers use to a container port.</summary>
/// <param name="Port">The port that callers use.</param>
/// <param name="TargetPort">The container port; null if it is not specified as a number.</param>
public sealed record PortMapping(int Port, int? TargetPort);

/// <summary>A route from a proxy, ingress or gateway to its backends.</summary>
public sealed record RouteDeclaration
{
    /// <summary>
    /// The logical id: the object id and path, such as <c>k8s:shop/Ingress/shop#/orders</c>, or a proxy location.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>
    /// The id of the forwarding workload, such as nginx or an ingress controller; null if the platform forwards.
    /// </summary>
    public string? ProxyWorkloadId { get; init; }

    /// <summary>For an Ingress, its class, or empty if it specifies none; null for all other routes.</summary>
    public string? IngressClass { get; init; }

    /// <summary>The port on which the proxy listens for this route; null if it is unknown.</summary>
    public int? ListenPort { get; init; }

    public string? Host { get; init; }

    public string? Path { get; init; }

    /// <summary>The replacement for the fixed prefix of <see cref="Path"/>: "/" if it is stripped; null if it is kept.</summary>
    public string? RewrittenPathPrefix
    {
        get;
        init => field = value is null ? null : Redaction.RedactPath(value);
    }

    /// <summary>The backends. One available backend is enough, unless <see cref="IsSplit"/> is true.</summary>
    public ImmutableArray<BackendDeclaration> Backends { get; init; } = [];

    /// <summary>The servers that the proxy asks before it forwards a request.</summary>
    public ImmutableArray<PlatformDependency> Authorizers { get; init; } = [];

    /// <summary>
    /// True if requests are split among the backends by weight without failover, so that all backends are required.
    /// </summary>
    public bool IsSplit { get; init; }

    /// <summary>The reason why failover between the backends is unreliable; null if it is reliable or unknown.</summary>
    public Weakness? Weakness { get; init; }

    /// <summary>The timeout and retries with which the proxy calls its backends; null if they are unknown.</summary>
    public Resilience? BackendResilience { get; init; }

    /// <summary>The id of the host name whose traffic a service mesh sends along this route; null for other routes.</summary>
    public string? InterceptedNameId { get; init; }

    /// <summary>True when the route itself is public (an Ingress, a Gateway route with a public listener).</summary>
    public bool IsPublic { get; init; }

    public required Evidence At { get; init; }
}

/// <summary>A backend of a proxy route.</summary>
/// <param name="Address">The address of the backend.</param>
/// <param name="Scope">The scope in which a short host name is resolved.</param>
/// <param name="IsBackup">True if the backend is used only when the others are unavailable.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record BackendDeclaration(EndpointAddress Address, string Scope, bool IsBackup, Evidence At)
{
    /// <summary>True if the proxy resolves the host name at startup and exits if it does not exist.</summary>
    public bool IsResolvedAtStart { get; init; }
}

/// <summary>A custom domain or DNS zone of a cloud resource. It shows that the user owns the domain.</summary>
/// <param name="Host">The host name or the name of the zone.</param>
/// <param name="At">The resource that declares it.</param>
public sealed record CustomDomainDeclaration(string Host, SourcePosition At);

/// <summary>A port on which a proxy responds directly to some requests, with static files or a fixed response.</summary>
/// <param name="WorkloadId">The id of the workload that runs the proxy.</param>
/// <param name="Port">The container port.</param>
public sealed record DirectResponseDeclaration(string WorkloadId, int Port);

/// <summary>Specifies the mechanism that exposes a workload to external callers.</summary>
public enum ExposureKind
{
    Ingress,
    GatewayRoute,
    LoadBalancer,
    NodePort,
    PublishedPort,
}

/// <summary>An endpoint that external callers can reach, and therefore a candidate entry point.</summary>
/// <param name="Id">The logical id of the exposing object.</param>
/// <param name="Kind">The mechanism that exposes it.</param>
/// <param name="TargetId">The id of the exposed host name, workload or route.</param>
/// <param name="Port">The public port; null if it is unknown.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record ExposureDeclaration(string Id, ExposureKind Kind, string TargetId, int? Port, Evidence At);

/// <summary>A failure domain that a manifest names explicitly.</summary>
/// <param name="Id">The logical id: <c>domain:host/…</c>, <c>domain:zone/…</c> or <c>domain:region/…</c>.</param>
/// <param name="Kind">The kind of failure domain.</param>
/// <param name="ParentId">The id of the enclosing domain; null if none is declared.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DomainDeclaration(string Id, FailureDomainKind Kind, string? ParentId, Evidence At)
{
    /// <summary>The display name. The default is the ID without its prefix.</summary>
    public string Name { get; init; } = Id[(Id.IndexOf('/', StringComparison.Ordinal) + 1)..];
}

/// <summary>Traffic between two workloads that a network policy allows.</summary>
/// <param name="FromWorkloadId">The id of the workload that may call.</param>
/// <param name="ToWorkloadId">The id of the workload that may be called.</param>
/// <param name="At">The location of the rule that allows the traffic.</param>
public sealed record TrafficDeclaration(string FromWorkloadId, string ToWorkloadId, Evidence At);

/// <summary>An IngressClass with the workload that serves it.</summary>
/// <param name="Name">The name of the class. The default class has a second entry with an empty name.</param>
/// <param name="WorkloadId">The id of the ingress controller's workload.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record ServedIngressClass(string Name, string WorkloadId, Evidence At);
