extern alias analyzers;

using System.Text.RegularExpressions;
using analyzers::Spof.Shared;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>
/// Verifies that each concept has a passing, a failing and an unknown case in each format that supports it. The cases are the
/// lines of <c>concepts.txt</c>.
/// </summary>
public sealed class ConceptTests
{
    private static readonly string[] Formats = ["Terraform", "Bicep, ARM", "CloudFormation"];

    private static readonly (string Line, int Variant, string Format)[] All =
    [
        .. from line in File.ReadLines(Checkout.GetPath("tests", "Spof.Tests", "Manifests", "Clouds", "concepts.txt"))
        where !line.StartsWith('#')
        from type in line.Split(" | ")[3].Split(" {")[0].Split(' ').Index()
        select (line, type.Index, GetFormat(type.Item)),
    ];

    private static readonly ILookup<(string Concept, string Format), string> Services = ResourceCatalog
        .EntriesByType.SelectMany(
            row => row.Value.Checks,
            (row, check) => (Cell: (check.Concept, GetFormat(row.Key)), row.Value.Service)
        )
        .Distinct()
        .ToLookup(c => c.Cell, c => c.Service);

    public static TheoryData<string, int> Cases => [.. All.Select(c => (c.Line, c.Variant))];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Each_concept_has_a_passing_a_failing_and_an_unknown_case(string line, int variant)
    {
        var cells = line.Split(" | ");

        Assert.Equal(
            ["passes", "fails", "unknown"],
            new[] { cells[1], cells[2], "'@open'" }.Select(value =>
            {
                using var tree = new TempTree(
                    Write([
                        .. cells[3..]
                            .Select(r =>
                                (
                                    r.Split(' ')[variant],
                                    YamlValueConverter.Parse(Regex.Replace(r[r.IndexOf('{')..], @"\bX\b", value))[0]
                                )
                            ),
                    ])
                );
                var model = tree.Read();
                Assert.Empty(model.Gaps);
                var checks = model.Targets[0].Workloads.Single(w => w.Id.EndsWith("r0", StringComparison.Ordinal)).FailedChecks;
                return string.Join(
                    '/',
                    cells[0]
                        .Split(' ')
                        .Select(concept =>
                            checks.SingleOrDefault(c => c.Concept == concept) is not { } check ? "passes"
                            : check.UnknownReason is null ? "fails"
                            : "unknown"
                        )
                        .Distinct()
                );
            })
        );
    }

    [Fact]
    public void Each_concept_has_a_case_in_each_of_its_formats()
    {
        Assert.Empty(
            Services
                .Select(cell => cell.Key)
                .Except(All.SelectMany(c => c.Line.Split(" | ")[0].Split(' '), (c, concept) => (concept, c.Format)))
        );
        Assert.Equal(
            ResourceCatalog.Concepts.Keys.Where(concept => GetRule(concept) is not null).Order(),
            Services.Select(cell => cell.Key.Concept).Distinct().Order()
        );
    }

    [Fact]
    public void Each_resource_type_can_be_read_without_properties() => Assert.All(ResourceCatalog.EntriesByType.Keys, type =>
        {
            using var tree = new TempTree(Write([(type, new ValueMap())]));
            Assert.Empty(tree.Read().Gaps);
        });

    /// <summary>Set SPOF_UPDATE=1 to regenerate the table.</summary>
    [Fact]
    public void The_concept_table_matches_the_catalog()
    {
        var path = Checkout.GetPath("docs", "rules", "cloud-checks.md");
        var rows = ResourceCatalog
            .Concepts.Values.Where(c => GetRule(c.Name) is not null)
            .OrderBy(c => GetRule(c.Name), StringComparer.Ordinal)
            .Select(c =>
                $"| [{GetRule(c.Name)}]({GetRule(c.Name)}.md) | `{c.Name}` | {c.GetConstantText("problem")} | {DescribeScope(c.Name)} | {c.GetConstantText("peers")} |\n"
            );
        var table =
            $"| Rule | Check | The resource… | Applies to | Other scanners |\n|---|---|---|---|---|\n{string.Concat(rows)}";
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            File.WriteAllText(path, Regex.Replace(File.ReadAllText(path), @"\| Rule \| Check .*\n(\|.*\n)*", table));
        }

