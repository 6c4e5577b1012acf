using Spof.Manifests.Values;
using Spof.Manifests.Yaml;

namespace Spof.Fixing.Manifests;

/// <summary>A change to one field of a Kubernetes object.</summary>
/// <param name="Path">The keys and list indexes of the field. <see cref="YamlEditor.AppendSegment"/> appends an item.</param>
/// <param name="Value">The new value.</param>
internal sealed record FieldChange(string[] Path, Value Value)
{
    /// <summary>Gets the sibling key before which a missing field is inserted; null to insert it last.</summary>
    public string? NextKey { get; init; }

    /// <summary>Gets the name of the Helm value that turns on a field that is added to a template; null for none.</summary>
    public string? HelmSwitch { get; init; }

    /// <summary>Gets the sibling key that the field replaces; null for none.</summary>
    public string? ReplacedKey { get; init; }

    /// <summary>Gets the key of the field.</summary>
    public string Key => Path[^1];

    /// <summary>Returns the current value of the field in an object; null if it is missing.</summary>
    public YamlNode? FindValue(YamlNode item) => YamlEditor.FindChild(FindParent(item), Key);

    /// <summary>Returns the mapping or list that holds the field; null if it is missing.</summary>
    public YamlNode? FindParent(YamlNode item) => Path[..^1].Aggregate((YamlNode?)item, YamlEditor.FindChild);
}
