using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Modules;

/// <summary>
/// Creates the commands that download missing modules to where a scan finds them. Users copy these commands into a shell, so
/// they contain scanned text only if it has no special characters and no credentials.
/// </summary>
internal sealed partial class FetchCommands(ScannedFiles files)
{
    private const string VendorFolder = "vendor";

    /// <summary>Gets the repositories that scripts and make files clone, with the folders that they clone them into.</summary>
    private List<(string Url, string Folder)> Clones =>
        field ??= [
            .. from path in files.Paths
            where ScriptCommandParser.IsScript(RepositoryPath.GetFileName(path))
            from match in GetCloneRegex().Matches(files.Open(path)?.Text ?? "")
            select (match.Groups["url"].Value, match.Groups["folder"].Value),
        ];

    /// <summary>Returns whether a path is in a folder that holds downloaded modules, which are not deployed by themselves.</summary>
    public static bool IsVendored(string path) => path.Split('/').SkipLast(1).Any(InputFileNames.VendorFolders.Contains);

    /// <summary>Returns the command that installs the remote modules of a Terraform root, or null.</summary>
    public static string? ForTerraformRoot(string folder)
    {
        if (folder == "")
        {
            return "terraform get";
        }

        return RepositoryPath.IsSafeInCommand(folder) ? $"terraform -chdir={folder} get" : null;
    }

    /// <summary>Returns the command that clones the repository of a module, or null.</summary>
    public static string? ForRepository(ModuleSource source)
    {
        if (GetGitSourceRegex().Match(source.Text) is not { Success: true } match)
        {
            return null;
        }

        var branch = match.Groups["ref"].Success ? $"--branch {match.Groups["ref"]} " : "";
        return $"git clone {branch}{match.Groups["url"]} {VendorFolder}/{source.PackageName}";
    }

    /// <summary>Returns the command that downloads a linked ARM template, or all templates of its repository, or null.</summary>
    public static string? ForLinkedTemplate(string url)
    {
        if (GetGitHubFileRegex().Match(url) is { Success: true } file)
        {
            var (owner, name) = (file.Groups["owner"].Value, file.Groups["name"].Value);
            return $"git clone https://github.com/{owner}/{name} {VendorFolder}/{name}";
        }

        return
            GetPlainUrlRegex().Match(url).Groups["path"] is { Success: true, Value: var path }
            && Redaction.RedactPath(path) == path
            ? $"curl --create-dirs -o {VendorFolder}/{RepositoryPath.GetFileName(url)} {url}"
            : null;
    }

    /// <summary>Returns the command that fills a missing folder, as the repository itself does it, or null.</summary>
    public string? ForFolder(string folder, string rootFolder)
    {
        var ancestors = RepositoryPath.GetAncestorFolders(folder + "/").Skip(1).Where(RepositoryPath.IsSafeInCommand);
        var submodules = GetSubmodulePathRegex().Matches(files.Open(".gitmodules")?.Text ?? "").Select(m => m.Groups[1].Value);
        if (ancestors.Intersect(submodules).Any())
        {
            return "git submodule update --init";
        }

        foreach (var (url, destination) in Clones)
        {
            string?[] meanings = [RepositoryPath.Resolve("", destination), RepositoryPath.Resolve(rootFolder, destination)];
            if (ancestors.FirstOrDefault(meanings.Contains) is { } ancestor)
            {
                return $"git clone {url} {ancestor}";
            }
        }

        return null;
    }

    [GeneratedRegex(@"\A(git::)?(?<url>(https://|(ssh://)?git@)[\w.-]+([:/][\w.-]+)+)(//[\w./-]*)?(\?ref=(?<ref>\w[\w./-]*))?\z")]
    private static partial Regex GetGitSourceRegex();

    [GeneratedRegex(@"\Ahttps://[\w.-]+(?<path>/[\w./-]+\.json)\z")]
    private static partial Regex GetPlainUrlRegex();

    [GeneratedRegex(@"\Ahttps://raw\.githubusercontent\.com/(?<owner>[\w-]+)/(?<name>\w[\w.-]*)/")]
    private static partial Regex GetGitHubFileRegex();

    [GeneratedRegex(@"\bclone [^\n]{0,200}?(?<url>(https://|git@[\w.-]+:)[\w./-]+)[""']? +[""']?(?<folder>[\w./-]+)")]
    private static partial Regex GetCloneRegex();

    [GeneratedRegex(@"\bpath *= *(\S+)")]
    private static partial Regex GetSubmodulePathRegex();
}
