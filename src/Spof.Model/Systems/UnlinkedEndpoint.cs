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

    /// <summary>Names the dependency by what it is, such as "SQL Server (ConnectionStrings:Orders)".</summary>
    public string Describe()
    {
        if (Technology is null || Server.FindByName(Technology) is not { IsGeneralPurpose: false } server)
        {
            return Key is null || Key == Text ? Text : $"{Text} ({Key})";
        }

        var product = server.Product ?? JsonNamingPolicy.KebabCaseLower.ConvertName(server.Name).Replace('-', ' ');
        return Key is null && Text == server.Name ? product : $"{product} ({Key ?? Text})";
    }
}

/// <summary>One use of an unresolved address.</summary>
/// <param name="ComponentId">The program, or the group of its routes, that makes the call.</param>
/// <param name="Strength">What happens to the caller when the call fails.</param>
/// <param name="Phase">When the call is made.</param>
public sealed record EndpointUse(string ComponentId, DependencyStrength Strength, UsagePhases Phase);
