using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Builds the view "Map" of one deployment.</summary>
internal sealed class PageTargetBuilder(Assessment assessment, DeploymentTarget target)
{
    private readonly ComponentMap _map = new(target);
    private readonly ServiceMap _services = new(target);
    private readonly OwnershipResolver _ownership = new(assessment.System);
    private readonly Dictionary<string, string> _levelsByNodeId = assessment
        .UnacceptedFindings.Where(finding => finding.TargetId == target.Id && ScanHeadline.IsSpof(finding))
        .SelectMany(finding => finding.Nodes.Prepend(finding.NodeId), (finding, id) => (NodeId: id, finding.Level))
        .DistinctBy(pair => pair.NodeId)
        .ToDictionary(pair => pair.NodeId, pair => DisplayText.Describe<FindingLevel>(pair.Level));

    public PageTarget Build(RiskList risks)
    {
        var model = new FailureSimulationModel(assessment.System, target);
        var estimates = new PageEstimateBuilder(assessment, target);
        return new(
            new TargetNames(assessment.System).GetShortName(target.Id),
            [.. _map.Components.Select(DescribeComponent)],
            [.. _map.Edges.SelectMany(edge => new[] { edge.From, edge.To, (int)edge.Strength })],
            [.. target.Domains.Select(DescribeDomain)],
            DescribeServices(model),
            model,
            DescribeCallers(),
            estimates.BuildFixes(risks),
            estimates.BuildSections()
        );
    }

    private PageComponent DescribeComponent(Component component) =>
        new(
            component.Id,
            component.Name,
            DisplayText.Describe(component.Kind),
            DisplayText.Describe(component),
            component.CanFail ? component.Instances.Min : null,
            _levelsByNodeId.GetValueOrDefault(component.Id),
            [.. component.Placements.Where(p => !p.Shares.IsEmpty).MinBy(p => p.Kind)?.Shares ?? []],
            DisplayText.Describe(_ownership.FindByComponent(component))
        );

    private PageDomain DescribeDomain(FailureDomain domain) =>
        new(
            domain.Id,
            domain.Name,
            DisplayText.Describe(domain.Kind),
            domain.ParentId,
            _levelsByNodeId.GetValueOrDefault(domain.Id)
        );

    private PageService[] DescribeServices(FailureSimulationModel model)
    {
        var positions = model.Components.Index().ToDictionary(c => c.Item, c => c.Index, StringComparer.Ordinal);
        return
        [
            .. _services.Services.Select(service => new PageService(
                service.Id,
                service.Name,
                [.. service.Routes.Select(DescribeRoute)]
            )),
        ];

        PageRoute DescribeRoute(ServiceRoute route) =>
            new(
                route.Backend is null ? route.Name : $"{route.Name} of {route.Backend}",
                [.. route.ComponentIds.Select(id => positions[id])]
            );
    }

    private Dictionary<string, PageCallers> DescribeCallers()
    {
        var behavior = new CallerBehavior(target);
        var text = new OutageTimeText(_services);
        var described =
            from component in _map.Components
            let waits = PageSection.Limit(behavior.GetWaits(component.Id).Select(text.DescribeCall))
            let recoveries = PageSection.Limit(behavior.GetRecoveries(component.Id).SelectMany(text.DescribeRecovery))
            select (component.Id, Callers: new PageCallers(waits, recoveries));
        return described.Where(item => item.Callers.Recoveries.Length > 0).ToDictionary();
    }
}
