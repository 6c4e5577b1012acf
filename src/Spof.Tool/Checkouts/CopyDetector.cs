using System.Text.RegularExpressions;
using Spof.Files;

namespace Spof.Tool.Checkouts;

/// <summary>
/// Decides whether a folder that is not tracked is a copy, or an input that the checkout needs, such as a downloaded module or
/// rendered manifests. All paths are full paths.
/// </summary>
/// <param name="root">The root and the scanned folder.</param>
/// <param name="settings">The settings of the scan. A folder is an input if they select something in it.</param>
internal sealed partial class CopyDetector(ScanRoot root, SpofSettings settings)
{
    private readonly List<string> _originals = [];
    private readonly PathGlobSet _excluded = new(settings.ExcludePatterns);

    /// <summary>Gets the part of a name that a copy keeps, such as "orders" of <c>orders_20270108.yaml</c>.</summary>
    [GeneratedRegex(@"^\.?[^._ ]*")]
    private static partial Regex Stem { get; }

    /// <summary>Gets what only a file that declares resources has, and a file of values does not.</summary>
    [GeneratedRegex(@"apiVersion|AWS::|^services:|^(resources:|resource |module |<Project)", RegexOptions.Multiline)]
    private static partial Regex Declaration { get; }

    /// <summary>Gets a relative path with at least one slash.</summary>
    [GeneratedRegex(@"(?<![\w./\\-])[\w.-]+([/\\][\w.-]*)+")]
    private static partial Regex PathReference { get; }

    [GeneratedRegex("""(://|git@|\bsource\s*=\s*"(?!\.))[^\s"']+""")]
    private static partial Regex RemoteReference { get; }

    /// <summary>Adds files that belong to the checkout.</summary>
    public void AddOriginals(IEnumerable<string> files) => _originals.AddRange(files.Where(InputFileNames.IsDeploymentOrProject));

    /// <summary>Returns true for a nested repository that the checkout refers to. A second worktree is never one.</summary>
    public bool IsDependency(string repository)
    {
        // The Terraform Registry requires this name for the repository of a module.
        var name = Path.GetFileName(repository);
        var isModule = name.StartsWith("terraform-", StringComparison.Ordinal);
        var isClone = Directory.Exists(Path.Join(repository, ".git"));
        return IsSelected(repository) || (isClone && (isModule || IsDownloaded(repository) || IsReferenced(repository)));
    }

    /// <summary>Returns the folders with a published program in an ignored folder, or the folder if it repeats a declaration.</summary>
    /// <param name="folder">The ignored folder.</param>
    /// <param name="files">The files in it and its subfolders.</param>
    public IEnumerable<string> FindIgnoredCopies(string folder, List<string> files)
    {
        if (files.Count == 0 || IsSelected(folder) || IsDownloaded(folder))
        {
            return [];
        }

        var published = files
            .Where(file => file.EndsWith(".deps.json", StringComparison.OrdinalIgnoreCase))
            .Select(file => Path.GetDirectoryName(file)!);

        // The overlay or module of an environment has the file names of its siblings.
        var isEnvironment = EnvironmentNames.GetDistanceFromProduction(Path.GetFileName(folder)) >= 0;
        return !isEnvironment && RepeatsDeclaration(files) && !IsReferenced(folder) ? [folder] : published;
    }

    private static string GetNameKey(string file) => Stem.Match(Path.GetFileName(file)).Value + Path.GetExtension(file);

    private bool IsRead(string file) =>
        ScanRoot.IsSameOrUnder(root.Folder, file) && !_excluded.IsMatch(root.GetRelativePath(file));

    private bool RepeatsDeclaration(List<string> files)
    {
        var inputs = files.Where(InputFileNames.IsDeploymentOrProject).ToLookup(GetNameKey);
        return inputs.Count > 0
            && _originals
                .Where(original => inputs.Contains(GetNameKey(original)) && IsRead(original))
                .SelectMany(original => inputs[GetNameKey(original)])
                .Distinct()
                .Any(file => Declaration.IsMatch(WorkingTree.ReadTextOrEmpty(file)));
    }

    private bool IsSelected(string folder)
    {
        var deployments = settings.Deployments;
        string[] paths =
        [
            .. settings.IncludePatterns,
            .. deployments.Releases.SelectMany(release => release.ValuesFiles.Append(release.Chart)),
            .. deployments.Modules.SelectMany(module => module.VariableFiles.Append(module.Folder).Append(module.Plan ?? "")),
            .. deployments.Overlays.Select(overlay => overlay.Folder),
            .. deployments.ValuesFiles,
            .. deployments.VariableFiles,
            .. deployments.Parameters,
            .. deployments.SetFileArguments.Select(assignment => assignment.Split('=', 2)[^1]),
        ];
        return paths.Any(path => LeadsInto(folder, root.Folder, path));
    }

    /// <summary>Returns true for a place where a tool downloads modules or the dependencies of a chart.</summary>
    private bool IsDownloaded(string folder) =>
        root.GetRelativePath(folder).Split('/').Intersect(InputFileNames.VendorFolders).Any()
        || root.FindFileAbove("Chart.yaml", Path.GetDirectoryName(folder)!) is { } chart
            && ScanRoot.IsSameOrUnder(Path.Join(Path.GetDirectoryName(chart), "charts"), folder);

    /// <summary>Returns true if a file of the checkout has a path into the folder, or the address of a repository of its name.</summary>
    private bool IsReferenced(string folder)
    {
        var name = Path.GetFileName(folder);
        return (
            from file in _originals
            let text = WorkingTree.ReadTextOrEmpty(file)
            where text.Contains(name, StringComparison.Ordinal)
            select HasPath(file, text)
                || (WorkingTree.IsRepository(folder) && InputFileNames.IsDeployment(file) && HasAddress(text))
        ).Contains(true);

        bool HasPath(string file, string text) =>
            PathReference
                .Matches(text)
                .Any(path =>
                    LeadsInto(folder, Path.GetDirectoryName(file)!, path.Value) || LeadsInto(folder, root.Path, path.Value)
                );

        bool HasAddress(string text) =>
            RemoteReference.Matches(text).Any(address => address.Value.Split('/', '?').Intersect([name, name + ".git"]).Any());
    }

    private static bool LeadsInto(string folder, string from, string path) =>
        !path.Contains('\0', StringComparison.Ordinal) && ScanRoot.IsSameOrUnder(folder, ScanRoot.Combine(from, path));
}
