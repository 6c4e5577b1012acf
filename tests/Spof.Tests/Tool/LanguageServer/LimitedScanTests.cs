using Spof.Files;
using Spof.Model;
using Spof.Tool.LanguageServer;
using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.LanguageServer;

public sealed class LimitedScanTests
{
    [Fact]
    public async Task Work_that_exceeds_a_limit_is_canceled_and_the_server_continues()
    {
        var process = new OversizedProcess();
        var request = new ScanRequest
        {
            Folder = ".",
            Root = ".",
            Settings = SpofSettings.Default,
        };

        var error = await Assert.ThrowsAsync<UserError>(() =>
            LimitedScan.RunAsync(request, process, WaitAsync, TestContext.Current.CancellationToken)
        );

        Assert.Contains("of memory while analyzing a file", error.Message, StringComparison.Ordinal);
        Assert.False(process.IsTerminated);
    }

    private static Task<bool> WaitAsync(ScanBudget budget, CancellationToken cancellationToken)
    {
        using var work = budget.StartMonitoring("analyzing a file");
        cancellationToken.WaitHandle.WaitOne(TimeSpan.FromMinutes(1));
        cancellationToken.ThrowIfCancellationRequested();
        return Task.FromResult(true);
    }

    private sealed class OversizedProcess : IMonitoredProcess
    {
        public bool IsTerminated { get; private set; }

        public ResourceUsage Measure() => new(CpuSeconds: 0, MemoryBytes: double.MaxValue);

        public void Terminate(string message) => IsTerminated = true;
    }
}
