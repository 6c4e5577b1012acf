using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Spof.Analysis;
using Spof.Code.Caching;
using Spof.Files;
using Spof.Tool.Baselines;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>
/// The <c>spof scan</c> command, which analyzes a repository, writes the reports and applies the quality gate (the pass or fail
/// decision that sets the exit code).
/// </summary>
internal static class ScanCommand
{
    public static Option<string?> CreateFailOnOption() =>
        new Option<string?>("--fail-on")
        {
            Description = "Exit with code 1 if a finding has this severity or a higher one. Default: error.",
        }.AcceptOnlyFromAmong("error", "warning", "note", "none");

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var outputs = new OutputOptions();
        var options = new ScanOptions(outputs.Format);
        var baselines = new BaselineOptions(options);
        var failOn = CreateFailOnOption();
        var strict = new Option<bool>("--strict")
        {
            Description =
                "Exit with code 4 if an input is not fully read, or if an entry of spof.yml or .spof/risks.yml does not apply. Ignored with --fail-on none.",
        };
        var order = new Option<int?>("--order")
        {
            HelpName = "2-10",
            Description = "List combined failures (cut sets) of up to this many instances and third parties. Default: 2.",
        };
        order.Validators.Add(result =>
        {
            if (result.Tokens is not [var written])
            {
                return;
            }

            var isNumber = int.TryParse(written.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var maxOrder);
            if (!isNumber || maxOrder is < 2 or > 10)
            {
                result.AddError("--order must be a number from 2 to 10.");
            }
        });
        var fixes = new Option<ReportFixScope?>("--fixes")
        {
            HelpName = "scope",
            Description =
                "The edits of 'spof fix' to include: manifests, all, none. Default: manifests for SARIF, HTML and Markdown, else none.",
        }.AcceptOnlyFromAmong("manifests", "all", "none");
        var from = AssessmentSource.CreateFromOption();
        var command = new Command("scan", "Find single points of failure and write reports");
        foreach (var option in (Option[])[.. outputs.FileOutputOptions, failOn, strict, .. baselines.All, order, fixes, from])
        {
            command.Options.Add(option);
        }

        options.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var resultFile = parsed.GetValue(from);
                if (resultFile is not null)
                {
                    AssessmentSource.RejectOptions(
                        parsed,
                        [
                            .. options.InputOptions,
                            .. baselines.All,
                            options.TargetOption,
                            options.LoadFactorOption,
                            options.CurrentDateOption,
                            order,
                            fixes,
                        ]
                    );
                }

                var watch = Stopwatch.StartNew();
                var targets = outputs.GetOutputTargets(parsed, options.ResolvePaths(parsed).Root);
                var detail = options.GetTextDetail(parsed);
                var isSilent = options.IsSilent(parsed);
                using var progress = new ProgressLine(
                    stderr,
                    enabled: !isSilent,
                    everyStep: detail == TextDetail.Diagnostic
                ).Start();
                var scanDuration = TimeSpan.Zero;
                var isOverLimit = false;
                ScanBudget? budget = null;
                var (renderedReports, gate) = await TimeoutRunner.RunAsync(
                    parsed.GetValue(options.TimeoutOption),
                    ScanAndRenderAsync,
                    cancellationToken
                );
                using var reports = renderedReports;
                progress.Clear();
                reports.Write(stdout, stderr);
                if (detail == TextDetail.Diagnostic)
                {
                    PhaseTimeReport.Write(stderr, budget?.GetPhaseTimes() ?? []);
                    var writeDuration = watch.Elapsed - scanDuration;
                    var noun = targets.Count == 1 ? "output" : "outputs";
                    stderr.WriteLine(
                        $"time: {scanDuration.TotalSeconds:0.0} s to scan, {writeDuration.TotalSeconds:0.0} s to write {targets.Count} {noun}"
                    );
                }

                if (isOverLimit && CurrentProcess.DescribeTime() is [_, ..] times)
                {
                    stderr.WriteLine($"spof: The scan reached a limit. {times}");
                }

                if (!isSilent && reports.FilePaths is [_, ..] paths)
                {
                    stderr.WriteLine($"Wrote {SafeText.MakeSafe(Phrases.FormatAll(paths), 2000)}.");
                }

