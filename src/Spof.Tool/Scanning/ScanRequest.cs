using System.Collections.Immutable;
using Spof.Analysis;
using Spof.Analysis.Acceptances;
using Spof.Code.Caching;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Tool.Baselines;
using Spof.Tool.Checkouts;
using Spof.Tool.Output;

namespace Spof.Tool.Scanning;

/// <summary>The inputs and settings of a scan, combined from the command line and <c>spof.yml</c>.</summary>
internal sealed record ScanRequest
{
    /// <summary>The scanned folder. All paths in the result are relative to it.</summary>
    public required string Folder { get; init; }

    /// <summary>The solution or project file that the user specified; null to discover the projects in the folder.</summary>
    public string? ProjectFile { get; init; }

    /// <summary>The repository root. Build files in parent folders are read up to it, and no path above it is followed.</summary>
    public required string Root { get; init; }

    public required SpofSettings Settings { get; init; }

    /// <inheritdoc cref="Checkouts.WorkingTree"/>
    public WorkingTree WorkingTree { get; init; } = new();

    /// <summary>The patterns of the paths that are not read: those of the settings, and the copies in the working tree.</summary>
    public ImmutableArray<string> ExcludePatterns =>
        [.. Settings.ExcludePatterns, .. WorkingTree.Copies.Select(copy => copy + "/")];

    /// <summary>The settings of the working tree, if <see cref="Settings"/> may have the gate of a base commit; otherwise null.</summary>
    public SpofSettings? ProposedSettings { get; init; }

    /// <summary>Multiplies the limits on steps, CPU time and memory; positive infinity removes them.</summary>
    public double LimitFactor { get; init; } = 1;

    /// <summary>The accepted risks from <c>.spof/risks.yml</c>.</summary>
    public AcceptedRisks Risks { get; init; } = AcceptedRisks.None;

    /// <summary>The full path of <c>.spof/risks.yml</c>, which may not exist yet; null if the scan does not read it.</summary>
    public string? RisksPath { get; init; }

    /// <summary>The date against which the expiry of accepted risks is checked.</summary>
    public DateOnly Today { get; init; }

    /// <summary>The value of <c>--environment</c>, such as "Staging"; null if it was not specified.</summary>
    public string? Environment { get; init; }

    /// <summary>The ID or name of the deployment that <c>--target</c> selects; null if it was not specified.</summary>
    public string? Target { get; init; }

    /// <inheritdoc cref="Linking.LinkOptions.IncludesAlternatives"/>
    public bool IncludesAlternatives { get; init; }

    /// <inheritdoc cref="Linking.LinkOptions.BaselineTargets"/>
    public IReadOnlyList<BaselineTarget> BaselineTargets { get; init; } = [];

    /// <summary>The maximum number of failures in a minimal cut set.</summary>
    public int MaxCutSetOrder { get; init; } = AnalysisOptions.Default.MaxOrder;

    /// <inheritdoc cref="AnalysisOptions.ShouldRecommendFixes"/>
    public bool IncludesAdvice { get; init; } = true;

    /// <summary>The factor by which every declared or derived load is multiplied.</summary>
    public decimal LoadFactor { get; init; } = 1;

    /// <summary>Whether the projects are evaluated with the installed .NET SDK.</summary>
    public bool ShouldEvaluateWithSdk { get; init; }

    /// <summary>Whether NuGet packages are restored before the scan.</summary>
    public bool ShouldRestorePackages { get; init; }

    /// <summary>The packages to treat as missing, in order to compare the result with that of a scan that lacked them.</summary>
    public IReadOnlyList<ProjectPackages> IgnoredPackages { get; init; } = [];

    /// <summary>Whether the call-graph analysis of routes, consumers and jobs is skipped.</summary>
    public bool ShouldSkipRouteAnalysis { get; init; }

    /// <inheritdoc cref="Code.CodeReaderOptions.ShouldFindProcessLocalUses"/>
    public bool ShouldFindProcessLocalUses { get; init; }

    /// <summary>The folder that caches code analysis results between scans; null to disable the cache.</summary>
    public string? CacheFolder { get; init; }

    /// <summary>The cache that this scan shares with others in the same process.</summary>
    public CompilationCache Compilations { get; init; } = CompilationCache.None;

    /// <summary>The result of an earlier analysis of the same code; null to analyze the code.</summary>
    public CodeModel? Code { get; init; }

    /// <summary>The manifests that an earlier editable scan has parsed; null to parse all.</summary>
    public ParsedYamlCache? ParsedYaml { get; init; }

    /// <summary>Whether <c>.spof/observed.json</c> decides the dependencies that the code leaves unknown.</summary>
    public bool UsesObservations { get; init; } = true;

    /// <summary>The full path of an MSBuild binary log; null for none.</summary>
    public string? BinaryLog { get; init; }

    /// <summary>The full path of the repository's baseline file, which may not exist yet.</summary>
    /// <exception cref="UserError">The path is outside the root.</exception>
    public string BaselineFile =>
        RepositoryFile.RequireInsideRoot(Root, Path.Combine(Folder, Settings.BaselinePath ?? BaselineLoader.DefaultBaselineFile));

    /// <summary>The scanned folder relative to the root, with a trailing slash; empty for the root itself.</summary>
    public string FolderPathPrefix => Folder == Root ? "" : Path.GetRelativePath(Root, Folder).Replace('\\', '/') + "/";

    /// <summary>Creates the budget for one scan: its limits on steps, CPU time and memory.</summary>
    public ScanBudget CreateBudget() => new(LimitFactor, CurrentProcess.MonitoredInstance);

    /// <summary>Returns the text of a scanned file, or null if it does not exist or is outside the root.</summary>
    public string? ReadFile(string relativePath)
    {
        var path = Path.GetFullPath(Path.Combine(Folder, relativePath));
        return new ScanRoot(Root, Folder).Contains(path) && File.Exists(path) ? RegularFile.ReadText(path) : null;
    }
}
