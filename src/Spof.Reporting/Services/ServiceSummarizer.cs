using Spof.Analysis;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Summarizes each service of a target by its non-redundant dependencies and its unknown values.</summary>
internal sealed class ServiceSummarizer
{
    private readonly Assessment _assessment;
    private readonly DeploymentTarget _target;
    private readonly Dictionary<string, Component> _components;
    private readonly ILookup<string, (Finding Finding, int Position)> _findingsByNode;
    private readonly Finding[] _reportedFailures;
    private readonly Dictionary<string, Finding[]> _failuresByService = new(StringComparer.Ordinal);
    private readonly ILookup<string, UnknownFact> _unresolvedCalls;

    public ServiceSummarizer(Assessment assessment, DeploymentTarget target)
    {
        _assessment = assessment;
        _target = target;
        Resolver = new DependencyResolver(target);
        _components = target.Components.DistinctBy(c => c.Id).ToDictionary(c => c.Id, StringComparer.Ordinal);
        Finding[] failures = [.. assessment.Findings.Where(f => f.TargetId == target.Id && f is { IsAboutFailure: true })];
        _findingsByNode = failures
            .Select((finding, position) => (finding, position))
            .Where(f => !IsAboutDomain(f.finding))
            .ToLookup(f => f.finding.NodeId, StringComparer.Ordinal);
        _reportedFailures = Array.FindAll(failures, f => f.Level > FindingLevel.None);
        _unresolvedCalls = assessment
            .System.Projects.SelectMany(
                project => project.Entries.SelectMany(entry => entry.Unknowns),
                (project, call) => (project.Id, call)
            )
            .ToLookup(pair => pair.Id, pair => pair.call, StringComparer.Ordinal);
    }

    public DependencyResolver Resolver { get; }

    public ImmutableArray<Service> Services => Resolver.Services.Services;

    /// <summary>Returns the size of a service in words: "9 routes", "1 job" or "gateway".</summary>
    public static string DescribeSize(Service service)
    {
        var jobs = service.Routes.Count(route => route.Kind?.IsBackground() == true);
        var routes = service.Routes.Count(route => route.Kind?.IsBackground() == false && route.Kind != EntryKind.Other);
        return (service.Role, routes, jobs) switch
        {
            (ServiceRole.Gateway, _, _) => "gateway",
            (_, > 0, _) => Phrases.FormatCount(routes, "route", "routes"),
            (_, _, > 0) => Phrases.FormatCount(jobs, "job", "jobs"),
            (ServiceRole.Worker, _, _) => "worker",
            _ => "service",
        };
    }

    public ServiceSummary Summarize(Service service)
    {
        var routes = service.Routes.Select(route => (Route: route, Dependencies: Resolver.Resolve(service, route))).ToArray();
        RouteDependency[] allDependencies = [.. routes.SelectMany(route => route.Dependencies).Distinct()];
        var clauses = DescribeHardDependencies(service, routes).ToList();
        if (clauses.Count == 0 || service.Role == ServiceRole.Gateway)
        {
            clauses.InsertRange(0, DescribeNonDependencyRisks(service));
        }

        var stoppingDefect = _components[service.Id].Defects?.FirstOrDefault(defect => defect.StopsAllInstances());
        if (stoppingDefect is not null)
        {
            clauses.Insert(
                0,
                new(stoppingDefect.Kind == DefectKind.FailingProbe ? "fails its probe" : "stays scaled to zero", [])
            );
        }

        var required = allDependencies
            .Where(d => d.Kind == DependencyKind.Required)
            .Select(d => d.Name)
            .ToHashSet(StringComparer.Ordinal);
        AddClause(
            clauses,
            "at startup:",
            GetPossibleSpofNames(allDependencies.Where(d => d.Kind == DependencyKind.Startup && !required.Contains(d.Name)))
        );
        var possible = allDependencies.Where(d =>
            d.Kind == DependencyKind.Possible || d is { Kind: DependencyKind.Required, ComponentId: null }
        );
        var listed = clauses.SelectMany(clause => clause.Names).ToHashSet(StringComparer.Ordinal);
        var possibleNames = GetPossibleSpofNames(possible.Where(d => !required.Contains(d.Name) || d.ComponentId is null));
        AddClause(clauses, "unknown: may need", [.. possibleNames.Except(listed)]);
        string[] unknowns = [.. FindUnknowns(service)];
        if (clauses.Count == 0 && unknowns.Length == 0)
        {
            // No caller was found for some components. This service may call one of them, so it is not reported as redundant.
            unknowns =
            [
                .. _target
                    .Unreached.Where(id => id != service.Id)
                    .Take(1)
                    .Select(id => $"callers of {Resolver.Services.GetName(id)}"),
            ];
        }

        var isRedundant = clauses.Count == 0 && unknowns.Length == 0;
        AddClause(clauses, "unknown:", unknowns);
        if (isRedundant)
        {
            clauses.Add(DescribeRedundantService(service));
        }

        var isAtRisk = stoppingDefect is not null || GetFailuresAffecting(service).Any(f => f.Level >= FindingLevel.Warning);
        var health = isRedundant ? ServiceHealth.Redundant : ServiceHealth.Unknown;
        return new(service, DescribeSize(service), isAtRisk ? ServiceHealth.AtRisk : health, clauses);
    }

