using Spof.Manifests.Clouds;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>Lists what a deployment renders, in a form that can be compared before and after an edit.</summary>
internal static class Renderings
{
    /// <summary>A resource can refer to other resources as a whole, and they can refer back to it.</summary>
    private const int MaxResourceDepth = 8;

    public static string GetName(string? kind, string? name) => $"{kind} {name}";

    public static string GetName(CloudResource resource, SymbolicValueTable symbols) => symbols.GetDisplayName(resource.Id);

    public static string GetSource(RenderedDeployment deployment) => $"{deployment.At.Path} {deployment.Folder}";

    public static string GetSource(CloudDeployment deployment) => $"{deployment.Root.Path} {deployment.Parameters.Variant}";

    public static IEnumerable<RenderedObject> Enumerate(RenderedDeployment deployment, string analyzedEnvironment) =>
        deployment.Objects.Select(node => new RenderedObject(
            GetEnvironment(deployment.Variant, analyzedEnvironment),
            GetSource(deployment),
            GetName(node["kind"]?.Text, node.Find("metadata", "name")?.Text),
            KubernetesObjectReader.IsControllerKind(node["kind"]?.Text ?? ""),
            Flatten(YamlValueConverter.Default.ToValue(node), int.MaxValue, text => text)
        ));

    public static IEnumerable<RenderedObject> Enumerate(CloudDeployment deployment)
    {
        var (evaluation, root) = (deployment.Evaluation, deployment.Root);
        var variant = deployment.Variant ?? EnvironmentNames.FindEnvironmentName(root.Name, deployment.Environment);
        foreach (var resource in deployment.Resources)
        {
            // Placeholders are numbered in the order of evaluation, which an edit can change.
            var values = ImmutableSortedDictionary<string, string>.Empty;
            evaluation.EvaluateOrNull(() =>
            {
                values = Flatten(resource.Properties, MaxResourceDepth, evaluation.Symbols.GetDisplayName);
                return Value.Null;
            });
            yield return new(
                GetEnvironment(variant, deployment.Environment),
                GetSource(deployment),
                GetName(resource, evaluation.Symbols),
                IsWorkload: true,
                values
            );
        }
    }

    /// <summary>Returns the same name for all variants of the analyzed environment, such as "prod-eu" and "production".</summary>
    public static string GetEnvironment(string? variant, string analyzedEnvironment)
    {
        var name = EnvironmentNames.FindEnvironmentName(variant ?? "", analyzedEnvironment) ?? variant ?? "";
        return EnvironmentNames.AreEquivalent(name, analyzedEnvironment) ? analyzedEnvironment : name;
    }

    private static ImmutableSortedDictionary<string, string> Flatten(Value root, int maxDepth, Func<string, string> normalize)
    {
        var values = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        Add("", root, maxDepth);
        return values.ToImmutable();

        void Add(string path, Value value, int depth)
        {
            if (value.Text is { } text)
            {
                values[path.TrimStart('.')] = normalize(text);
            }
            else if (depth > 0)
            {
                var members = value.IsObject
                    ? value.AsMap.SortedEntries.Select(entry => (Name: normalize(entry.Key), entry.Value))
                    : value.Items.Select((item, index) => (Name: $"{index}", Value: item));
                members.ToList().ForEach(member => Add($"{path}.{member.Name}", member.Value, depth - 1));
            }
        }
    }
}
