namespace Spof.Testing;

/// <summary>Creates symbolic links, or skips the test on Windows.</summary>
internal static class SymbolicLinks
{
    public static void CreateToFile(string path, string target)
    {
        SkipOnWindows();
        File.CreateSymbolicLink(path, target);
    }

    public static void CreateToFolder(string path, string target)
    {
        SkipOnWindows();
        Directory.CreateSymbolicLink(path, target);
    }

    private static void SkipOnWindows() =>
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Symbolic links require a privilege on Windows, and Wine creates none.");
}
