using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>An address that does not resolve to any component of the deployment target.</summary>
/// <param name="Text">The host as written, or the name of the client or variable that should provide it.</param>
/// <param name="Reason">Why it is unresolved.</param>
/// <param name="From">Id of the component or project that names it.</param>
/// <param name="Candidates">Ids of components with similar names, best first.</param>
/// <param name="Evidence">Where it is named.</param>
public sealed record UnlinkedEndpoint(
    string Text,
    string Reason,
    string From,
    ImmutableArray<string> Candidates,
    ImmutableArray<Evidence> Evidence
)
{
    /// <summary>The <see cref="Reason"/> for a host name that is neither a placeholder nor local.</summary>
    public const string UnknownHostReason = "no component of this target has this host name";

    /// <summary>
    /// The kind of component that the caller expects, <see cref="ComponentKind.Workload"/> for a service; null when unknown.
    /// </summary>
    public ComponentKind? Kind { get; init; }

    /// <summary>
    /// The protocol of the client, as in <see cref="CodeDependency.Technology"/>; null when no client is known.
    /// </summary>
    public string? Technology { get; init; }

    /// <summary>The configuration key from which the client reads the address; null when there is none.</summary>
    public string? Key { get; init; }

    /// <summary>The IDs of the <see cref="CodeDependency"/> items that use the address; null when no client is known.</summary>
    public ImmutableArray<string>? CodeDependencyIds { get; init; }

    /// <summary>True if no host is known, so that <see cref="Text"/> names the client or the class that creates it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNamedAfterClient { get; init; }

    /// <summary>
    /// The groups of routes that use the address; null when the code does not show them, so that any route may.
    /// </summary>
    public ImmutableArray<EndpointUse>? UsedBy { get; init; }

    /// <summary>
    /// True when no request fails without it: telemetry, calls with a fallback, and calls that only run at startup. For a
    /// project, true if it is a tool or another program that is not expected to run in production.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSoft { get; init; }

    /// <summary>True for a deployable project that no workload runs. Such an entry names the project, not an address.</summary>
    [JsonIgnore]
    public bool IsProject => From == NodeId.FormatCode(Text);

    /// <summary>Returns <see cref="UsedBy"/>, or one use by the whole caller when the routes are not known.</summary>
    public ImmutableArray<EndpointUse> GetUses() =>
        UsedBy ?? [new(From, IsSoft ? DependencyStrength.Soft : DependencyStrength.Unknown, UsagePhases.Request)];

    /// <summary>
    /// Names the dependency by its product and the source of its address, such as "SQL Server (ConnectionStrings:Orders)".
    /// An HTTP or gRPC server has only the name of its setting or client.
    /// </summary>
    public string Describe()
    {
        if (Technology is null || Server.FindByName(Technology) is not { } server)
        {
            return Key is null || Key == Text ? Text : $"{Text} ({Key})";
        }

        if (server.IsGeneralPurpose && server != Server.OpenId && !IsNamedAfterClient && Key is null)
        {
            return Text;
        }

        var source = Key ?? (IsNamedAfterClient ? FindClientLabel(server) : Text);
        return Evidence is [var creation, ..] && source == FormatLocation(creation) && IsWebApi(server)
            ? $"server called at {source}"
            : FormatName(server, source);
    }

    /// <summary>Returns the name for <c>spof.yml</c>: that of <see cref="Describe"/> without a line number.</summary>
    public string GetSettingName() =>
        Evidence is [var creation, ..]
            ? Describe().Replace(FormatLocation(creation), Path.GetFileName(creation.At.Path), StringComparison.Ordinal)
            : Describe();

    /// <summary>Returns true if a client requires a host whose name is known, but matches no component.</summary>
    public bool IsUnmatchedHost() => Technology is not null && !IsNamedAfterClient && !IsSoft;

    /// <summary>Returns true if nothing but the location of its client identifies the server.</summary>
    public bool IsNamedAfterLocation() =>
        IsNamedAfterClient && Server.FindByName(Technology ?? "") is not null && Describe() != GetSettingName();

    /// <summary>Returns the text of <see cref="Describe"/> with the name of the client instead of its location.</summary>
    public string GetServerName() =>
        IsNamedAfterLocation() ? FormatName(Server.FindByName(Technology!)!, GetClientName()) : Describe();

    /// <summary>Returns the name of the client or, if an expression computes it, that of its file.</summary>
    private string GetClientName() =>
        NameTokenizer.IsExpression(Text) ? Path.GetFileNameWithoutExtension(Evidence[0].At.Path) : Text;

    private static string FormatName(Server server, string? source) =>
        source switch
        {
            null => GetProductName(server),
            _ when IsWebApi(server) => source,
            _ => $"{GetProductName(server)} ({source})",
        };

    private static bool IsWebApi(Server server) => server == Server.Http || server == Server.Grpc;

    private static string FormatLocation(Evidence creation) => $"{Path.GetFileName(creation.At.Path)}:{creation.At.Line}";

    /// <summary>Returns the product of a server, or else its kind, such as "identity provider".</summary>
    internal static string GetProductName(Server server) =>
        server switch
        {
            { Product: { } product } => product,
            _ when server == Server.OpenId => "identity provider",
            { IsGeneralPurpose: true } => $"{server.Name.ToUpperInvariant()} server",
            _ => JsonNamingPolicy.KebabCaseLower.ConvertName(server.Name).Replace('-', ' '),
        };

    /// <summary>
    /// Returns the name under which a client is registered, or else its location. Returns null for the client of a product,
    /// because all of those count as one dependency.
    /// </summary>
    private string? FindClientLabel(Server server)
    {
        if (!server.IsGeneralPurpose || server == Server.OpenId || Evidence is not [var creation, ..])
        {
            return null;
        }

        var isTypeOrConstant =
            Text is [>= 'A' and <= 'Z', ..] && Text != server.Name && creation.Text.Contains(Text, StringComparison.Ordinal);
        var isRegisteredName =
            isTypeOrConstant || (Text.Length > 0 && creation.Text.Contains($"\"{Text}\"", StringComparison.Ordinal));
        return isRegisteredName && !NameTokenizer.IsExpression(Text) ? Text : FormatLocation(creation);
    }
}

/// <summary>One use of an unresolved address.</summary>
/// <param name="ComponentId">The program, or the group of its routes, that makes the call.</param>
/// <param name="Strength">What happens to the caller when the call fails.</param>
/// <param name="Phase">When the call is made.</param>
public sealed record EndpointUse(string ComponentId, DependencyStrength Strength, UsagePhases Phase);
