using Spof.Manifests.Scanning;

namespace Spof.Manifests;

/// <summary>Specifies which manifests to read and how.</summary>
public sealed record ManifestReaderOptions
{
    /// <summary>Gets the folder to scan. All paths in the result are relative to it.</summary>
    public required string Root { get; init; }

    /// <summary>Gets the environment that selects overlays, such as "Production".</summary>
    public string Environment { get; init; } = "Production";

    /// <summary>Gets the name for unnamed projects at the root. If null, the name of the root folder is used.</summary>
    public string? SystemName { get; init; }

    /// <summary>
    /// Gets the IDs of deployments and components in the user's files. They can contain the folder name of another checkout.
    /// </summary>
    public ImmutableArray<string> StoredIds { get; init; } = [];

    /// <summary>Gets the path patterns of the files to read. If empty, all files are read.</summary>
    public ImmutableArray<string> Include { get; init; } = [];

    /// <summary>Gets the path patterns of the files and folders to skip.</summary>
    public ImmutableArray<string> Exclude { get; init; } = [];

    /// <summary>Gets the charts, values and overlays that the user configured.</summary>
    public DeploymentSettings ConfiguredDeployments { get; init; } = new();

    /// <summary>Gets the catalogs outside <see cref="Root"/>, in order of precedence. Catalogs inside it override them.</summary>
    public ImmutableArray<ExternalCatalogFile> Catalogs { get; init; } = [];

    /// <summary>Gets the work budget of the enclosing scan, or null to use a new budget with the default step limit.</summary>
    public Files.ScanBudget? Budget { get; init; }

    /// <summary>
    /// Gets an empty record of sources that the reader fills, or null. It keeps the evaluated templates of all environments in memory.
    /// </summary>
    public ManifestSources? Sources { get; init; }

    /// <summary>Gets the maximum file size in bytes. A larger file is reported as a gap.</summary>
    public long MaxFileSize { get; init; } = 10 * 1024 * 1024;
}
