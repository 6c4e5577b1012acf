using System.Diagnostics;
using Spof.Proving.Network;

namespace Spof.Tool.Tests.Proving;

public sealed class RelayTests
{
    [Fact]
    public async Task An_outage_refuses_connections_while_child_processes_start()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Only on Unix does a child process start with copies of all sockets.");
        var cancellationToken = TestContext.Current.CancellationToken;
        using var relay = new Relay(Loopback.AnyPort, () => Loopback.AnyPort);
        var starts = Task.Run(StartProcessesAsync, cancellationToken);

        do
        {
            relay.Restore();
            relay.Refuse();
            Assert.False(await Loopback.CanConnectAsync(relay.EndPoint, cancellationToken));
        } while (!starts.IsCompleted);

        await starts;
    }

    private static async Task StartProcessesAsync()
    {
        for (var count = 0; count < 200; count++)
        {
            using var process = Process.Start("true");
            await process.WaitForExitAsync();
        }
    }
}
