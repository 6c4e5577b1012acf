using Spof.Manifests.Yaml;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Parses <c>org.yml</c>, the settings of a multi-repository system. An unknown key is an error.</summary>
internal static class OrganizationReader
{
    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static OrganizationSettings Read(string path, string text)
    {
        var root = ParseSingleDocument(path, text);
        ValidateKeys(root, "the file", "version", "system", "repositories", "joins");
        if (root?["version"] is { IntegerValue: not 1 } version)
        {
            throw new SettingsException(version.At, "this version of spof supports only 'version: 1'");
        }

        return new()
        {
            SystemName = GetOptionalString(root, "system"),
            Namespaces = [.. GetListItems(root, "repositories").Select(ParseNamespaceRule)],
            Joins = [.. GetListItems(root, "joins").Select(ParseJoinRule)],
        };
    }

    private static NamespaceRule ParseNamespaceRule(YamlNode node)
    {
        ValidateKeys(node, "each of 'repositories'", "match", "namespace");
        return new(GetRequiredString(node, "match"), GetRequiredString(node, "namespace").ToLowerInvariant(), node.At);
    }

    private static JoinRule ParseJoinRule(YamlNode node)
    {
        ValidateKeys(node, "each of 'joins'", "need", "in", "provider", "name");
        return new(
            GetRequiredString(node, "need"),
            GetOptionalString(node, "in"),
            GetRequiredString(node, "provider"),
            GetOptionalString(node, "name"),
            node.At
        );
    }
}
