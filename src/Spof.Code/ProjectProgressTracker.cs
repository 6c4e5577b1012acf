using System.Diagnostics;

namespace Spof.Code;

/// <summary>Tracks the projects in progress, so that progress reports can name the slowest one.</summary>
internal sealed class ProjectProgressTracker(IProgress<CodeProgress>? progress, int total)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _startTimestamps = new(StringComparer.Ordinal);
    private int _completedCount;

    /// <summary>Runs the work for one project and then reports progress.</summary>
    /// <param name="project">The relative path of the project.</param>
    /// <param name="work">The work to run.</param>
    public void Run(string project, Action work)
    {
        lock (_lock)
        {
            _startTimestamps[project] = Stopwatch.GetTimestamp();
        }

        work();
        lock (_lock)
        {
            _startTimestamps.Remove(project);
            var slowest = _startTimestamps.OrderBy(r => r.Value).Select(r => r.Key).FirstOrDefault();
            progress?.Report(new CodeProgress(++_completedCount, total, project, slowest));
        }
    }
}
