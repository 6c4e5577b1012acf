using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Proxies.Yarp;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Reports gaps for manifests in unsupported formats and for proxy configurations that no scanned container uses, so that
/// these files are not skipped silently.
/// </summary>
internal static class UnreadFormats
{
    private const string Yarp = "yarp";

    /// <summary>Adds gaps for the files that no reader handled. Files inside Helm charts are skipped.</summary>
    /// <param name="unclaimed">The paths that no format claimed, in ordinal order.</param>
    /// <param name="reading">The scan that receives the gaps.</param>
    /// <param name="manifestFolders">The folders that contain manifests that were read.</param>
    public static void AddGaps(IReadOnlyList<string> unclaimed, ManifestReading reading, IReadOnlySet<string> manifestFolders)
    {
        var files = reading.Files;
        var units = new UnreadUnits(reading.HasCluster);
        foreach (
            var path in unclaimed.Where(p =>
                !RootedPath.FoldersAround(p).Any(folder => folder.Length > 0 && Kubernetes.Helm.Chart.IsAt(folder, files))
            )
        )
        {
            reading.Isolate(new(path, 1), "detecting the file format", () =>
                reading.AddGaps(InspectFile(path, files, manifestFolders, units))
            );
        }

        reading.AddGaps(units.Gaps());
    }

    private static IEnumerable<Gap> InspectFile(
        string path,
        FileSet files,
        IReadOnlySet<string> manifestFolders,
        UnreadUnits units
    )
    {
        if (FormatRecognition.RecognizeFormat(path, files) is { } format)
        {
            if (
                format == UnreadFormat.Cdk
                && manifestFolders.Any(folder =>
                    RootedPath.FileName(folder) == Files.ToolFolders.CdkOutput
                    && RootedPath.FoldersAround(path).Contains(RootedPath.Folder(folder))
                )
            )
            {
                yield break;
            }

            units.AddFile(path, format);
            if (format.IsYaml && files.Open(path)?.Yaml.Break is { } broken)
            {
                yield return broken.ToGap();
            }
        }
        else if (CommandsOf(path, files) is { } commands)
        {
            yield return commands;
        }
        else if (ProxyOf(path, files) is { } proxy)
        {
            // YARP settings of a gateway project are part of the system. Another proxy's file may be only an example.
            var kind = proxy == Yarp && manifestFolders.Count > 0 ? GapKind.Unread : GapKind.Note;
            yield return new Gap(
                new SourcePosition(path, 1),
                $"no container that uses this {proxy} configuration was found in the scanned manifests",
                kind
            );
        }
        else if (FaultOf(path, files, manifestFolders) is { } fault)
        {
            yield return fault;
        }
    }

    private static Gap? CommandsOf(string path, FileSet files)
    {
        var mayContainCommands = ScriptCommands.IsScript(RootedPath.FileName(path)) || ScriptCommands.IsPipeline(path);
        if (!mayContainCommands || files.Open(path) is not { } file || DeployCommands.GapForCommands(file) is not { } gap)
        {
            return null;
        }

        return SideFolders.ReasonToLeaveOut(path) is null || gap.Kind == GapKind.Note
            ? gap
            : gap with
            {
                Kind = GapKind.Note,
                Deploys = null,
            };
    }

    /// <summary>Returns a gap for an invalid YAML file that resembles a manifest or is next to one; otherwise null.</summary>
    private static Gap? FaultOf(string path, FileSet files, IReadOnlySet<string> manifestFolders)
    {
        if (!FileNames.IsYaml(path) || files.Open(path) is not { } file)
        {
            return null;
        }

        var mayBeObject =
            file.Text.Contains("kind:", StringComparison.Ordinal) && file.Text.Contains("spec:", StringComparison.Ordinal);
        var isAmongManifests = manifestFolders.Contains(file.Folder);
        if (mayBeObject && BrokenObjects.WithoutHeader(file) is { } missingHeaderGap)
        {
            return missingHeaderGap;
        }

        return isAmongManifests && file.Yaml.Break is { } broken ? broken.ToGap() with { Kind = GapKind.Unread } : null;
    }

    /// <summary>
    /// Returns the name of the proxy that the file configures, or null. YARP is configured in appsettings.json.
    /// </summary>
    private static string? ProxyOf(string path, FileSet files)
    {
        var name = path.AsSpan(path.LastIndexOf('/') + 1);
        var mayBe =
            name.EndsWith(".conf", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".cfg", StringComparison.OrdinalIgnoreCase)
            || name.EndsWith(".template", StringComparison.OrdinalIgnoreCase)
            || name.StartsWith("Caddyfile", StringComparison.OrdinalIgnoreCase);
        var isSettings = name is "appsettings.json";
        return (mayBe || isSettings) && files.Open(path) is { } file
            ? ManifestFormats
                .Proxies.FirstOrDefault(p => p is YarpConfigParser == isSettings && p.Claims(path, file.Text))
                ?.Format
            : null;
    }
}
