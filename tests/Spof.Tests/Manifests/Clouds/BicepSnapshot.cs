using System.IO.Enumeration;
using Spof.Manifests.Clouds;
using Spof.Manifests.Clouds.Arm;
using Spof.Manifests.Expressions;
using Spof.Manifests.Tests.Renderers;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Compares the evaluation of Bicep, and of its compiled JSON, with the output of <c>bicep snapshot</c>.</summary>
internal static class BicepSnapshot
{
    /// <returns>The number of values that evaluate to unknown.</returns>
    public static int AssertMatches(TempTree tree)
    {
        var open = new BicepParser(File.ReadAllText(Path.Join(tree.Root, "main.bicep")), null)
            .ReadFile()
            .Parameters.Where(p => p.Default is null);
        TempTree.Write(
            Path.Join(tree.Root, "main.bicepparam"),
            "using 'main.bicep'\n" + string.Concat(open.Select(p => $"param {p.Name} = 'given'\n"))
        );
        var built = YamlValueConverter.Parse(RenderResult.Run(tree.Root, "bicep", "build-params", "main.bicepparam", "--stdout"))[
            0
        ];
        using var compiled = new TempTree(
            ("main.json", built["templateJson"].AsString),
            ("main.parameters.json", built["parametersJson"].AsString)
        );
        CloudDeployment[] ours =
        [
            CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Arm),
            CloudEvaluationHelpers.Evaluate(compiled, CloudFormat.Arm),
        ];
        RenderResult.Run(
            tree.Root,
            "bicep",
            "snapshot",
            "main.bicepparam",
            "--mode",
            "overwrite",
            "--subscription-id",
            $"{Guid.Empty}",
            "--resource-group",
            "rg",
            "--location",
            "westeurope"
        );
        var real = YamlValueConverter
            .Parse(File.ReadAllText(Path.Join(tree.Root, "main.snapshot.json")))[0]["predictedResources"]
            .Items;
        foreach (var made in ours)
        {
            Assert.Empty(made.Evaluation.Gaps);
            Assert.Equal(real.Select(r => r["type"].Text).Order(), made.Resources.Select(r => r.Type).Order());
            Assert.Empty(
                made.Resources.SelectMany(own =>
                    real.Where(r => r["type"].Text == own.Type && IsMatch(own.Id[(own.Type.Length + 5)..], r["name"], made))
                        .Select(r =>
                            new[] { "properties", "sku", "tags", "kind", "location" }
                                .SelectMany(key => FindDifferences(own.Properties[key], r[key], key, made))
                                .ToList()
                        )
                        .MinBy(all => all.Count)
                    ?? [own.Id]
                )
            );
        }

        return ours.Max(made =>
            made.Resources.Sum(r => made.FormatValue(r.Properties["properties"]).Split(',').Count(part => part.Contains('?')))
        );
    }

    /// <summary>Values that the snapshot leaves as expressions are not compared.</summary>
    private static bool IsMatch(string ours, Value real, CloudDeployment made) =>
        real.Text is ['[', ..]
        || FileSystemName.MatchesSimpleExpression(made.Evaluation.Symbols.ReplacePlaceholders(ours, _ => "*"), real.Text);

    private static IEnumerable<string> FindDifferences(Value ours, Value real, string path, CloudDeployment made) =>
        ours.Map is not null && real.Map is not null
            ? ours.Map.Keys.Union(real.Map.Keys).SelectMany(key => FindDifferences(ours[key], real[key], $"{path}/{key}", made))
        : ours.IsList && ours.Items.Count == real.Items.Count
            ? ours.Items.SelectMany((item, i) => FindDifferences(item, real.Items[i], $"{path}/{i}", made))
        : ours.HasSameData(real) || real.Text is ['[', ..] || (ours.IsOpaque && IsMatch(ours.AsString, real, made)) ? []
        : [$"{path}: {made.FormatValue(ours)} instead of {made.FormatValue(real)}"];
}
