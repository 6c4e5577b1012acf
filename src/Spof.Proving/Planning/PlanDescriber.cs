using Spof.Proving.Network;
using Spof.Proving.Requests;

namespace Spof.Proving.Planning;

/// <summary>Describes a plan before anything runs, and finds the servers that are missing.</summary>
internal static class PlanDescriber
{
    /// <summary>Returns the rows of the plan, and one error for each server that does not accept connections.</summary>
    public static async Task<(List<(string Label, string Text)> Rows, List<string> Errors)> DescribeAsync(
        ProofPlan plan,
        IReadOnlyList<PlannedRequest> requests,
        CancellationToken cancellationToken
    )
    {
        List<(string, string)> rows = [.. plan.Programs.Select(program => ("run", $"{program.Name} ({program.Project.Path})"))];
        var errors = new List<string>();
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
                var description = $"{dependency.Name} at {server.Host}:{server.Port}";
                var isRunning = await Loopback.CanConnectAsync(server, cancellationToken);
                rows.Add((isRunning ? "use" : "missing", description));
                if (!isRunning && dependency.Technology.IsWeb)
                {
                    // Developers rarely run every service that a program calls.
                    dependency.UntestableReason ??=
                        $"it does not run; start it, or add it to 'stubs' in {ProofSettings.FileName}";
                }
                else if (!isRunning)
                {
                    errors.Add($"Start {description}, or set its address or 'none' under 'servers' in {ProofSettings.FileName}.");
                }
            }
        }

        rows.AddRange(
            plan.Dependencies.Where(d => d.UntestableReason is not null).Select(d => ("skip", $"{d.Name}: {d.UntestableReason}"))
        );
        rows.AddRange(plan.Programs.SelectMany(DescribeClientsWithoutRelay).Distinct().Select(text => ("skip", text)));
        var otherTargets = plan.System.AnalyzedTargets.Where(target =>
            target.Programs.ExceptBy(plan.Target.Programs.Select(program => program.Id), program => program.Id).Any()
        );
        rows.AddRange(otherTargets.Select(target => ("skip", $"the programs of {target.Id}; select them with --target")));
        rows.AddRange(plan.AllowedHosts.Select(host => ("allow", host)));
        var writeCount = requests.Count(request => request.Definition.Method is not ("GET" or "HEAD"));
        rows.Add(
            ("send", $"{Phrases.FormatCount(requests.Count, "request", "requests")}, repeatedly; {writeCount} may change data")
        );
        return (rows, errors);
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
