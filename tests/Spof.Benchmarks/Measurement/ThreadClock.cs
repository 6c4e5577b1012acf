using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Spof.Benchmarks.Measurement;

/// <summary>CPU time of the calling thread, which other work on the machine does not lengthen by much.</summary>
internal static partial class ThreadClock
{
    private const int ThreadCpuTime = 3;

    /// <summary>Seconds since some moment; time on the clock where the system does not tell.</summary>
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
