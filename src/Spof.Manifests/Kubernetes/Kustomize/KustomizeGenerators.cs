using System.Security.Cryptography;
using System.Text;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Helm.Inference;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Generates the ConfigMaps, Secrets and Helm releases that a kustomization declares.</summary>
internal sealed class KustomizeGenerators(
    Value kustomization,
    string folder,
    List<KustomizeResource> resources,
    RenderContext rendering
)
{
    /// <summary>Computes Kustomize's name suffix: ten characters of a SHA-256 of the content, excluding the name.</summary>
    /// <remarks>Characters that could spell words are replaced.</remarks>
    public static string ComputeNameSuffixHash(Value generated)
    {
        var content = Value.CreateMap(
            ("kind", generated.ObjectKind),
            ("name", ""),
            ("data", generated["data"].DefaultIfNull(""))
        );
        if (generated.ObjectKind == "Secret")
        {
            content.Entries["type"] = generated["type"];
        }

        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(GoFormatter.ToJson(content))));
        return string.Concat(digest[..10].Select(c => "013ae".IndexOf(c) is >= 0 and var index ? "ghkmt"[index] : c));
    }

    public void GenerateConfigMapOrSecret(string kind, Value entry)
    {
        if (kind == "Secret" && FindMissingFile(entry) is { } missing)
        {
            // Such files are usually kept out of Git. A Secret with only some of its keys would make the others look unset.
            resources.RemoveAll(r => r.Node.ObjectKind == kind && r.Node["metadata"]["name"].Text == entry["name"].Text);
            rendering.Gaps.Add(new Gap(missing.At!, "Kustomize: this file of a Secret is not in the scanned files."));
            return;
        }

        var pairs = ReadKeyValuePairs(entry);
        var data = Value.CreateMap(kind == "Secret" ? pairs.Select(pair => (pair.Key, EncodeBase64(pair.Value))) : pairs);
        var options = HelmValues.Merge(kustomization["generatorOptions"], entry["options"]);
        var metadata = CreateMapWithoutEmptyValues(
            ("name", entry["name"]),
            ("namespace", entry["namespace"]),
            ("labels", options["labels"]),
            ("annotations", options["annotations"])
        );
        var fields = CreateMapWithoutEmptyValues(
            ("apiVersion", "v1"),
            ("kind", kind),
            ("metadata", metadata),
            ("data", data),
            ("type", kind == "Secret" ? entry["type"].DefaultIfNull("Opaque") : Value.Null)
        );
        var generated = rendering.Budget.SpendOnTraversal(fields) with { At = entry.At };
        var needsHash =
            options["disableNameSuffixHash"].Data is not true
            && kustomization["generatorOptions"]["disableNameSuffixHash"].Data is not true;
        if (entry["behavior"].Text is not ("merge" or "replace"))
        {
            resources.Add(new(generated, rendering.Budget) { IsHashSuffixRequired = needsHash });
            return;
        }

        var existing = resources.Find(r => r.IsTargetOf(generated))
            ?? throw new EvaluationException($"there is no {kind} to merge with or to replace");
        existing.Node.Entries["data"] = entry["behavior"].Text == "merge" ? HelmValues.Merge(existing.Node["data"], data) : data;
        existing.IsHashSuffixRequired &= needsHash;
    }

    public void InflateHelmChart(Value entry)
    {
        var name = entry["name"].Text ?? "";
        var chartHome = kustomization["helmGlobals"]["chartHome"].DefaultIfNull(entry["chartHome"]).Text ?? "charts";
        var fileValues = entry["valuesFile"].IsNull ? Value.Null : rendering.ReadValuesFiles(folder, entry["valuesFile"]);
        Value[] layers = entry["valuesMerge"].Text switch
        {
            "merge" => [entry["valuesInline"], fileValues],
            "replace" => [entry["valuesInline"]],
            _ => [fileValues, entry["valuesInline"]],
        };
        var release = new HelmRelease(
            entry["releaseName"].Text ?? "release-name",
            entry["namespace"].DefaultIfNull(kustomization["namespace"]).Text,
            HelmValues.Merge(layers.Append(rendering.ReadValuesFiles(folder, entry["additionalValuesFiles"].Items)))
        );
        var chart = new[] { $"{chartHome}/{name}-{entry["version"].Text}/{name}", $"{chartHome}/{name}" }
            .Select(p => rendering.Files.Resolve(folder, p))
            .FirstOrDefault(p => HelmChart.IsChartFolder(p, rendering.Files));
        if (chart is null)
        {
            rendering.Gaps.Add(
                new Gap(entry.At!, $"Kustomize: the chart '{name}' is not in the scanned files.") { Deploys = "Helm" }
            );
        }

        var objects = chart is null
            ? MissingChartStubs.CreateObjects(entry["name"], name, release)
            : new HelmRenderer(release, rendering).Render(chart);
        resources.AddRange(objects.Select(o => new KustomizeResource(o, rendering.Budget)));
    }

    private static Value EncodeBase64(Value text) =>
        text with
        {
            Data = Convert.ToBase64String(Encoding.UTF8.GetBytes(text.Text!)),
        };

    private static Value CreateMapWithoutEmptyValues(params (string Key, Value Value)[] entries) =>
        Value.CreateMap(entries.Where(e => e.Value.IsTruthy()));

    private Value? FindMissingFile(Value entry) =>
        entry["envs"]
            .Items.Append(entry["env"])
            .Concat(entry["files"].Items)
            .FirstOrDefault(source =>
                rendering.Files.Resolve(folder, source.Text?.Split('=', 2)[^1] ?? "") is { } path
                && source is { Text: not null, At: not null }
                && !rendering.Files.Contains(path)
            );

    /// <summary>Reads a generator's key-value pairs. Quotes are removed from literals but kept in env files.</summary>
    private IEnumerable<(string Key, Value Value)> ReadKeyValuePairs(Value entry) =>
        [.. ReadEnvFilePairs(entry), .. ReadLiteralPairs(entry), .. ReadFilePairs(entry)];

    private IEnumerable<(string Key, Value Value)> ReadEnvFilePairs(Value entry) =>
        from path in entry["envs"].Items.Append(entry["env"]).Where(p => !p.IsNull)
        let file = rendering.Open(folder, path)
        from line in file.Text.Split('\n').Index()
        let pair = line.Item.TrimStart().TrimEnd('\r').Split('=', 2)
        where pair[0] is [not '#', ..]
        select (pair[0], new Value(pair.ElementAtOrDefault(1) ?? "", new(file.Path, line.Index + 1)));

    private static IEnumerable<(string Key, Value Value)> ReadLiteralPairs(Value entry) =>
        from literal in entry["literals"].Items
        let pair = (literal.Text ?? "").Split('=', 2)
        where pair.Length == 2
        let isQuoted = pair[1] is ['"', .., '"'] or ['\'', .., '\'']
        select (pair[0], literal with { Data = isQuoted ? pair[1][1..^1] : pair[1] });

    /// <summary>Reads the <c>files</c> of a generator, each of which is written as <c>path</c> or <c>key=path</c>.</summary>
    private IEnumerable<(string Key, Value Value)> ReadFilePairs(Value entry) =>
        from source in entry["files"].Items
        let pair = (source.Text ?? "").Split('=', 2)
        let path = rendering.Files.Resolve(folder, pair[^1]) ?? ""
        where !rendering.Files.Contains(path) || rendering.Files.Open(path) is not null
        let file = rendering.Open(folder, source with { Data = pair[^1] })
        select (RepositoryPath.GetFileName(pair[0]), new Value(file.Text, file.Start));
}
