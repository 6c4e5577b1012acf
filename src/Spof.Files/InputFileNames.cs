namespace Spof.Files;

/// <summary>Tells from a path alone whether a file can matter to a scan, for files whose content is not available.</summary>
internal static class InputFileNames
{
    private static readonly string[] DeploymentExtensions =
    [
        ".yaml",
        ".yml",
        ".json",
        ".jsonc",
        ".tf",
        ".tfvars",
        ".hcl",
        ".bicep",
        ".bicepparam",
        ".template",
        ".tpl",
        ".gotmpl",
        ".tgz",
        ".env",
        ".conf",
        ".cfg",
    ];

    private static readonly string[] ProjectExtensions = [".csproj", ".sln", ".slnx", ".props", ".targets"];
    private static readonly string[] SourceExtensions = [".cs", ".razor", ".cshtml"];

    /// <summary>The folders that hold downloaded modules. They are not deployed by themselves, and are not edited.</summary>
    public static IReadOnlyList<string> VendorFolders { get; } = ["vendor", ".external_modules", ".terragrunt-cache"];

    /// <summary>Returns true for a file that may be a manifest, or hold the values or settings of one.</summary>
    public static bool IsDeployment(string path) =>
        HasExtension(path, DeploymentExtensions) || Path.GetFileName(path).StartsWith(".env.", StringComparison.Ordinal);

    /// <summary>Returns true for a deployment file, or one that says which code is built.</summary>
    public static bool IsDeploymentOrProject(string path) => IsDeployment(path) || HasExtension(path, ProjectExtensions);

    /// <summary>Returns true for a deployment, project or source file.</summary>
    public static bool IsInput(string path) => IsDeploymentOrProject(path) || HasExtension(path, SourceExtensions);

    private static bool HasExtension(string path, string[] extensions) =>
        extensions.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase);
}
