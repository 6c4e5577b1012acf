using System.Globalization;

namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>An XML element of an Open-PSA input. Text content is dropped, because only labels have any.</summary>
/// <param name="name">The element name.</param>
/// <param name="location">The location of the start tag.</param>
internal sealed class OpenPsaElement(string name, FaultTreeLocation location)
{
    private readonly Dictionary<string, string> _attributes = [];
    private readonly List<OpenPsaElement> _children = [];

    public string Name { get; } = name;

    public FaultTreeLocation Location { get; } = location;

    /// <summary>The child elements, except for the descriptive "label" and "attributes" elements.</summary>
    public IReadOnlyList<OpenPsaElement> Children => _children;

    public string? GetAttribute(string name) => _attributes.GetValueOrDefault(name);

    public void SetAttribute(string attribute, string value) => _attributes[attribute] = value.Trim();

    public void AddChild(OpenPsaElement child)
    {
        if (child.Name is not ("label" or "attributes"))
        {
            _children.Add(child);
        }
    }

    public string GetRequiredAttribute(string attribute) =>
        GetAttribute(attribute) is { Length: > 0 } value ? value : throw CreateException($"<{Name}> has no '{attribute}'");

    public int ReadCountAttribute(string attribute) =>
        int.TryParse(GetRequiredAttribute(attribute), NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? count
            : throw CreateException($"'{attribute}' of <{Name}> is no number of arguments");

    public bool ReadBooleanValue() =>
        GetRequiredAttribute("value") switch
        {
            "true" or "1" => true,
            "false" or "0" => false,
            var other => throw CreateException($"'{other}' is neither true nor false"),
        };

    public double ReadNumericValue()
    {
        var text = GetRequiredAttribute("value");
        return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number)
            ? number
            : throw CreateException($"'{text}' is no number");
    }

    public FaultTreeException CreateException(string message) => new(message, Location);

    public FaultTreeException CreateNotSupportedException() => CreateException($"<{Name}> is not supported");
}
