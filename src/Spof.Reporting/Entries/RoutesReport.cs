using System.Text.Json.Nodes;
using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>
/// Produces the output of <c>spof routes</c>: the direct and indirect dependencies of the routes of each analyzed service.
/// Code that the graph does not contain (health checks, programs that nothing deploys) is listed with the calls that it makes.
/// </summary>
public sealed class RoutesReport
{
    private const int MaxRouteColumnWidth = 44;
    internal const string NoDependenciesText = "no remote dependencies";

    private static readonly (string Strength, string Label)[] CallLabels =
    [
        ("hard", "calls"),
        ("unknown", "may call"),
        ("soft", "calls with a fallback:"),
        ("start", "calls once:"),
    ];

    private readonly List<ResolvedService> _services = [];
    private readonly ILookup<string, EntryDependencyRow> _calls;

    /// <summary>Resolves the dependencies of the services to show.</summary>
    /// <param name="system">The system.</param>
    /// <param name="calls">The calls in the code of all programs.</param>
    /// <param name="name">The only service or program to show; null for all.</param>
    public RoutesReport(SystemModel system, ImmutableArray<EntryDependencyRow> calls, string? name)
    {
        var programs = system.Projects.DistinctBy(p => p.Id).ToDictionary(p => p.Id, p => p.AssemblyName, StringComparer.Ordinal);
        foreach (var target in system.AnalyzedTargets)
        {
            var resolver = new DependencyResolver(target);
            var projects = target
                .Components.SelectMany(c => c.Projects.Where(programs.ContainsKey), (c, id) => (c.Id, Program: programs[id]))
                .ToLookup(p => p.Id, p => p.Program);
            var matchingServices = resolver.Services.Services.Where(s => projects[s.Id].Append(s.Name).Any(MatchesNameFilter));
            foreach (var service in matchingServices)
            {
                var dependenciesByRoute = service.Routes.Select(route => resolver.Resolve(service, route)).ToArray();
                _services.Add(new ResolvedService(target.Id, service, [.. projects[service.Id]], dependenciesByRoute));
            }
        }

        var shownPrograms = _services.SelectMany(s => s.Programs).ToHashSet(StringComparer.Ordinal);
        var requirements = (
            from service in _services
            from program in service.Programs
            from route in service.Service.Routes.Zip(service.Dependencies)
            from dependency in route.Second
            where dependency.Kind == DependencyKind.Required
            select (Key: (program, route.First.Name), dependency.Name)
        ).ToLookup(r => r.Key, r => r.Name);
        Calls =
        [
            .. calls
                .Where(row => MatchesNameFilter(row.Program) || shownPrograms.Contains(row.Program))
                .Select(row => AddServiceRequirements(row, requirements[(row.Program, row.Entry)])),
        ];
        _calls = Calls.ToLookup(row => row.Program, StringComparer.Ordinal);

        bool MatchesNameFilter(string candidate) => name is null || candidate.Equals(name, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The calls in the code of the programs that are shown.</summary>
    public ImmutableArray<EntryDependencyRow> Calls { get; }

    /// <summary>True when there is no service and no program to show.</summary>
    public bool IsEmpty => _services.Count == 0 && Calls.IsEmpty;

    public void WriteText(TextWriter output, TerminalStyle screen)
    {
        foreach (var service in _services)
        {
            var headingDetails = service
                .Programs.Where(program => program != service.Service.Name)
                .Prepend(ServiceSummarizer.DescribeSize(service.Service));
            output.WriteLine(
                $"{screen.FormatBold(SafeText.MakeSafe(service.Service.Name))} ({SafeText.MakeSafe(string.Join(", ", headingDetails))})"
            );
            WriteRows(
                output,
                screen,
                [.. GetRouteRows(service), .. GetNonRouteRows(service), .. GetInferredRows(service.Programs)]
            );
        }

        var deployed = _services.SelectMany(s => s.Programs).ToHashSet(StringComparer.Ordinal);
        var undeployedPrograms = _calls.Where(program => !deployed.Contains(program.Key));
        foreach (var program in undeployedPrograms)
        {
            output.WriteLine($"{screen.FormatBold(SafeText.MakeSafe(program.Key))} (not deployed by the analyzed target)");
            var entries = program.GroupBy(row => row.Entry).Select(entry => (entry.Key, DescribeCalls(entry)));
            WriteRows(output, screen, [.. entries, .. GetInferredRows([program.Key])]);
        }
    }

    /// <summary>
    /// Writes one warning for each input that is invalid, because the routes and calls in it are missing from the report.
    /// </summary>
    public static void WriteWarnings(TextWriter output, SystemModel system)
    {
        foreach (var gap in system.Gaps.Where(gap => gap.IsError))
        {
            output.WriteLine(SafeText.MakeSafe($"Invalid input: {gap.At}: {gap.Reason}", 2000));
        }
    }

    /// <summary>Writes the services and the calls as JSON. <c>docs/commands.md</c> describes the members.</summary>
    public void WriteJson(TextWriter output) =>
        JsonReports.Write(
            output,
            new() { ["services"] = _services.ToJsonArray(ConvertService), ["entries"] = Calls.ToJsonArray(ConvertCall) }
        );

    /// <summary>
    /// If a route makes no remote call itself but its service has required dependencies, adds a reason that names them. The
    /// route still fails when they are down.
    /// </summary>
    private static EntryDependencyRow AddServiceRequirements(EntryDependencyRow row, IEnumerable<string> required) =>
        row.Dependency == EntryDependencyRow.NoDependency && required.Any()
            ? row with
            {
                Reason = $"it makes no remote call itself, but its service requires {Phrases.FormatList(required.Distinct())}",
            }
            : row;

    private static void WriteRows(TextWriter output, TerminalStyle screen, (string Name, string[] Lines)[] rows)
    {
        var width = rows.Select(row => row.Name.Length)
            .Where(length => length <= MaxRouteColumnWidth)
            .DefaultIfEmpty(MaxRouteColumnWidth / 2)
            .Max();
        foreach (var (name, lines) in rows)
        {
            var indent = new string(' ', width + 4);
            var linePrefix = $"  {SafeText.MakeSafe(name, 2000).PadRight(width)}  ";
            if (linePrefix.Length > indent.Length)
            {
                output.WriteLine(linePrefix.TrimEnd());
                linePrefix = indent;
            }

            foreach (var (position, line) in lines.Index())
            {
                output.WriteWithHangingIndent(position == 0 ? linePrefix : indent, line, screen.Width);
            }
        }

        output.WriteLine();
    }

    /// <summary>Returns a row per route, or per backend for a gateway, and one row for all startup dependencies.</summary>
    private IEnumerable<(string Name, string[] Lines)> GetRouteRows(ResolvedService service)
    {
        var calls = service.Programs.SelectMany(program => _calls[program]).ToList();
        var unresolved = calls
            .Where(row => row.Dependency == EntryDependencyRow.UnresolvedDependency)
            .ToLookup(row => row.Entry, row => row.Reason);
        var oneTimeCalls = calls.Where(row => row.Strength == "start").ToLookup(row => row.Entry);
        var routes = service.Service.Routes.Zip(service.Dependencies, (route, dependencies) =>
            (Route: route, Dependencies: dependencies)
        );
        var routeGroups = routes.GroupBy(r =>
            (
                r.Route.Backend,
                Name: r.Route.Backend is null ? r.Route.Name : null,
                Key: string.Join('\n', DescribeDependencies(r.Dependencies))
            )
        );
        foreach (var group in routeGroups)
        {
            var name = group.Key.Name
                ?? Phrases.FormatToFit(MaxRouteColumnWidth, 2, maxNames =>
                    Phrases.FormatList(group.Select(r => r.Route.Name), maxNames)
                );
            var lines = DescribeDependencies(group.First().Dependencies);
            if (lines is [NoDependenciesText] && oneTimeCalls.Contains(name))
            {
                lines = DescribeCalls(oneTimeCalls[name]);
            }

            if (lines is [NoDependenciesText] && service.Programs.Length == 0)
            {
                lines = ["unknown: its code was not analyzed"];
            }

            if (unresolved[name].FirstOrDefault() is { } reason)
            {
                lines = [.. lines.Where(line => line != NoDependenciesText), $"has an unresolved call: {reason}"];
            }

            yield return (name == service.Service.Name ? "any request" : name, lines);
        }

        string[] startup =
        [
            .. service
                .Dependencies.SelectMany(d => d)
                .Where(d => d.Kind == DependencyKind.Startup)
                .Select(d => d.Name)
                .Distinct(),
        ];
        if (startup.Length > 0)
        {
            yield return ("at startup", [$"requires {string.Join(", ", startup)}"]);
        }
    }

    private static string[] DescribeDependencies(ImmutableArray<RouteDependency> dependencies) =>
        [
            .. dependencies
                .Where(d => d.Kind != DependencyKind.Startup)
                .GroupBy(
                    d => d.Kind,
                    (kind, same) => $"{DisplayText.Describe(kind)} {string.Join(", ", same.Select(d => d.Name))}"
                )
                .DefaultIfEmpty(NoDependenciesText),
        ];

    private IEnumerable<(string Name, string[] Lines)> GetNonRouteRows(ResolvedService service)
    {
        var routes = service.Service.Routes.Select(route => route.Name).ToHashSet(StringComparer.Ordinal);
        return service
            .Programs.SelectMany(program => _calls[program])
            .Where(row => row.Kind != EntryKind.Startup && !routes.Contains(row.Entry))
            .GroupBy(row => row.Entry)
            .Select(entry => (entry.Key, DescribeCalls(entry)));
    }

    private IEnumerable<(string Name, string[] Lines)> GetInferredRows(string[] programs)
    {
        var inferred = programs.SelectMany(program => _calls[program]).Where(row => row.IsInferred);
        string[] names = [.. inferred.Select(row => row.Dependency).Distinct()];
        return names.Length == 0
            ? []
            : [("inferred", [$"{string.Join(", ", names)} (matched by name; restore the packages to confirm)"])];
    }

    private static string[] DescribeCalls(IEnumerable<EntryDependencyRow> rows)
    {
        var lines = new List<string>();
        foreach (var (strength, label) in CallLabels)
        {
            var names = rows.Where(row => row.Strength == strength).Select(DescribeCallTarget).Distinct().ToArray();
            if (names.Length > 0)
            {
                lines.Add($"{label} {string.Join(", ", names)}");
            }
        }

        return [.. lines.DefaultIfEmpty("no remote calls")];
    }

    private static string DescribeCallTarget(EntryDependencyRow row) =>
        row.Dependency == EntryDependencyRow.UnresolvedDependency ? $"anything ({row.Reason})" : row.Dependency;

    private static JsonObject ConvertService(ResolvedService service) =>
        new()
        {
            ["target"] = service.TargetId,
            ["id"] = service.Service.Id,
            ["name"] = service.Service.Name,
            ["role"] = DisplayText.Describe(service.Service.Role),
            ["routes"] = service
                .Service.Routes.Zip(service.Dependencies)
                .ToJsonArray(route => new JsonObject
                {
                    ["name"] = route.First.Name,
                    ["backend"] = route.First.Backend,
                    ["dependencies"] = route.Second.ToJsonArray(d => new JsonObject
                    {
                        ["id"] = d.ComponentId,
                        ["name"] = d.Name,
                        ["kind"] = DisplayText.Describe<DependencyKind>(d.Kind),
                    }),
                }),
        };

    private static JsonObject ConvertCall(EntryDependencyRow row) =>
        new()
        {
            ["program"] = row.Program,
            ["entry"] = row.Entry,
            ["dependency"] = row.Dependency,
            ["answer"] = row.Strength,
            ["inferred"] = row.IsInferred,
            ["reason"] = row.Reason,
            ["way"] = row.CallPath.ToJsonArray(position => $"{position.Path}:{position.Line}"),
        };

    /// <summary>A service with the names of its programs, and the dependencies of each of its routes.</summary>
    private sealed record ResolvedService(
        string TargetId,
        Service Service,
        string[] Programs,
        ImmutableArray<RouteDependency>[] Dependencies
    );
}
