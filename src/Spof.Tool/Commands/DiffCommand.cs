using System.CommandLine;
using Spof.Analysis.Changes;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof diff</c>, which shows how a change affects the findings.</summary>
internal static class DiffCommand
{
    public static Command Create(TextWriter stdout)
    {
        var before = new Argument<string>("base")
        {
            Description = "The earlier state: a Git ref, the spof.json of a scan, or a baseline.",
        };
        var after = new Argument<string?>("head")
        {
            Description = "The later state: a Git ref or a spof.json. Default: the working tree.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var options = new ScanOptions(new FormatOptions(FormatOptions.Text, FormatOptions.Json, "md"), after);
        var mergeBase = new Option<bool>("--merge-base")
        {
            Description = "Compare with the last commit that <base> shares with the current branch.",
        };
        var when = OutputOptions.CreateCommentWhenOption();
        var command = new Command("diff", "Show what a change makes worse or better") { before, after, mergeBase, when };
        options.AddTo(command);
        command.SetActionWithTimeout(options.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var request = options.CreateRequest(parsed) with { Compilations = new() };
            var baselineLoader = options.CreateBaselineLoader(parsed, request, cancellationToken);
            var version = parsed.GetValue(mergeBase)
                ? await baselineLoader.LoadCommitAsync(parsed.GetValue(before)!, fromMergeBase: true)
                : await baselineLoader.LoadFileOrCommitAsync(parsed.GetValue(before)!);
            request = request with { BaselineTargets = version.Baseline.Targets };
            var head = options.Input.GetNames(parsed) is [var name] ? name : null;
            var current = head is null
                ? await ScanPipeline.RunAsync(request, null, cancellationToken)
                : (await baselineLoader.LoadFileOrCommitAsync(head)).Baseline.Source
                    ?? throw new UserError(
                        $"'{head}' does not contain a system. Use a commit that does, or the result of a scan."
                    );
            if (current.System.Inputs.IsEmpty && version.Baseline is { Findings.IsEmpty: true, Components.IsEmpty: true })
            {
                throw new NothingToAnalyzeException("Nothing to analyze: neither side has a C# project or a manifest.");
            }

            var compared = head is null
                ? await version.CompareAsync(current, request, cancellationToken)
                : BaselineComparison.Compare(current, version.Baseline);
            switch (options.Output.GetFormat(parsed))
            {
                case FormatOptions.Json:
                    stdout.WriteLine(ChangeReport.FormatJson(compared));
                    break;
                case "md":
                    var runContext = new RunContext(CommandLine.Version, PathPrefix: request.FolderPathPrefix);
                    new MarkdownReport(compared, runContext).WriteComment(stdout, parsed.GetValue(when));
                    break;
                default:
                    ChangeReport.WriteText(
                        stdout,
                        compared,
                        options.Output.GetTerminalStyle(parsed),
                        options.GetTextDetail(parsed)
                    );
                    break;
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