    private static bool IsAboutDomain(Finding finding) =>
        finding.Class > FailureClass.ThirdParty || new NodeId(finding.NodeId).IsFailureDomain;

    private Finding[] GetFailuresAffecting(Service service) =>
        _failuresByService.GetOrAdd(service.Id, id => Array.FindAll(_reportedFailures, f => f.AffectedServices.Contains(id)));

    private static void AddClause(List<SummaryClause> clauses, string label, string[] names)
    {
        if (names.Length > 0)
        {
            clauses.Add(new(label, names));
        }
    }

    /// <summary>
    /// Describes the hard dependencies of all routes, then those of only some routes, then those of only the jobs.
    /// </summary>
    private List<SummaryClause> DescribeHardDependencies(
        Service service,
        (ServiceRoute Route, ImmutableArray<RouteDependency> Dependencies)[] routes
    )
    {
        var clauses = new List<SummaryClause>();
        if (service.Role == ServiceRole.Gateway)
        {
            var backends = service.Routes.Select(route => route.Backend).OfType<string>().Distinct().ToArray();
            var isRedundant = !GetFailuresAffecting(service).Any(f => f.Level >= FindingLevel.Warning || !IsAboutDomain(f));
            AddClause(clauses, "routes to", isRedundant ? [] : backends);
            return clauses;
        }

        var requiredByIsBackground = routes.ToLookup(
            route => route.Route.Kind?.IsBackground() == true,
            route => route.Dependencies.Where(d => d.Kind == DependencyKind.Required && IsPossibleSpof(d)).ToArray()
        );

        // The summary is about the routes that serve requests, or about the jobs if the service has only jobs.
        var servesRequests = requiredByIsBackground.Contains(false);
        RouteDependency[][] requiredPerRoute = [.. requiredByIsBackground[!servesRequests]];
        var requiredByAll = requiredPerRoute
            .Skip(1)
            .Aggregate(requiredPerRoute[0].AsEnumerable(), (shared, next) => [.. shared.Intersect(next)])
            .ToArray();
        AddClause(clauses, "requires", GetPossibleSpofNames(requiredByAll));

        // Group the remaining dependencies by the number of routes that require them, the most widely used first.
        var routeCountsByDependency = requiredPerRoute.SelectMany(d => d.Except(requiredByAll)).CountBy(d => d);
        var othersByRouteCount = routeCountsByDependency
            .GroupBy(d => d.Value, d => d.Key)
            .OrderByDescending(d => d.Key)
            .ToArray();
        var noun = servesRequests ? "route" : "job";
        var routeCountWithOthers = requiredPerRoute.Count(dependencies => dependencies.Length > requiredByAll.Length);
        var haveSameDependencies = othersByRouteCount is [var only] && only.Key == routeCountWithOthers;
        var subject = haveSameDependencies ? Phrases.FormatCount(routeCountWithOthers, noun, noun + "s") : $"some {noun}s";
        var verb = haveSameDependencies && routeCountWithOthers == 1 ? "requires" : "require";
        var predicate = requiredByAll.Length > 0 ? "also" : verb;
        AddClause(clauses, $"{subject} {predicate}", [.. othersByRouteCount.SelectMany(GetPossibleSpofNames).Distinct()]);

        var onlyJobs = requiredByIsBackground[true].SelectMany(d => d).Except(requiredPerRoute.SelectMany(d => d));
        AddClause(clauses, clauses.Count > 0 ? "jobs also" : "jobs require", GetPossibleSpofNames(onlyJobs));
        return clauses;
    }

