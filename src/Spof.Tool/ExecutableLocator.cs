using System.ComponentModel;

namespace Spof.Tool;

/// <summary>
/// Finds installed programs. <see cref="System.Diagnostics.Process"/> would search the current folder first, which is usually
/// the scanned repository.
/// </summary>
internal static class ExecutableLocator
{
    private const UnixFileMode AnyExecutePermission =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>Returns the full path of a program in the first absolute folder of <c>PATH</c> that has it.</summary>
    /// <param name="name">The name without an extension, or a full path, which is returned as it is.</param>
    /// <exception cref="Win32Exception">The program is not installed.</exception>
    public static string Find(string name)
    {
        if (Path.IsPathFullyQualified(name))
        {
            return name;
        }

        var file = OperatingSystem.IsWindows() ? name + ".exe" : name;
        return (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Where(Path.IsPathFullyQualified)
            .Select(folder => Path.Join(folder, file))
            .FirstOrDefault(IsExecutable)
            ?? throw new Win32Exception("It is not in any folder of PATH.");
    }

    private static bool IsExecutable(string path) =>
        File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & AnyExecutePermission) != 0);
}
