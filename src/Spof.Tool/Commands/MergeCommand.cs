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
    private const string UsualSettings = "org.yml";

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var (scan, outputs, failOn) = (new ScanOptions(), new OutputOptions(), ScanCommand.FailOnOption());
        var inputs = new Argument<string[]>("fragments")
        {
            Arity = ArgumentArity.OneOrMore,
            Description = "Fragment files, folders that contain them, or the work folder of 'spof fleet scan'.",
        };
        var config = new Option<string?>("--org")
        {
            HelpName = "file",
            Description =
                $"Rules for names that no repository or several repositories provide. Default: {UsualSettings} in the current folder.",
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
                .. outputs.All,
                config,
                changed,
                bundle,
                failOn,
                strict,
                scan.Now,
                scan.TimeLimit,
                scan.LimitFactor,
                scan.Verbosity,
                scan.Quiet,
                scan.NoLogo,
            ],
            command.Options.Add
        );
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var targets = outputs.Targets(parsed);
                var budget = new ScanBudget(LimitFactorOption.GetFactor(parsed, scan.LimitFactor), CurrentProcess.Monitored);
                using var monitored = budget.Monitor("merging fragments");
                var (fragments, replacing) = (
                    FragmentSet.Read(parsed.GetValue(inputs)!, budget),
                    FragmentSet.Read(parsed.GetValue(changed) ?? [], budget)
                );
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
                    throw new NothingToAnalyse($"Nothing to analyze: no fragment (*{FragmentFile.Extension}) was found.");
                }

                if (parsed.GetValue(bundle) is { } file)
                {
                    OutputFile.Write(file, stream => FragmentFile.Write(stream, fragments.Values));
                    return (int)ExitCode.Passed;
                }

                var (settings, risks) = (
                    ReadSettings(parsed.GetValue(config)),
                    RisksFile.LoadOfMerge(parsed.GetValue(config), scan.Today(parsed))
                );
                var (drawn, gate) = await TimeLimit.RunAsync(
                    parsed.GetValue(scan.TimeLimit),
                    limited => LargeStack.Start(() => Answer(limited)),
                    cancellationToken
                );
                monitored.Dispose();
                using var reports = drawn;
                reports.Write(stdout, stderr);
                if (!scan.IsSilent(parsed) || gate.Code != ExitCode.Passed)
                {
                    await stderr.WriteLineAsync($"{(gate.Code == ExitCode.Nothing ? "spof" : "gate")}: {gate.Reason}");
                }

                return (int)gate.Code;

                (Reports, GateResult) Answer(CancellationToken limited)
                {
                    var (affected, needed) =
                        replacing.Count == 0 ? default : FragmentMerge.Around(heads, replacing.Keys, settings);
                    // An unread repository does not list the names that it provides, so it is always included.
                    Fragment[] opened =
                    [
                        .. fragments
                            .Values.Where(f => f.Head.Error is not null || needed?.Contains(f.Head.Repository) != false)
                            .Select(FragmentSet.Open),
                    ];
                    if (affected is not null && !scan.IsSilent(parsed))
                    {
                        stderr.WriteLine(
                            $"spof: Analyzing the entry points that the change can affect, in {affected.Count} of {fragments.Count} repositories."
                        );
                    }

                    fragments.Clear();

                    // Fixes cannot be ranked from only some of the entry points.
                    var found = SystemAnalyzer.Analyse(
                        InternalErrors.RunPhase("merging fragments", () => FragmentMerge.Merge(opened, settings, affected)),
                        new() { Advice = affected is null },
                        limited
                    );
                    var assessment = SystemAnalyzer.JudgeByRepositories(
                        found,
                        opened,
                        risks with
                        {
                            IsAskedInPart = affected is not null,
                        },
                        scan.Today(parsed)
                    );
                    var level = parsed.GetValue(failOn) is { } text
                        ? Enum.Parse<FindingLevel>(text, ignoreCase: true)
                        : FindingLevel.Error;
                    var judged = Gate.JudgeAssessment(assessment, level, parsed.GetValue(strict));
                    var next = NextCommands.Default with
                    {
                        ResultFile = targets.FirstOrDefault(t => t.IsResultFile)?.Path,
                        Merge = [.. ArgumentsOf(parsed)],
                    };
                    return (
                        new(
                            assessment,
                            new(CommandLine.Version, (int)judged.Code, judged.Reason, level),
                            outputs.Style(parsed, scan.Detail(parsed), next),
                            targets,
                            t => outputs.ScreenOf(parsed, t, stdout, stderr)
                        ),
                        judged
                    );
                }
            }
        );
        return command;

        IEnumerable<string> ArgumentsOf(ParseResult parsed)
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
        var path = explicitPath ?? UsualSettings;
        if (File.Exists(path))
        {
            return OrganizationReader.Read(Path.GetFileName(path), File.ReadAllText(NamedPath.Check(path)));
        }

        return explicitPath is null
            ? OrganizationSettings.Default
            : throw new UserError($"--org: '{explicitPath}' does not exist.");
    }
}
