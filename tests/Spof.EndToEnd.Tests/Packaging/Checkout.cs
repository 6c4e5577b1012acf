using System.Reflection;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Describes the build under test.</summary>
internal static class Checkout
{
    /// <summary>
    /// The configuration that the tests were built in, Debug or Release, taken from a path such as <c>bin/Debug/net10.0</c>.
    /// </summary>
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    /// <summary>Returns the public URL of a rule's page.</summary>
    public static string GetRulePageUrl(string rule) =>
        typeof(Checkout).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "RepositoryUrl").Value
        + $"/blob/HEAD/docs/rules/{rule}.md";
}
