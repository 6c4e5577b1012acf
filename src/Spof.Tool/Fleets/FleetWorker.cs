using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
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

/// <summary>Scans each repository in a separate process, so that one that exhausts time or memory affects no other.</summary>
/// <param name="workFolder">The folder that receives the results.</param>
/// <param name="options">The options of <c>spof fragment</c> that affect the result.</param>
/// <param name="timeoutSeconds">The timeout of each step for one repository, in seconds.</param>
/// <param name="shouldResume">True to skip repositories whose result is up to date.</param>
internal sealed class FleetWorker(FleetWorkFolder workFolder, string[] options, int timeoutSeconds, bool shouldResume)
{
    /// <summary>The free space, in bytes, below which a disk is considered full.</summary>
    private const int MinFreeDiskBytes = 1024 * 1024;

    /// <summary>The command line that starts this tool.</summary>
    private static readonly string[] ToolCommand = GetToolCommand();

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

    private static string[] GetToolCommand()
    {
        var executable = Path.Join(AppContext.BaseDirectory, OperatingSystem.IsWindows() ? "spof.exe" : "spof");
        if (File.Exists(executable))
        {
            return [executable];
        }

        // The portable package has no executable of its own.
        var assembly = Path.Join(AppContext.BaseDirectory, "spof.dll");
        return File.Exists(assembly) ? [Environment.ProcessPath!, assembly] : [Environment.ProcessPath!];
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
            await RunProcessAsync(
                [
                    .. ToolCommand,
                    "fragment",
                    folder,
                    "--root",
                    folder,
                    "--name",
                    repository.Name,
                    "--output",
                    file,
                    "--no-cache",
                    "--nologo",
                    .. options,
                ],
                "the scan did not complete",
                log,
                cancellationToken,
                temporary
            );
            return await File.ReadAllBytesAsync(file, cancellationToken);
        }
        catch (UserError problem) when (new DriveInfo(temporary.Path).AvailableFreeSpace < MinFreeDiskBytes)
        {
            // A full disk is not the repository's fault. Otherwise this worker would fail every repository and still exit with 0.
            throw new IOException($"the disk of '{Path.GetTempPath()}' is full", problem);
        }
    }

    /// <summary>Runs a process and returns its standard output.</summary>
    /// <remarks>Standard error goes only to the log, because it contains local paths that must not be in the result.</remarks>
    /// <exception cref="UserError">The process fails or times out.</exception>
    private async Task<string> RunProcessAsync(
        string[] command,
        string failureMessage,
        TextWriter log,
        CancellationToken cancellationToken,
        ScratchFolder? temporary = null
    )
    {
        using var timeoutSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeoutSource.CancelAfter(TimeSpan.FromSeconds(timeoutSeconds));
        using var process = StartProcess(command, temporary);
        using var child = ExitCleanup.CreateForChild(process);
        try
        {
            process.StandardInput.Close();
            var standardError = process.StandardError.ReadToEndAsync(timeoutSource.Token);
            var standardOutput = process.StandardOutput.ReadToEndAsync(timeoutSource.Token);
            await process.WaitForExitAsync(timeoutSource.Token);
            await log.WriteAsync(await standardError);
            cancellationToken.ThrowIfCancellationRequested();
            return process.ExitCode == 0
                ? await standardOutput
                : throw new UserError($"{failureMessage} (exit code {process.ExitCode}; see its log)");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new UserError($"{failureMessage} within {timeoutSeconds} s");
        }
    }

    /// <summary>Starts a command with redirected streams and without Git prompts or <c>SPOF_</c> variables.</summary>
    /// <exception cref="IOException">The program cannot be started on this machine.</exception>
    private static Process StartProcess(string[] command, ScratchFolder? temporary)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
            Environment =
            {
                ["GIT_TERMINAL_PROMPT"] = "0",
                ["GIT_ALLOW_PROTOCOL"] = "https:http:ssh:git:file",
                ["GIT_LFS_SKIP_SMUDGE"] = "1",
            },
        };

        // A scan that is killed cannot delete its temporary files, so it writes them to a folder that this process deletes.
        if (temporary is not null)
        {
            start.Environment[OperatingSystem.IsWindows() ? "TMP" : "TMPDIR"] = temporary.Path;
        }

        // Only the options may affect the result, because the cache key does not include environment variables.
        var spofVariables = start.Environment.Keys.Where(name => name.StartsWith("SPOF_", StringComparison.Ordinal)).ToArray();
        foreach (var variable in spofVariables)
        {
            start.Environment.Remove(variable);
        }

        try
        {
            start.FileName = ExecutableLocator.Find(start.FileName);
            return Process.Start(start)!;
        }
        catch (Win32Exception problem)
        {
            throw new IOException($"'{command[0]}' cannot be started: {problem.Message}", problem);
        }
    }
}
