using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Spof.Benchmarks.Measurement;

/// <summary>Measures the CPU time of the calling thread, which background load barely affects.</summary>
internal static partial class ThreadClock
{
    private const int ThreadCpuTime = 3;

    /// <summary>
    /// The seconds since an arbitrary origin. Falls back to wall-clock time if the operating system does not report thread time.
    /// </summary>
    public static double Now =>
        OperatingSystem.IsLinux() && GetTime(ThreadCpuTime, out var time) == 0
            ? time.Seconds + (time.Nanoseconds / 1e9)
            : Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency;

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, out TimeValue time);

    private struct TimeValue
    {
        public nint Seconds;
        public nint Nanoseconds;
    }
}
