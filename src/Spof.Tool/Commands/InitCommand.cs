using System.CommandLine;
using System.Text.Json.Nodes;
using Spof.Analysis;
using Spof.Analysis.Ranking;
using Spof.Tool.Baselines;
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
        var prove = new Option<bool>("--prove")
        {
            Description = "Also add a CI job that starts the servers and runs 'spof prove'.",
        };
        var agents = new Option<bool>("--agents") { Description = "Also add instructions for coding assistants to AGENTS.md." };
        var force = new Option<bool>("--force") { Description = "Overwrite spof.yml, the baseline and the pipeline." };
        var command = new Command("init", "Ask up to five questions, and set up spof.yml, a baseline and CI")
        {
            ci,
            prove,
            agents,
            force,
        };
        options.AddTo(command);
        command.SetActionWithTimeout(options.TimeoutOption, stdout, async (parsed, report, cancellationToken) =>
        {
            using var repositoryLock = await options.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = options.CreateRequest(parsed);
            var settings = SettingsFile.Locate(parsed.GetValue(options.ConfigOption), request.Folder, request.Root)
                ?? Path.Join(request.Folder, "spof.yml");
            if (ScanScope.IsForLargerFolder(settings, request.Folder, request.Root) && parsed.GetValue(force))
            {
                throw new UserError(
                    $"Nothing was written, because '{settings}' also applies to other folders. Run the command there, or create a spof.yml in the scanned folder."
                );
            }

            var draft = new SettingsDraft(request, settings, parsed.GetValue(force));
            using var progress = new ProgressLine(stderr, enabled: !options.IsSilent(parsed)).Start();
            var assessment = await draft.ScanAsync(progress, cancellationToken);
            progress.Clear();
            var gate = QualityGate.Evaluate(assessment, FindingLevel.Error, strict: false);
            if (gate.Code == ExitCode.NothingToAnalyze)
            {
                throw new NothingToAnalyzeException(gate.Reason + " No file was written.");
            }

            var style = options.Output.GetTerminalStyle(parsed);
            if (!options.Output.IsJson(parsed) && QuestionPrompt.TryCreate(stdout, style) is { } prompt)
            {
                await stdout.WriteLineAsync(
                    draft.ReplacesFile ? "Ctrl+C keeps your current spof.yml.\n" : "Each answer is saved at once. Ctrl+C stops.\n"
                );
                var questionnaire = new Questionnaire(
                    question => prompt.AskAsync(question, cancellationToken),
                    answer => draft.AddAsync(answer, cancellationToken),
                    stdout,
                    style
                );
                assessment = await questionnaire.RunAsync(assessment);
            }

            var hasConfiguredBaseline = draft.Settings.BaselinePath is not null;
            var answeredRequest = request with { Settings = draft.Settings };
            var files = new PendingFiles(request.Root);
            var setup = new RepositorySetup(
                answeredRequest,
                options.CreateScope(parsed, answeredRequest),
                files,
                parsed.GetValue(force)
            );
            var settingsStep = draft.Save(files);
            var baselineStep = await setup.WriteBaselineAsync(settings, assessment, hasConfiguredBaseline, cancellationToken);
            var manifestStep = setup.AddToolManifest();
            SetupStep[] proofSteps = parsed.GetValue(prove)
                ? [await setup.WriteProofJobAsync(parsed.GetValue(ci), cancellationToken)]
                : [];
            SetupStep[] steps =
            [
                settingsStep,
                baselineStep,
                manifestStep,
                setup.WritePipeline(parsed.GetValue(ci)),
                .. proofSteps,
                setup.AddAgentInstructions(parsed.GetValue(agents), isLocalTool: manifestStep.Action != SetupAction.Skipped),
            ];
            files.Write();
            var warning = await FindWarningAsync(assessment, answeredRequest, cancellationToken);
            if (options.Output.IsJson(parsed))
            {
                WriteJson(report, steps, warning);
            }
            else
            {
                WriteText(
                    report,
                    steps,
                    warning,
                    hasOpenQuestions: !QuestionFinder.FindAll(assessment).IsEmpty,
                    options.CreateFollowUpCommands(parsed, null)
                );
            }

            return (int)ExitCode.Passed;
        });
        return command;
    }

    /// <summary>
    /// Describes the settings that do not apply, and an existing baseline with which the gate fails; null if all is well.
    /// </summary>
    private static async Task<string?> FindWarningAsync(
        Assessment assessment,
        ScanRequest request,
        CancellationToken cancellationToken
    )
    {
        var lines = assessment.System.Remarks.Select(remark => SafeText.MakeSafe($"{remark.At}: {remark.Text}", 500)).ToList();
        if (request.Settings.BaselinePath is not null && File.Exists(request.BaselineFile))
        {
            var baseline = new BaselineVersion(BaselineLoader.LoadFile(request.BaselineFile));
            var compared = await baseline.CompareAsync(assessment, request, cancellationToken);
            if (QualityGate.Evaluate(compared, FindingLevel.Error, strict: false) is { Outcome: not GateOutcome.Passed } gate)
            {
                lines.Add($"The gate does not pass ({gate.Reason}). To start from today's result, run: spof baseline create");
            }
        }

        return lines.Count > 0 ? string.Join('\n', lines) : null;
    }

    private static void WriteText(
        TextWriter stdout,
        SetupStep[] steps,
        string? warning,
        bool hasOpenQuestions,
        FollowUpCommands commands
    )
    {
        var width = steps.Max(step => step.Name.Length);
        foreach (var step in steps)
        {
            stdout.WriteLine($"{step.ActionName, -7}  {step.Name.PadRight(width)}  {step.Reason}");
        }

        if (hasOpenQuestions)
        {
            stdout.WriteLine($"Questions are still open. Run 'spof init' in a terminal, or: {commands.FormatDoctorCommand()}");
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
