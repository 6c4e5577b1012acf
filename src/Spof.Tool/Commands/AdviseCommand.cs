using System.CommandLine;
using Spof.Analysis;
using Spof.Analysis.Advising;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary><c>spof advise</c>: what to change first, what that cures, wins, costs and leaves.</summary>
internal static class AdviseCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var top = new Option<int>("--top") { Description = "How many changes are listed.", DefaultValueFactory = _ => 10 };
        var budget = new Option<double?>("--budget")
        {
            Description = "What may be spent, in the unit of the prices: also says which changes to make together.",
        };
        var prices = new Option<string?>("--prices")
        {
            Description = "YAML file with what changes cost; default: relative units.",
        };
        top.AtLeast(1);
        budget.AtLeast(0);
        var command = new Command("advise", "What to change first, and what each change cures") { top, budget, prices };
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var list = parsed.GetValue(prices) is { } file
                ? PriceFile.Read(file, await File.ReadAllTextAsync(file, cancellationToken))
                : PriceList.Default;
            var assessment = await source.LoadRunningAsync(parsed, stderr, cancellationToken);
            foreach (var target in assessment.System.JudgedTargets)
            {
                var (advice, plan) = SystemAnalyzer.Advise(
                    assessment,
                    target.Id,
                    list,
                    parsed.GetValue(budget),
                    cancellationToken
                );
                new AdviceReport(stdout, target, list.Unit, source.Next(parsed)).Write(advice, parsed.GetValue(top), plan);
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
