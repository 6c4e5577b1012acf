namespace Spof.Reporting;

/// <summary>Finds the components and the services under which the page lists a finding.</summary>
internal sealed class FindingScope
{
    private readonly Dictionary<string, ServiceMap> _servicesByTarget;
    private readonly ILookup<string, string> _serverIdsByFingerprint;
    private readonly ILookup<string, Program> _programsByClient;
    private readonly ILookup<string, Program> _programsByProject;

    public FindingScope(Assessment assessment, PageNames names)
    {
        var targets = assessment.System.AnalyzedTargets.DistinctBy(target => target.Id).ToList();
        var projects = assessment.System.Projects.ToLookup(project => project.Id);
        var references = new ProjectReferenceGraph(assessment.System.Projects);
        _servicesByTarget = targets.ToDictionary(target => target.Id, target => new ServiceMap(names.Rename(target)));
        _serverIdsByFingerprint = assessment
            .FailureModes.Rows.SelectMany(row => row.GetFingerprints(), (row, fingerprint) => (fingerprint, row))
            .ToLookup(pair => pair.fingerprint, pair => PageAddresses.GetNodeId(pair.row));
        _programsByClient = (
            from target in targets
            from call in target.Dependencies
            from clientId in call.CodeDependencyIds
            select (Key: clientId, Program: FindProgram(target, call.From))
        ).ToLookup(pair => pair.Key, pair => pair.Program);
        _programsByProject = (
            from target in targets
            from component in target.Components
            from project in component.Projects.SelectMany(id => projects[id]).SelectMany(references.GetProjectAndReferences)
            select (Key: project.Id, Program: FindProgram(target, component.Id))
        ).ToLookup(pair => pair.Key, pair => pair.Program);
    }

    /// <summary>Returns the ID of the component or domain that stands for the subject of a finding on the map.</summary>
    public string GetSubjectId(Finding finding) => FindServices(finding)?.GetOwnerId(finding.NodeId) ?? finding.NodeId;

    /// <summary>Returns the IDs of its subjects, of the server that its client calls, and of the programs that run its code.</summary>
    public IEnumerable<string> ListNodeIds(Finding finding) =>
        finding
            .Nodes.Prepend(GetSubjectId(finding))
            .Concat(_serverIdsByFingerprint[finding.Fingerprint])
            .Concat(FindPrograms(finding).Select(program => program.Id))
            .Distinct();

    /// <summary>Returns the services that a finding is in or affects. For code that no service runs, it returns the project.</summary>
    public IEnumerable<string> ListServiceNames(Finding finding)
    {
        if (FindServices(finding) is { } services)
        {
            string[] ids = [finding.NodeId, .. finding.Nodes, .. finding.Witness];
            return finding
                .Services.Select(service => services.FindByComponentId(service.ServiceId)?.Name ?? service.Name)
                .Union(ids.Select(id => services.FindByComponentId(id)?.Name).OfType<string>());
        }

        var programs = FindPrograms(finding).Select(program => program.Name).Union(finding.Services.Select(s => s.Name));
        return finding.Properties.ProjectId is { } project ? programs.DefaultIfEmpty(new NodeId(project).Name) : programs;
    }

    private ServiceMap? FindServices(Finding finding) => _servicesByTarget.GetValueOrDefault(finding.TargetId ?? "");

    private Program FindProgram(DeploymentTarget target, string componentId)
    {
        var services = _servicesByTarget[target.Id];
        return new(services.GetOwnerId(componentId), services.GetName(componentId));
    }

    /// <summary>Returns the programs that call the client of a code finding, or else all that contain its project.</summary>
    private IEnumerable<Program> FindPrograms(Finding finding) =>
        finding.SubjectIds.SelectMany(id => _programsByClient[id]).ToList() switch
        {
            _ when finding.TargetId is not null => [],
            [] => _programsByProject[finding.Properties.ProjectId ?? ""],
            var callers => callers,
        };

    private sealed record Program(string Id, string Name);
}
