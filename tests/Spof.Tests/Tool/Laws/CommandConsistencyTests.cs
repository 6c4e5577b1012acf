using Spof.Analysis;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Laws;

/// <summary>Law 1: the commands are views of one result. Law 4: the size of a system does not show in a message or on the screen.</summary>
public sealed class CommandConsistencyTests
{
    private const int MostComponents = 40;

    public static TheoryData<string, string> Subjects => LawSubjects.All;

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task A_route_is_down_in_fail_exactly_when_routes_says_that_it_requires_the_component(string kind, string name)
    {
        foreach (var (system, target) in GetTargets(await LawSubjects.LoadAsync(kind, name)))
        {
            var resolver = new DependencyResolver(target);
            foreach (var component in target.Components.Where(c => c.Kind != ComponentKind.Route).Take(MostComponents))
            {
                var result = FailureSimulator.SimulateFailure(system, target.Id, [component.Id]);
                var requiring =
                    from service in resolver.Services.Services
                    from route in service.Routes
                    where
                        service.Id == component.Id
                        || resolver
                            .Resolve(service, route)
                            .Any(d => d.ComponentId == component.Id && d.Kind == DependencyKind.Required)
                    select $"{service.Id} {route.Name}";

                // A route can also go down with a component that the failure overloads, which is not a dependency.
                if (result.Overloads.IsEmpty)
                {
                    Assert.Equal(requiring.Distinct().Order(), GetRoutes(result, RouteState.Down));
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task A_route_is_down_in_fail_exactly_when_the_finding_about_the_component_names_it(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            var findings = assessment.AnalyzedFindings.Where(f =>
                f is { RuleId: "SPOF7001", Verdict: OutageCertainty.Certain, Modes: not [OperationMode.Start] }
            );
            foreach (var finding in findings.Where(f => !f.Properties.ContainsKey("onlyPrimary")).Take(MostComponents))
            {
                var result = FailureSimulator.SimulateFailure(assessment.System, finding.TargetId!, [finding.NodeId]);
                var named =
                    from impact in finding.Services
                    let service = result.Services.Single(s => s.Service.Id == impact.ServiceId).Service
                    from route in impact.IsWhole ? service.Routes.Select(r => r.Name) : impact.Routes.Concat(impact.Jobs)
                    select $"{service.Id} {route}";

                if (result.Overloads.IsEmpty)
                {
                    Assert.Equal(named.Distinct().Order(), GetRoutes(result, RouteState.Down));
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task A_route_is_unknown_only_if_it_uses_an_unresolved_address(string kind, string name)
    {
        foreach (var (system, target) in GetTargets(await LawSubjects.LoadAsync(kind, name)))
        {
            var resolver = new DependencyResolver(target);
            foreach (
                var component in target.Components.Where(c => c.CanFail && !target.Unreached.Contains(c.Id)).Take(MostComponents)
            )
            {
                var unknown =
                    from service in FailureSimulator.SimulateFailure(system, target.Id, [component.Id]).Services
                    from route in service.Routes
                    where route.State == RouteState.Unknown
                    select resolver.Resolve(service.Service, route.Route);
                Assert.All(unknown, dependencies =>
                    Assert.Contains(dependencies, d => d is { ComponentId: null, Kind: >= DependencyKind.Possible })
                );
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task The_screen_the_comment_and_the_gate_count_the_same_findings(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            using var comment = new StringWriter();
            new MarkdownReport(assessment, new RunContext("1.0")).WriteSummary(comment);
            var risks = new ScanHeadline(assessment).Risks.All;
            Assert.Equal(
                assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning).Select(f => f.Fingerprint).Order(),
                risks.SelectMany(risk => risk.Findings.Concat(risk.Others)).Select(f => f.Fingerprint).Order()
            );
            Assert.Matches(risks.Count == 0 ? @"^(?!.*\d risk)" : $@"\b{risks.Count} risk", GetScreen(assessment)[0]);
            foreach (var (level, word) in new[] { (FindingLevel.Error, "error"), (FindingLevel.Warning, "warning") })
            {
                var count = assessment.UnacceptedFindings.Count(f => f.Level == level);
                var pattern = count == 0 ? $@"^(?!.*\d {word})" : $@"[( ]{count} {word}";
                Assert.Matches(pattern, comment.ToString().Split('\n')[1]);
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task The_loss_of_a_row_is_what_fail_reports(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            var rows = assessment.FailureModes.Rows.Where(row =>
                row is { NodeId: not null, Loss.Kind: LossKind.Outage or LossKind.SignIn }
            );
            foreach (var row in rows.Where(row => row.Loss.Certain is not null).Take(MostComponents))
            {
                var result = FailureSimulator.SimulateFailure(
                    assessment.System,
                    row.TargetId,
                    [.. row.UnknownIds.DefaultIfEmpty(row.NodeId!)]
                );
                if (result.Overloads.IsEmpty)
                {
                    Assert.Equal((row.Name, CountLostRoutes(assessment, result)), (row.Name, row.Loss.Certain!.Routes));
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task Only_a_path_or_a_command_is_wider_than_the_screen(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            for (var width = 60; width <= 140; width += 20)
            {
                Assert.DoesNotContain(GetScreen(assessment, width), line =>
                    line.Length > width
                    && line.Trim().Contains(' ')
                    && !line.TrimStart().StartsWith("'spof", StringComparison.Ordinal)
                );
            }
        }
    }

    [Theory]
    [MemberData(nameof(Subjects))]
    public async Task Messages_and_the_first_screen_stay_within_their_size(string kind, string name)
    {
        foreach (var assessment in await LawSubjects.LoadAsync(kind, name))
        {
            Assert.All(assessment.Findings, finding => Assert.InRange(finding.Message.Length, 1, 200));
            Assert.All(assessment.Findings, finding => Assert.DoesNotContain('…', finding.Message));

            Assert.InRange(GetScreen(assessment).Count(line => line is ['✖' or '!', ..]), 0, RiskList.MaxShown);
        }
    }

    /// <summary>Counts the routes of the primary function that are down, or that are behind a gateway route that is and have no entry of their own.</summary>
    private static int CountLostRoutes(Assessment assessment, FailureSimulationResult result)
    {
        var entryPoints = assessment.System.Targets.Single(target => target.Id == result.TargetId).EntryPoints;
        var publicIds = entryPoints.Where(e => !e.IsBackground).Select(e => e.ComponentId).ToHashSet();
        var forwarded = result
            .Services.SelectMany(s => s.Routes)
            .Where(r => r.State == RouteState.Down)
            .ToLookup(r => r.Route.Backend, r => r.Route);
        var lost =
            from service in result.Services
            where assessment.FailureModes.Services.Any(primary => primary.Name == service.Service.Name)
            from outcome in service.Routes
            let route = outcome.Route
            where route is { Backend: null, Kind: { } kind and not EntryKind.Other } && !kind.IsBackground()
            let isCutOff = forwarded[service.Service.Name].Any(path => path.Kind is null || path.Name == route.Name)
            where outcome.State == RouteState.Down || (isCutOff && !publicIds.Overlaps(route.ComponentIds))
            select route;
        return lost.Count();
    }

    private static string[] GetScreen(Assessment assessment, int width = 100) => assessment.GetScreen(width).Split('\n');

    private static IEnumerable<(SystemModel System, DeploymentTarget Target)> GetTargets(Assessment[] assessments) =>
        assessments.SelectMany(a => a.System.AnalyzedTargets, (a, target) => (a.System, target));

    private static IEnumerable<string> GetRoutes(FailureSimulationResult result, RouteState state) =>
        result
            .Services.SelectMany(s => s.Routes.Where(r => r.State == state), (s, r) => $"{s.Service.Id} {r.Route.Name}")
            .Distinct()
            .Order();
}
