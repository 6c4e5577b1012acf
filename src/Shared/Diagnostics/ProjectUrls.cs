using System.Reflection;

namespace Spof.Shared;

/// <summary>
/// Provides URLs in this project's public repository. They are based on <c>RepositoryUrl</c> in <c>Directory.Build.props</c>,
/// which the SDK writes into every assembly.
/// </summary>
internal static class ProjectUrls
{
    public static string Repository { get; } =
        typeof(ProjectUrls).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().First(a => a.Key == "RepositoryUrl").Value!;

    /// <summary>Returns the URL of a rule's documentation page.</summary>
    public static string GetRuleHelpUrl(string ruleId) => Repository + "/blob/HEAD/docs/rules/" + ruleId + ".md";
}
