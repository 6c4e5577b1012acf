using System.ComponentModel;
using System.Xml.Linq;
using Spof.Code.Discovery;

namespace Spof.Code.Exact;

/// <summary>
/// Restores the packages of all scanned projects in one <c>dotnet</c> process, with the user's SDK and feeds. This evaluates the
/// project files and writes to <c>obj</c> folders and the package folder. Failures are reported as gaps.
/// </summary>
internal static class PackageRestore
{
    /// <summary>Restores the projects that the options select.</summary>
    /// <param name="root">The scanned root.</param>
    /// <param name="options">The options that select the projects.</param>
    /// <param name="cancellationToken">Terminates the process and its children.</param>
    /// <returns>The restore failures. They include only error codes, because the text can contain a feed's password.</returns>
    public static async Task<ImmutableArray<Gap>> RunAsync(
        ScanRoot root,
        CodeReaderOptions options,
        CancellationToken cancellationToken
    )
    {
        var isExcluded = new PathGlobSet(options.Exclude).CreateFullPathPredicate(root);
        var discovery = new ProjectDiscovery(root, isExcluded);
        var discovered = await discovery.FindAsync(root.GetTargetPath(options.TargetPath), cancellationToken);

        // MSBuild cannot load a file-based app.
        var projects = discovered.Where(p => !Projects.FileBasedApp.IsSourcePath(p.Path)).ToList();
        if (projects.Count == 0)
        {
            return [];
        }

        using var scratch = new ScratchFolder("spof-restore-");
        try
        {
            var file = Path.Join(scratch.Path, "restore.proj");
            await File.WriteAllTextAsync(file, CreateRestoreProject(projects.Select(p => p.Path)), cancellationToken);
            var output = await SdkProcess.RunAsync(root.Folder, GetMSBuildArguments(file), cancellationToken);
            return CreateGaps(root, projects, output);
        }
        catch (Win32Exception)
        {
            return [CreateGap(root.CreatePosition(root.Folder), "the .NET SDK cannot be started; nothing is restored.")];
        }
    }

    /// <summary>Returns a project file that passes all projects to the NuGet targets as one restore graph.</summary>
    private static string CreateRestoreProject(IEnumerable<string> projects) =>
        new XElement(
            "Project",
            new XElement(
                "ItemGroup",
                projects.Select(p => new XElement(
                    "RestoreGraphProjectInputItems",
                    new XAttribute("Include", MSBuildEscaping.Escape(p))
                ))
            ),
            new XElement("Import", new XAttribute("Project", "$(MSBuildToolsPath)/NuGet.targets"))
        ).ToString();

    private static string[] GetMSBuildArguments(string file) =>
        [
            "msbuild",
            file,
            "-t:Restore",
            "-nologo",
            "-nodeReuse:false",
            "-v:q",
            "-clp:ErrorsOnly;NoSummary",
            // NU1503 ("Skipping restore for project") would otherwise hide a project that cannot be opened.
            "-warnAsError:NU1503",
        ];

    private static Gap CreateGap(SourcePosition at, string reason) =>
        new(at, $"--restore: {reason}", GapKind.Error) { Subject = GapSubject.Packages };

    private static ImmutableArray<Gap> CreateGaps(ScanRoot root, IReadOnlyList<DiscoveredProject> projects, SdkOutput output)
    {
        if (output.IsSdkMissing)
        {
            return
            [
                CreateGap(
                    root.CreatePosition(root.FindFileAbove("global.json", root.Folder) ?? root.Folder),
                    "the required .NET SDK is not installed; nothing is restored."
                ),
            ];
        }

        var errors = output.ParseErrorCodes();
        ImmutableArray<Gap> gaps =
        [
            .. projects
                .Where(p => errors.ContainsKey(p.Path))
                .Select(p =>
                    CreateGap(
                        root.CreatePosition(p.Path),
                        $"restore failed for this project ({string.Join(", ", errors[p.Path])}); some packages may be missing."
                    )
                ),
        ];
        return gaps.IsEmpty && output.ExitCode != 0
            ?
            [
                CreateGap(
                    root.CreatePosition(projects[0].Path),
                    $"the SDK exited with code {output.ExitCode}; some packages may be missing."
                ),
            ]
            : gaps;
    }
}
