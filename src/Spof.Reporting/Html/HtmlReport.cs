using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>
/// Writes the report as one self-contained HTML page. Scanned content is embedded as compressed data and is inserted into the
/// document only as text.
/// </summary>
public static partial class HtmlReport
{
    /// <summary>The scripts of the page. They share one scope, and the last one starts it.</summary>
    private static readonly string[] Scripts =
    [
        "simulation.js",
        "elements.js",
        "place.js",
        "answers.js",
        "sections.js",
        "impact.js",
        "scene.js",
        "map.js",
        "selection-panel.js",
        "impact-panel.js",
        "domain-table.js",
        "map-view.js",
        "dependency-table.js",
        "evidence.js",
        "risks-view.js",
        "estimates-view.js",
        "print-view.js",
        "page.js",
    ];

    /// <summary>Writes the page.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="run">The version of the tool, the commit, and the folder to which the paths of a diff are relative.</param>
    public static void Write(TextWriter output, Assessment assessment, RunContext run)
    {
        var script = string.Concat(Scripts.Select(ReadResource));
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
                _ => SerializeAndCompress(CreateData(assessment, run)),
            };
    }

    /// <summary>Reads an embedded file of the page. Line endings are normalized to LF, as browsers do before hashing.</summary>
    internal static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(HtmlReport).Assembly.GetManifestResourceStream("page/" + name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static PageData CreateData(Assessment assessment, RunContext run)
    {
        var headline = new ScanHeadline(assessment);
        var names = new PageNames(assessment, headline.Dependencies.Names);
        var table = new PageDependencyBuilder(assessment, headline);
        var about = new PageAboutBuilder(assessment, headline);
        return new(
            Phrases.Capitalize($"{headline}."),
            about.DescribeLead(),
            about.DescribeSources(run.Commit),
            table.Build(),
            new PageRiskBuilder(assessment, names, run.PathPrefix).Build(headline, table),
            [
                .. assessment.System.AnalyzedTargets.Select(target =>
                    new PageTargetBuilder(assessment, headline, target, names).Build()
                ),
            ],
            about.Build(run.ToolVersion, table.Questions)
        );
    }

    private static string ComputeCspHash(string text) =>
        "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string SerializeAndCompress(PageData data)
    {
        using var packed = new MemoryStream();
        using (var deflate = new ZLibStream(packed, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(deflate, data, PageJsonContext.Default.PageData);
        }

        return Convert.ToBase64String(packed.ToArray());
    }

    [GeneratedRegex(@"\{\{(\w+)\}\}")]
    private static partial Regex GetPlaceholderRegex();
}
