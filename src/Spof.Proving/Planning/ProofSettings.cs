using System.Net;
using Spof.Proving.Network;

namespace Spof.Proving.Planning;

/// <summary>The content of <c>.spof/prove.yml</c>, as documented in <c>docs/prove.md</c>.</summary>
internal sealed record ProofSettings
{
    public const string Folder = ".spof";
    public const string FileName = Folder + "/prove.yml";

    /// <summary>The environment in which the programs run.</summary>
    public string Environment { get; init; } = "Development";

    /// <summary>The local address of each server, by component name. Null if the programs run without that server.</summary>
    public ImmutableDictionary<string, DnsEndPoint?> Servers { get; init; } = [];

    /// <summary>The responses of each third party, by component name.</summary>
    public ImmutableDictionary<string, ImmutableArray<StubResponse>> Stubs { get; init; } = [];

    /// <summary>The configuration values for all programs.</summary>
    public ImmutableDictionary<string, string> Settings { get; init; } = [];

    /// <summary>The configuration values for single programs, by service name.</summary>
    public ImmutableDictionary<string, ImmutableDictionary<string, string>> Programs { get; init; } = [];

    /// <summary>The services that are not started.</summary>
    public ImmutableArray<string> Excluded { get; init; } = [];

    /// <summary>The component names that the file uses, with their locations.</summary>
    public ImmutableArray<(string Name, SourcePosition At)> UsedNames { get; init; } = [];
}
