using Spof.Analysis;
using Spof.Code;
using Spof.Files;
using Spof.Fixing;
using Spof.Linking;
using Spof.Manifests;
using Spof.Manifests.Scanning;
using Spof.Proving.Observations;
using Spof.Tool.Output;
using Spof.Tool.Settings;

namespace Spof.Tool.Scanning;

/// <summary>
/// Runs a scan: reads code and deployment manifests in parallel, links them into one dependency graph, analyzes that graph and
/// applies the settings.
/// </summary>
internal static class ScanPipeline
{
    /// <summary>Runs a scan with a new budget (its limits on steps, CPU time and memory).</summary>
    public static Task<Assessment> RunAsync(ScanRequest request, ProgressLine? progress, CancellationToken cancellationToken) =>
        RunAsync(request, request.CreateBudget(), progress, cancellationToken);

    /// <summary>
    /// Runs a scan with the caller's budget, which the caller can continue to use, for example for the reports.
    /// </summary>
    public static async Task<Assessment> RunAsync(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        var system = await ReadAndLinkAsync(request, budget, progress, Link, linked => linked, null, cancellationToken);
        return Analyze(system, request, budget, cancellationToken);
    }

    /// <summary>
    /// Reads and links the inputs, without an analysis. If the deployment leaves out a program and the request names no target,
    /// the code is linked alone.
    /// </summary>
    public static Task<SystemModel> LinkAllProgramsAsync(
        ScanRequest request,
        ManifestSources sources,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        return ReadAndLinkAsync(
            request,
            request.CreateBudget(),
            progress,
            LinkAllPrograms,
            linked => linked,
            sources,
            cancellationToken
        );

        SystemModel LinkAllPrograms(CodeModel code, ManifestModel manifests, LinkOptions options)
        {
            var system = Link(code, manifests, options);
            var isComplete = !system.UnjoinedPrograms.Any() && system.AnalyzedTargets.Any(target => !target.Programs.IsEmpty);
            return isComplete || request.Target is not null ? system : Link(code, new(), options);
        }
    }

    /// <summary>Repeats a scan as if some packages were missing. It does not repeat the restore.</summary>
    public static Task<Assessment> RunWithoutPackagesAsync(
        ScanRequest request,
        IReadOnlyList<ProjectPackages> packages,
        CancellationToken cancellationToken
    ) => RunAsync(request with { IgnoredPackages = packages, ShouldRestorePackages = false }, null, cancellationToken);

    /// <summary>Runs a scan that keeps its inputs in memory.</summary>
    public static async Task<EditableScan> RunEditableAsync(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        var sources = new ManifestSources { ParsedYaml = request.ParsedYaml ?? new() };
        var (code, system) = await ReadAndLinkAsync(
            request,
            budget,
            progress,
            (code, manifests, options) => (Code: code, System: Link(code, manifests, options)),
            linked => linked.System,
            sources,
            cancellationToken
        );
        return new(Analyze(system, request, budget, cancellationToken), code, new(sources), sources.ParsedYaml);
    }

    /// <summary>Analyzes a linked system, and applies the settings and the accepted risks.</summary>
    public static Assessment Analyze(
        SystemModel system,
        ScanRequest request,
        ScanBudget budget,
        CancellationToken cancellationToken
    ) => budget.Run("analyzing the system", () =>
        {
            var assessment = SystemAnalyzer.Analyze(
                system,
                new AnalysisOptions
                {
                    MaxOrder = request.MaxCutSetOrder,
                    LoadFactor = request.LoadFactor,
                    ShouldRecommendFixes = request.IncludesAdvice,
                },
                cancellationToken
            );
            assessment = SystemAnalyzer.ApplySettings(assessment, request.Settings, request.Risks, request.Today);
            return new QuotedLines(request.ReadFile).MarkDescriptions(assessment);
        });

