using System.Collections.Immutable;
using System.Net;
using Spof.Manifests.Scanning;
using Spof.Proving.Planning;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Proving;

/// <summary>Scans a repository for <c>spof prove</c>. It runs none of its code.</summary>
internal sealed class ProofScan(ScanRequest request)
{
    public ProofFiles Files { get; } = new(request);

    /// <summary>Gets the hosts besides loopback that the programs may call.</summary>
    public ImmutableArray<string> AllowedHosts { get; init; } = [];

    /// <summary>Gets the addresses of the containers of a CI job, by dependency.</summary>
    public ImmutableDictionary<string, DnsEndPoint?> Containers { get; init; } = [];

    public async Task<ProofPlan> CreatePlanAsync(ProgressLine? progress, CancellationToken cancellationToken)
    {
        var settings = Files.ReadSettings();
        settings = settings with { Servers = settings.Servers.SetItems(Containers), Containers = [.. Containers.Keys] };
        var setups = new DevelopmentSetups(
            (project, key) => ConfigurationFiles.ReadUserSecrets(Path.Join(request.Folder, project))?[key]
        );

        // The claims must not come from earlier observations, or a run would confirm itself.
        var unobserved = request with { UsesObservations = false };
        var system = await ScanPipeline.LinkAllProgramsAsync(
            unobserved,
            new() { Development = setups },
            progress,
            cancellationToken
        );
        return ProofPlanner.CreatePlan(system, setups.All, Files.Root, settings, AllowedHosts);
    }

    /// <summary>Returns the findings about the system of a plan, with their acceptances.</summary>
    public ImmutableArray<Finding> FindRisks(ProofPlan plan, CancellationToken cancellationToken) =>
        ScanPipeline
            .Analyze(plan.System, request with { IncludesAdvice = false }, request.CreateBudget(), cancellationToken)
            .Findings;
}
