using System.CommandLine;
using Spof.Analysis;
using Spof.Linking;
using Spof.Model.Json;
using Spof.Tool.Fleets;
using Spof.Tool.Output;
using Spof.Tool.Risks;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary><c>spof merge</c>: the fragments of many repositories as one system.</summary>
internal static class MergeCommand
{
    private const string UsualSettings = "org.yml";

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var (scan, outputs, failOn) = (new ScanOptions(), new OutputOptions(), ScanCommand.FailOnOption());
        var inputs = new Argument<string[]>("fragments")
        {
            Arity = ArgumentArity.OneOrMore,
            Description = "Files of fragments, folders with such, or the work folder of a fleet.",
        };
        var config = new Option<string?>("--org")
        {
            HelpName = "file",
            Description = $"Rules for names that none or several provide; default: {UsualSettings} in the current folder.",
        };
        var changed = new Option<string[]>("--changed")
        {
            HelpName = "file",
            Description =
                "A new fragment in place of the old one: answer only for the entry points that it can reach; repeatable.",
        };
        var bundle = new Option<string?>("--bundle")
        {
            HelpName = "file",
            Description = $"Only put the fragments into one file ({FragmentFile.Extension}), for a later merge.",
        };
        var strict = new Option<bool>("--strict")
        {
            Description =
                "A repository or an input that is not wholly read, or a statement that does not apply, ends in exit code 4.",
        };
        var command = new Command("merge", "Join the fragments of many repositories into one system") { inputs };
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
                var (fragments, replacing) = (
                    FragmentSet.Read(parsed.GetValue(inputs)!),
                    FragmentSet.Read(parsed.GetValue(changed) ?? [])
                );
                var heads = fragments.Values.Concat(replacing.Values).Select(f => f.Head).ToArray();
                foreach (var (name, fragment) in replacing)
                {
                    fragments[name] = fragments.ContainsKey(name)
                        ? fragment
                        : throw new UserError(
                            $"--changed: no fragment is called '{name}'; give 'spof fragment' the --name of the one that it replaces, or name a new repository among the fragments too"
                        );
                }

                if (fragments.Count == 0)
                {
                    throw new NothingToAnalyse($"nothing to analyse: no fragment (*{FragmentFile.Extension}) was found");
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
                    limited => Task.FromResult(Answer(limited)),
                    cancellationToken
                );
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
                    Fragment[] opened =
                    [
                        .. fragments.Values.Where(f => needed?.Contains(f.Head.Repository) != false).Select(FragmentSet.Open),
                    ];
                    if (affected is not null && !scan.IsSilent(parsed))
                    {
                        stderr.WriteLine(
                            $"spof: judged are the entry points that the change can reach, of {affected.Count} of {fragments.Count} repositories"
                        );
                    }

                    fragments.Clear();

                    // What is the best change cannot be told from a part of the entry points.
                    var found = SystemAnalyzer.Analyse(
                        FragmentMerge.Merge(opened, settings, affected),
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

        IEnumerable<string> ArgumentsOf(ParseResult parsed) =>
            [
                .. parsed.GetValue(inputs) is { Length: <= 3 } few ? few : ["FRAGMENTS"],
                .. parsed.GetValue(config) is { } file ? new[] { config.Name, file } : [],
                .. (parsed.GetValue(changed) ?? []).SelectMany(file => new[] { changed.Name, file }),
            ];
    }

    /// <summary>Its places go into the result by the name of the file alone, which is the same on every machine.</summary>
    private static OrganizationSettings ReadSettings(string? named) =>
        File.Exists(named ?? UsualSettings)
            ? OrganizationReader.Read(Path.GetFileName(named ?? UsualSettings), File.ReadAllText(named ?? UsualSettings))
        : named is null ? OrganizationSettings.Default
        : throw new UserError($"--org: '{named}' does not exist");
}
