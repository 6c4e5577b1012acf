using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Spof.Analysis;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof scan</c> command, which analyzes a repository, writes the reports and applies the gate.</summary>
internal static class ScanCommand
{
    public static Option<string?> FailOnOption() =>
        new Option<string?>("--fail-on")
        {
            Description = "Exit with code 1 if a finding has this severity or a higher one. Default: error.",
        }.AcceptOnlyFromAmong("error", "warning", "note", "none");

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var outputs = new OutputOptions();
        var options = new ScanOptions(outputs.Format);
        var baselines = new BaselineOptions(options);
        var failOn = FailOnOption();
        var strict = new Option<bool>("--strict")
        {
            Description =
                "Exit with code 4 if an input is not fully read, or if an entry of spof.yml or .spof/risks.yml does not apply.",
        };
        var order = new Option<int?>("--order")
        {
            HelpName = "2-10",
            Description = "List combined failures (cut sets) of up to this many instances and third parties. Default: 2.",
        };
        order.Validators.Add(result =>
        {
            if (
                result.Tokens is [var written]
                && !(
                    int.TryParse(written.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var losses)
                    && losses is >= 2 and <= 10
                )
            )
            {
                result.AddError("--order must be a number from 2 to 10.");
            }
        });
        var command = new Command("scan", "Find single points of failure and write reports");
        foreach (var option in (Option[])[.. outputs.Files, failOn, strict, .. baselines.All, order])
        {
            command.Options.Add(option);
        }

        options.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var watch = Stopwatch.StartNew();
                var place = options.Place(parsed);
                var targets = outputs.Targets(parsed, place.Root);
                var detail = options.Detail(parsed);
                var isSilent = options.IsSilent(parsed);
                var kept = CreateOutputCache();
                if (kept?.Show(stdout, stderr) is { } exitCode)
                {
                    return exitCode;
                }

                using var progress = new ProgressLine(stderr, enabled: !isSilent, everyStep: detail == TextDetail.Diagnostic);
                var scanned = TimeSpan.Zero;
                var isComplete = false;
                var (drawn, gate) = await TimeLimit.RunAsync(parsed.GetValue(options.TimeLimit), AnswerAsync, cancellationToken);
                using var reports = drawn;
                progress.Clear();

                // Incomplete results are not cached: a limit on CPU time or memory may not apply to the next scan.
                if (kept is null || !isComplete)
                {
                    WriteAnswer(stdout, stderr);
                }
                else
                {
                    kept.Write((int)gate.Code, stdout, stderr, WriteAnswer);
                }

                return (int)gate.Code;

                void WriteAnswer(TextWriter toOutput, TextWriter toError)
                {
                    reports.Write(toOutput, toError);
                    if (detail == TextDetail.Diagnostic)
                    {
                        toError.WriteLine(
                            $"time: {scanned.TotalSeconds:0.0} s to scan, {(watch.Elapsed - scanned).TotalSeconds:0.0} s to write {targets.Count} {(targets.Count == 1 ? "output" : "outputs")}"
                        );
                    }

                    if (!isSilent || gate.Code != ExitCode.Passed)
                    {
                        toError.WriteLine($"{(gate.Code == ExitCode.Nothing ? "spof" : "gate")}: {gate.Reason}");
                    }
                }

                async Task<(Reports, GateResult)> AnswerAsync(CancellationToken limited)
                {
                    var request = options.Request(parsed) with
                    {
                        MaxOrder = parsed.GetValue(order) ?? AnalysisOptions.Default.MaxOrder,
                    };
                    var level = parsed.GetValue(failOn) is { } text
                        ? Enum.Parse<FindingLevel>(text, ignoreCase: true)
                        : request.Settings.FailOn ?? FindingLevel.Error;
                    var earlier = await baselines.LoadAsync(parsed, request, limited);
                    var budget = request.CreateBudget();
                    var assessment = await Scan.RunAsync(request, budget, progress, limited);
                    assessment = earlier is null ? assessment : await earlier.CompareAsync(assessment, request, limited);
                    isComplete = !assessment.System.Gaps.Any(gap => gap.IsOverLimit);
                    using var monitored = budget.Monitor("preparing the reports");
                    scanned = watch.Elapsed;
                    var judged = Gate.JudgeAssessment(
                        assessment,
                        level,
                        parsed.GetValue(strict),
                        request.Settings.BudgetGate,
                        Path.GetFileName(request.ProjectFile)
                    );
                    var next = options.Next(parsed, targets.FirstOrDefault(t => t.IsResultFile)?.Path);
                    var style = outputs.Style(parsed, detail, next) with
                    {
                        IsNewOnly = baselines.ShowsNewOnly(parsed, request.Settings),
                        ReadFile = request.ReadFile,
                    };
                    return (
                        new Reports(
                            assessment,
                            new(CommandLine.Version, (int)judged.Code, judged.Reason, level, request.Prefix),
                            style,
                            targets,
                            ScreenOf
                        ),
                        judged
                    );
                }

                // The output is cached only if it all goes to the console and no input can be outside the root.
                bool CanCacheOutput() =>
                    detail != TextDetail.Diagnostic
                    && targets.All(t => t.Path is OutputTarget.Stdout or OutputTarget.Stderr && t.Format != OutputFormat.Opsa)
                    && !parsed.GetValue(options.Exact)
                    && !parsed.GetValue(options.Restore)
                    && parsed.GetValue(options.BinaryLog) is null
                    && parsed.GetValue(options.Config) is null
                    && parsed.GetValue(options.TimeLimit) is null
                    && !baselines.IsNamed(parsed);

                KeptScreen? CreateOutputCache()
                {
                    if (
                        parsed.GetValue(options.NoCache)
                        || CacheLocation.Folder(place.Root) is not { } folder
                        || !CanCacheOutput()
                    )
                    {
                        return null;
                    }

                    string[] keyParts =
                    [
                        .. parsed.Tokens.Select(t => t.Value),
                        $"{options.Today(parsed):O}",
                        .. targets.Select(t => $"{ScreenOf(t)}"),
                    ];
                    return new KeptScreen(folder, place, keyParts, cancellationToken);
                }

                Screen ScreenOf(OutputTarget target) => outputs.ScreenOf(parsed, target, stdout, stderr);
            }
        );
        return command;
    }
}
