using System.CommandLine;
using Spof.Analysis;
using Spof.Analysis.Recommendations;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof advise</c>, which ranks the fixes with their benefit, cost and remaining risk.</summary>
internal static class AdviseCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var top = new Option<int>("--top") { Description = "The number of changes to list.", DefaultValueFactory = _ => 10 };
        var budget = new Option<double?>("--budget")
        {
            Description = "Also recommend the best set of changes for this budget, in the unit of the prices.",
        };
        var prices = new Option<string?>("--prices")
        {
            Description = "A YAML file with the costs of changes. Default: relative units.",
        };
        top.RequireAtLeast(1);
        budget.RequireAtLeast(0);
        var command = new Command("advise", "Recommend what to fix first") { top, budget, prices };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var priceList = parsed.GetValue(prices) is { } file
                ? PriceFile.Read(file, await File.ReadAllTextAsync(CommandLinePath.Validate(file), cancellationToken))
                : PriceList.Default;
            var assessment = await source.LoadAnalyzableAsync(parsed, stderr, cancellationToken);
            var json = new AdviceJson(priceList.Unit);
            foreach (var target in assessment.System.AnalyzedTargets)
            {
                var (advice, plan) = SystemAnalyzer.RecommendFixes(
                    assessment,
                    target.Id,
                    priceList,
                    parsed.GetValue(budget),
                    cancellationToken
                );
                if (source.Output.IsJson(parsed))
                {
                    json.Add(target, advice.Take(parsed.GetValue(top)), plan);
                }
                else
                {
                    var report = new AdviceReport(
                        stdout,
                        target,
                        priceList.Unit,
                        source.GetFollowUpCommands(parsed),
                        source.Output.GetTerminalStyle(parsed)
                    );
                    report.Write(advice, parsed.GetValue(top), plan);
                }
            }

            if (source.Output.IsJson(parsed))
            {
                json.Write(stdout);
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
