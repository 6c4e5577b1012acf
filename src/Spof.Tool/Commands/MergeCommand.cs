using System.CommandLine;
using Spof.Analysis;
using Spof.Files;
using Spof.Linking;
using Spof.Model.Json;
using Spof.Tool.Fleets;
using Spof.Tool.Output;
using Spof.Tool.Risks;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof merge</c>, which analyzes the fragments of many repositories as one system.</summary>
internal static class MergeCommand
{
    private const string DefaultSettingsFile = "org.yml";

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var (scan, outputs, failOn) = (new ScanOptions(), new OutputOptions(), ScanCommand.CreateFailOnOption());
        var inputs = new Argument<string[]>("fragments")
        {
            Arity = ArgumentArity.OneOrMore,
            Description = "Fragment files, folders that contain them, or the work folder of 'spof fleet scan'.",
        };
        var config = new Option<string?>("--org")
        {
            HelpName = "file",
            Description =
                $"Rules for names that no repository or several repositories provide. Default: {DefaultSettingsFile} in the current folder.",
        };
        var changed = new Option<string[]>("--changed")
        {
            HelpName = "file",
            Description =
                "Replace a repository's fragment with this one, and analyze only the entry points that it can affect. Repeatable.",
        };
        var bundle = new Option<string?>("--bundle")
        {
            HelpName = "file",
            Description = $"Only bundle the fragments into one {FragmentFile.Extension} file for a later merge.",
        };
        var strict = new Option<bool>("--strict")
        {
            Description = "Exit with code 4 if a repository or an input is not fully read, or if a setting does not apply.",
        };
        var command = new Command("merge", "Analyze the fragments of many repositories as one system") { inputs };
        Array.ForEach(
            [
                .. outputs.AllOptions,
                config,
                changed,
                bundle,
                failOn,
                strict,
                scan.CurrentDateOption,
                scan.TimeoutOption,
                scan.ResourceLimitFactorOption,
                scan.VerbosityOption,
                scan.QuietOption,
                scan.NoLogoOption,
            ],
            command.Options.Add
        );
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var targets = outputs.GetOutputTargets(parsed);
                var budget = new ScanBudget(
                    LimitFactorOption.GetFactor(parsed, scan.ResourceLimitFactorOption),
                    CurrentProcess.MonitoredInstance
                );
                using var monitored = budget.StartMonitoring("merging fragments");
                var fragments = FragmentLoader.Read(parsed.GetValue(inputs)!, budget);
                var replacing = FragmentLoader.Read(parsed.GetValue(changed) ?? [], budget);
                var heads = fragments.Values.Concat(replacing.Values).Select(f => f.Head).ToArray();
                foreach (var (name, fragment) in replacing)
                {
                    fragments[name] = fragments.ContainsKey(name)
                        ? fragment
                        : throw new UserError(
                            $"--changed: No fragment is named '{name}'. Run 'spof fragment' with the --name of the fragment to replace, or also pass a new repository as an argument."
                        );
                }

                if (fragments.Count == 0)
                {
                    throw new NothingToAnalyzeException(
                        $"Nothing to analyze: no fragment (*{FragmentFile.Extension}) was found."
                    );
                }

                if (parsed.GetValue(bundle) is { } file)
                {
                    OutputFile.Write(file, stream => FragmentFile.Write(stream, fragments.Values));
                    return (int)ExitCode.Passed;
                }

                var settings = ReadSettings(parsed.GetValue(config));
                var risks = RisksFile.LoadForMergedSystem(parsed.GetValue(config), scan.GetScanDate(parsed));
                var (renderedReports, gate) = await TimeoutRunner.RunAsync(
                    parsed.GetValue(scan.TimeoutOption),
                    timeoutToken => LargeStackThread.Start(() => MergeAndAnalyze(timeoutToken)),
                    cancellationToken
                );
                monitored.Dispose();
                using var reports = renderedReports;
                reports.Write(stdout, stderr);
                if (!scan.IsSilent(parsed) || gate.Code != ExitCode.Passed)
                {
                    var label = gate.Code == ExitCode.NothingToAnalyze ? "spof" : "gate";
                    await stderr.WriteLineAsync($"{label}: {gate.Reason}");
                }

