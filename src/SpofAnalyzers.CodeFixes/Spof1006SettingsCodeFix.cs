using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF1006 in a configuration file by enabling passive health checks for the cluster.</summary>
[ExportCodeFixProvider(
    LanguageNames.CSharp,
    Name = nameof(Spof1006SettingsCodeFix),
    DocumentKinds = [nameof(TextDocumentKind.AdditionalDocument)],
    DocumentExtensions = [".json"]
)]
public sealed class Spof1006SettingsCodeFix() : SettingsFileCodeFix("SPOF1006", "Enable passive health checks")
{
    private protected override TextChange? CreateTextChange(string source, JsonValue root, Diagnostic diagnostic)
    {
        if (!diagnostic.Properties.ContainsKey("lacksHealthCheck"))
        {
            return null;
        }

        var cluster = FindClusterObject(root, diagnostic.Location.SourceSpan.Start);
        if (cluster is null || cluster.Members.Any(member => HasName(member, "HealthCheck")))
        {
            return null;
        }

        return JsonTextEditor.AppendProperty(source, cluster, "true", "HealthCheck", "Passive", "Enabled");
    }

    /// <summary>Returns the cluster object whose <c>Destinations</c> property contains the offset, or null.</summary>
    private static JsonValue? FindClusterObject(JsonValue root, int offset)
    {
        for (var value = root; value is { Kind: JsonKind.Object }; )
        {
            var member = value.Members.FirstOrDefault(m =>
                m.Value.Position.Offset <= offset && offset < m.Value.Position.Offset + m.Value.Length
            );
            if (member is null || HasName(member, "Destinations"))
            {
                return member is null ? null : value;
            }

            value = member.Value;
        }

        return null;
    }

    private static bool HasName(JsonMember member, string name) => member.Name.Equals(name, StringComparison.OrdinalIgnoreCase);
}
