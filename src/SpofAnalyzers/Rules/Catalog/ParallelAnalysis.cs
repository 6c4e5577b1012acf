using System.Collections.Concurrent;

namespace SpofAnalyzers.Rules;

/// <summary>Spreads the work at the end of a compilation over the processors, which the compiler no longer uses.</summary>
internal static class ParallelAnalysis
{
    /// <summary>Analyzes each item, even if another one fails. It uses one thread if the compiler does (<c>-parallel-</c>).</summary>
    /// <exception cref="AggregateException">The analysis of at least one item threw an exception.</exception>
    public static void Run<T>(
        IEnumerable<T> items,
        Action<T> analyze,
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        var options = new ParallelOptions
        {
            CancellationToken = cancellationToken,
#pragma warning disable RS1035 // The number of processors does not affect the findings.
            MaxDegreeOfParallelism = compilation.Options.ConcurrentBuild ? Environment.ProcessorCount : 1,
#pragma warning restore RS1035
        };
        var errors = new ConcurrentQueue<Exception>();
        Parallel.ForEach(Partitioner.Create(items, EnumerablePartitionerOptions.NoBuffering), options, AnalyzeItem);
        cancellationToken.ThrowIfCancellationRequested();
        if (!errors.IsEmpty)
        {
            throw new AggregateException(errors);
        }

        void AnalyzeItem(T item)
        {
            try
            {
                analyze(item);
            }
            catch (Exception error)
            {
                errors.Enqueue(error);
            }
        }
    }
}
