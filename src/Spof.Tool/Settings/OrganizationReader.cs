using Spof.Manifests.Yaml;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Parses the text of <c>org.yml</c>. As in <c>spof.yml</c>, an unknown key is an error.</summary>
internal static class OrganizationReader
{
    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static OrganizationSettings Read(string path, string text)
    {
        var root = ReadOne(path, text);
        CheckKeys(root, "the file", "version", "system", "repositories", "joins");
        return root?["version"] is { Integer: not 1 } version
            ? throw new SettingsException(version.At, "this version of spof supports only 'version: 1'")
            : new()
            {
                System = OptionalText(root, "system"),
                Namespaces = [.. Items(root, "repositories").Select(Repository)],
                Joins = [.. Items(root, "joins").Select(Join)],
            };
    }

    private static NamespaceRule Repository(YamlNode node)
    {
        CheckKeys(node, "each of 'repositories'", "match", "namespace");
        return new(Required(node, "match"), Required(node, "namespace").ToLowerInvariant(), node.At);
    }

    private static JoinRule Join(YamlNode node)
    {
        CheckKeys(node, "each of 'joins'", "need", "in", "provider", "name");
        return new(
            Required(node, "need"),
            OptionalText(node, "in"),
            Required(node, "provider"),
            OptionalText(node, "name"),
            node.At
        );
    }
}
