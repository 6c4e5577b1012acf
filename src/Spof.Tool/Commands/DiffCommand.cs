using System.CommandLine;
using Spof.Analysis;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary><c>spof diff</c>: what a change does to the system.</summary>
internal static class DiffCommand
{
    public static Command Create(TextWriter stdout)
    {
        var options = new ScanOptions();
        var before = new Argument<string>("base") { Description = "A git ref, the spof.json of a scan, or a baseline." };
        var after = new Argument<string?>("head")
        {
            Description = "A git ref or a spof.json; the files as they are when left out.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var path = new Option<string>("--path")
        {
            Description = "Folder, solution or project to scan.",
            DefaultValueFactory = _ => ".",
        };
        var format = new Option<string>("--format")
        {
            Description = "What stdout carries; md is empty where there is nothing to say.",
            DefaultValueFactory = _ => "text",
        }.AcceptOnlyFromAmong("text", "md", "json");
        var when = OutputOptions.CommentOption();
        var command = new Command("diff", "What a change makes worse, and what better") { before, after, path, format, when };
        options.AddTo(command);
        var terminal = stdout;
        command.SetAnswer(options.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var request = options.Request(parsed, parsed.GetValue(path)!);
            var earlier = options.Earlier(parsed, parsed.GetValue(path)!, cancellationToken);
            var baseline = await earlier.FromFileOrCommitAsync(parsed.GetValue(before)!);
            var now = parsed.GetValue(after) is not { } head
                ? await Scan.RunAsync(request, null, cancellationToken)
                : (await earlier.FromFileOrCommitAsync(head)).Source
                    ?? throw new UserError($"'{head}' holds no system; name a commit that does, or the result of a scan");
            var compared =
                now.System.Inputs.IsEmpty && baseline.Findings.IsEmpty
                    ? throw new NothingToAnalyse("nothing to analyse on either side")
                    : Comparison.Compare(now, baseline);
            switch (parsed.GetValue(format))
            {
                case "json":
                    stdout.WriteLine(ChangeReport.Json(compared));
                    break;
                case "md":
                    new MarkdownReport(compared, new(CommandLine.Version, PathPrefix: request.Prefix)).WriteComment(
                        stdout,
                        parsed.GetValue(when)
                    );
                    break;
                default:
                    ChangeReport.WriteText(stdout, compared, Terminal.Behind(terminal, "auto"), options.Detail(parsed));
                    break;
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
