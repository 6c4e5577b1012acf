namespace Spof.Libraries;

/// <summary>The members of <see cref="LibraryTable"/> by name, so that no symbol is looked at whose name is not in the table.</summary>
internal static class ClientApis
{
    public const string RetryOnFailure = "retryOnFailure";

    /// <summary>The connection is named by an integration of Aspire; the app host decides where it points.</summary>
    public const string Aspire = "aspire";

    /// <summary>The provider is for a managed service only.</summary>
    public const string Managed = "managed";

    public const string HostList = "hostList";

    /// <summary>The data source throws when its text names a role; code asks for one.</summary>
    public const string RoleInCode = ConnectionUse.RoleInCode;

    /// <summary>Connecting succeeds without a server; the client connects as soon as there is one.</summary>
    public const string ConnectsLater = RedisConnection.ConnectsLater;

    /// <summary>A setting that cannot be seen decides whether connecting succeeds without a server.</summary>
    public const string MayConnectLater = "abortConnect=unknown";

    private static readonly Dictionary<string, ClientApi[]> Methods = ByName(a => a.Form is ApiForm.On or ApiForm.Static);

    private static readonly Dictionary<string, ClientApi[]> Constructors = ByName(a => a.Form == ApiForm.New);

    private static readonly Dictionary<string, ClientApi[]> Properties = ByName(a => a.Form == ApiForm.Set);

    public static IReadOnlyCollection<string> MethodNames => Methods.Keys;

    /// <summary>Simple names of the types that are made.</summary>
    public static IReadOnlyCollection<string> TypeNames => Constructors.Keys;

    public static IReadOnlyCollection<string> PropertyNames => Properties.Keys;

    /// <summary>Names of the methods that make a connection.</summary>
    public static HashSet<string> ConnectingMethods { get; } = Connecting(Methods);

    /// <summary>The methods of Aspire that give a context, which the program has registered itself, all that an integration brings; each with that integration.</summary>
    public static Dictionary<string, ClientApi> Enriching { get; } =
        Methods
            .Values.SelectMany(a => a)
            .Where(a => a.IsNamed && a.Name.EndsWith("DbContext", StringComparison.Ordinal))
            .ToDictionary(a => "Enrich" + a.Name.Substring("Add".Length), StringComparer.Ordinal);

    /// <summary>Simple names of the types whose creation is a connection.</summary>
    public static HashSet<string> ConnectingTypes { get; } = Connecting(Constructors);

    /// <summary>Names of the properties by which a client that is made is told its address.</summary>
    public static HashSet<string> AddressProperties { get; } =
    [
        .. Constructors
            .Values.SelectMany(a => a)
            .Where(a => a.IsConnection)
            .SelectMany(a => a.Carriers)
            .Where(c => c[0] == '=')
            .Select(c => c.Substring(1)),
    ];

    /// <summary>All methods of that name, whoever declares them.</summary>
    public static ClientApi[] MethodsNamed(string name) => Methods.TryGetValue(name, out var apis) ? apis : [];

    /// <summary>The constructors of all types of that name.</summary>
    public static ClientApi[] ConstructorsOf(string type) => Constructors.TryGetValue(type, out var apis) ? apis : [];

    public static ClientApi[] PropertiesNamed(string name) => Properties.TryGetValue(name, out var apis) ? apis : [];

    /// <summary>The connection that a method or constructor makes; null for any other.</summary>
    public static ClientApi? Connection(IMethodSymbol method)
    {
        foreach (
            var api in method.MethodKind == MethodKind.Constructor
                ? ConstructorsOf(method.ContainingType.Name)
                : MethodsNamed(method.Name)
        )
        {
            if (api.IsConnection && api.Means(method))
            {
                return api;
            }
        }

        return null;
    }

    private static HashSet<string> Connecting(Dictionary<string, ClientApi[]> apis) =>
        new(apis.Where(m => Array.Exists(m.Value, a => a.IsConnection)).Select(m => m.Key), StringComparer.Ordinal);

    private static Dictionary<string, ClientApi[]> ByName(Func<ClientApi, bool> isMeant) =>
        LibraryTable
            .Rows.SelectMany(ClientApi.Read)
            .Where(isMeant)
            .GroupBy(a => a.Name, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.ToArray(), StringComparer.Ordinal);
}
