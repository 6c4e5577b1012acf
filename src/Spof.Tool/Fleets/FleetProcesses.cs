using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Spof.Files;

namespace Spof.Tool.Fleets;

/// <summary>Starts the child processes of a fleet scan.</summary>
internal static class FleetProcesses
{
    /// <summary>The command line that starts this tool.</summary>
    public static string[] ToolCommand { get; } = GetToolCommand();

    /// <summary>Starts a command with redirected streams and without Git prompts or <c>SPOF_</c> variables.</summary>
    /// <exception cref="IOException">The program cannot be started on this machine.</exception>
    public static Process Start(string[] command, ScratchFolder? temporary)
    {
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = Encoding.ASCII,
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
}
