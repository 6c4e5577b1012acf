using System.CommandLine;
using System.Diagnostics;
using System.Text;
using System.Threading.Channels;
using Spof.Analysis.Changes;
using Spof.Analysis.Ranking;
using Spof.Code.Caching;
using Spof.Model.Json;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>The <c>spof watch</c> command, which scans after each save and shows what changed.</summary>
internal static class WatchCommand
{
    /// <summary>The delay between a file change and the scan, because editors save a file in several steps.</summary>
    private static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(50);

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var options = new ScanOptions();
        var command = new Command("watch", "Scan after each save and show what changed");
        options.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var isJson = options.Output.IsJson(parsed);
                var screen = options.Output.GetTerminalStyle(parsed);
                var saves = Channel.CreateBounded<bool>(
                    new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
                );
                using var watcher = new RepositoryWatcher(options.ResolvePaths(parsed).Root, (_, _) =>
                    saves.Writer.TryWrite(true)
                );
                var compilations = new CompilationCache();
                var previous = await ScanAsync();
                if (isJson)
                {
                    using var json = new MemoryStream();
                    SpofJson.Write(json, previous, QuestionFinder.FindOpen(previous));
                    await stdout.WriteAsync(Encoding.UTF8.GetString(json.ToArray()));
                }
                else
                {
                    new TextReport(
                        stdout,
                        previous,
                        options.GetTextDetail(parsed),
                        options.CreateFollowUpCommands(parsed, null),
                        screen
                    ).Write();
                }

                await stderr.WriteLineAsync("spof: Watching for changes. Press Ctrl+C to exit.");
                while (await saves.Reader.WaitToReadAsync(cancellationToken))
                {
                    var stopwatch = Stopwatch.StartNew();
                    await Task.Delay(DebounceDelay, cancellationToken);
                    saves.Reader.TryRead(out _);
                    try
                    {
                        var current = await ScanAsync();
                        var compared = BaselineComparison.Compare(current, BaselineBuilder.Build(previous));
                        if (compared.Changes!.Broken is [var broken, ..])
                        {
                            // A partly written file hides findings, which must not be reported as fixed.
                            throw new UserError($"{broken.At}: {broken.Reason}");
                        }

                        previous = current;
                        if (!compared.Changes.HasNothingToReport && isJson)
                        {
                            await stdout.WriteLineAsync(ChangeReport.FormatJson(compared));
                        }
                        else if (!compared.Changes.HasNothingToReport)
                        {
                            await stdout.WriteLineAsync();
                            ChangeReport.WriteText(stdout, compared, screen, options.GetTextDetail(parsed));
                        }

                        var status = compared.Changes.HasNothingToReport ? "no change" : "scanned";
                        await stderr.WriteLineAsync($"spof: {status} ({stopwatch.Elapsed.TotalSeconds:0.0} s)");
                    }
                    catch (Exception problem) when (problem is UserError or SettingsException or IOException)
                    {
                        await stderr.WriteLineAsync("spof: " + SafeText.MakeSafe(problem.Message, 2000));
                    }
                }

                Task<Assessment> ScanAsync() =>
                    TimeoutRunner.RunAsync(
                        parsed.GetValue(options.TimeoutOption),
                        timeoutToken =>
                            ScanPipeline.RunAsync(
                                options.CreateRequest(parsed) with
                                {
                                    Compilations = compilations,
                                },
                                null,
                                timeoutToken
                            ),
                        cancellationToken
                    );
            }
        );
        return command;
    }
}
