namespace Spof.Reporting;

/// <summary>Gives each server on the page the name that it has in the table of dependencies.</summary>
internal sealed class PageNames
{
    private readonly Dictionary<(string? TargetId, string NodeId), string> _namesByNode;

    public PageNames(Assessment assessment, ServerNames servers)
    {
        // A queue keeps its own name, because the map shows it beside its broker.
        var ownIds = assessment
            .System.AnalyzedTargets.SelectMany(t => t.Components.Where(c => c.HostedBy is null), (t, c) => (t.Id, c.Id))
            .ToHashSet();
        _namesByNode = assessment
            .FailureModes.Rows.Where(row => row.NodeId is not null && ownIds.Contains((row.TargetId, row.NodeId)))
            .Select(row => (Node: ((string?)row.TargetId, row.NodeId!), Name: servers.Find(row)))
            .Where(server => server.Name is not null)
            .DistinctBy(server => server.Node)
            .ToDictionary(server => server.Node, server => server.Name!);
    }

    /// <summary>Returns the deployment with these names. Use it only for text, because the IDs of fixes contain the original ones.</summary>
    public DeploymentTarget Rename(DeploymentTarget target) =>
        target with
        {
            Components =
            [
                .. target.Components.Select(c => c with { Name = _namesByNode.GetValueOrDefault((target.Id, c.Id), c.Name) }),
            ],
        };

    /// <summary>Returns the name of the subject of a finding.</summary>
    public string GetName(Finding finding) =>
        _namesByNode.GetValueOrDefault((finding.TargetId, finding.NodeId), finding.NodeName);

    /// <summary>Returns the full message of a finding, with the name of its subject.</summary>
    public string Describe(Finding finding) =>
        FindingText.Describe(finding).Replace($"'{finding.NodeName}'", $"'{GetName(finding)}'", StringComparison.Ordinal);
}
