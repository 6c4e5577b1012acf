using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary><c>spof explain</c>: a rule by its id, a finding by its fingerprint, or all that was found about a node or an entry point by its name.</summary>
internal static class ExplainCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var what = new Argument<string>("id")
        {
            Description = "Rule id (SPOF7001), 8 or more characters of a finding's fingerprint, or a name such as orders-db.",
        };
        var command = new Command("explain", "A rule, a finding, or all that was found about a part") { what };
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var id = parsed.GetValue(what)!;
            if (RuleBook.Find(id) is { } page)
            {
                stdout.WriteLine(page.Markdown.TrimEnd());
                return (int)ExitCode.Passed;
            }

            if (id.StartsWith("SPOF", StringComparison.OrdinalIgnoreCase))
            {
                throw new UserError($"there is no rule '{id}'; there are {string.Join(", ", RuleBook.All.Select(p => p.Id))}");
            }

            var assessment = await source.LoadAsync(parsed, stderr, cancellationToken);
            foreach (var finding in FindingSearch.Find(assessment, id, source.Next(parsed)))
            {
                new FindingReport(stdout, assessment, finding).Write();
                stdout.WriteLine();
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
