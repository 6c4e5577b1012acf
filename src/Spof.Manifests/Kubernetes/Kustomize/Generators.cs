using System.Security.Cryptography;
using System.Text;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Generates the ConfigMaps, Secrets and Helm releases that a kustomization declares.</summary>
internal sealed class Generators(Value kustomization, string folder, List<Resource> resources, Rendering rendering)
{
    /// <summary>Computes Kustomize's name suffix: ten characters of a SHA-256 of the content, excluding the name.</summary>
    /// <remarks>Characters that could spell words are replaced.</remarks>
    public static string HashOf(Value made)
    {
        var content = Value.MapOf(("kind", made.ObjectKind), ("name", ""), ("data", made["data"].Or("")));
        if (made.ObjectKind == "Secret")
        {
            content.Entries["type"] = made["type"];
        }

        return string.Concat(
            Convert
                .ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(GoText.ToJson(content))))[..10]
                .Select(c => "013ae".IndexOf(c) is >= 0 and var i ? "ghkmt"[i] : c)
        );
    }

    public void Generate(string kind, Value entry)
    {
        var data = Value.MapOf(
            PairsOf(entry)
                .Select(p =>
                    (
                        p.Key,
                        kind == "Secret"
                            ? p.Value with
                            {
                                Data = Convert.ToBase64String(Encoding.UTF8.GetBytes(p.Value.Text!)),
                            }
                            : p.Value
                    )
                )
        );
        var options = HelmValues.Overlay(kustomization["generatorOptions"], entry["options"]);
        var metadata = Stated(
            ("name", entry["name"]),
            ("namespace", entry["namespace"]),
            ("labels", options["labels"]),
            ("annotations", options["annotations"])
        );
        var made = rendering.Budget.Walk(
            Stated(
                ("apiVersion", "v1"),
                ("kind", kind),
                ("metadata", metadata),
                ("data", data),
                ("type", kind == "Secret" ? entry["type"].Or("Opaque") : Value.Null)
            )
        ) with
        {
            At = entry.At,
        };
        var hashes =
            options["disableNameSuffixHash"].Data is not true
            && kustomization["generatorOptions"]["disableNameSuffixHash"].Data is not true;
        if (entry["behavior"].Text is not ("merge" or "replace"))
        {
            resources.Add(new(made, rendering.Budget) { NeedsHash = hashes });
            return;
        }

        var earlier = resources.Find(r => r.IsMeantBy(made))
            ?? throw new EvaluationException($"there is no {kind} to merge with or to replace");
        earlier.Node.Entries["data"] = entry["behavior"].Text == "merge" ? HelmValues.Overlay(earlier.Node["data"], data) : data;
        earlier.NeedsHash &= hashes;
    }

    public void Inflate(Value entry)
    {
        var (name, home) = (
            entry["name"].Text ?? "",
            kustomization["helmGlobals"]["chartHome"].Or(entry["chartHome"]).Text ?? "charts"
        );
        var main = entry["valuesFile"].IsNull ? Value.Null : rendering.ValuesIn(folder, entry["valuesFile"]);
        Value[] layers = entry["valuesMerge"].Text switch
        {
            "merge" => [entry["valuesInline"], main],
            "replace" => [entry["valuesInline"]],
            _ => [main, entry["valuesInline"]],
        };
        var release = new HelmRelease(
            entry["releaseName"].Text ?? "release-name",
            entry["namespace"].Or(kustomization["namespace"]).Text,
            HelmValues.Overlay(layers.Append(rendering.ValuesIn(folder, entry["additionalValuesFiles"].Items)))
        );
        var chart = new[] { $"{home}/{name}-{entry["version"].Text}/{name}", $"{home}/{name}" }
            .Select(p => RootedPath.Resolve(folder, p))
            .FirstOrDefault(p => Chart.IsAt(p, rendering.Files));
        if (chart is null)
        {
            rendering.Gaps.Add(
                new Gap(entry.At!, $"Kustomize: the chart '{name}' is not in the scanned files.") { Deploys = "Helm" }
            );
        }

        resources.AddRange(
            (
                chart is null
                    ? AbsentChart.StandIn(entry["name"], name, release)
                    : new HelmRenderer(release, rendering).Render(chart)
            ).Select(o => new Resource(o, rendering.Budget))
        );
    }

    private static Value Stated(params (string Key, Value Value)[] entries) => Value.MapOf(entries.Where(e => e.Value.IsTrue()));

    /// <summary>Reads a generator's key-value pairs. Quotes are removed from literals but kept in env files.</summary>
    private IEnumerable<(string Key, Value Value)> PairsOf(Value entry) =>
        [
            .. from path in entry["envs"].Items.Append(entry["env"]).Where(p => !p.IsNull)
            let file = rendering.Open(folder, path)
            from line in file.Text.Split('\n').Index()
            let pair = line.Item.TrimStart().TrimEnd('\r').Split('=', 2)
            where pair[0] is [not '#', ..]
            select (pair[0], new Value(pair.ElementAtOrDefault(1) ?? "", new(file.Path, line.Index + 1))),
            .. from literal in entry["literals"].Items
            let pair = (literal.Text ?? "").Split('=', 2)
            where pair.Length == 2
            select (pair[0], literal with { Data = pair[1] is ['"', .., '"'] or ['\'', .., '\''] ? pair[1][1..^1] : pair[1] }),
            .. from source in entry["files"].Items
            let pair = (source.Text ?? "").Split('=', 2)
            let path = RootedPath.Resolve(folder, pair[^1]) ?? ""
            where !rendering.Files.Contains(path) || rendering.Files.Open(path) is not null
            let file = rendering.Open(folder, source with { Data = pair[^1] })
            select (RootedPath.FileName(pair[0]), new Value(file.Text, file.Start)),
        ];
}
