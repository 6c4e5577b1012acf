using Spof.Analysis;
using Spof.Code;
using Spof.Files;
using Spof.Manifests.Owners;
using Spof.Model.Json;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Fleets;

/// <summary>Makes the fragment of one repository.</summary>
internal static class FragmentScan
{
    /// <summary>In bytes; GitHub reads no CODEOWNERS of more than 3 MB.</summary>
    private const int LargestOwnerFile = 3 * 1024 * 1024;

    /// <param name="request">What to scan.</param>
    /// <param name="name">What the repository is called among the others.</param>
    /// <param name="options">The options that decide the answer, for the key.</param>
    /// <param name="progress">Told after each project.</param>
    /// <param name="cancellationToken">Stops it.</param>
    public static async Task<StoredFragment> RunAsync(
        ScanRequest request,
        string name,
        IEnumerable<string> options,
        IProgress<CodeProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var content = new RepositoryContent(request.Root, cancellationToken);
        var head = new FragmentHead(name, content.KeyOf(options), CommandLine.Version)
        {
            FragmentVersion = FragmentHead.Layout,
            Commit = content.Commit,
        };
        var budget = request.CreateBudget();
        var open = await Scan.ReadOpenAsync(request, budget, progress, cancellationToken);
        var found = budget.Run("analyzing the system", () =>
            SystemAnalyzer.Analyse(open.System, new AnalysisOptions { Availability = false, Advice = false }, cancellationToken)
        );
        var judged = SystemAnalyzer.JudgeBySettings(found, request.Settings, request.Risks, request.Today);

        var readable = content
            .Files.Where(file =>
                (BackstageCatalog.IsFile(file) || Path.GetFileName(file) == "CODEOWNERS")
                && new FileInfo(file).Length <= LargestOwnerFile
            )
            .ToArray();
        var catalogs = (
            from file in readable
            let path = SettingsFile.Shown(file, request.Folder)
            where
                BackstageCatalog.IsFile(file)
                && ScanRoot.IsBelow(request.Folder, file)
                && SideFolders.PurposeOf(path) is Purpose.Product or Purpose.Tool
            select BackstageCatalog.Read(path, SettingsFile.Read(file, request.Root))
        ).ToArray();
        var owners = new CodeOwners(
            CodeOwners.Places.Select(place => Path.GetFullPath(place, request.Root)).FirstOrDefault(readable.Contains)
                is { } first
                ? SettingsFile.Read(first, request.Root)
                : ""
        );
        var fragment = open.ToFragment(
            head,
            found.Findings,
            judged.Findings,
            request.Settings,
            [.. catalogs.SelectMany(c => c.Entities)],
            path => owners.OwnersOf(new SourcePosition(path, 1).FromRoot(request.Prefix).Path)
        );
        var system = fragment.Body.System;
        return FragmentFile.Store(
            fragment with
            {
                Body = fragment.Body with
                {
                    System = system with
                    {
                        Gaps = [.. system.Gaps, .. catalogs.SelectMany(c => c.Gaps)],
                        Remarks = judged.System.Remarks.RemoveAll(r => r.IsStale),
                    },
                },
            }
        );
    }
}
