using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Runs a third-party server. The server is killed when its input closes, so it also exits if the test process is killed.
/// </summary>
/// <param name="log">The file that receives all output.</param>
/// <param name="command">The program and its arguments.</param>
/// <param name="wrapper">A command that runs the command that follows it.</param>
internal sealed class Daemon(string log, string[] command, params string[] wrapper) : IDisposable
{
    private readonly Process _process = Process.Start(
        new ProcessStartInfo(
            "env",
            [.. wrapper, "bash", "-c", "exec >\"$0\" 2>&1; \"$@\" & read -r; kill -KILL $!; wait", log, .. command]
        )
        {
            RedirectStandardInput = true,
        }
    )!;

    public int Id => _process.Id;

    public static int[] GetFreePorts(int count)
    {
        var listeners = Enumerable.Range(0, count).Select(_ => new TcpListener(IPAddress.Loopback, 0)).ToList();
        listeners.ForEach(listener => listener.Start());
        int[] ports = [.. listeners.Select(listener => ((IPEndPoint)listener.LocalEndpoint).Port)];
        listeners.ForEach(listener => listener.Dispose());
        return ports;
    }

    /// <summary>Waits for a condition. On timeout, fails with the logs from the specified folder.</summary>
    public static async Task WaitUntilAsync(Func<Task<bool>> isReached, string logs)
    {
        var time = Stopwatch.StartNew();
        while (!await isReached())
        {
            if (time.Elapsed > TimeSpan.FromMinutes(5))
            {
                Assert.Fail(
                    string.Join(
                        '\n',
                        Directory
                            .GetFiles(logs, "*.log", SearchOption.AllDirectories)
                            .SelectMany(file => File.ReadLines(file).TakeLast(20).Prepend(file))
                    )
                );
            }

            await Task.Delay(300, TestContext.Current.CancellationToken);
        }
    }

    public void Kill()
    {
        _process.StandardInput.Close();
        _process.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }
}
