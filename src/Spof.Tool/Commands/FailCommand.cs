using System.CommandLine;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof fail</c>, which simulates the failure of components and shows the affected services.</summary>
internal static class FailCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var nodes = new Argument<string[]>("component")
        {
            Description =
                "The names or IDs of the components or failure domains that fail together. Write web=1 for one instance of web.",
            Arity = ArgumentArity.OneOrMore,
        };
        var source = new AssessmentSource(names: nodes);
        var expect = new Option<string?>("--expect")
        {
            Description = "Exit with code 1 if a route or job is down, and with code 4 if that is unknown.",
        };
        expect.AcceptOnlyFromAmong("survive");
        var fixes = new Option<string[]>("--with-fix")
        {
            HelpName = "id",
            Description = "Apply a change from 'spof advise' first. Repeatable.",
            DefaultValueFactory = _ => [],
        };
        var silent = new Option<bool>("--silent") { Description = "Let the component hang instead of refusing connections." };
        var failover = new Option<bool>("--failover") { Description = "Fail one instance, and show how the clients recover." };
        var command = new Command("fail", "Show what is down if a component fails") { nodes };
        command.Options.Add(silent);
        command.Options.Add(failover);
        command.Options.Add(fixes);
        command.Options.Add(expect);
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var nodeNames = source.Scan.Input.GetNames(parsed);
            if (nodeNames.Length == 0)
            {
                throw new UserError("No component is named. Write its name before the path, as in 'spof fail orders-db .'.");
            }

            var mode = GetFailureMode(parsed.GetValue(silent), parsed.GetValue(failover));
            var assessment = await source.LoadAnalyzableAsync(parsed, stderr, cancellationToken);
            var targetName = parsed.GetValue(source.Scan.TargetOption);
            var system = LoadScaler.ScaleLoads(assessment.System, parsed.GetValue(source.Scan.LoadFactorOption));
            var targets = system.Targets.Where(t => targetName is null || t.Id == targetName || t.Name == targetName).ToArray();
            nodeNames = NodeSearch.ResolveServerNames(assessment, nodeNames);
            var fixIds = parsed.GetValue(fixes)!;
            var anyTargetHasNodes = false;
            var results = new List<(DeploymentTarget Target, FailureSimulationResult Result)>();
            var problems = new List<(DeploymentTarget Target, string Text)>();
            foreach (var target in targets)
            {
                var failedNodes = NodeSearch.FindAll(target, nodeNames);
                if (failedNodes.IsEmpty)
                {
                    continue;
                }

                anyTargetHasNodes = true;
                if (fixIds.Length > 0 && !SupportsAllFixes(system, target, fixIds))
                {
                    continue;
                }

                var fixedTarget = FailureSimulator.ApplyFixes(system, target, fixIds);
                var validationError = failedNodes
                    .Select(node => node.GetValidationError(fixedTarget))
                    .FirstOrDefault(error => error is not null);
                if (validationError is not null)
                {
                    problems.Add((target, validationError));
                    continue;
                }

                var simulation = FailureSimulator.SimulateFailure(
                    system,
                    target.Id,
                    [.. failedNodes.Select(node => node.ToFailedNode())],
                    mode,
                    fixIds
                );
                results.Add((target, simulation));
            }

            // A problem with an analyzed target is an error, even if another target has a result.
            if (problems.Count > 0 && (results.Count == 0 || problems.Exists(p => p.Target.Role == TargetRole.Analyzed)))
            {
                throw new UserError(string.Join(" ", problems.Select(p => p.Text).Distinct()));
            }

            if (results.Count == 0)
            {
                throw anyTargetHasNodes
                    ? NodeSearch.CreateUnsupportedFixError(system, targets, nodeNames, fixIds)
                    : NodeSearch.CreateNotFoundError(targets, nodeNames);
            }

            // Development targets are shown next to analyzed ones only if --target selects them.
            if (targetName is null && results.Exists(a => a.Target.Role == TargetRole.Analyzed))
            {
                results.RemoveAll(a => a.Target.Role != TargetRole.Analyzed);
            }

            if (source.Output.IsJson(parsed))
            {
                FailCommandJson.Write(stdout, results);
            }
            else
            {
                foreach (var (target, result) in results)
                {
                    var showsTarget =
                        results.Count > 1 || system.AnalyzedTargets.Skip(1).Any() || target.Role != TargetRole.Analyzed;
                    var ownership = new OwnershipResolver(assessment.System);
                    var report = new FailCommandReport(stdout, target, result, source.Output.GetTerminalStyle(parsed), ownership)
                    {
                        ShowsTarget = showsTarget,
                    };
                    report.Write();
                    WriteConditions(stdout, assessment, result);
                }
            }

            foreach (var (target, problem) in problems)
            {
                stderr.WriteLine($"spof: Skipped {SafeText.MakeSafe(target.Id)}: {SafeText.MakeSafe(problem)}");
            }

            return (int)(parsed.GetValue(expect) is null ? ExitCode.Passed : GetSurvivalExitCode(results));
        });
        return command;
    }

    private static void WriteConditions(TextWriter output, Assessment assessment, FailureSimulationResult result)
    {
        var rows = assessment.FailureModes.Rows.Where(row =>
            row.TargetId == result.TargetId && result.FailedNodeIds.Contains(row.NodeId!)
        );
        foreach (var condition in rows.Select(row => row.Condition).OfType<string>().Distinct())
        {
            output.WriteLine($"This assumes that {SafeText.MakeSafe(condition)}.");
        }
    }

    private static FailureMode GetFailureMode(bool isSilent, bool isFailover) =>
        (isSilent, isFailover) switch
        {
            (true, true) => throw new UserError("Use either --silent or --failover."),
            (true, _) => FailureMode.Silent,
            (_, true) => FailureMode.Failover,
            _ => FailureMode.Refused,
        };

    private static bool SupportsAllFixes(SystemModel system, DeploymentTarget target, string[] fixIds)
    {
        var nodeIds = NamedNode.GetAllInTarget(target).Select(node => node.Id);
        var supportedFixIds = FailureSimulator.GetFixIds(system, target, nodeIds);
        return !fixIds.Except(supportedFixIds).Any();
    }

    /// <summary>Returns the exit code for <c>--expect survive</c>, from the worst outcome in the analyzed targets.</summary>
    private static ExitCode GetSurvivalExitCode(List<(DeploymentTarget Target, FailureSimulationResult Result)> results)
    {
        var worst = results
            .Where(a => a.Target.Role == TargetRole.Analyzed)
            .SelectMany(a => GetServingStates(a.Result))
            .DefaultIfEmpty()
            .Max();
        return worst switch
        {
            < EntryPointState.Unknown => ExitCode.Passed,
            EntryPointState.Down => ExitCode.GateFailed,
            _ => ExitCode.Incomplete,
        };
    }

    private static IEnumerable<EntryPointState> GetServingStates(FailureSimulationResult result)
    {
        var states = result.Outcomes.Where(o => o.Mode != OperationMode.Start).Select(o => o.State);
        return result.Mode == FailureMode.Refused
            ? states
            : states.Concat(result.Services.SelectMany(s => s.Routes).Select(GetState));

        static EntryPointState GetState(RouteOutcome route) =>
            route switch
            {
                { State: RouteState.Down or RouteState.Hangs } => EntryPointState.Down,
                { State: RouteState.MayBeDown } or { Wait.Seconds: null } => EntryPointState.Unknown,
                _ => EntryPointState.Up,
            };
    }
}
