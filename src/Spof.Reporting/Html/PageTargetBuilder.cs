using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Builds the view "Map" of one deployment.</summary>
internal sealed class PageTargetBuilder
{
    private readonly Assessment _assessment;
    private readonly ScanHeadline _headline;
    private readonly DeploymentTarget _target;
    private readonly DeploymentTarget _renamed;
    private readonly ComponentMap _map;
    private readonly ServiceMap _services;
    private readonly PageAddresses _addresses;
    private readonly OwnershipResolver _ownership;
    private readonly Dictionary<string, string> _levelsByNodeId;
    private readonly ILookup<string, UnknownFact> _unknownsByCaller;

    public PageTargetBuilder(Assessment assessment, ScanHeadline headline, DeploymentTarget target, PageNames names)
    {
        var findings = assessment.UnacceptedFindings.Where(finding => finding.TargetId == target.Id).ToList();
        _assessment = assessment;
        _headline = headline;
        _target = target;
        _renamed = names.Rename(target);
        _map = new(_renamed, keptIds: findings.Select(finding => finding.NodeId));
        _services = new(_renamed);
        _addresses = new(target, headline.Dependencies);
        _ownership = new(assessment.System);
        _levelsByNodeId = findings
            .Where(ScanHeadline.IsSpof)
            .SelectMany(finding => finding.Nodes.Prepend(finding.NodeId), (finding, id) => (NodeId: id, finding.Level))
            .DistinctBy(pair => pair.NodeId)
            .ToDictionary(pair => pair.NodeId, pair => DisplayText.Describe<FindingLevel>(pair.Level));
        _unknownsByCaller = target
            .Dependencies.Where(call => call.Strength == DependencyStrength.Unknown)
            .SelectMany(call => call.Unknowns, (call, unknown) => (Caller: _services.GetOwnerId(call.From), Unknown: unknown))
            .ToLookup(pair => pair.Caller, pair => pair.Unknown);
    }

    public PageTarget Build()
    {
        var model = new FailureSimulationModel(_assessment.System, _target);
        var estimates = new PageEstimateBuilder(_assessment, _target, _renamed);
        var edges = _map.Edges.Concat(_addresses.ListEdges(_map));
        return new(
            new TargetNames(_assessment.System).GetShortName(_target.Id),
            [.. _map.Components.Select(DescribeComponent), .. _addresses.DescribeServers()],
            [.. edges.SelectMany(edge => new[] { edge.From, edge.To, (int)edge.Strength })],
            [.. _target.Domains.Select(DescribeDomain)],
            DescribeServices(model),
            model,
            DescribeCallers(),
            estimates.BuildFixes(_headline.Risks),
            estimates.BuildSections(_headline.Risks)
        );
    }

    private static string? GetNoun(EntryKind? kind) =>
        kind switch
        {
            null or EntryKind.Other => null,
            { } known => known.IsBackground() ? "job" : "route",
        };

    private PageComponent DescribeComponent(Component component)
    {
        var isNamedAfterProduct =
            component.Technology is { } product && component.Name.StartsWith(product, StringComparison.Ordinal);
        var unknowns = component.Unknowns.Concat(_unknownsByCaller[component.Id]).Select(DisplayText.Describe);
        string[] count = component
            is { CanFail: true, Unknowns.IsEmpty: true, Instances: { IsUnknown: true, Reason: { } reason } }
            ? [$"replica count: {reason}"]
            : [];
        return new(
            component.Id,
            component.Name,
            DisplayText.Describe(component.Kind),
            DisplayText.Describe(isNamedAfterProduct ? component with { Technology = null } : component),
            PageSection.Limit(count.Union(unknowns))
        )
        {
            Instances = component.CanFail ? component.Instances.Min : null,
            Level = _levelsByNodeId.GetValueOrDefault(component.Id),
            Shares = [.. component.Placements.Where(p => !p.Shares.IsEmpty).MinBy(p => p.Kind)?.Shares ?? []],
            Whose = DisplayText.Describe(_ownership.FindByComponent(component)),
        };
    }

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
                [.. service.Routes.Select(route => DescribeRoute(service, route))]
            )),
        ];

        PageRoute DescribeRoute(Service service, ServiceRoute route) =>
            new(
                route.Backend is null ? route.Name : $"{route.Name} of {route.Backend}",
                GetNoun(route.Kind),
                [.. route.ComponentIds.Select(id => positions[id])],
                _addresses.FindStates(service, route)
            );
    }

    private Dictionary<string, PageCallers> DescribeCallers()
    {
        var behavior = new CallerBehavior(_renamed);
        var text = new OutageTimeText(_services);
        var described =
            from component in _map.Components
            let waits = PageSection.Limit(behavior.GetWaits(component.Id).Select(text.DescribeCall))
            let recoveries = PageSection.Limit(behavior.GetRecoveries(component.Id).SelectMany(text.DescribeRecovery))
            select (component.Id, Callers: new PageCallers(waits, recoveries));
        return described.Where(item => item.Callers.Recoveries.Length > 0).ToDictionary();
    }
}
