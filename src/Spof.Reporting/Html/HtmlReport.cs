using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>
/// Writes the report as one self-contained HTML page. Scanned content is embedded as compressed data and is inserted into the
/// document only as text.
/// </summary>
public static partial class HtmlReport
{
    /// <summary>Writes the page.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="version">The version of the tool.</param>
    public static void Write(TextWriter output, Assessment assessment, string version)
    {
        var content = new PageContent(assessment, version);
        var (script, style) = (
            Resource("simulation.js") + Resource("elements.js") + Resource("map.js") + Resource("page.js"),
            Resource("page.css")
        );
        output.Write(
            Slot()
                .Replace(Resource("page.html"), slot => slot.Groups[1].Value switch
                    {
                        "policy" =>
                            $"default-src 'none'; script-src '{Hash(script)}'; style-src '{Hash(style)}'; img-src data:; base-uri 'none'; form-action 'none'",
                        "name" => WebUtility.HtmlEncode(SafeText.MakeSafe(assessment.System.Name)),
                        "style" => style,
                        "script" => script,
                        "overview" => Pack(content.Overview(), PageJson.Default.PageTargetArray),
                        _ => Pack(content.Details(), PageJson.Default.PageDetailsArray),
                    })
        );
    }

    /// <summary>Reads an embedded file of the page. Line endings are normalized to LF, as browsers do before hashing.</summary>
    internal static string Resource(string name)
    {
        using var reader = new StreamReader(typeof(HtmlReport).Assembly.GetManifestResourceStream("page/" + name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static string Hash(string text) => "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string Pack<T>(T data, JsonTypeInfo<T> type)
    {
        using var packed = new MemoryStream();
        using (var deflate = new ZLibStream(packed, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(deflate, data, type);
        }

        return Convert.ToBase64String(packed.ToArray());
    }

    [GeneratedRegex(@"\{\{(\w+)\}\}")]
    private static partial Regex Slot();
}
