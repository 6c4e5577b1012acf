namespace Spof.Benchmarks.Measurement;

/// <summary>What one run of a program cost.</summary>
/// <param name="CpuSeconds">User and system time of the process and of all children it waited for.</param>
/// <param name="WallSeconds">Time on the clock.</param>
/// <param name="PeakMegabytes">Largest resident memory of the process itself; null where the system does not tell.</param>
/// <param name="ExitCode">Its exit code.</param>
internal sealed record Measured(double CpuSeconds, double WallSeconds, double? PeakMegabytes, int ExitCode)
{
    /// <summary>CPU seconds without children, at most 10 ms before its end: unlike <see cref="CpuSeconds"/>, right where several run at once.</summary>
    public double OwnCpuSeconds { get; init; }
}
