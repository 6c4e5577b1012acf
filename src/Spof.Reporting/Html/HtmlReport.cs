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
        var content = new PageDataBuilder(assessment, version);
        var script =
            ReadResource("simulation.js") + ReadResource("elements.js") + ReadResource("map.js") + ReadResource("page.js");
        var style = ReadResource("page.css");
        var page = GetPlaceholderRegex().Replace(ReadResource("page.html"), match => GetPlaceholderValue(match.Groups[1].Value));
        output.Write(page);

        string GetPlaceholderValue(string placeholder) =>
            placeholder switch
            {
                "policy" =>
                    $"default-src 'none'; script-src '{ComputeCspHash(script)}'; style-src '{ComputeCspHash(style)}'; img-src data:; base-uri 'none'; form-action 'none'",
                "name" => WebUtility.HtmlEncode(SafeText.MakeSafe(assessment.System.Name)),
                "style" => style,
                "script" => script,
                "overview" => SerializeAndCompress(content.CreateOverview(), PageJsonContext.Default.PageTargetOverviewArray),
                _ => SerializeAndCompress(content.CreateDetails(), PageJsonContext.Default.PageTargetDetailsArray),
            };
    }

    /// <summary>Reads an embedded file of the page. Line endings are normalized to LF, as browsers do before hashing.</summary>
    internal static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(HtmlReport).Assembly.GetManifestResourceStream("page/" + name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static string ComputeCspHash(string text) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string SerializeAndCompress<T>(T data, JsonTypeInfo<T> type)
    {
        using var packed = new MemoryStream();
        using (var deflate = new ZLibStream(packed, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(deflate, data, type);
        }

        return Convert.ToBase64String(packed.ToArray());
    }

    [GeneratedRegex(@"\{\{(\w+)\}\}")]
    private static partial Regex GetPlaceholderRegex();
}
