using System.Runtime.InteropServices;
using System.Text;

namespace Spof.Files;

/// <summary>Keeps files with their Unix owner when root writes them, as it does in a container with a mounted checkout.</summary>
internal static class FileOwner
{
    /// <summary>Gives a new file the owner and group of the file that it will replace, or else those of its folder.</summary>
    /// <param name="created">The full path of the file or folder that this process has created.</param>
    /// <param name="target">The full path that it will have.</param>
    public static void Inherit(string created, string? target = null)
    {
        if (OperatingSystem.IsWindows() || !Environment.IsPrivilegedProcess)
        {
            return;
        }

        var model = RegularFile.ReadMetadata(File.Exists(target) ? target : Path.GetDirectoryName(created) + "/.");

        // A file system without owners refuses this, and then has none to keep.
        _ = ChangeOwner(Encoding.UTF8.GetBytes(created + '\0'), model.Uid, model.Gid);
    }

    /// <summary>Creates a folder and its missing parents, each with the owner of the folder above it.</summary>
    /// <exception cref="IOException">A folder cannot be created.</exception>
    public static void CreateFolder(string path)
    {
        if (!Directory.Exists(path) && Path.GetDirectoryName(path) is { } parent)
        {
            CreateFolder(parent);
            Inherit(Directory.CreateDirectory(path).FullName);
        }
    }

    [DllImport("libc", EntryPoint = "lchown")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ChangeOwner(byte[] path, int user, int group);
}
