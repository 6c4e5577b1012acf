namespace Spof.Testing;

/// <summary>Describes the checkout that the tests were built from.</summary>
internal static class Checkout
{
    public static string Root { get; } = FindRoot();

    /// <summary>Gets the configuration of the build, from a path such as <c>bin/Debug/net11.0</c>.</summary>
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>Returns the full path of a file or folder, given its path from the root.</summary>
    public static string GetPath(params string[] path) => Path.Combine([Root, .. path]);

    public static string GetSamplePath(string name) => GetPath("samples", name);

    private static string FindRoot()
    {
        for (var folder = AppContext.BaseDirectory; folder is not null; folder = Path.GetDirectoryName(folder))
        {
            if (File.Exists(Path.Combine(folder, "SpofAnalyzers.sln")))
            {
                return folder;
            }
        }

        throw new DirectoryNotFoundException("The tests do not run below a checkout.");
    }
}
