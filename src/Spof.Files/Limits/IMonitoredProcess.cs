namespace Spof.Files;

/// <summary>The process in which a scan runs.</summary>
public interface IMonitoredProcess
{
    /// <summary>Returns the CPU time that all threads have used so far, and the resident memory now.</summary>
    ResourceUsage Measure();

    /// <summary>Writes the message and ends the process with a nonzero exit code.</summary>
    void Terminate(string message);
}

/// <summary>An amount of CPU time and memory.</summary>
/// <param name="CpuSeconds">CPU time, in seconds.</param>
/// <param name="MemoryBytes">Memory, in bytes.</param>
public readonly record struct ResourceUsage(double CpuSeconds, double MemoryBytes);
