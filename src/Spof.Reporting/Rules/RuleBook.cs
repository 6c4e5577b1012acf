using System.Reflection;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Provides the rule documentation pages, which are embedded at build time.</summary>
public static class RuleBook
{
    private const string ResourcePrefix = "rules/";

    private static readonly Lazy<ImmutableSortedDictionary<string, RulePage>> Pages = new(Load);

    /// <summary>The IDs that stored settings and acceptances can name.</summary>
    public static IEnumerable<string> StoredIds => All.Select(page => page.Id).Append(RuleIds.StateBlocksScaleOut);

    /// <summary>The URL of the project's public repository.</summary>
    public static string RepositoryUrl => ProjectUrls.Repository;

    public static IEnumerable<RulePage> All => Pages.Value.Values;

    public static RulePage? Find(string ruleId) => Pages.Value.GetValueOrDefault(ruleId.ToUpperInvariant());

    public static string GetHelpLink(string ruleId) => ProjectUrls.GetRuleHelpUrl(ruleId);

    private static ImmutableSortedDictionary<string, RulePage> Load()
    {
        var assembly = Assembly.GetExecutingAssembly();
        var pages = ImmutableSortedDictionary.CreateBuilder<string, RulePage>(StringComparer.Ordinal);
        var resourceNames = assembly
            .GetManifestResourceNames()
            .Where(n => n.StartsWith(ResourcePrefix, StringComparison.Ordinal));
        foreach (var name in resourceNames)
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            var id = Path.GetFileNameWithoutExtension(name[ResourcePrefix.Length..]);
            pages[id] = RulePage.Parse(id, reader.ReadToEnd());
        }

        return pages.ToImmutable();
    }
}
