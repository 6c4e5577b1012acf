using System.CommandLine;
using Spof.Analysis.Ranking;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof doctor</c>, which lists the inputs that a scan could not read or resolve, with fixes.</summary>
internal static class DoctorCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var command = new Command("doctor", "Show what the scan could not read or resolve, and how to fix it");
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var assessment = await source.LoadAsync(parsed, stderr, cancellationToken);
            var checks = DoctorChecks.CheckSystem(assessment, source.GetFollowUpCommands(parsed));
            var questions = QuestionFinder.FindAll(assessment);
            if (source.Output.IsJson(parsed))
            {
                stdout.WriteLine(DoctorJson.Serialize(checks, questions));
            }
            else
            {
                var showAll = source.Scan.GetTextDetail(parsed) >= TextDetail.Detailed;
                var screen = source.Output.GetTerminalStyle(parsed);
                DoctorReport.Write(stdout, checks, showAll, screen);
                DoctorReport.WriteQuestions(stdout, questions, showAll, screen);
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
