using System.Diagnostics;
using System.Text;

namespace Spof.Benchmarks.Compilers;

/// <summary>
/// A dedicated compiler server with a unique pipe name. As in a build, its caches and JIT-compiled code are reused for the next
/// project.
/// </summary>
internal sealed class CompilerServer(string compiler) : IDisposable
{
    private readonly string _pipe = "spof-" + Guid.NewGuid().ToString("N");
    private Process? _process;

    /// <summary>The user and system time of the server so far, excluding the time of its clients.</summary>
    public double CpuSeconds
    {
        get
        {
            _process!.Refresh();
            return _process.TotalProcessorTime.TotalSeconds;
        }
    }

    /// <returns>The compiler's output.</returns>
    public async Task<string> CompileAsync(CompilerCall call)
    {
        var response = Path.GetTempFileName();
        try
        {
            await File.WriteAllLinesAsync(
                response,
                call.Arguments.Where(a => !a.StartsWith("/noconfig", StringComparison.Ordinal))
                    .Select(a => '"' + a.Replace("\"", "") + '"'),
                Encoding.UTF8
            );
            var start = new ProcessStartInfo(
                "dotnet",
                [compiler, "/noconfig", "/shared:" + _pipe, "/keepalive:600", "@" + response]
            )
            {
                WorkingDirectory = call.Folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using var process = Process.Start(start)!;
            var errors = process.StandardError.ReadToEndAsync();
            var output = await process.StandardOutput.ReadToEndAsync() + await errors;
            await process.WaitForExitAsync();
            if (process.ExitCode != 0)
            {
                throw new InvalidOperationException($"The compiler ended with {process.ExitCode} in {call.Folder}:\n{output}");
            }

            _process ??= FindServerProcess();
            return output;
        }
        finally
        {
            File.Delete(response);
        }
    }

    public void Dispose()
    {
        _process?.Kill();
        _process?.Dispose();
    }

    private Process FindServerProcess() =>
        Directory
            .EnumerateDirectories("/proc")
            .Select(d => int.TryParse(Path.GetFileName(d), out var id) ? id : 0)
            .Where(id => id > 0 && ReadCommandLine(id).Contains("-pipename:" + _pipe, StringComparison.Ordinal))
            .Select(Process.GetProcessById)
            .FirstOrDefault()
        ?? throw new InvalidOperationException("The compiler compiled by itself: it could not start its server.");

    private static string ReadCommandLine(int process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process}/cmdline");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
