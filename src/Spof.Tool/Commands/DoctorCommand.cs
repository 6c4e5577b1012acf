using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof doctor</c>, which lists the inputs that a scan could not read or resolve, with fixes.</summary>
internal static class DoctorCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource();
        var command = new Command("doctor", "Show what the scan could not read or resolve, and how to fix it");
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var assessment = await source.LoadAsync(parsed, stderr, cancellationToken);
            var checks = SystemChecks.CheckSystem(assessment.System, source.Next(parsed));
            if (source.Output.IsJson(parsed))
            {
                stdout.WriteLine(DoctorJson.Text(checks));
            }
            else
            {
                DoctorReport.Write(
                    stdout,
                    checks,
                    source.Scan.Detail(parsed) >= TextDetail.Detailed,
                    source.Output.GetScreen(parsed)
                );
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }
}
