using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Severity;

/// <summary>Finds what limits the harm of a code finding in the scanned system.</summary>
internal sealed class CodeFindingMitigations(SystemModel system, UseIndex uses)
{
    private readonly HashSet<string> _undeployedProjectIds = FindUndeployedProjectIds(system);

    private readonly HashSet<string> _commandLineToolIds = FindCommandLineToolIds(system);

    /// <summary>Returns the mitigation as a clause, or null if there is none.</summary>
    public string? Find(CodeFinding finding, FindingUse? use) =>
        finding switch
        {
            { Mitigation: { } mitigation } => mitigation,
            _ when _undeployedProjectIds.Contains(finding.ProjectId) => "no program that runs in production contains this code",
            _ when _commandLineToolIds.Contains(finding.ProjectId) => "it is in a command-line tool beside the services",
            { Properties.EndsProcess: true } when ServesRoutes(finding) == false && !HasOtherWork(finding) =>
                "its process serves no route and has no other work, so it can exit and restart",
            { Properties.IsHardCoded: true } => FindForAddress(finding),
            { Rule.Use: RequiredUse.FailingCall } when use is not null && RunsOnlyOnce(use) =>
                "it is in a program that runs once and ends",
            { Rule.Use: RequiredUse.FailingCall, Properties.IsDatabase: false }
                when use is not null && IsMarginal(finding.Properties.VendorCategory, use.Clients) => MarginalUse.Reason,
            { Rule.Use: RequiredUse.FailingCall, Properties.IsDatabase: true } when IsRepeatedInProject(finding) =>
                "another warning reports the same cause in this project",
            { Rule.Use: RequiredUse.FailingCall, Properties.IsDatabase: true } when IsRepeatedForContext(finding) =>
                "another warning reports the same cause for this database",
            { Rule.Subject: RuleSubject.State, Properties.IsDatabase: true }
                when NonProductFolders.GetPurpose(finding.Evidence[0].At.Path) == FolderPurpose.Example =>
                "a sample uses it to run without a server",
            { Rule.Use: RequiredUse.Probe } when !system.HasProductionDeployment && system.Gaps.Any(g => g.Deploys is not null) =>
                "the deployment was not read, so no probe is known",
            _ => null,
        };

    /// <summary>Returns whether a program that contains a finding serves more than probes; null if that is unknown.</summary>
    public bool? ServesRoutes(CodeFinding finding)
    {
        var entries = uses.GetPrograms(finding).SelectMany(program => program.Entries).Select(entry => entry.Kind).ToHashSet();
        if (entries.Overlaps([EntryKind.Route, EntryKind.GrpcMethod, EntryKind.HubMethod]))
        {
            return true;
        }

        // In a web project, middleware, a proxy and a library can serve requests without a route in the code.
        var isWorker = uses.GetPrograms(finding).Select(program => program.Kind).Distinct().ToList() is [ProjectKind.Worker];
        return isWorker || (entries.Contains(EntryKind.Health) && !entries.Contains(EntryKind.Other)) ? false : null;
    }

    private bool HasOtherWork(CodeFinding finding) =>
        uses.GetPrograms(finding).Any(program => program.Entries.Count(entry => entry.Kind.IsBackground()) > 1);

    /// <summary>A hard-coded host matters if a server or worker calls it without a fallback.</summary>
    private string? FindForAddress(CodeFinding finding)
    {
        var references = new ProjectReferenceGraph(system.Projects);
        var programs = system
            .Projects.Where(program => program.Kind is not (ProjectKind.Library or ProjectKind.Test))
            .Where(program => references.GetProjectAndReferences(program).Any(project => project.Id == finding.ProjectId))
            .ToList();
        var ownKind = programs.Find(program => program.Id == finding.ProjectId)?.Kind;
        if (
            ownKind == ProjectKind.Client
            || (programs.Count > 0 && programs.TrueForAll(program => program.Kind == ProjectKind.Client))
        )
        {
            return "it is in a mobile, desktop or browser program";
        }

        var isDeployed = system
            .AnalyzedTargets.Where(_ => system.HasProductionDeployment)
            .SelectMany(target => target.Components)
            .Any(component => programs.Exists(program => component.Projects.Contains(program.Id)));
        var isOutsideServer = finding.Properties.IsOutsideServer || ownKind == ProjectKind.Console;
        if (isOutsideServer && !isDeployed)
        {
            return "no server or deployed program contains this code";
        }

        var clients = uses.FindClients(finding);
        var calls = clients.SelectMany(client => client.Calls).ToList();
        if (calls.Count > 0 && calls.TrueForAll(call => call.Need.Level == DependencyStrength.Soft))
        {
            return "every call to the host has a fallback";
        }

        var host = HostClassifier.Classify(finding.Properties.Host ?? "", HostClassifierOptions.Empty);
        var isRequired =
            calls.Exists(call => call.Need.Level is DependencyStrength.Hard or DependencyStrength.Start)
            && !IsMarginal(host.Category, clients);
        return host.Class is HostClass.Saas or HostClass.PublicName && !isRequired
            ? "it is the public address of a vendor, and the primary function is not known to require it"
            : null;
    }

