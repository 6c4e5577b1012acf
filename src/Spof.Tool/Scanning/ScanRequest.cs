using Spof.Analysis;
using Spof.Analysis.Acceptances;
using Spof.Files;
using Spof.Tool.Baselines;
using Spof.Tool.Output;

namespace Spof.Tool.Scanning;

/// <summary>What to scan, as the command line and <c>spof.yml</c> say together.</summary>
internal sealed record ScanRequest
{
    /// <summary>Folder whose manifests are read and to which all paths in the answer are relative.</summary>
    public required string Folder { get; init; }

    /// <summary>Solution or project file when one was named; null to find what the folder holds.</summary>
    public string? ProjectFile { get; init; }

    /// <summary>Root of the repository: build files above the folder count up to it, and no path above it is followed.</summary>
    public required string Root { get; init; }

    public required SpofSettings Settings { get; init; }

    /// <summary>Multiplies the limits on steps, CPU time and memory; positive infinity removes them.</summary>
    public double LimitFactor { get; init; } = 1;

    /// <summary>Risks that someone took.</summary>
    public AcceptedRisks Risks { get; init; } = AcceptedRisks.None;

    /// <summary>Day of the scan, for the end of acceptances.</summary>
    public DateOnly Today { get; init; }

    public string? Environment { get; init; }

    public string? Target { get; init; }

    /// <summary>Largest number of losses in a cut set.</summary>
    public int MaxOrder { get; init; } = AnalysisOptions.Default.MaxOrder;

    /// <summary>What every load is multiplied by.</summary>
    public decimal LoadFactor { get; init; } = 1;

    /// <summary>True when the SDK evaluates the projects.</summary>
    public bool IsExact { get; init; }

    /// <summary>True when packages are restored first.</summary>
    public bool Restores { get; init; }

    /// <summary>True when the entries of programs are not followed.</summary>
    public bool SkipsEntries { get; init; }

    /// <summary>Folder that keeps what reading the code gave, for the next scan of the same inputs; null for none.</summary>
    public string? CacheFolder { get; init; }

    /// <summary>Full path of the binary log of a build; null for none.</summary>
    public string? BinaryLog { get; init; }

    /// <summary>Full path of the baseline that the repository keeps, or would keep.</summary>
    /// <exception cref="UserError">It leads out of the root.</exception>
    public string BaselineFile => RepositoryFile.Inside(Root, Path.Combine(Folder, Settings.Baseline ?? EarlierState.UsualFile));

    /// <summary>The scanned folder as seen from the root, with a trailing slash; empty for the root itself.</summary>
    public string Prefix => Folder == Root ? "" : Path.GetRelativePath(Root, Folder).Replace('\\', '/') + "/";

    /// <summary>Creates the budget for one scan.</summary>
    public ScanBudget CreateBudget() => new(LimitFactor, CurrentProcess.Monitored);

    /// <summary>The text of a scanned file; null for one that is not there.</summary>
    public string? ReadFile(string relativePath) =>
        Path.GetFullPath(Path.Combine(Folder, relativePath)) is var path
        && new ScanRoot(Root, Folder).Contains(path)
        && File.Exists(path)
            ? File.ReadAllText(path)
            : null;
}
