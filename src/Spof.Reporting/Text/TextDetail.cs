namespace Spof.Reporting;

/// <summary>Specifies the verbosity of a text report.</summary>
public enum TextDetail
{
    /// <summary>The first screen, but only if there are errors or warnings that are not accepted risks.</summary>
    Quiet,

    /// <summary>The first screen, with a block for each risk.</summary>
    Minimal,

    /// <summary>Errors and warnings with their evidence. Notes are only counted.</summary>
    Normal,

    /// <summary>Everything, with notes, accepted risks, gaps, unknowns and assumptions.</summary>
    Detailed,

    /// <summary>The detailed output, plus every file that was read and every dependency with its evidence.</summary>
    Diagnostic,
}
