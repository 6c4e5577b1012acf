namespace Spof.Libraries;

/// <summary>Specifies how a client uses additional hosts in its address.</summary>
internal enum HostListSupport
{
    /// <summary>The behavior has not been measured.</summary>
    Unknown,

    /// <summary>The client tries each host in turn, each with its own timeout.</summary>
    Failover,

    /// <summary>
    /// The client tries the next host only if the first refuses the connection. A host that is powered off or unresponsive uses
    /// up the shared timeout, so every attempt fails.
    /// </summary>
    OnlyAfterRefusal,
}

/// <summary>
/// Describes how the usual client of a server behaves when the server refuses connections (closed port), is unresponsive (accepts
/// but never responds) or is powered off (no reply at all). The values were measured, and other versions may differ.
/// </summary>
/// <param name="MeasuredVersions">The library and the versions that were measured, on Linux with .NET 10.</param>
internal sealed record DriverBehavior(string MeasuredVersions)
{
    /// <summary>
    /// The default command timeout (infinite if there is none) and the name of its setting, or null if unknown.
    /// </summary>
    public (double Seconds, string Name)? CommandTimeout { get; init; }

    /// <summary>
    /// The default time until connecting to an unresponsive or powered-off host fails, and the name of its setting. Null if it
    /// has not been measured.
    /// </summary>
    public (double Seconds, string Name)? ConnectTimeout { get; init; }

    public HostListSupport HostList { get; init; }

    /// <summary>
    /// The error number of a lost connection, if the EF Core retry strategy does not retry it by default. Null if lost
    /// connections are retried.
    /// </summary>
    public int? UnretriedConnectionErrorNumber { get; init; }

    /// <summary>
    /// The error number of a refused connection with <c>MultiSubnetFailover</c>, if that strategy does not retry it either.
    /// Null if there is no such number.
    /// </summary>
    public int? UnretriedRefusalErrorNumber { get; init; }
}
