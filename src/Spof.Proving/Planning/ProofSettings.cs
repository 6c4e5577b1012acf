using System.Net;
using Spof.Proving.Network;

namespace Spof.Proving.Planning;

/// <summary>The content of <c>.spof/prove.yml</c>, as documented in <c>docs/prove.md</c>.</summary>
internal sealed record ProofSettings
{
    public const string Folder = ".spof";
    public const string FileName = Folder + "/prove.yml";

    /// <summary>The environment in which the programs run; null for that of their launch profiles.</summary>
    public string? Environment { get; init; }

    /// <summary>The local address of each server, by component name. Null if the programs run without that server.</summary>
    public ImmutableDictionary<string, DnsEndPoint?> Servers { get; init; } = [];

    /// <summary>The servers that are containers of a CI job, whose login replaces that in the settings. Only <c>--container</c> names them.</summary>
    public ImmutableHashSet<string> Containers { get; init; } = [];

    /// <summary>The responses of each third party, by component name.</summary>
    public ImmutableDictionary<string, ImmutableArray<StubResponse>> Stubs { get; init; } = [];

    /// <summary>The configuration values for all programs.</summary>
    public ImmutableDictionary<string, string> Settings { get; init; } = [];

    /// <summary>The configuration values for single programs, by service name.</summary>
    public ImmutableDictionary<string, ImmutableDictionary<string, string>> Programs { get; init; } = [];

    /// <summary>The user for whom the test issuer creates tokens; null if the programs use their own identity provider.</summary>
    public TestUser? SignIn { get; init; }

    /// <summary>The headers of all requests but the <c>@setup</c> ones. The values may contain placeholders.</summary>
    public ImmutableDictionary<string, string> Headers { get; init; } = [];

    /// <summary>The values of route and query parameters in default requests, by name.</summary>
    public ImmutableDictionary<string, string> Parameters { get; init; } = [];

    /// <summary>True if the GET routes that may change data get default requests too.</summary>
    public bool AllowsWrites { get; init; }

    /// <summary>The services that are not started.</summary>
    public ImmutableArray<string> Excluded { get; init; } = [];

    /// <summary>The component names that the file uses, with their locations.</summary>
    public ImmutableArray<(string Name, SourcePosition At)> UsedNames { get; init; } = [];

    /// <summary>Determines whether the programs run without a dependency, because its server is <c>none</c>.</summary>
    public bool IsTurnedOff(string dependency) => Servers.TryGetValue(dependency, out var server) && server is null;
}
