using Spof.Model;

namespace Spof.Files;

/// <summary>Work in progress on one thread, with what its current unit has used. Only the <see cref="ResourceMonitor"/> sets the properties.</summary>
internal sealed class MonitoredWork(ResourceMonitor monitor, bool canStop) : IDisposable
{
    // It has no timer and no wait handle to release, and the token is still read after the work ends.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _stop = new();
#pragma warning restore CA2213
    private volatile string? _exceededLimit;

    /// <summary>True if the scan can continue without the current unit.</summary>
    public bool CanStop => canStop;

    /// <summary>The work, as it follows the word "while".</summary>
    public string Phase { get; set; } = "";

    /// <summary>The file that defines the current unit; null for none.</summary>
    public SourcePosition? At { get; set; }

    /// <summary>The share of the process's CPU time since the unit began, in seconds.</summary>
    public double CpuSeconds { get; set; }

    /// <summary>The memory of the process when the unit began, in bytes.</summary>
    public double MemoryAtStart { get; set; }

    /// <summary>The name of the limit for which the current unit must stop; null if it can continue.</summary>
    public string? ExceededLimit
    {
        get => _exceededLimit;
        set => _exceededLimit = value;
    }

    /// <summary>Canceled when the first unit must stop.</summary>
    public CancellationToken StopToken => _stop.Token;

    /// <inheritdoc cref="ResourceMonitor.BeginUnit"/>
    public void BeginUnit(string phase, SourcePosition? at) => monitor.BeginUnit(this, phase, at);

    /// <summary>Asks the current unit to stop.</summary>
    public void Stop(string limit)
    {
        ExceededLimit = limit;
        _stop.Cancel();
    }

    public void Dispose() => monitor.End(this);
}
