using System.Security.Cryptography;
using System.Text;
using Spof.Files;

namespace Spof.Tool.Settings;

/// <summary>Finds and reads <c>spof.yml</c> and the configuration files next to it.</summary>
internal static class SettingsFile
{
    private static readonly string[] CandidateFileNames =
    [
        "spof.yml",
        "spof.yaml",
        Path.Combine(".config", "spof.yml"),
        Path.Combine(".config", "spof.yaml"),
    ];

    /// <summary>Loads the settings, or returns the defaults if there is no configuration file.</summary>
    /// <param name="explicitPath">
    /// The file that the user specified; null to search the folder and its parents up to the root.
    /// </param>
    /// <param name="folder">The scanned folder.</param>
    /// <param name="root">The repository root.</param>
    /// <exception cref="UserError">The specified file is missing, or a symbolic link points outside the root.</exception>
    /// <exception cref="SettingsException">The file is invalid.</exception>
    public static SpofSettings Load(string? explicitPath, string folder, string root)
    {
        if (Locate(explicitPath, folder, root) is not { } file)
        {
            return SpofSettings.Default;
        }

        var text = Read(file, root);
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n")));
        return SettingsReader.Read(GetDisplayPath(file, folder), text) with { Hash = Convert.ToHexStringLower(hash) };
    }

    /// <summary>Returns the full path of the configuration file, or null if there is none.</summary>
    /// <inheritdoc cref="Load"/>
    public static string? Locate(string? explicitPath, string folder, string root)
    {
        if (explicitPath is null)
        {
            return FindInFolderOrParents(CandidateFileNames, folder, root);
        }

        return File.Exists(explicitPath)
            ? Path.GetFullPath(explicitPath)
            : throw new UserError($"The configuration file '{explicitPath}' does not exist.");
    }

    /// <summary>
    /// Returns the first of these files, in any case, in the folder or its nearest parent up to the root; null if none exists.
    /// </summary>
    public static string? FindInFolderOrParents(IReadOnlyCollection<string> names, string folder, string root)
    {
        var scanRoot = new ScanRoot(root, folder);
        for (var current = folder; current is not null; current = current == root ? null : Path.GetDirectoryName(current))
        {
            var found = names.Select(name => scanRoot.MatchCase(Path.Combine(current, name))).FirstOrDefault(File.Exists);
            if (found is not null)
            {
                return found;
            }
        }

        return null;
    }

    /// <summary>Returns the path relative to the scanned folder, with forward slashes, for use in messages.</summary>
    public static string GetDisplayPath(string file, string folder) => Path.GetRelativePath(folder, file).Replace('\\', '/');

    /// <summary>Returns the text of a file. A file below the root must be a regular file that does not link outside it.</summary>
    /// <exception cref="UserError">The file links outside the root, is not a regular file, or cannot be read.</exception>
    public static string Read(string file, string root)
    {
        try
        {
            return ReadText(file, root);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"'{file}' cannot be read: {problem.Message}");
        }
    }

    private static string ReadText(string file, string root)
    {
        if (ScanRoot.IsSameOrUnder(root, file))
        {
            if (new ScanRoot(root).IsEscapingLink(file))
            {
                throw new UserError(
                    $"'{file}' is a symbolic link to a file outside '{root}'. Move the file into the repository, or use --config."
                );
            }

            return RegularFile.ReadText(file);
        }

        return File.ReadAllText(CommandLinePath.Validate(file));
    }
}