    private static SystemModel Link(CodeModel code, ManifestModel manifests, LinkOptions options) =>
        SystemAnalyzer.RefineCodeFindings(Linker.Link(code, manifests, options), options.Settings.Rules);

    /// <summary>Reads a repository and links it as one part of a larger system, leaving external references unresolved.</summary>
    public static Task<PartialSystem> ReadPartialSystemAsync(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        CancellationToken cancellationToken
    ) => ReadAndLinkAsync(request, budget, progress, Linker.LinkAsFragment, linked => linked.System, null, cancellationToken);

    /// <summary>
    /// Reads and links the inputs. The input models are not returned, so their memory is freed before the analysis.
    /// </summary>
    private static async Task<T> ReadAndLinkAsync<T>(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        Func<CodeModel, ManifestModel, LinkOptions, T> link,
        Func<T, SystemModel> getSystem,
        ManifestSources? sources,
        CancellationToken cancellationToken
    )
    {
        IgnoredFiles.Current = request.WorkingTree.Ignored;
        using var monitored = budget.StartMonitoring(PhaseTimer.ReadingPhase);
        var manifestOptions = CreateManifestReaderOptions(request, budget) with { Sources = sources };
        var manifests = Task.Run(() => ManifestReader.Read(manifestOptions, cancellationToken), cancellationToken);
        var code = request.Code ?? await ReadCodeAsync(request, budget, progress, cancellationToken);
        var manifestModel = await manifests;
        if (!code.PackageCatalogs.IsEmpty)
        {
            // Catalogs that NuGet packages ship are found only by reading the code. They are rare, so the manifests are first
            // read without them, and are read a second time here only if there are any.
            var catalogs = manifestOptions.Catalogs.AddRange(code.PackageCatalogs);
            manifestModel = ManifestReader.Read(manifestOptions with { Catalogs = catalogs }, cancellationToken);
        }

        manifestModel = manifestModel with
        {
            Gaps = [.. manifestModel.Gaps, .. request.WorkingTree.GetGaps(request.Settings.ExcludePatterns)],
        };
        if (manifestModel.UnusedArguments is [var unused, ..])
        {
            throw new UserError($"No template or AppHost in the scanned files uses '{unused}'.");
        }

        ThrowIfEnvironmentIsUnknown(request, code, manifestModel);
        (code, var remarks) = request.UsesObservations ? ObservationApplier.Apply(code, request.ReadFile) : (code, []);
        var options = new LinkOptions
        {
            Remarks = [.. remarks],
            SystemName = GetSystemName(request, code),
            Settings = request.Settings,
            Environment = request.Environment,
            AnalyzedTarget = request.Target,
            IncludesAlternatives = request.IncludesAlternatives,
            BaselineTargets = request.BaselineTargets,
        };
        progress?.Show("Analyzing the system");
        const string Linking = "linking code and manifests";
        var linked = budget.Run(Linking, () => InternalErrors.RunPhase(Linking, () => link(code, manifestModel, options)));
        var system = getSystem(linked);
        if (request.Target is { } target && system.Targets.All(t => t.Role != TargetRole.Analyzed))
        {
            var availableIds = system.Targets.Select(t => t.Id).Concat(system.Variants.Select(v => v.Id));
            throw new UserError($"The target '{target}' does not exist. Found: {string.Join(", ", availableIds)}");
        }

        return linked;
    }

