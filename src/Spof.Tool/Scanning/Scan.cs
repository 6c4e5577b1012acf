using Spof.Analysis;
using Spof.Code;
using Spof.Files;
using Spof.Linking;
using Spof.Manifests;
using Spof.Tool.Settings;

namespace Spof.Tool.Scanning;

/// <summary>
/// Runs a scan: reads code and manifests in parallel, links them, analyzes the system and applies the settings.
/// </summary>
internal static class Scan
{
    /// <summary>Runs a scan with a budget of its own.</summary>
    public static Task<Assessment> RunAsync(
        ScanRequest request,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    ) => RunAsync(request, request.CreateBudget(), progress, cancellationToken);

    /// <summary>Runs a scan with a new budget that the caller continues to use, for example for the reports.</summary>
    public static async Task<Assessment> RunAsync(
        ScanRequest request,
        ScanBudget budget,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var system = await ReadAsync(request, budget, progress, Linker.Link, linked => linked, cancellationToken);
        return budget.Run("analyzing the system", () =>
        {
            var assessment = SystemAnalyzer.Analyse(
                system,
                new AnalysisOptions { MaxOrder = request.MaxOrder, LoadFactor = request.LoadFactor },
                cancellationToken
            );
            return SystemAnalyzer.JudgeBySettings(assessment, request.Settings, request.Risks, request.Today);
        });
    }

    /// <summary>Reads a repository and links it as one part of a larger system, leaving external references unresolved.</summary>
    public static Task<OpenSystem> ReadOpenAsync(
        ScanRequest request,
        ScanBudget budget,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    ) => ReadAsync(request, budget, progress, Linker.LinkOpen, linked => linked.System, cancellationToken);

    /// <summary>
    /// Reads and links the inputs. The input models are not returned, so their memory is freed before the analysis.
    /// </summary>
    private static async Task<T> ReadAsync<T>(
        ScanRequest request,
        ScanBudget budget,
        IProgress<CodeProgress>? progress,
        Func<CodeModel, ManifestModel, LinkOptions, T> link,
        Func<T, SystemModel> systemOf,
        CancellationToken cancellationToken
    )
    {
        using var monitored = budget.Monitor("reading the files");
        var manifestOptions = ManifestOptions(request, budget);
        var manifests = Task.Run(() => ManifestReader.Read(manifestOptions, cancellationToken), cancellationToken);
        var code = await ReadCodeAsync(request, budget, progress, cancellationToken);
        var declared = await manifests;
        if (!code.PackageCatalogues.IsEmpty)
        {
            // Catalogs from packages are known only after the code is read. They are rare, so the first read does not wait
            // for them.
            var catalogues = manifestOptions.Catalogues.AddRange(code.PackageCatalogues);
            declared = ManifestReader.Read(manifestOptions with { Catalogues = catalogues }, cancellationToken);
        }

        if (declared.UnusedStatements is [var unused, ..])
        {
            throw new UserError($"No template or AppHost in the scanned files uses '{unused}'.");
        }

        RefuseUnknownEnvironment(request, code, declared);
        var options = new LinkOptions
        {
            SystemName = SystemName(request, code),
            Settings = request.Settings,
            Environment = request.Environment,
            JudgedTarget = request.Target,
        };
        const string Linking = "linking code and manifests";
        var linked = budget.Run(Linking, () => InternalErrors.RunPhase(Linking, () => link(code, declared, options)));
        var system = systemOf(linked);
        return request.Target is { } target && system.Targets.All(t => t.Role != TargetRole.Judged)
            ? throw new UserError(
                $"The target '{target}' does not exist. Found: {string.Join(", ", system.Targets.Select(t => t.Id).Concat(system.Variants.Select(v => v.Id)))}"
            )
            : linked;
    }

    /// <summary>Throws if the requested environment is unknown. Otherwise a typo would silently select the default one.</summary>
    private static void RefuseUnknownEnvironment(ScanRequest request, CodeModel code, ManifestModel declared)
    {
        string[] found =
        [
            .. declared
                .Targets.Select(t => t.Variant ?? t.OtherEnvironment)
                .OfType<string>()
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
        var names = declared
            .Inputs.Select(input => input.Path)
            .Concat(found)
            .Concat(code.Projects.SelectMany(p => p.Configuration).Select(file => file.Environment ?? ""));
        if (
            (request.Environment ?? request.Settings.Environment) is { } asked
            && EnvironmentNames.RankOf(asked) < 0
            && found.Length > 0
            && request.Settings.Deployments is { Releases: [], Overlays: [], Values: [], Modules: [], VariableFiles: [] }
            && !names.Any(name => EnvironmentNames.StandsIn(name, asked))
        )
        {
            throw new UserError(
                $"The environment '{asked}' does not appear in the scanned files. Found: {string.Join(", ", found)}"
            );
        }
    }

    private static async Task<CodeModel> ReadCodeAsync(
        ScanRequest request,
        ScanBudget budget,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await new CodeReader().ReadAsync(CodeOptions(request, budget), progress, cancellationToken);
        }
        catch (InvalidDataException e) when (request.BinaryLog is not null)
        {
            throw new UserError($"--binlog: {e.Message}");
        }
    }

    private static ManifestReaderOptions ManifestOptions(ScanRequest request, ScanBudget budget) =>
        new()
        {
            Root = request.Folder,
            Budget = budget,
            Environment = request.Environment ?? request.Settings.Environment ?? "Production",
            ChecksWorkloads = request.Settings.Rules.Any(rule =>
                rule.Level > FindingLevel.None
                && rule.Pattern.Equals(ConceptCheck.WorkloadRule, StringComparison.OrdinalIgnoreCase)
            ),
            Stated = request.Settings.Deployments,
            Include = request.Settings.Include,
            Exclude = request.Settings.Exclude,
            Catalogues = [.. ReadParentCatalogues(request)],
        };

    /// <summary>Reads the catalogs in the parent folders of the scanned folder up to the root, nearest first.</summary>
    private static IEnumerable<CatalogueText> ReadParentCatalogues(ScanRequest request)
    {
        var folder = request.Folder;
        while (folder != request.Root && Path.GetDirectoryName(folder) is { } parent)
        {
            folder = parent;
            var file = Path.Combine(folder, CatalogueText.FileName);
            if (File.Exists(file))
            {
                yield return new(SettingsFile.Shown(file, request.Folder), SettingsFile.Read(file, request.Root));
            }
        }
    }

    private static CodeReaderOptions CodeOptions(ScanRequest request, ScanBudget budget) =>
        new()
        {
            RootPath = request.Root,
            Budget = budget,
            FolderPath = request.Folder,
            TargetPath = request.ProjectFile,
            IsExact = request.IsExact,
            Restores = request.Restores,
            SkipsEntries = request.SkipsEntries,
            BinaryLog = request.BinaryLog,
            CacheFolder = request.CacheFolder,
            Environment = request.Environment ?? request.Settings.Environment,
            Exclude = request.Settings.Exclude,
        };

    /// <summary>
    /// Returns the name of the requested solution or project, else of the only top-level solution, else of the folder.
    /// </summary>
    private static string SystemName(ScanRequest request, CodeModel code)
    {
        var atTop = code.Solutions.Where(s => !s.Contains('/')).ToArray();
        return Path.GetFileNameWithoutExtension(request.ProjectFile ?? (atTop.Length == 1 ? atTop[0] : null))
            ?? Path.GetFileName(request.Folder);
    }
}
