using System.Reflection;

namespace Spof.Text;

/// <summary>Where the repository is public: <c>RepositoryUrl</c> of <c>Directory.Build.props</c>, which the SDK writes into every assembly.</summary>
internal static class PublicAddress
{
    public static string Repository { get; } =
        typeof(PublicAddress)
            .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .First(a => a.Key == "RepositoryUrl")
            .Value!;

    /// <summary>The page of a rule, as the forge shows it.</summary>
    public static string OfRule(string ruleId) => Repository + "/blob/HEAD/docs/rules/" + ruleId + ".md";
}
