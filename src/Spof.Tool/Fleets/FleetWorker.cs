using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Spof.Files;
using Spof.Model.Json;

namespace Spof.Tool.Fleets;

/// <summary>The result of scanning one repository of a fleet.</summary>
internal enum RepositoryScanOutcome
{
    Scanned,

    /// <summary>The scan was skipped because the existing fragment was built from the same files, options and tool.</summary>
    Unchanged,

    /// <summary>The repository could not be read. Its fragment records the error.</summary>
    Failed,

    /// <summary>The result could not be written, so the repository must be scanned again.</summary>
    Lost,
}

/// <summary>Scans repositories in child processes, so that one that exhausts time or memory affects no other.</summary>
/// <param name="workFolder">The folder that receives the results.</param>
/// <param name="options">The options of <c>spof fragment</c> that affect the result.</param>
/// <param name="timeoutSeconds">The timeout of each step for one repository, in seconds.</param>
/// <param name="shouldResume">True to skip repositories whose result is up to date.</param>
internal sealed class FleetWorker(FleetWorkFolder workFolder, string[] options, int timeoutSeconds, bool shouldResume)
    : IDisposable
{
    /// <summary>The free space, in bytes, below which a disk is considered full.</summary>
    private const int MinFreeDiskBytes = 1024 * 1024;

    private readonly ConcurrentQueue<CommandProcess> _idleProcesses = new();

    /// <summary>Scans one repository and stores its fragment, log and status.</summary>
    /// <returns>The outcome, and either the elapsed time or the error message.</returns>
    public async Task<(RepositoryScanOutcome Outcome, string Detail)> RunAsync(
        ListedRepository repository,
        CancellationToken cancellationToken
    )
    {
        var stopwatch = Stopwatch.StartNew();
        var log = new StringWriter { NewLine = "\n" };
        try
        {
            string? key = null;
            string? error = null;
            using var fragment = new MemoryStream();
            try
            {
                key = await ComputeCacheKeyAsync(repository, log, cancellationToken);
                if (shouldResume && workFolder.ReadStatus(repository.Name)?.Key == key)
                {
                    return (RepositoryScanOutcome.Unchanged, "");
                }

                workFolder.DeleteResult(repository.Name);
                fragment.Write(await ScanAsync(repository, log, cancellationToken));
            }
            catch (UserError problem)
            {
                key = null;
                error = problem.Message;
                workFolder.DeleteResult(repository.Name);
                var failure = RepositoryFragment.CreateFailed(repository.Name, CommandLine.Version, error);
                FragmentFile.Write(fragment, [FragmentFile.Serialize(failure)]);
            }

            var status = new ScanStatus(key, Math.Round(stopwatch.Elapsed.TotalSeconds, 2), error);
            workFolder.SaveResult(repository.Name, fragment.ToArray(), log.ToString(), status);
            if (error is not null)
            {
                return (RepositoryScanOutcome.Failed, error);
            }

            var duration = string.Create(CultureInfo.InvariantCulture, $"{stopwatch.Elapsed.TotalSeconds:0.0} s");
            return (RepositoryScanOutcome.Scanned, duration);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return (RepositoryScanOutcome.Lost, problem.Message);
        }
    }

    public void Dispose()
    {
        while (_idleProcesses.TryDequeue(out var process))
        {
            process.Dispose();
        }
    }

    /// <summary>
    /// Computes the cache key of a repository. A remote repository is identified by its commit, which is queried without a clone.
    /// A folder is identified by all its files, because they may not be committed.
    /// </summary>
    private async Task<string> ComputeCacheKeyAsync(
        ListedRepository repository,
        TextWriter log,
        CancellationToken cancellationToken
    )
    {
        if (repository.IsRemote)
        {
            var head = await RunProcessAsync(
                ["git", "ls-remote", "--", repository.Source, "HEAD"],
                "Git could not reach the repository",
                log,
                cancellationToken
            );
            return RepositoryContent.ComputeCacheKey(options, [head]);
        }

        return IsReadableNonEmptyFolder(repository.Source)
            ? new RepositoryContent(repository.Source, cancellationToken).ComputeCacheKey(options)
            : throw new UserError("the source is not a readable folder");
    }

    private static bool IsReadableNonEmptyFolder(string folder)
    {
        try
        {
            return Directory.EnumerateFileSystemEntries(folder).Any();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private async Task<byte[]> ScanAsync(ListedRepository repository, TextWriter log, CancellationToken cancellationToken)
    {
        using var temporary = new ScratchFolder("spof-fleet-");
        try
        {
            // The clone is named after the repository, because Compose derives project names from folder names.
            var folder = repository.IsRemote ? Path.Join(temporary.Path, "clone", repository.Name) : repository.Source;
            if (repository.IsRemote)
            {
                await RunProcessAsync(
                    ["git", "clone", "--quiet", "--depth=1", "--", repository.Source, folder],
                    "Git could not clone the repository",
                    log,
                    cancellationToken
                );
            }

            var file = Path.Join(temporary.Path, "fragment" + FragmentFile.Extension);
            string[] arguments = ["fragment", folder, "--root", folder, "--name", repository.Name, "--output", file];
            await RunStepAsync(
                token => RunToolAsync([.. arguments, "--no-cache", "--nologo", .. options], log, token),
                "the scan did not complete",
                cancellationToken
            );
            return await File.ReadAllBytesAsync(file, cancellationToken);
        }
        catch (UserError problem) when (new DriveInfo(temporary.Path).AvailableFreeSpace < MinFreeDiskBytes)
        {
            // A full disk is not the repository's fault. Otherwise this worker would fail every repository and still exit with 0.
            throw new IOException($"the disk of '{Path.GetTempPath()}' is full", problem);
        }
    }

    private async Task<int> RunToolAsync(string[] arguments, TextWriter log, CancellationToken cancellationToken)
    {
        var process = GetOrStartProcess();
        try
        {
            return await process.RunAsync(arguments, log, cancellationToken);
        }
        finally
        {
            if (process.CanBeReused)
            {
                _idleProcesses.Enqueue(process);
            }
            else
            {
                process.Dispose();
            }
        }
    }

    private CommandProcess GetOrStartProcess()
    {
        while (_idleProcesses.TryDequeue(out var idle))
        {
            if (idle.CanBeReused)
            {
                return idle;
            }

            idle.Dispose();
        }

        return new();
    }

    /// <summary>Runs a process and returns its standard output.</summary>
    /// <remarks>Standard error goes only to the log, because it contains local paths that must not be in the result.</remarks>
    /// <exception cref="UserError">The process fails or times out.</exception>
    private async Task<string> RunProcessAsync(
        string[] command,
        string failureMessage,
        TextWriter log,
        CancellationToken cancellationToken
    )
    {
        using var process = FleetProcesses.Start(command, temporary: null);
        using var child = ExitCleanup.CreateForChild(process);
        process.StandardInput.Close();
        var output = "";
        await RunStepAsync(WaitForExitAsync, failureMessage, cancellationToken);
        return output;

        async Task<int> WaitForExitAsync(CancellationToken token)
        {
            var standardError = process.StandardError.ReadToEndAsync(token);
            var standardOutput = process.StandardOutput.ReadToEndAsync(token);
            await process.WaitForExitAsync(token);
            await log.WriteAsync(await standardError);
            output = await standardOutput;
            return process.ExitCode;
        }
    }

    /// <summary>Runs a step that returns an exit code.</summary>
    /// <exception cref="UserError">The step fails or times out.</exception>
    private async Task RunStepAsync(
        Func<CancellationToken, Task<int>> step,
        string failureMessage,
        CancellationToken cancellationToken
    )
    {
        using var timeoutSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeoutSource.CancelAfter(TimeSpan.FromSeconds(timeoutSeconds));
        try
        {
            var exitCode = await step(timeoutSource.Token);
            cancellationToken.ThrowIfCancellationRequested();
            if (exitCode != 0)
            {
                throw new UserError($"{failureMessage} (exit code {exitCode}; see its log)");
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new UserError($"{failureMessage} within {timeoutSeconds} s");
        }
    }
}
