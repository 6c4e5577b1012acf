namespace Spof.Model;

/// <summary>How a service is used. Reports list services in this order.</summary>
public enum ServiceRole
{
    /// <summary>Users reach it, and no other service calls it.</summary>
    Frontend,

    /// <summary>A proxy that forwards requests to other services.</summary>
    Gateway,

    /// <summary>Users reach it, and other services call it.</summary>
    Backend,

    /// <summary>It runs consumers or jobs and serves no requests.</summary>
    Worker,

    /// <summary>Only other services call it.</summary>
    Internal,
}

/// <summary>A deployed program or gateway with its routes. Every report presents its result by service.</summary>
/// <param name="Id">The id of the component that runs the service.</param>
/// <param name="Name">The name of that component.</param>
/// <param name="Role">How the service is used.</param>
/// <param name="Tier">
/// The criticality of its most critical entry point, from 0 (most critical) to 3; 2 if it has no entry point.
/// </param>
/// <param name="Routes">Its routes, consumers and jobs; at least one.</param>
public sealed record Service(string Id, string Name, ServiceRole Role, int Tier, ImmutableArray<ServiceRoute> Routes);

/// <summary>A route, consumer or job of a <see cref="Service"/>.</summary>
/// <param name="Name">Method and path, the type that does the work, or the name of an entry point.</param>
/// <param name="Kind">The kind of entry; null if the code was not read, in which case the route represents any request.</param>
/// <param name="ComponentIds">
/// The components that represent the route in the graph. The route is down when one of them is down.
/// </param>
/// <param name="Backend">For a route of a gateway, the name of the service that it forwards to; otherwise null.</param>
public sealed record ServiceRoute(string Name, EntryKind? Kind, ImmutableArray<string> ComponentIds, string? Backend = null);

/// <summary>A route, consumer or job that the code of a program declares.</summary>
/// <param name="Kind">The kind of entry.</param>
/// <param name="Name">The name of its <see cref="ProgramEntry"/>, such as <c>GET /orders/{id}</c>.</param>
public sealed record ProgramRoute(EntryKind Kind, string Name)
{
    public static ProgramRoute FromEntry(ProgramEntry entry) => new(entry.Kind, entry.Name);
}

public static class EntryKindExtensions
{
    /// <summary>Returns true for consumers, jobs and hosted services, which run without a request.</summary>
    public static bool IsBackground(this EntryKind kind) => kind is EntryKind.Consumer or EntryKind.Job or EntryKind.Background;
}