                if (!isSilent || gate.Code != ExitCode.Passed)
                {
                    var prefix = gate.Code == ExitCode.NothingToAnalyze ? "spof" : "gate";
                    var origin = resultFile is null ? "" : ", with the accepted risks and baseline of the earlier scan";
                    stderr.WriteLine($"{prefix}: {gate.Reason}{origin}");
                }

                return (int)gate.Code;

                async Task<(RenderedReports, GateResult)> ScanAndRenderAsync(CancellationToken timeoutToken)
                {
                    var defaultFixScope = targets.Any(t => t.CanShowEdits) ? ReportFixScope.Manifests : ReportFixScope.None;
                    var fixScope = parsed.GetValue(fixes) ?? defaultFixScope;
                    var request = options.CreateRequest(parsed) with
                    {
                        MaxCutSetOrder = parsed.GetValue(order) ?? AnalysisOptions.Default.MaxOrder,
                    };
                    var usesBaseline = baselines.IsUsed(parsed, request);
                    request = request with
                    {
                        Compilations = usesBaseline || fixScope == ReportFixScope.All ? new() : CompilationCache.None,
                    };
                    progress.Show(usesBaseline ? "Reading the base version" : ProgressLine.FirstPhase);
                    var baseline = resultFile is null ? await baselines.LoadAsync(parsed, request, timeoutToken) : null;
                    request = baseline?.PrepareGate(request) ?? request;
                    var failOnSeverity = parsed.GetValue(failOn) is { } text
                        ? Enum.Parse<FindingLevel>(text, ignoreCase: true)
                        : request.Settings.FailOnSeverity ?? FindingLevel.Error;
                    var assessment = resultFile is null
                        ? await ScanAndCompareAsync(request, baseline, fixScope, timeoutToken)
                        : AssessmentSource.ReadResult(resultFile);
                    progress.Show("Preparing the reports");
                    isOverLimit = assessment.System.Gaps.Any(gap => gap.IsOverLimit);
                    using var monitored = budget?.StartMonitoring("preparing the reports");
                    scanDuration = watch.Elapsed;
                    var gateResult = QualityGate.Evaluate(
                        assessment,
                        failOnSeverity,
                        parsed.GetValue(strict),
                        request.Settings.IsAvailabilityGateEnabled,
                        Path.GetFileName(request.ProjectFile)
                    );
                    var followUpCommands = options.CreateFollowUpCommands(
                        parsed,
                        targets.FirstOrDefault(t => t.IsReadableJsonFile)?.Path ?? resultFile
                    );
                    var style = outputs.CreateReportStyle(parsed, detail, followUpCommands) with
                    {
                        IsNewOnly = baselines.ShouldShowNewOnly(parsed),
                        ReadFile = request.ReadFile,
                    };
                    var runContext = new RunContext(
                        CommandLine.Version,
                        (int)gateResult.Code,
                        gateResult.Reason,
                        failOnSeverity,
                        request.FolderPathPrefix
                    )
                    {
                        Commit =
                            resultFile is null && targets.Any(t => t.Format == OutputFormat.Html)
                                ? Git.GetHeadCommit(request.Root)
                                : null,
                    };
                    return (new RenderedReports(assessment, runContext, style, targets, GetScreen), gateResult);
                }

                async Task<Assessment> ScanAndCompareAsync(
                    ScanRequest request,
                    BaselineVersion? baseline,
                    ReportFixScope fixScope,
                    CancellationToken timeoutToken
                )
                {
                    budget = request.CreateBudget();
                    progress.Show(ProgressLine.FirstPhase);
                    var assessment =
                        fixScope == ReportFixScope.None
                            ? await ScanPipeline.RunAsync(request, budget, progress, timeoutToken)
                            : await ReportFixes.ScanAsync(request, budget, progress, fixScope, timeoutToken);
                    return baseline is null ? assessment : await baseline.CompareAsync(assessment, request, timeoutToken);
                }

                TerminalStyle GetScreen(OutputTarget target) => outputs.GetScreen(parsed, target, stdout, stderr);
            }
        );
        return command;
    }
}
