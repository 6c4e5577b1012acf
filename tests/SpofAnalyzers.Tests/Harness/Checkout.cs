namespace SpofAnalyzers.Tests.Harness;

/// <summary>Finds files of the repository.</summary>
internal static class Checkout
{
    /// <summary>Returns the full path of a folder, given its path from the repository root.</summary>
    public static string GetFolder(params string[] path)
    {
        var root = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(root.FullName, "SpofAnalyzers.sln")))
        {
            root = root.Parent ?? throw new DirectoryNotFoundException("no SpofAnalyzers.sln above the tests");
        }

        return Path.Combine([root.FullName, .. path]);
    }
}
