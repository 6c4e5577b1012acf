namespace Spof.Analysis.Graphs;

/// <summary>Specifies how unknown values are interpreted. Every analysis runs for both cases.</summary>
internal enum AnalysisCase
{
    /// <summary>
    /// Assumes the most instances, the fewest required instances and the softest dependencies that the inputs allow.
    /// </summary>
    BestCase,

    /// <summary>
    /// Assumes the fewest instances, the most required instances and the hardest dependencies that the inputs allow.
    /// </summary>
    WorstCase,
}