        Assert.Contains(table + "\n", File.ReadAllText(path), StringComparison.Ordinal);
    }

    // Each kind of check has the name of its rule.
    private static string? GetRule(string concept) =>
        (string?)typeof(RuleIds).GetField(ResourceCatalog.Concepts[concept].GetConstantText("kind") ?? "")?.GetValue(null);

    /// <summary>The services that have a check, and the first letters of the cloud formats in which they have it.</summary>
    private static string DescribeScope(string concept)
    {
        var cloudFormats = Formats.Where(f => Services.Contains((concept, f))).ToArray();
        var cloudServices = string.Join(", ", cloudFormats.SelectMany(f => Services[(concept, f)]).Distinct());
        var initials = string.Join('/', cloudFormats.Select(f => f[0]));
        return $"{cloudServices} ({initials})";
    }

    private static string GetFormat(string type) =>
        Formats[
            type.Contains('_') ? 0
            : type.Contains('/') ? 1
            : 2
        ];

    /// <summary>Writes the resources r0, r1, … in the JSON syntax of their format.</summary>
    private static (string Path, string Text) Write((string Type, Value Properties)[] all)
    {
        var format = Array.IndexOf(Formats, GetFormat(all[0].Type));
        var when = all.Select(r => r.Properties["when"]).FirstOrDefault(v => !v.IsNull) ?? true;
        var resources = string.Join(
            ",\n",
            all.Select(
                (r, i) =>
                    (format, r.Properties.Entries.Remove("when")) switch
                    {
                        (0, var isConditional) =>
                            $$"""{ "{{r.Type}}": { "r{{i}}": {{Json(With(r.Properties, "count", isConditional ? $"${{{when.Text!.Replace("@", "var.", StringComparison.Ordinal)} ? 1 : 0}}" : null))}} } }""",
                        (1, var isConditional) => Json(
                            With(
                                With(With(r.Properties, "type", r.Type), "name", NameOf(i)),
                                "condition",
                                isConditional ? when : true
                            )
                        ),
                        (_, var isConditional) =>
                            $$""" "r{{i}}": { "Type": "{{r.Type}}", {{(isConditional ? "\"Condition\": \"When\"," : "")}} "Properties": {{Json(r.Properties)}} }""",
                    }
            )
        );
        return format switch
        {
            0 => ("main.tf.json", $$"""{ "variable": { "open": {} }, "resource": [{{resources}}] }"""),
            1 => (
                "main.json",
                $$"""{ "$schema": "deploymentTemplate.json#", "parameters": { "open": {} }, "resources": [{{resources}}] }"""
            ),
            _ => (
                "main.json",
                $$"""{ "Parameters": { "open": {} }, "Conditions": { "When": { "Fn::Equals": [{{Json(when)}}, true] } }, "Resources": { {{resources}} } }"""
            ),
        };

        string NameOf(int i) =>
            string.Concat(Enumerable.Range(0, all[i].Type.Count('/') - 1).Select(parent => $"r{parent}/")) + $"r{i}";

        static Value With(Value map, string key, Value? value) =>
            value?.Data is null ? map : Expressions.ValueOperations.MergeObjects([map, Value.CreateMap((key, value))]);

        string Json(Value value) =>
            Regex.Replace(
                Regex.Replace(Templates.GoFormatter.ToJson(value, linePrefix: " "), "\"\\w+\":", key =>
                    format == 0 ? System.Text.Json.JsonNamingPolicy.SnakeCaseLower.ConvertName(key.Value) : key.Value
                ),
                "\"@(\\w+)\"",
                name =>
                    (format, int.TryParse(name.Groups[1].Value, out var i)) switch
                    {
                        (0, var isResource) => isResource ? $"\"${{{all[i].Type}.r{i}.id}}\"" : "\"${var.open}\"",
                        (1, var isResource) => isResource
                            ? $"\"[resourceId('{all[i].Type}', 'r{i}')]\""
                            : "\"[parameters('open')]\"",
                        (_, var isResource) => $"{{ \"Ref\": \"{(isResource ? $"r{i}" : "open")}\" }}",
                    }
            );
    }
}
