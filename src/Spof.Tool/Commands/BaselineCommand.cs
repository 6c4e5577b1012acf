using System.CommandLine;
using Spof.Analysis.Changes;
using Spof.Model.Json;
using Spof.Tool.Baselines;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof baseline</c>, which records the current findings so that only new ones fail the gate.</summary>
internal static class BaselineCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var (created, pruned) = (new AssessmentSource(), new AssessmentSource());
        var create = new Command(
            "create",
            $"Write the current findings to {EarlierState.UsualFile}, or to the file that spof.yml names"
        );
        created.AddTo(create);
        create.SetAnswer(created.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var held = await RepositoryFile.LockAsync(created.Scan.Place(parsed).Root, stderr, cancellationToken);
            var request = created.Request(parsed);
            var baseline = BaselineBuilder.Build(await created.LoadAsync(parsed, stderr, cancellationToken));
            Write(request.BaselineFile, baseline);
            var file = RepositoryFile.Shown(request.BaselineFile);
            if (created.Output.IsJson(parsed))
            {
                JsonReports.Write(stdout, new() { ["file"] = file, ["findings"] = baseline.Findings.Length });
                return (int)ExitCode.Passed;
            }

            stdout.WriteLine($"{file}: {baseline.Findings.Length} recorded. Commit this file.");
            stdout.Write(
                request.Settings.Baseline is null
                    ? $"To use it, pass --new-only or add 'gate: {{ baseline: {EarlierState.UsualFile} }}' to spof.yml.{stdout.NewLine}"
                    : ""
            );
            return (int)ExitCode.Passed;
        });

        var prune = new Command("prune", "Remove resolved findings from the baseline, so they fail the gate if they return");
        pruned.AddTo(prune);
        prune.SetAnswer(pruned.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var held = await RepositoryFile.LockAsync(pruned.Scan.Place(parsed).Root, stderr, cancellationToken);
            var file = pruned.Request(parsed).BaselineFile;
            var baseline = EarlierState.FromFile(file);
            var changes = Comparison.Compare(await pruned.LoadWholeAsync(parsed, stderr, cancellationToken), baseline).Changes!;
            KnownFinding[] gone = [.. changes.Findings.Where(c => c.Kind == ChangeKind.Gone).Select(c => c.Before!)];
            Write(file, baseline with { Findings = [.. baseline.Findings.Except(gone)] });
            var (shown, left) = (RepositoryFile.Shown(file), baseline.Findings.Length - gone.Length);
            if (pruned.Output.IsJson(parsed))
            {
                JsonReports.Write(
                    stdout,
                    new()
                    {
                        ["file"] = shown,
                        ["findings"] = left,
                        ["removed"] = gone.Length,
                    }
                );
            }
            else
            {
                stdout.WriteLine($"{shown}: {gone.Length} removed, {left} left.");
            }

            return (int)ExitCode.Passed;
        });
        return new("baseline", "Record the current findings, so only new ones fail the gate") { create, prune };
    }

    public static void Write(string file, Baseline baseline) =>
        OutputFile.Write(file, stream => BaselineJson.Write(stream, baseline));
}
