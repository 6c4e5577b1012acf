namespace Spof.Tool.Tests;

/// <summary>Finds the checkout that the tests were built from.</summary>
internal static class Repository
{
    public static string Root { get; } = FindRoot();

    public static string GetSamplePath(string name) => Path.Combine(Root, "samples", name);

    private static string FindRoot()
    {
        for (var at = AppContext.BaseDirectory; at is not null; at = Path.GetDirectoryName(at))
        {
            if (File.Exists(Path.Combine(at, "SpofAnalyzers.sln")))
            {
                return at;
            }
        }

        throw new DirectoryNotFoundException("The tests do not run below a checkout.");
    }
}
