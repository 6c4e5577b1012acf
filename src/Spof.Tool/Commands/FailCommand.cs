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
        var command = new Command("fail", "Show what is down if a component fails") { nodes };
        command.Options.Add(fixes);
        command.Options.Add(expect);
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var wanted = source.Scan.Input.GetNames(parsed);
            if (wanted.Length == 0)
            {
                throw new UserError("No component is named. Write its name before the path, as in 'spof fail orders-db .'.");
            }

            var assessment = await source.LoadRunningAsync(parsed, stderr, cancellationToken);
            var named = parsed.GetValue(source.Scan.Target);
            var system = LoadScale.Apply(assessment.System, parsed.GetValue(source.Scan.Load));
            var targets = system.Targets.Where(t => named is null || t.Id == named || t.Name == named).ToArray();
            var tried = parsed.GetValue(fixes)!;
            var found = false;
            var answers = new List<(DeploymentTarget Target, WhatIfResult Result)>();
            var problems = new List<(DeploymentTarget Target, string Text)>();
            foreach (var target in targets)
            {
                var lost = NodeSearch.FindAll(target, wanted);
                if (lost.IsEmpty)
                {
                    continue;
                }

                found = true;
                if (tried.Length > 0 && !SupportsAllFixes(system, target, tried))
                {
                    continue;
                }

                var changed = WhatIf.Change(system, target, tried);
                if (lost.Select(l => l.ProblemIn(changed)).FirstOrDefault(p => p is not null) is { } problem)
                {
                    problems.Add((target, problem));
                }
                else
                {
                    answers.Add((target, WhatIf.Lose(system, target.Id, [.. lost.Select(l => l.ToLostNode())], tried)));
                }
            }

            // A problem with an analyzed target is an error, even if another target has a result.
            if (problems.Count > 0 && (answers.Count == 0 || problems.Exists(p => p.Target.Role == TargetRole.Judged)))
            {
                throw new UserError(string.Join(" ", problems.Select(p => p.Text).Distinct()));
            }

            if (answers.Count == 0)
            {
                throw found ? NodeSearch.NoFix(system, targets, wanted, tried) : NodeSearch.NotFound(targets, wanted);
            }

            // Development targets are shown next to analyzed ones only if --target selects them.
            if (named is null && answers.Exists(a => a.Target.Role == TargetRole.Judged))
            {
                answers.RemoveAll(a => a.Target.Role != TargetRole.Judged);
            }

            if (source.Output.IsJson(parsed))
            {
                FailJson.Write(stdout, answers);
            }
            else
            {
                foreach (var (target, result) in answers)
                {
                    var showsTarget = answers.Count > 1 || system.JudgedTargets.Skip(1).Any() || target.Role != TargetRole.Judged;
                    new FailReport(stdout, target, result, source.Output.GetScreen(parsed), new(assessment.System))
                    {
                        ShowsTarget = showsTarget,
                    }.Write();
                }
            }

            foreach (var (target, problem) in problems)
            {
                stderr.WriteLine($"spof: Skipped {SafeText.MakeSafe(target.Id)}: {SafeText.MakeSafe(problem)}");
            }

            return (int)(parsed.GetValue(expect) is null ? ExitCode.Passed : GetSurvivalExitCode(answers));
        });
        return command;
    }

    private static bool SupportsAllFixes(SystemModel system, DeploymentTarget target, string[] fixIds) =>
        !fixIds.Except(WhatIf.FixesFor(system, target, NamedNode.AllInTarget(target).Select(n => n.Id))).Any();

    /// <summary>Returns the exit code for <c>--expect survive</c>, from the worst outcome in the analyzed targets.</summary>
    private static ExitCode GetSurvivalExitCode(List<(DeploymentTarget Target, WhatIfResult Result)> results)
    {
        var worst = results
            .Where(a => a.Target.Role == TargetRole.Judged)
            .SelectMany(a => a.Result.Outcomes)
            .Where(o => o.Mode != Mode.Start)
            .Select(o => o.State)
            .DefaultIfEmpty()
            .Max();
        return worst switch
        {
            < EntryPointState.NotKnown => ExitCode.Passed,
            EntryPointState.Stopped => ExitCode.Gate,
            _ => ExitCode.Incomplete,
        };
    }
}
