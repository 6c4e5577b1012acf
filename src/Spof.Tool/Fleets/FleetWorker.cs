using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Spof.Files;
using Spof.Model.Json;

namespace Spof.Tool.Fleets;

/// <summary>What became of one repository.</summary>
internal enum Outcome
{
    Scanned,

    /// <summary>Its fragment is of the same files, options and tool.</summary>
    Unchanged,

    /// <summary>It could not be read; its fragment says so.</summary>
    Failed,

    /// <summary>Its result could not be written, so that it has to be scanned again.</summary>
    Lost,
}

/// <summary>Scans repositories, each in a process of its own: one that takes all time or memory costs no other.</summary>
/// <param name="work">Where the results go.</param>
/// <param name="options">Options of <c>spof fragment</c> that decide the answer.</param>
/// <param name="seconds">Time that each step for one repository may take.</param>
/// <param name="resumes">True to leave what is done as it is.</param>
internal sealed class FleetWorker(WorkFolder work, string[] options, int seconds, bool resumes)
{
    /// <summary>In bytes; a disk with less counts as full.</summary>
    private const int LeastSpace = 1024 * 1024;

    /// <summary>This tool. The portable package has no executable of its own.</summary>
    private static readonly string[] Tool =
        Path.Join(AppContext.BaseDirectory, OperatingSystem.IsWindows() ? "spof.exe" : "spof") is var own && File.Exists(own)
            ? [own]
        : Path.Join(AppContext.BaseDirectory, "spof.dll") is var assembly && File.Exists(assembly)
            ? [Environment.ProcessPath!, assembly]
        : [Environment.ProcessPath!];

    /// <returns>What became of it, and the time or the reason.</returns>
    public async Task<(Outcome Outcome, string Detail)> RunAsync(ListedRepository repository, CancellationToken cancellationToken)
    {
        var (time, log) = (Stopwatch.StartNew(), new StringWriter { NewLine = "\n" });
        try
        {
            string? key = null,
                error = null;
            using var fragment = new MemoryStream();
            try
            {
                key = await KeyAsync(repository, log, cancellationToken);
                if (resumes && work.StatusOf(repository.Name)?.Key == key)
                {
                    return (Outcome.Unchanged, "");
                }

                work.Clear(repository.Name);
                fragment.Write(await ScanAsync(repository, log, cancellationToken));
            }
            catch (UserError problem)
            {
                (key, error) = (null, problem.Message);
                work.Clear(repository.Name);
                FragmentFile.Write(
                    fragment,
                    [FragmentFile.Store(Fragment.OfFailure(repository.Name, CommandLine.Version, error))]
                );
            }

            work.Keep(
                repository.Name,
                fragment.ToArray(),
                log.ToString(),
                new(key, Math.Round(time.Elapsed.TotalSeconds, 2), error)
            );
            return error is null
                ? (Outcome.Scanned, string.Create(CultureInfo.InvariantCulture, $"{time.Elapsed.TotalSeconds:0.0} s"))
                : (Outcome.Failed, error);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return (Outcome.Lost, problem.Message);
        }
    }

    /// <summary>Of an address its commit, which is asked for without a clone; of a folder all its files, for they need not be committed.</summary>
    private async Task<string> KeyAsync(ListedRepository repository, TextWriter log, CancellationToken cancellationToken) =>
        repository.IsRemote
            ? RepositoryContent.KeyOf(
                options,
                [
                    await RunAsync(
                        ["git", "ls-remote", "--", repository.Source, "HEAD"],
                        "Git could not reach the repository",
                        log,
                        cancellationToken
                    ),
                ]
            )
        : CanList(repository.Source) ? new RepositoryContent(repository.Source, cancellationToken).KeyOf(options)
        : throw new UserError("the source is not a readable folder");

    private static bool CanList(string folder)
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
            // A clone is called like the repository, for Compose projects take their names from folders.
            var folder = repository.IsRemote ? Path.Join(temporary.Path, "clone", repository.Name) : repository.Source;
            if (repository.IsRemote)
            {
                await RunAsync(
                    ["git", "clone", "--quiet", "--depth=1", "--", repository.Source, folder],
                    "Git could not clone the repository",
                    log,
                    cancellationToken
                );
            }

            var file = Path.Join(temporary.Path, "fragment" + FragmentFile.Extension);
            await RunAsync(
                [
                    .. Tool,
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
        catch (UserError problem) when (new DriveInfo(temporary.Path).AvailableFreeSpace < LeastSpace)
        {
            // No fault of the repository: else this machine would fail each that it is given, and end well.
            throw new IOException($"the disk of '{Path.GetTempPath()}' is full", problem);
        }
    }

    /// <summary>What a program writes to stdout. Its own words go to the log alone: they hold paths of this machine, and a reason goes into the result.</summary>
    /// <exception cref="UserError">It fails, or does not end in time.</exception>
    private async Task<string> RunAsync(
        string[] command,
        string failure,
        TextWriter log,
        CancellationToken cancellationToken,
        ScratchFolder? temporary = null
    )
    {
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limited.CancelAfter(TimeSpan.FromSeconds(seconds));
        using var process = Start(command, temporary);
        using var child = ExitCleanup.CreateForChild(process);
        try
        {
            process.StandardInput.Close();
            var (said, answer) = (
                process.StandardError.ReadToEndAsync(limited.Token),
                process.StandardOutput.ReadToEndAsync(limited.Token)
            );
            await process.WaitForExitAsync(limited.Token);
            await log.WriteAsync(await said);
            cancellationToken.ThrowIfCancellationRequested();
            return process.ExitCode == 0
                ? await answer
                : throw new UserError($"{failure} (exit code {process.ExitCode}; see its log)");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new UserError($"{failure} within {seconds} s");
        }
    }

    /// <exception cref="IOException">The program is not on this machine, which is no fault of the repository.</exception>
    private static Process Start(string[] command, ScratchFolder? temporary)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["GIT_TERMINAL_PROMPT"] = "0",
                ["GIT_ALLOW_PROTOCOL"] = "https:http:ssh:git:file",
                ["GIT_LFS_SKIP_SMUDGE"] = "1",
            },
        };

        // A scan that is killed cannot delete its own temporary files.
        if (temporary is not null)
        {
            start.Environment[OperatingSystem.IsWindows() ? "TMP" : "TMPDIR"] = temporary.Path;
        }

        // What decides the answer stands in the options, and so in the key.
        foreach (
            var variable in start.Environment.Keys.Where(name => name.StartsWith("SPOF_", StringComparison.Ordinal)).ToArray()
        )
        {
            start.Environment.Remove(variable);
        }

        try
        {
            start.FileName = ProgramPath.Find(start.FileName);
            return Process.Start(start)!;
        }
        catch (Win32Exception problem)
        {
            throw new IOException($"'{command[0]}' cannot be started: {problem.Message}", problem);
        }
    }
}
