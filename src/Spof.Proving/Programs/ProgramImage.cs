using Spof.Files;
using Spof.Proving.Planning;

namespace Spof.Proving.Programs;

/// <summary>
/// A snapshot of the build output and the web root of a program. Like the containers of one image, its copies share no files.
/// </summary>
internal sealed class ProgramImage : IDisposable
{
    /// <summary>
    /// A path that leads each process to its own working folder. Data Protection tells programs apart by their content root, which
    /// is the same text in all containers.
    /// </summary>
    private const string ContentRoot = "/proc/self/cwd";

    private const string UserSecretsFolder = ".microsoft/usersecrets";

    private readonly ScratchFolder _folder = new("spof-prove-");
    private readonly string _assemblyName;
    private int _copyCount;

    /// <summary>Takes the snapshot. Do that before the program runs, so that it lacks the files that the program writes.</summary>
    /// <param name="program">The program.</param>
    /// <param name="assembly">The full path of its built assembly.</param>
    public ProgramImage(PlannedProgram program, string assembly)
    {
        _assemblyName = Path.GetFileName(assembly);
        CopyFiles(Path.GetDirectoryName(assembly)!, Snapshot);
        CopyFiles(Path.Join(Path.GetDirectoryName(program.ProjectFile), "wwwroot"), Path.Join(Snapshot, "wwwroot"));

        // In Development, this file would lead each copy to the web root of the project.
        File.Delete(Path.Join(Snapshot, Path.ChangeExtension(_assemblyName, ".staticwebassets.runtime.json")));
    }

    /// <summary>True if this operating system can give each copy its own home and content root.</summary>
    public static bool IsSupported => OperatingSystem.IsLinux();

    private string Snapshot => Path.Join(_folder.Path, "image");

    /// <summary>Creates the folders of a new copy.</summary>
    /// <returns>The full path of its assembly, which is in its working folder, and the variables that name its folders.</returns>
    public (string Assembly, (string Key, string Value)[] Variables) CreateCopy()
    {
        var root = Path.Join(_folder.Path, $"{++_copyCount}");
        var (folder, home, temporary) = (Path.Join(root, "app"), Path.Join(root, "home"), Path.Join(root, "tmp"));
        CopyFiles(Snapshot, folder);
        Directory.CreateDirectory(temporary);
        var secrets = Path.Join(home, UserSecretsFolder);
        Directory.CreateDirectory(Path.GetDirectoryName(secrets)!);
        Directory.CreateSymbolicLink(
            secrets,
            Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), UserSecretsFolder)
        );
        return (
            Path.Join(folder, _assemblyName),
            [("HOME", home), ("TMPDIR", temporary), ("ASPNETCORE_CONTENTROOT", ContentRoot), ("DOTNET_CONTENTROOT", ContentRoot)]
        );
    }

    public void Dispose() => _folder.Dispose();

    private static void CopyFiles(string source, string destination)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        foreach (var entry in Directory.Exists(source) ? new DirectoryInfo(source).EnumerateFileSystemInfos("*", options) : [])
        {
            var path = Path.Join(destination, Path.GetRelativePath(source, entry.FullName));
            Directory.CreateDirectory(entry is FileInfo ? Path.GetDirectoryName(path)! : path);
            (entry as FileInfo)?.CopyTo(path, overwrite: true);
        }
    }
}