    private static bool IsMarginal(string? category, List<ClientUse> clients) =>
        MarginalUse.IsMarginal(category, [.. clients.Select(client => client.EntryCount).Where(count => count.Requiring > 0)]);

    /// <summary>Returns true for a program such as a migration or an import: it has work, but no request, message or loop.</summary>
    private bool IsOneOff(CodeProject program) =>
        program.Entries.All(entry =>
            entry is { Kind: EntryKind.Startup or EntryKind.Health or EntryKind.Background, IsRepeated: false }
        )
        && program.Kind != ProjectKind.Web
        && system.Projects.Any(other => other.Entries.Any(entry => entry.Kind == EntryKind.Route));

    /// <summary>Returns true for a program that the deployment runs only as a job beside its services, such as a migration hook.</summary>
    private bool IsSideJob(CodeProject program)
    {
        var entryPoints =
            from target in system.AnalyzedTargets
            from component in target.Components
            where component.Projects.Contains(program.Id)
            select target.EntryPoints.FirstOrDefault(entryPoint => entryPoint.ComponentId == component.Id);
        return entryPoints
            .DefaultIfEmpty()
            .All(entryPoint => entryPoint is { Kind: EntryPointKind.ScheduledJob, Tier: EntryPoint.SideTier });
    }

    /// <summary>
    /// Returns the console programs without background work, if only the code of a system with services is known.
    /// </summary>
    private static HashSet<string> FindCommandLineToolIds(SystemModel system)
    {
        var services = system.Projects.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker).ToList();
        if (system.HasProductionDeployment || services.Count == 0)
        {
            return [];
        }

        var tools = system.Projects.Where(p => p.Kind == ProjectKind.Console && !p.Entries.Any(e => e.Kind.IsBackground()));
        var usedByServices = services.SelectMany(new ProjectReferenceGraph(system.Projects).GetProjectAndReferences);
        return [.. tools.Select(p => p.Id).Except(usedByServices.Select(p => p.Id))];
    }

    /// <summary>Returns the projects that only tools, mocks and other programs outside the deployment contain.</summary>
    private static HashSet<string> FindUndeployedProjectIds(SystemModel system)
    {
        var deployedIds = system.AnalyzedTargets.SelectMany(t => t.Components).SelectMany(c => c.Projects).ToHashSet();
        if (!system.HasProductionDeployment || deployedIds.Count == 0)
        {
            return [];
        }

        deployedIds.UnionWith(system.UnjoinedPrograms.Select(program => program.From));
        var otherIds = system.AnalyzedTargets.SelectMany(t => t.Unlinked).Where(u => u.IsProject).Select(u => u.From).ToHashSet();
        var references = new ProjectReferenceGraph(system.Projects);
        return [.. GetWithReferences(otherIds).Except(GetWithReferences(deployedIds))];

        IEnumerable<string> GetWithReferences(HashSet<string> ids) =>
            system.Projects.Where(p => ids.Contains(p.Id)).SelectMany(references.GetProjectAndReferences).Select(p => p.Id);
    }

    /// <summary>
    /// Returns true for a finding about an unnamed client if the project has the same finding about a named one.
    /// </summary>
    private bool IsRepeatedInProject(CodeFinding finding) =>
        !IsAboutNamedClient(finding)
        && system.CodeFindings.Any(other =>
            (other.RuleId, other.ProjectId, other.Level) == (finding.RuleId, finding.ProjectId, finding.Level)
            && other.Stated is null
            && IsAboutNamedClient(other)
            && HasWitness(other)
        );

    /// <summary>
    /// Returns true if an earlier warning is about the same context: with another provider, or in a program that shares it.
    /// </summary>
    private bool IsRepeatedForContext(CodeFinding finding) =>
        finding.Properties.ClientName is { } name
        && system.CodeFindings.Any(other =>
            other.RuleId == finding.RuleId
            && other is { Level: FindingLevel.Warning, Stated: null, Mitigation: null }
            && other.Properties.ClientName == name
            && other.Evidence[0].At.CompareTo(finding.Evidence[0].At) < 0
            && !_undeployedProjectIds.Contains(other.ProjectId)
            && !_commandLineToolIds.Contains(other.ProjectId)
            && (other.ProjectId == finding.ProjectId || SharesDatabase(finding, other))
            && HasWitness(other)
        );

    /// <summary>Only a finding that stays a warning can stand for another.</summary>
    private bool HasWitness(CodeFinding finding) =>
        uses.Find(finding) is { IsRefuted: false, Basis: PremiseBasis.Read } use && !RunsOnlyOnce(use);

    private bool RunsOnlyOnce(FindingUse use) =>
        use.Clients.Count > 0 && use.Clients.TrueForAll(client => IsOneOff(client.Program) || IsSideJob(client.Program));

    private bool SharesDatabase(CodeFinding one, CodeFinding other)
    {
        var haveSameKey = one.Properties.ConfigurationKey is { } key && other.Properties.ConfigurationKey == key;
        return haveSameKey && GetReferences(one).Intersect(GetReferences(other)).Any();

        IEnumerable<string> GetReferences(CodeFinding finding) =>
            system.Projects.Where(p => p.Id == finding.ProjectId).SelectMany(p => p.References);
    }

    private static bool IsAboutNamedClient(CodeFinding finding) => finding.Properties.ClientName is not null;
}
