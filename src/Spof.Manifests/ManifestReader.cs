using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Releases;
using Spof.Manifests.Scanning;

namespace Spof.Manifests;

/// <summary>Reads all manifests under a folder.</summary>
public static class ManifestReader
{
    private const int BudgetBytesPerFolderEntry = 32;

    private static readonly SourcePosition RootPosition = new(".", 1);

    /// <summary>
    /// Walks the folder tree once and passes each candidate file to the format that claims it. Invalid input is reported as a
    /// <see cref="Gap"/>. The result is deterministic.
    /// </summary>
    /// <exception cref="DirectoryNotFoundException">The root folder does not exist.</exception>
    /// <exception cref="OperationCanceledException">The operation was canceled.</exception>
    public static ManifestModel Read(ManifestReaderOptions options, CancellationToken cancellation = default) =>
        Read(options, ManifestFormats.All, cancellation);

    internal static ManifestModel Read(
        ManifestReaderOptions options,
        IReadOnlyList<IManifestFormat> formats,
        CancellationToken cancellation
    )
    {
        var budget = options.Budget ?? new();
        return budget.RunUnits("reading manifests", work => ReadTree(options, formats, new(budget, work, cancellation)));
    }

    private static ManifestModel ReadTree(
        ManifestReaderOptions options,
        IReadOnlyList<IManifestFormat> formats,
        Values.ManifestBudget budget
    )
    {
        var cancellation = budget.Cancellation;
        if (!Directory.Exists(options.Root))
        {
            throw new DirectoryNotFoundException($"The folder '{options.Root}' does not exist.");
        }

        var (paths, gaps, links) = ManifestFileLister.List(options, cancellation);

        // Walking a large tree takes time even if few of its files are read.
        budget.ScanBudget.AddInput(options.Root, (long)BudgetBytesPerFolderEntry * paths.Count);
        var systemName = options.SystemName ?? new DirectoryInfo(options.Root).Name;
        var files = new ScannedFiles(options.Root, paths, options.MaxFileSize)
        {
            FolderLinks = links,
            Budget = budget,
            ParsedYaml = options.Sources?.ParsedYaml,
        };
        var scanContext = new ManifestScanContext(files, options.Environment, systemName)
        {
            ConfiguredDeployments = options.ConfiguredDeployments,
            Models = DeploymentModels.Read(files, options.Catalogs),
            StoredIds = options.StoredIds,
            Sources = options.Sources,
            Cancellation = cancellation,
        };
        options.Sources?.Attach(scanContext);
        scanContext.AddGaps([.. gaps, .. scanContext.Models.Gaps, .. HelmChart.FindMisnamedFiles(files)]);

        // Runs on one thread. The parsers of YamlDotNet 18.1.0 share one buffer pool, so two threads use twice the CPU time and
        // finish no sooner.
        var detectedFiles = paths.ConvertAll(path =>
            DetectFormat(path, scanContext, HelmChart.IsChartInternalFile(path, scanContext.Files) ? [] : formats)
        );
        var chartTests = detectedFiles
            .Where(o => o.Format is not null && HelmChart.IsChartTestFile(o.Path, scanContext.Files))
            .ToHashSet();
        scanContext.AddGaps(
            chartTests.Select(o => new Gap(
                new(o.Path, 1),
                "Helm: not deployed, because it belongs to the tests of a chart",
                GapKind.Note
            ))
        );
        detectedFiles.RemoveAll(chartTests.Contains);
        foreach (var format in formats)
        {
            cancellation.ThrowIfCancellationRequested();
            var claimed = detectedFiles.Where(o => o.Format == format).Select(o => o.File!).ToList();
            foreach (var file in claimed)
            {
                scanContext.AddInput(file.Path, format.Name);
            }

            scanContext.RunIsolated(RootPosition, $"reading all {format.Name} files", () => format.Read(claimed, scanContext));
        }

        scanContext.RunIsolated(RootPosition, "reading azure.yaml files", () =>
            Clouds.AzureDeveloperProject.FindAll(scanContext).ToList().ForEach(project => project.LinkServicesToWorkloads())
        );
        var (images, packages) = ReadBuildsAndReleases(scanContext);
        var unused = Clouds.CloudFormat.FindUnusedUserInputs(
            [.. detectedFiles.Where(o => o.Format is Clouds.CloudFormat).Select(o => o.File!)],
            scanContext
        );
        var unclaimed = detectedFiles.Where(o => o.Format is null).Select(o => o.Path);
        var unread = unclaimed
            .Where(path => !HelmChart.IsChartInternalFile(path, scanContext.Files) && !scanContext.WasRead(path))
            .ToList();
        var manifestFolders = detectedFiles
            .Where(o => o.Format is not null)
            .Select(o => o.File!.Folder)
            .ToHashSet(StringComparer.Ordinal);
        UnsupportedFormatReporter.AddGaps(unread, scanContext, manifestFolders);
        return new GapContentHasher(files, options.Environment).AddHashes(scanContext.ToModel()) with
        {
            UnusedArguments = [.. unused],
            ImageBuilds = [.. images],
            PublishedProjects = [.. packages.Select(package => package.Project).Distinct()],
        };
    }

    /// <summary>
    /// Finds the images and packages that the repository builds, the jobs that deploy, and the workloads that they deploy to.
    /// </summary>
    private static (List<ImageBuild> Images, List<PublishedPackage> Packages) ReadBuildsAndReleases(
        ManifestScanContext scanContext
    )
    {
        List<ImageBuild> images = [];
        List<PublishedPackage> packages = [];
        scanContext.RunIsolated(RootPosition, "reading builds and releases", () =>
        {
            var releases = new ReleaseLinker(scanContext, images, packages);
            if (scanContext.Files.Paths.Any(PublishedPackage.IsProjectFile))
            {
                images.AddRange(new ImageBuildFinder(scanContext).FindAll());
                packages.AddRange(PublishedPackage.FindAll(scanContext));
                releases.LinkReleases();
            }

            new DeployJobReader(scanContext, releases.FindBuild).Read();
        });
        return (images, packages);
    }

    private static (string Path, ManifestFile? File, IManifestFormat? Format) DetectFormat(
        string path,
        ManifestScanContext scanContext,
        IReadOnlyList<IManifestFormat> formats
    )
    {
        scanContext.Cancellation.ThrowIfCancellationRequested();
        IManifestFormat? format = null;
        scanContext.RunIsolated(new(path, 1), "detecting the file format", () =>
            format = formats.FirstOrDefault(f =>
                f.IsCandidate(path) && scanContext.Files.Open(path) is { } file && f.CanRead(file)
            )
        );
        return (path, format is null ? null : scanContext.Files.Open(path), format);
    }
}