    /// <summary>Throws if the requested environment is unknown. Otherwise a typo would silently select the default one.</summary>
    private static void ThrowIfEnvironmentIsUnknown(ScanRequest request, CodeModel code, ManifestModel manifests)
    {
        var requested = request.Environment ?? request.Settings.Environment;
        if (requested is null || EnvironmentNames.GetDistanceFromProduction(requested) >= 0)
        {
            return;
        }
        string[] manifestEnvironments =
        [
            .. manifests
                .Targets.Select(t => t.Variant ?? t.OtherEnvironment)
                .OfType<string>()
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
        var hasConfiguredDeployments =
            request.Settings.Deployments is not { Releases: [], Overlays: [], ValuesFiles: [], Modules: [], VariableFiles: [] };
        if (manifestEnvironments.Length == 0 || hasConfiguredDeployments)
        {
            return;
        }

        var codeEnvironments = code.Projects.SelectMany(p => p.Configuration).Select(file => file.Environment ?? "");
        var names = manifests.Inputs.Select(input => input.Path).Concat(manifestEnvironments).Concat(codeEnvironments);
        if (!names.Any(name => EnvironmentNames.ContainsWholeWords(name, requested)))
        {
            throw new UserError(
                $"The environment '{requested}' does not appear in the scanned files. Found: {string.Join(", ", manifestEnvironments)}"
            );
        }
    }

    private static async Task<CodeModel> ReadCodeAsync(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await new CodeReader().ReadAsync(CreateCodeReaderOptions(request, budget), progress, cancellationToken);
        }
        catch (InvalidDataException e) when (request.BinaryLog is not null)
        {
            throw new UserError($"--binlog: {e.Message}");
        }
    }

    private static ManifestReaderOptions CreateManifestReaderOptions(ScanRequest request, ScanBudget budget) =>
        new()
        {
            Root = request.Folder,
            Budget = budget,
            Environment = request.Environment ?? request.Settings.Environment ?? "Production",
            ConfiguredDeployments = request.Settings.Deployments,
            Include = request.Settings.IncludePatterns,
            Exclude = request.ExcludePatterns,
            Catalogs = [.. ReadParentCatalogs(request)],
            StoredIds =
            [
                .. request.Settings.Targets.Select(target => target.Name),
                .. request.Settings.Nodes.Select(node => node.NodePattern),
                .. request.Risks.Entries.Select(entry => entry.Node).OfType<string>(),
                .. request.BaselineTargets.Select(target => target.Id),
            ],
        };

    /// <summary>Reads the catalogs in the parent folders of the scanned folder up to the root, nearest first.</summary>
    private static IEnumerable<ExternalCatalogFile> ReadParentCatalogs(ScanRequest request)
    {
        var folder = request.Folder;
        while (folder != request.Root && Path.GetDirectoryName(folder) is { } parent)
        {
            folder = parent;
            if (SettingsFile.FindInFolderOrParents([ExternalCatalogFile.FileName], folder, root: folder) is { } file)
            {
                yield return new(SettingsFile.GetDisplayPath(file, request.Folder), SettingsFile.Read(file, request.Root));
            }
        }
    }

    public static CodeReaderOptions CreateCodeReaderOptions(ScanRequest request, ScanBudget budget) =>
        new()
        {
            RootPath = request.Root,
            Budget = budget,
            FolderPath = request.Folder,
            TargetPath = request.ProjectFile,
            UseDesignTimeBuild = request.ShouldEvaluateWithSdk,
            ShouldRestorePackages = request.ShouldRestorePackages,
            IgnoredPackages = request.IgnoredPackages,
            ShouldSkipEntryPoints = request.ShouldSkipRouteAnalysis,
            ShouldFindProcessLocalUses = request.ShouldFindProcessLocalUses,
            BinaryLogPath = request.BinaryLog,
            CacheFolder = request.CacheFolder,
            Compilations = request.Compilations,
            Environment = request.Environment ?? request.Settings.Environment,
            Exclude = request.ExcludePatterns,
        };

    /// <summary>
    /// Returns the name of the requested solution or project, else of the only top-level solution, else of the folder.
    /// </summary>
    private static string GetSystemName(ScanRequest request, CodeModel code)
    {
        var topLevelSolutions = code.Solutions.Where(s => !s.Contains('/')).ToArray();
        var onlySolution = topLevelSolutions.Length == 1 ? topLevelSolutions[0] : null;
        return Path.GetFileNameWithoutExtension(request.ProjectFile ?? onlySolution) ?? Path.GetFileName(request.Folder);
    }
}
