namespace Spof.Testing;

/// <summary>Creates symbolic links, or skips the test on Windows.</summary>
internal static class SymbolicLinks
{
    public static FileSystemInfo CreateToFile(string path, string target)
    {
        SkipOnWindows();
        return File.CreateSymbolicLink(path, target);
    }

    public static FileSystemInfo CreateToFolder(string path, string target)
    {
        SkipOnWindows();
        return Directory.CreateSymbolicLink(path, target);
    }

    private static void SkipOnWindows() =>
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Symbolic links require a privilege on Windows, and Wine creates none.");
}