    /// <summary>
    /// Describes the risks other than dependencies: the service's instances, its gateway, and its host or zone.
    /// </summary>
    private List<SummaryClause> DescribeNonDependencyRisks(Service service)
    {
        var clauses = new List<SummaryClause>();
        var component = _components[service.Id];
        var serviceFinding = _findingsByNode[service.Id]
            .Select(f => f.Finding)
            .FirstOrDefault(f => f.Verdict == OutageCertainty.Certain);
        if (serviceFinding is not null)
        {
            var risk = component.Instances.Min > 1 ? $"requires all {component.Instances.Min} instances" : "runs 1 instance";
            clauses.Add(new(serviceFinding.IsAccepted ? risk + " (accepted)" : risk, []));
        }
        else if (
            component is { Instances.Min: 1, CanFail: true, Kind: not ComponentKind.Scheduler }
            && service.Role != ServiceRole.Worker
        )
        {
            clauses.Add(new("runs 1 instance", []));
        }

        var gateways = Services.Where(s =>
            s.Role == ServiceRole.Gateway && _findingsByNode.Contains(s.Id) && s.Routes.Any(r => r.Backend == service.Name)
        );
        AddClause(clauses, "reached through", [.. gateways.Select(s => s.Name)]);
        var domains = GetFailuresAffecting(service)
            .Where(f => f is { Verdict: OutageCertainty.Certain, Class: FailureClass.Host or FailureClass.Zone });
        AddClause(clauses, "depends on", [.. domains.Select(DescribeDomain).Distinct()]);
        return clauses;
    }

    private IEnumerable<string> FindUnknowns(Service service)
    {
        if (_components[service.Id] is { Instances.Min: null, CanFail: true })
        {
            yield return "replica count";
        }

        var unresolved = _components[service.Id].Projects.SelectMany(project => _unresolvedCalls[project]).FirstOrDefault();
        if (unresolved?.At is { } call)
        {
            yield return $"call at {Path.GetFileName(call.Path)}:{call.Line}";
        }

        var shared = GetFailuresAffecting(service)
            .Where(f => f is { Verdict: OutageCertainty.Possible, Class: FailureClass.Host or FailureClass.Zone });
        foreach (var name in shared.Select(f => f.NodeName).Distinct())
        {
            yield return $"placement of {name}";
        }

        if (_assessment.Basis != AssessmentBasis.Deployment && _components[service.Id].Instances.Min is not null)
        {
            yield return "production deployment";
        }
    }

    private SummaryClause DescribeRedundantService(Service service)
    {
        var region = GetFailuresAffecting(service)
            .FirstOrDefault(f => f is { Verdict: OutageCertainty.Certain, Class: FailureClass.Region });
        return new(
            region is null ? "no single point of failure" : $"no single point of failure within {DescribeDomain(region)}",
            []
        );
    }

    private string DescribeDomain(Finding finding)
    {
        var kind = DisplayText.Describe(finding.Class!.Value);
        return _components.ContainsKey(finding.NodeId) ? $"the {kind} of {finding.NodeName}" : $"{kind} {finding.NodeName}";
    }

    /// <summary>Returns true unless the dependency is known to survive the failure of one instance.</summary>
    private bool IsPossibleSpof(RouteDependency dependency) =>
        dependency.ComponentId is not { } id
        || _findingsByNode.Contains(id)
        || _components[id] is { Kind: ComponentKind.ThirdParty } or { CanFail: true, Instances.Min: null or 1 };

    /// <summary>
    /// Returns the names of those dependencies that may be single points of failure, in the order of their findings.
    /// </summary>
    private string[] GetPossibleSpofNames(IEnumerable<RouteDependency> dependencies) =>
        [
            .. dependencies
                .Where(IsPossibleSpof)
                .Select(d => (d.Name, Findings: _findingsByNode[d.ComponentId ?? ""]))
                .OrderBy(d => d.Findings.Select(f => f.Position).FirstOrDefault(int.MaxValue))
                .Select(d => d.Findings.Any(f => f.Finding.IsAccepted) ? $"{d.Name} (accepted)" : d.Name)
                .Distinct(),
        ];
}