                return (int)gate.Code;

                (RenderedReports, GateResult) MergeAndAnalyze(CancellationToken timeoutToken)
                {
                    var (affected, needed) =
                        replacing.Count == 0 ? default : FragmentMerge.FindAffectedRepositories(heads, replacing.Keys, settings);
                    // A repository that could not be read is always included, because it is unknown what it provides.
                    RepositoryFragment[] includedFragments =
                    [
                        .. fragments
                            .Values.Where(f => f.Head.Error is not null || needed?.Contains(f.Head.Repository) != false)
                            .Select(FragmentLoader.Deserialize),
                    ];
                    if (affected is not null && !scan.IsSilent(parsed))
                    {
                        stderr.WriteLine(
                            $"spof: Analyzing the entry points that the change can affect, in {affected.Count} of {fragments.Count} repositories."
                        );
                    }

                    fragments.Clear();

                    // Fixes cannot be ranked from only some of the entry points.
                    var analysis = SystemAnalyzer.Analyze(
                        InternalErrors.RunPhase("merging fragments", () =>
                            FragmentMerge.Merge(includedFragments, settings, affected)
                        ),
                        new() { ShouldRecommendFixes = affected is null },
                        timeoutToken
                    );
                    var assessment = SystemAnalyzer.ApplyRepositorySettings(
                        analysis,
                        includedFragments,
                        risks with
                        {
                            IsPartialAnalysis = affected is not null,
                        },
                        scan.GetScanDate(parsed)
                    );
                    var failOnSeverity = parsed.GetValue(failOn) is { } text
                        ? Enum.Parse<FindingLevel>(text, ignoreCase: true)
                        : FindingLevel.Error;
                    var gateResult = QualityGate.Evaluate(assessment, failOnSeverity, parsed.GetValue(strict));
                    var followUpCommands = FollowUpCommands.Default with
                    {
                        ResultFile = targets.FirstOrDefault(t => t.IsReadableJsonFile)?.Path,
                        MergeArguments = [.. GetMergeArguments(parsed)],
                    };
                    var runContext = new RunContext(CommandLine.Version, (int)gateResult.Code, gateResult.Reason, failOnSeverity);
                    var style = outputs.CreateReportStyle(parsed, scan.GetTextDetail(parsed), followUpCommands);
                    var rendered = new RenderedReports(assessment, runContext, style, targets, t =>
                        outputs.GetScreen(parsed, t, stdout, stderr)
                    );
                    return (rendered, gateResult);
                }
            }
        );
        return command;

        IEnumerable<string> GetMergeArguments(ParseResult parsed)
        {
            string[] fragmentArguments = parsed.GetValue(inputs) is { Length: <= 3 } few ? few : ["FRAGMENTS"];
            string[] configArguments = parsed.GetValue(config) is { } configFile ? [config.Name, configFile] : [];
            var changedArguments = (parsed.GetValue(changed) ?? []).SelectMany(file => new[] { changed.Name, file });
            return [.. fragmentArguments, .. configArguments, .. changedArguments];
        }
    }

    /// <summary>
    /// Reads the organization settings. Their locations use only the file name, to be the same on every machine.
    /// </summary>
    private static OrganizationSettings ReadSettings(string? explicitPath)
    {
        var folder = Directory.GetCurrentDirectory();
        var path = explicitPath ?? SettingsFile.FindInFolderOrParents([DefaultSettingsFile], folder, root: folder);
        if (File.Exists(path))
        {
            return OrganizationReader.Read(Path.GetFileName(path), File.ReadAllText(CommandLinePath.Validate(path)));
        }

        return explicitPath is null
            ? OrganizationSettings.Default
            : throw new UserError($"--org: '{explicitPath}' does not exist.");
    }
}
