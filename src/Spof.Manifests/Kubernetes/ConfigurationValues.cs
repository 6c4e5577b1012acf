using System.Text;
using Spof.Text;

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
internal sealed class ConfigurationValues(ObjectSet objects)
{
    /// <summary>
    /// The maximum number of cached objects. In a large cluster most objects serve a single workload, so caching all of them
    /// would only add garbage collection pressure.
    /// </summary>
    private const int MostKept = 256;

    private readonly Dictionary<(string, string, string), IReadOnlyList<ConfigurationValue>?> _read = [];

    /// <summary>Returns the entries of an object in file order, or null if no manifest declares the object.</summary>
    /// <param name="kind">The kind, "ConfigMap" or "Secret".</param>
    /// <param name="ns">The namespace of the object.</param>
    /// <param name="name">The name of the object.</param>
    public IReadOnlyList<ConfigurationValue>? ValuesOfObject(string kind, string ns, string name)
    {
        if (_read.Count > MostKept)
        {
            _read.Clear();
        }

        return _read.GetOrAdd((kind, ns, name), _ => objects.Find(kind, ns, name) is { } found ? Read(found) : null);
    }

    private static List<ConfigurationValue> Read(KubernetesObject source)
    {
        var isSecret = source.Kind == "Secret";
        var values = new Dictionary<string, ConfigurationValue>(StringComparer.Ordinal);
        foreach (var entry in source.Node["binaryData"]?.Entries ?? [])
        {
            values[entry.Key] = Value(source, entry, null, isSecret, isVerbatim: false);
        }

        foreach (var entry in source.Node["data"]?.Entries ?? [])
        {
            values[entry.Key] = Value(
                source,
                entry,
                isSecret ? Decode(entry.Value) : TextOf(entry.Value),
                isSecret,
                isVerbatim: !isSecret
            );
        }

        foreach (var entry in source.Node["stringData"]?.Entries ?? [])
        {
            values[entry.Key] = Value(source, entry, TextOf(entry.Value), isSecret, isVerbatim: true);
        }

        return [.. values.Values];
    }

    private static ConfigurationValue Value(
        KubernetesObject source,
        YamlEntry entry,
        string? text,
        bool isSecret,
        bool isVerbatim
    )
    {
        var at = entry.Value.At;
        var firstLine = entry.Value is YamlScalar { IsBlock: true } ? at with { Line = at.Line + 1, Column = 1 } : at;
        var shown = $"{source.Kind} {source.Name}, key {entry.Key}";
        var evidence = new Evidence(EvidenceLayer.Manifest, entry.KeyAt with { ValueAt = at.ValueAt }, shown, Certainty.Resolved);
        return new ConfigurationValue(entry.Key, text, isSecret, at, isVerbatim ? firstLine : null, evidence);
    }

    private static string? TextOf(YamlNode node) => (node as YamlScalar)?.Value;

    private static string? Decode(YamlNode node)
    {
        if (node is not YamlScalar scalar)
        {
            return null;
        }

        var bytes = new byte[scalar.Value.Length];
        return Convert.TryFromBase64String(scalar.Value, bytes, out var length) && !bytes.AsSpan(0, length).Contains((byte)0)
            ? Encoding.UTF8.GetString(bytes, 0, length)
            : null;
    }
}
