namespace Spof.Benchmarks.Measurement;

/// <summary>Represents the cost of one run of a program.</summary>
/// <param name="CpuSeconds">The user and system time of the process and of all children that it waited for.</param>
/// <param name="WallSeconds">The elapsed wall-clock time.</param>
/// <param name="PeakMegabytes">The peak resident memory of the process itself, or null if the operating system does not report
/// it.</param>
/// <param name="ExitCode">The exit code.</param>
internal sealed record ProcessMeasurement(double CpuSeconds, double WallSeconds, double? PeakMegabytes, int ExitCode)
{
    /// <summary>
    /// The CPU seconds without children, sampled at most 10 ms before exit. Unlike <see cref="CpuSeconds"/>, it is correct when
    /// several programs run at once.
    /// </summary>
    public double OwnCpuSeconds { get; init; }
}
