using System.Text;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Represents one entry of a ConfigMap or Secret. The text of a Secret may be parsed but must not be stored.</summary>
/// <param name="Key">The key of the entry.</param>
/// <param name="Text">The value, or null if it is binary or is not valid base64.</param>
/// <param name="IsSecret">Whether the entry comes from a Secret.</param>
/// <param name="At">The location of the value.</param>
/// <param name="FirstLine">The position of the first line of the text, or null if the text is base64-encoded.</param>
/// <param name="Evidence">The evidence, which contains the key but not the value.</param>
internal sealed record ConfigurationValue(
    string Key,
    string? Text,
    bool IsSecret,
    SourcePosition At,
    SourcePosition? FirstLine,
    Evidence Evidence
);

/// <summary>Looks up the values of ConfigMaps and Secrets.</summary>
internal sealed class ConfigurationValueLookup(KubernetesObjectSet objects)
{
    /// <summary>
    /// The maximum number of cached objects. In a large cluster most objects serve a single workload, so caching all of them
    /// would only add garbage collection pressure.
    /// </summary>
    private const int MaxCachedObjects = 256;

    private readonly Dictionary<(string, string, string), IReadOnlyList<ConfigurationValue>?> _cache = [];

    /// <summary>Returns the entries of an object in file order, or null if no manifest declares the object.</summary>
    /// <param name="kind">The kind, "ConfigMap" or "Secret".</param>
    /// <param name="ns">The namespace of the object.</param>
    /// <param name="name">The name of the object.</param>
    public IReadOnlyList<ConfigurationValue>? GetValues(string kind, string ns, string name)
    {
        if (_cache.Count > MaxCachedObjects)
        {
            _cache.Clear();
        }

        return _cache.GetOrAdd((kind, ns, name), _ => objects.Find(kind, ns, name) is { } found ? ReadValues(found) : null);
    }

    private static List<ConfigurationValue> ReadValues(KubernetesObject source)
    {
        var isSecret = source.Kind == "Secret";
        var values = new Dictionary<string, ConfigurationValue>(StringComparer.Ordinal);
        foreach (var entry in source.Node["binaryData"]?.Entries ?? [])
        {
            values[entry.Key] = CreateValue(source, entry, null, isSecret, isVerbatim: false);
        }

        foreach (var entry in source.Node["data"]?.Entries ?? [])
        {
            var text = isSecret ? DecodeBase64(entry.Value) : GetScalarText(entry.Value);
            values[entry.Key] = CreateValue(source, entry, text, isSecret, isVerbatim: !isSecret);
        }

        foreach (var entry in source.Node["stringData"]?.Entries ?? [])
        {
            values[entry.Key] = CreateValue(source, entry, GetScalarText(entry.Value), isSecret, isVerbatim: true);
        }

        return [.. values.Values];
    }

    private static ConfigurationValue CreateValue(
        KubernetesObject source,
        YamlEntry entry,
        string? text,
        bool isSecret,
        bool isVerbatim
    )
    {
        var valuePosition = entry.Value.At;
        var firstLine = entry.Value is YamlScalar { IsBlock: true }
            ? valuePosition with
            {
                Line = valuePosition.Line + 1,
                Column = 1,
            }
            : valuePosition;
        var evidenceText = $"{source.Kind} {source.Name}, key {entry.Key}";
        var keyPosition = entry.KeyPosition with { ValuePosition = valuePosition.ValuePosition };
        var evidence = new Evidence(EvidenceLayer.Manifest, keyPosition, evidenceText);
        return new ConfigurationValue(entry.Key, text, isSecret, valuePosition, isVerbatim ? firstLine : null, evidence);
    }

    private static string? GetScalarText(YamlNode node) => (node as YamlScalar)?.Value;

    /// <summary>Returns the text in a value of a Secret's <c>data</c>; null if it is binary or is not valid base64.</summary>
    public static string? DecodeBase64(YamlNode node)
    {
        if (node is not YamlScalar scalar)
        {
            return null;
        }

        var bytes = new byte[scalar.Value.Length];
        if (!Convert.TryFromBase64String(scalar.Value, bytes, out var length))
        {
            return null;
        }

        var isBinary = bytes.AsSpan(0, length).Contains((byte)0);
        return isBinary ? null : Encoding.UTF8.GetString(bytes, 0, length);
    }
}
