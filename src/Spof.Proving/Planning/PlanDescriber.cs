using Spof.Proving.Network;
using Spof.Proving.Requests;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Describes a plan before anything runs.</summary>
internal static class PlanDescriber
{
    private static readonly string[] AuthorityWords = ["Authority", "Issuer", "Metadata", "WellKnown"];

    /// <summary>Returns the rows of the plan.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="requests">The requests.</param>
    /// <param name="copied">The programs that are tested with a second instance.</param>
    public static List<(string Label, string Text)> Describe(
        ProofPlan plan,
        IReadOnlyList<PlannedRequest> requests,
        IEnumerable<PlannedProgram> copied
    )
    {
        List<(string, string)> rows = [.. plan.Programs.Select(program => ("run", $"{program.Name} ({program.Project.Path})"))];
        rows.AddRange(
            from program in plan.Programs
            where program.Configuration.UsesDevelopmentSetup
            group program.Name by program.Configuration.Development.Path into names
            select ("read", $"{names.Key}, for the settings of {Phrases.FormatList(names)}")
        );
        rows.AddRange(copied.Select(program => ("copy", $"{program.Name}, for a second instance and a restart")));
        foreach (var dependency in plan.Dependencies.Where(dependency => dependency.Program is null))
        {
            if (dependency.Stub is { } stub)
            {
                rows.Add(("stub", $"{dependency.Name} ({Phrases.FormatCount(stub.Length, "response", "responses")})"));
            }

            if (dependency is { IsIssuer: true, UntestableReason: null })
            {
                rows.Add(("sign in", $"at the test issuer, as dependency '{dependency.Name}'"));
            }

            foreach (var server in plan.GetServers(dependency))
            {
                rows.Add(
                    (
                        plan.MissingServers.Contains(server) ? "missing" : "use",
                        $"{dependency.Name} at {server.Host}:{server.Port}"
                    )
                );
            }
        }

        rows.AddRange(
            plan.Dependencies.Where(d => d.UntestableReason is not null).Select(d => ("skip", $"{d.Name}: {d.UntestableReason}"))
        );
        rows.AddRange(
            plan.Programs.Where(_ => plan.Settings.SignIn is not null)
                .SelectMany(DescribeOtherAuthorities)
                .Select(text => ("check", text))
        );
        rows.AddRange(plan.Programs.SelectMany(DescribeClientsWithoutRelay).Distinct().Select(text => ("skip", text)));
        rows.AddRange(
            plan.Programs.Where(_ => !plan.Settings.AllowsWrites)
                .Select(program => DescribeWritingRoutes(program, requests))
                .OfType<string>()
                .Select(text => ("skip", text))
        );
        var otherTargets = plan.System.AnalyzedTargets.Where(target =>
            target.Programs.ExceptBy(plan.Target.Programs.Select(program => program.Id), program => program.Id).Any()
        );
        rows.AddRange(otherTargets.Select(target => ("skip", $"the programs of {target.Id}; select them with --target")));
        rows.AddRange(plan.AllowedHosts.Select(host => ("allow", host)));
        var writeCount = requests.Count(request =>
            !request.IsRead || (request.Entry is { } entry && RouteWrites.Find(request.Program, entry) is not null)
        );
        rows.Add(
            ("send", $"{Phrases.FormatCount(requests.Count, "request", "requests")}, repeatedly; {writeCount} may change data")
        );
        return rows;
    }

    private static string? DescribeWritingRoutes(PlannedProgram program, IReadOnlyList<PlannedRequest> requests)
    {
        var routes = program
            .Project.Entries.Except(requests.Select(request => request.Entry).OfType<ProgramEntry>())
            .Where(entry => RoutePattern.FromEntry(entry) is { IsSafe: true } && RouteWrites.Find(program, entry) is not null)
            .ToList();
        if (routes.Count == 0)
        {
            return null;
        }

        var names = Phrases.FormatList(routes.Select(entry => entry.Name), 3);
        return $"{names} of {program.Name}, which may write ({RouteWrites.Find(program, routes[0])}); "
            + $"write a request, or set 'allowWrites: true' in {ProofSettings.FileName}";
    }

    /// <summary>Describes the settings that are named like the options of a token handler, and do not lead to the test issuer.</summary>
    private static IEnumerable<string> DescribeOtherAuthorities(PlannedProgram program)
    {
        var redirected = program
            .Connections.SelectMany(connection => connection.CreateSettings(Loopback.AnyPort))
            .Select(setting => ConfigurationKey.Normalize(setting.Key));
        return from setting in program.Configuration.Values.ExceptBy(
                redirected,
                setting => setting.Key,
                StringComparer.OrdinalIgnoreCase
            )
            where AuthorityWords.Any(word => setting.Key.Split(':')[^1].Contains(word, StringComparison.OrdinalIgnoreCase))
            from endpoint in EndpointParser.Parse(setting.Value).Endpoints.Take(1)
            where endpoint.Scheme is "http" or "https"
            select $"{setting.Key} of {program.Name} still points to {endpoint.Host}; set it to \"{{{{{RelayPlaceholder.Issuer}}}}}\" in {ProofSettings.FileName}";
    }

    private static IEnumerable<string> DescribeClientsWithoutRelay(PlannedProgram program)
    {
        var ids = program
            .Project.Entries.SelectMany(entry => entry.Needs)
            .Select(need => need.Dependency)
            .Except(program.DependenciesByClient.Keys);
        return program
            .Project.Dependencies.IntersectBy(ids, client => client.Id)
            .Select(client => $"{client.Name} in {program.Name}: it cannot be relayed, because its address is unknown");
    }
}
