using System.CommandLine;
using Spof.Analysis.Changes;
using Spof.Model.Json;
using Spof.Tool.Baselines;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof baseline</c>, which records the current findings so that only new ones fail the gate.</summary>
internal static class BaselineCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr) =>
        new("baseline", "Record the current findings, so only new ones fail the gate")
        {
            DefineCreateCommand(stdout, stderr),
            DefinePruneCommand(stdout, stderr),
        };

    private static Command DefineCreateCommand(TextWriter stdout, TextWriter stderr)
    {
        var createSource = new AssessmentSource();
        var create = new Command(
            "create",
            $"Write the current findings to {BaselineLoader.DefaultBaselineFile}, or to the file that spof.yml names"
        );
        createSource.AddTo(create);
        create.SetActionWithTimeout(createSource.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = await createSource.Scan.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = createSource.CreateScanRequest(parsed);
            var assessment = await createSource.LoadAsync(parsed, stderr, cancellationToken);
            var baseline = createSource.IsStored(parsed)
                ? BaselineBuilder.Build(assessment)
                : await new BaselineRecorder(assessment, request, cancellationToken).CreateAsync();
            var scope = createSource.CreateScope(parsed, request);
            await BaselineReplacement.VerifyAsync(request.BaselineFile, baseline, request, scope, cancellationToken);
            Write(request.BaselineFile, baseline);
            var file = RepositoryFile.GetDisplayPath(request.BaselineFile);
            if (createSource.Output.IsJson(parsed))
            {
                JsonReports.Write(stdout, new() { ["file"] = file, ["findings"] = baseline.Findings.Length });
                return (int)ExitCode.Passed;
            }

            stdout.WriteLine($"{file}: {baseline.Findings.Length} recorded. Commit this file.");
            stdout.Write(
                request.Settings.BaselinePath is null
                    ? $"To use it, pass it to --since or add 'gate: {{ baseline: {BaselineLoader.DefaultBaselineFile} }}' to spof.yml.{stdout.NewLine}"
                    : ""
            );
            return (int)ExitCode.Passed;
        });
        return create;
    }

    private static Command DefinePruneCommand(TextWriter stdout, TextWriter stderr)
    {
        var pruneSource = new AssessmentSource();
        var prune = new Command("prune", "Remove resolved findings from the baseline, so they fail the gate if they return");
        pruneSource.AddTo(prune);
        prune.SetActionWithTimeout(pruneSource.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            using var repositoryLock = await pruneSource.Scan.LockRepositoryAsync(parsed, stderr, cancellationToken);
            var request = pruneSource.CreateScanRequest(parsed);
            var file = request.BaselineFile;
            var baseline = BaselineLoader.LoadFile(file);
            var assessment = await pruneSource.LoadCompleteAsync(parsed, request, file, stderr, cancellationToken);
            var pruned = await new BaselineRecorder(assessment, request, cancellationToken).PruneAsync(baseline);
            Write(file, pruned);
            var displayPath = RepositoryFile.GetDisplayPath(file);
            var remainingCount = pruned.Findings.Length;
            var removedCount = baseline.Findings.Length - remainingCount;
            if (pruneSource.Output.IsJson(parsed))
            {
                JsonReports.Write(
                    stdout,
                    new()
                    {
                        ["file"] = displayPath,
                        ["findings"] = remainingCount,
                        ["removed"] = removedCount,
                    }
                );
            }
            else
            {
                stdout.WriteLine($"{displayPath}: {removedCount} removed, {remainingCount} left.");
            }

            return (int)ExitCode.Passed;
        });
        return prune;
    }

    private static void Write(string file, Baseline baseline) =>
        OutputFile.Write(file, stream => BaselineJson.Write(stream, baseline));
}
