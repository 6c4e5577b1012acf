namespace Spof.Libraries;

/// <summary>Names of the failover options that a connection gets from its client member or from the code around it.</summary>
internal static class ClientOptions
{
    /// <summary>The client retries transient failures.</summary>
    public const string RetryOnFailure = "retryOnFailure";

    /// <summary>An Aspire client integration names the connection, and the AppHost supplies its address.</summary>
    public const string Aspire = "aspire";

    /// <summary>The provider works only with a managed service.</summary>
    public const string Managed = "managed";

    /// <summary>The client accepts several hosts and fails over between them.</summary>
    public const string MultiHost = "multiHost";

    /// <summary>The code passes a list of hosts.</summary>
    public const string HostList = "hostList";

    /// <summary>
    /// The code requests a server role, such as primary or standby. The data source then throws if the connection string also
    /// specifies a role.
    /// </summary>
    public const string RoleInCode = ConnectionUse.RoleInCodeOption;

    /// <summary>Connecting succeeds without a server. The client connects when the server becomes available.</summary>
    public const string ConnectsLater = RedisConfigurationChecks.NoAbortOnConnectOption;

    /// <summary>A setting with an unknown value decides whether connecting succeeds without a server.</summary>
    public const string MayConnectLater = "abortConnect=unknown";
}
