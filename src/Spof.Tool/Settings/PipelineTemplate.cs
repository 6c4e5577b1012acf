using System.Text.Json;

namespace Spof.Tool.Settings;

/// <summary>The pipeline that <c>spof init</c> writes for a CI system.</summary>
/// <param name="Name">The value of <c>--ci</c>, which is also the folder of the template.</param>
/// <param name="MarkerPaths">The files and folders that show that a repository uses this CI system.</param>
/// <param name="Path">The file to write, relative to the root.</param>
/// <param name="NextStep">What the user must do or know.</param>
/// <param name="ProofNextStep">The same for the job that runs <c>spof prove</c>.</param>
internal sealed record PipelineTemplate(string Name, string[] MarkerPaths, string Path, string NextStep, string ProofNextStep)
{
    public static readonly PipelineTemplate[] All =
    [
        new(
            "gitlab",
            [".gitlab-ci.yml"],
            ".gitlab/spof.yml",
            "Add 'include: { local: .gitlab/spof.yml }' to .gitlab-ci.yml, and set DOTNET_SDK_IMAGE to an image with the .NET 11 SDK.",
            "Add 'include: { local: .gitlab/spof-prove.yml }' to .gitlab-ci.yml."
        ),
        new(
            "azure",
            ["azure-pipelines.yml", "azure-pipelines.yaml", ".azure-pipelines"],
            ".azure-pipelines/spof.yml",
            "Add '- template: /.azure-pipelines/spof.yml' to the jobs of a pipeline.",
            "Create a pipeline from this file, without variables or service connections."
        ),
        new(
            "github",
            [".github"],
            ".github/workflows/spof.yml",
            "The workflow scans and comments on pull requests.",
            "The workflow proves each pull request."
        ),
    ];

    /// <summary>Gets the file of the job that runs <c>spof prove</c>, relative to the root.</summary>
    public string ProofPath => Path.Replace("spof.yml", "spof-prove.yml", StringComparison.Ordinal);

    /// <summary>Returns the text of the pipeline.</summary>
    /// <param name="scannedPath">The folder or project to scan, relative to the root.</param>
    /// <param name="restores">True if the pipeline restores packages, and so runs the MSBuild code of a pull request.</param>
    /// <param name="defaultBranch">The default branch of the repository; null if it is unknown.</param>
    public string Render(string scannedPath, bool restores, string? defaultBranch)
    {
        var text = Templates.Read(restores && Name == "github" ? "github/spof-restore.yml" : $"{Name}/spof.yml");
        if (restores)
        {
            text = text.Replace("default: false", "default: true", StringComparison.Ordinal)
                .Replace("RESTORE_PACKAGES: \"false\"", "RESTORE_PACKAGES: \"true\"", StringComparison.Ordinal);
        }

        return Fill(text, scannedPath, defaultBranch);
    }

    /// <summary>Returns the text of a template with the scanned path and the default branch.</summary>
    public static string Fill(string text, string scannedPath, string? defaultBranch)
    {
        if (defaultBranch is not (null or "main" or "master"))
        {
            text = text.Replace(
                "[main, master]",
                $"[main, master, {SettingEntry.Quote(defaultBranch)}]",
                StringComparison.Ordinal
            );
        }

        return text.Replace(FormatPathValue("."), FormatPathValue(scannedPath), StringComparison.Ordinal);
    }

    /// <summary>Returns true if the text of a pipeline has the value that <see cref="Render"/> writes for a path.</summary>
    public static bool Scans(string text, string scannedPath) =>
        text.Contains(FormatPathValue(scannedPath), StringComparison.Ordinal);

    private static string FormatPathValue(string scannedPath)
    {
        // Each CI system expands expressions that start with a dollar sign, even in quotes. The scripts decode the path.
        var path = scannedPath.Replace("%", "%25", StringComparison.Ordinal).Replace("$", "%24", StringComparison.Ordinal);
        var quoted = path.All(char.IsAscii) ? $"\"{JsonEncodedText.Encode(path)}\"" : SettingEntry.Quote(path);
        return $": {quoted}";
    }
}
