using System.CommandLine;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof report</c> command, which writes reports from the stored result of a scan.</summary>
internal static class ReportCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var outputs = new OutputOptions();
        var result = new Argument<string>("result") { Description = "The spof.json of a scan." };
        var command = new Command("report", "Write reports from the spof.json of an earlier scan") { result };
        Array.ForEach(outputs.AllOptions, command.Options.Add);
        command.SetAction(parsed =>
        {
            var file = parsed.GetValue(result)!;
            var commands = FollowUpCommands.Default with { ResultFile = file };
            var style = outputs.CreateReportStyle(parsed, TextDetail.Minimal, commands);
            using var reports = new RenderedReports(
                AssessmentSource.ReadResult(file),
                new(CommandLine.Version),
                style,
                outputs.GetOutputTargets(parsed),
                target => outputs.GetScreen(parsed, target, stdout, stderr)
            );
            reports.Write(stdout, stderr);
        });
        return command;
    }
}
