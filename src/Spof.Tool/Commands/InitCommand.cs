using System.CommandLine;
using System.Text.Json.Nodes;
using Spof.Analysis;
using Spof.Tool.Output;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof init</c>, which sets up a quality gate that passes now and fails on new or worse findings.</summary>
internal static class InitCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var options = new ScanOptions();
        var ci = new Option<string?>("--ci")
        {
            HelpName = "kind",
            Description = "The CI system: github, azure, gitlab, none. Default: the one that the repository uses.",
        }.AcceptOnlyFromAmong("github", "azure", "gitlab", "none");
        var agents = new Option<bool>("--agents") { Description = "Also add instructions for coding assistants to AGENTS.md." };
        var force = new Option<bool>("--force") { Description = "Overwrite spof.yml, the baseline and the pipeline." };
        var command = new Command("init", "Create spof.yml, a baseline, the tool manifest and a CI pipeline")
        {
            ci,
            agents,
            force,
        };
        options.AddTo(command);
        command.SetActionWithTimeout(options.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = await RepositoryFile.LockAsync(
                options.ResolvePaths(parsed).Root,
                stderr,
                cancellationToken
            );
            var request = options.CreateRequest(parsed);
            var settings = SettingsFile.Locate(parsed.GetValue(options.ConfigOption), request.Folder, request.Root)
                ?? Path.Join(request.Folder, "spof.yml");
            var keepsExistingSettings = File.Exists(settings) && !parsed.GetValue(force);
            using var progress = new ProgressLine(stderr, enabled: !options.IsSilent(parsed));
            var assessment = await ScanPipeline.RunAsync(
                keepsExistingSettings ? request : request with { Settings = SpofSettings.Default },
                progress,
                cancellationToken
            );
            progress.Clear();
            var gate = QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false);
            if (gate.Code == ExitCode.NothingToAnalyze)
            {
                throw new NothingToAnalyzeException(gate.Reason + " No file was written.");
            }

            var setup = new RepositorySetup(request, parsed.GetValue(force));
            SetupStep[] steps =
            [
                setup.WriteSettings(settings, assessment),
                setup.WriteBaseline(
                    settings,
                    assessment,
                    hasConfiguredBaseline: keepsExistingSettings && request.Settings.BaselinePath is not null
                ),
                setup.AddToolManifest(),
                setup.WritePipeline(parsed.GetValue(ci)),
                setup.AddAgentInstructions(parsed.GetValue(agents)),
            ];
            var warning =
                gate.Code == ExitCode.Incomplete
                    ? $"The gate does not pass yet ({gate.Reason}). Run: {options.CreateFollowUpCommands(parsed, null).FormatDoctorCommand()}"
                    : null;
            if (options.Output.IsJson(parsed))
            {
                WriteJson(stdout, steps, warning);
            }
            else
            {
                WriteText(stdout, steps, warning);
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }

    private static void WriteText(TextWriter stdout, SetupStep[] steps, string? warning)
    {
        var width = steps.Max(step => step.Name.Length);
        foreach (var step in steps)
        {
            stdout.WriteLine($"{step.ActionName, -7}  {step.Name.PadRight(width)}  {step.Reason}");
        }

        if (warning is not null)
        {
            stdout.WriteLine(warning);
        }
    }

    private static void WriteJson(TextWriter stdout, SetupStep[] steps, string? warning)
    {
        var rows = steps.ToJsonArray(step => new JsonObject
        {
            ["name"] = step.Name,
            ["action"] = step.ActionName,
            ["reason"] = step.Reason,
        });
        JsonReports.Write(stdout, new() { ["steps"] = rows, ["warning"] = warning });
    }
}
