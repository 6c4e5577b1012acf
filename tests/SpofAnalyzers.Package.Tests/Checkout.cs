using System.Reflection;

namespace SpofAnalyzers.Package.Tests;

/// <summary>Finds files of the repository.</summary>
internal static class Checkout
{
    public static string Root { get; } = Find();

    /// <summary>
    /// The configuration that the tests were built in, Debug or Release, taken from a path such as <c>bin/Debug/net10.0</c>.
    /// </summary>
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>Returns the public URL of a rule's page.</summary>
    public static string GetRulePageUrl(string rule) =>
        typeof(Checkout).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "RepositoryUrl").Value
        + $"/blob/HEAD/docs/rules/{rule}.md";

    private static string Find()
    {
        var at = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(at.FullName, "SpofAnalyzers.sln")))
        {
            at = at.Parent ?? throw new DirectoryNotFoundException("no SpofAnalyzers.sln above the tests");
        }

        return at.FullName;
    }
}
