using Spof.Files;
using Spof.Fixing;
using Spof.Tool.Scanning;

namespace Spof.Tool.LanguageServer;

/// <summary>
/// Runs a scan in a server. A scan that exceeds its limits is canceled. The process ends only if that scan does not stop.
/// </summary>
internal sealed class LimitedScan : IMonitoredProcess
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(10);

    private readonly IMonitoredProcess _process;
    private readonly Action _cancel;
    private readonly TaskCompletionSource _ended = new();
    private volatile string? _failure;

    private LimitedScan(IMonitoredProcess process, Action cancel) => (_process, _cancel) = (process, cancel);

    /// <summary>Runs a scan.</summary>
    /// <param name="request">The scan.</param>
    /// <param name="process">The process to measure; null to limit only the steps.</param>
    /// <param name="cancellationToken">Cancels the scan.</param>
    /// <exception cref="UserError">The scan exceeded its limit on CPU time or memory.</exception>
    public static Task<EditableScan> RunAsync(
        ScanRequest request,
        IMonitoredProcess? process,
        CancellationToken cancellationToken
    ) =>
        RunAsync(
            request,
            process,
            (budget, token) => ScanPipeline.RunEditableAsync(request, budget, null, token),
            cancellationToken
        );

    /// <summary>Runs a part of a scan within the limits of the whole scan.</summary>
    /// <exception cref="UserError">The work exceeded its limit on CPU time or memory.</exception>
    public static async Task<T> RunAsync<T>(
        ScanRequest request,
        IMonitoredProcess? process,
        Func<ScanBudget, CancellationToken, Task<T>> work,
        CancellationToken cancellationToken
    )
    {
        if (process is null)
        {
            return await work(request.CreateBudget(), cancellationToken);
        }

        // The source is not disposed, because the monitor's thread can cancel it just after the scan ends.
        var stop = new CancellationTokenSource();
        using var registration = cancellationToken.Register(stop.Cancel);
        var scan = new LimitedScan(process, stop.Cancel);
        try
        {
            return await work(new ScanBudget(request.LimitFactor, scan), stop.Token);
        }
        catch (Exception) when (scan._failure is { } failure)
        {
            throw new UserError(failure);
        }
        finally
        {
            scan._ended.SetResult();
        }
    }

    public ResourceUsage Measure() => _process.Measure();

    public void Terminate(string message)
    {
        _failure = message;
        _cancel();
        if (!_ended.Task.Wait(GracePeriod))
        {
            _process.Terminate(message);
        }
    }
}
