using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Spof.Model;
using Spof.Model.Json;
using Spof.Proving.Observations;
using Spof.Tool.Proving;
using Spof.Tool.Risks;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>Verifies that each stored format has the shape that the folder <c>Shapes</c> records for its version.</summary>
public sealed partial class StoredShapeTests
{
    [GeneratedRegex(@"\[\d+\]")]
    private static partial Regex ArrayIndex { get; }

    [GeneratedRegex(@"a mapping with the keys (?<keys>\w+(, \w+)*)")]
    private static partial Regex ExpectedKeys { get; }

    [Theory]
    [InlineData("baseline")]
    [InlineData("result")]
    [InlineData("fragment")]
    [InlineData("observed.json")]
    [InlineData("spof.yml")]
    [InlineData("risks.yml")]
    [InlineData("prove.yml")]
    public void A_changed_shape_has_a_new_version(string format)
    {
        var (version, lines) = Describe(format);
        string[] shape = [.. lines];
        var path = Checkout.GetPath("tests", "Spof.Tests", "Tool", "StoredFiles", "Shapes", $"{format}-{version}.txt");

        // An update never replaces the shape of a version. Only a file that users write may gain keys.
        var mayGrow = format.EndsWith(".yml", StringComparison.Ordinal);
        var mayRecord = !File.Exists(path) || (mayGrow && !File.ReadLines(path).Except(shape).Any());
        if (mayRecord && Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            File.WriteAllText(path, string.Join('\n', shape) + "\n");
        }

        var recorded = File.ReadAllLines(path);
        string[] differences =
        [
            .. recorded.Except(shape).Select(line => $"- {line}"),
            .. shape.Except(recorded).Select(line => $"+ {line}"),
        ];
        Assert.True(
            differences.Length == 0,
            $"{format} {version} has changed. See 'Changing a stored format' in CONTRIBUTING.md.\n{string.Join('\n', differences)}"
        );
    }

    private static (string Version, IEnumerable<string> Lines) Describe(string format) =>
        format switch
        {
            "baseline" => ($"{StoredFormat.Baseline.CurrentVersion.Major}", DescribeModel<BaselineDocument>()),
            "result" => (SpofJson.SchemaVersion, DescribeModel<SpofDocument>()),
            "fragment" => (
                $"{FragmentHeader.CurrentFormatVersion}",
                [.. DescribeModel<FragmentHeader>().Select(line => $"header {line}"), .. DescribeModel<FragmentBody>()]
            ),
            "observed.json" => ("1", JsonShape.Describe(typeof(Observation[]), ObservationJson.Default.Options)),
            "spof.yml" => ("1", DescribeSettingsSchema()),
            "risks.yml" => ("1", ListKeys(text => RisksReader.Read(format, text, default).Remarks[0].Text, "[[x]]")),
            _ => ("1", ListKeys(GetProofSettingsError, "[x]", "signIn: [x]", "stubs: { a: [[x]] }")),
        };

    private static IEnumerable<string> DescribeModel<T>() => JsonShape.Describe(typeof(T), SpofJson.CompactOptions);

    /// <summary>Lists the schema without its prose. <c>SettingsSchemaTests</c> verifies that the reader agrees with it.</summary>
    private static IEnumerable<string> DescribeSettingsSchema() =>
        JsonValues
            .List(JsonNode.Parse(File.ReadAllText(Checkout.GetPath("schema", "spof.schema.json"))))
            .Where(line => !line.Contains(".description = ", StringComparison.Ordinal))
            .Select(line => ArrayIndex.Replace(line, "[]"));

    /// <summary>Lists the keys that a reader names in its error when it gets a list instead of a mapping.</summary>
    private static IEnumerable<string> ListKeys(Func<string, string> getError, params string[] texts) =>
        from text in texts
        from key in ExpectedKeys.Match(getError(text)).Groups["keys"].Value.Split(", ")
        select $"{text} {key}";

    private static string GetProofSettingsError(string text) =>
        Assert.Throws<SettingsException>(() => ProofSettingsReader.Read(text)).Problem;
}
