using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof explain</c>, which explains a rule, a finding, or the findings about a node or entry point.</summary>
internal static class ExplainCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var idArgument = new Argument<string>("id")
        {
            Description = "A name such as orders-db, a rule ID such as SPOF7001, or 8 or more characters of a fingerprint.",
        };
        var command = new Command("explain", "Explain a component, a finding or a rule") { idArgument };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var id = parsed.GetValue(idArgument)!;
            if (RuleBook.Find(id) is { } page)
            {
                if (source.Output.IsJson(parsed))
                {
                    RuleJson.WritePage(stdout, page);
                }
                else
                {
                    new RulePageRenderer(stdout, source.Output.GetTerminalStyle(parsed)).Write(page.Markdown);
                }

                return (int)ExitCode.Passed;
            }

            if (id.StartsWith("SPOF", StringComparison.OrdinalIgnoreCase) && id[4..].All(char.IsAsciiDigit))
            {
                throw new UserError($"The rule '{id}' does not exist. Run 'spof rules' to list the rules.");
            }

            var assessment = await source.LoadAsync(parsed, stderr, cancellationToken);
            var explanation = new Explanation(assessment, id, source.GetFollowUpCommands(parsed));
            if (source.Output.IsJson(parsed))
            {
                explanation.WriteJson(stdout);
            }
            else
            {
                explanation.WriteText(stdout, source.Output.GetTerminalStyle(parsed));
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
