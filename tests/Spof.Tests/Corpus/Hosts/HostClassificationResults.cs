extern alias analyzers;
using analyzers::Spof.Shared;

using SpofAnalyzers.Tests.Shared;

namespace SpofAnalyzers.Corpus.Hosts;

/// <summary>Counts the classification results for the hosts in the classifier's tests.</summary>
internal static class HostClassificationResults
{
    /// <summary>
    /// For each class: the number of hosts, the number classified correctly, and the number of other hosts wrongly assigned to
    /// it.
    /// </summary>
    public static IEnumerable<(string Class, int Hosts, int Right, int Wrong)> All
    {
        get
        {
            var told = HostVectors
                .All.Select(v => (v.Class, Told: HostClassifier.Classify(v.Host, HostClassifierOptions.Empty).Class.ToString()))
                .ToArray();
            return told.Select(t => t.Class)
                .Distinct()
                .Order(StringComparer.Ordinal)
                .Select(c =>
                    (
                        c,
                        told.Count(t => t.Class == c),
                        told.Count(t => t.Class == c && t.Told == c),
                        told.Count(t => t.Class != c && t.Told == c)
                    )
                );
        }
    }
}
