using System.Xml.Linq;

namespace Spof.Code.Projects;

/// <summary>Reads the attributes and metadata of MSBuild items and expands the property references in them.</summary>
internal sealed class ItemText(ScanRoot root, ProjectEvaluation evaluation, ICollection<Gap> gaps)
{
    /// <summary>
    /// The maximum number of list entries per project. A composed property may expand to thousands of entries, and any
    /// number of items may reference it.
    /// </summary>
    private const int MaxEntries = 100_000;

    private int _entries;

    /// <summary>
    /// Returns the entries of a semicolon-separated attribute. If the attribute references other items or cannot be
    /// evaluated, reports a gap and returns no entries.
    /// </summary>
    public IEnumerable<string> List(PendingItem item, string attribute)
    {
        if (item.Element.AttributeText(attribute) is not { Length: > 0 } written)
        {
            yield break;
        }

        var list = evaluation.Expansion.Expand(written);
        if (!list.IsUnderstood || list.Text.Contains("@(", StringComparison.Ordinal))
        {
            Report(
                item,
                $"{item.Element.Name.LocalName} {attribute} '{ProjectEvaluation.Shortened(written)}' cannot be evaluated."
            );
            yield break;
        }

        foreach (var name in list.Text.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (_entries == MaxEntries)
            {
                _entries++;
                Report(item, $"The project has more than {MaxEntries} item entries; the rest are not read.");
            }

            if (_entries > MaxEntries)
            {
                yield break;
            }

            _entries++;
            yield return name;
        }
    }

    /// <summary>Returns the expanded metadata value, or null if it is missing, empty or cannot be evaluated.</summary>
    public string? MetadataValue(PendingItem item, string name) =>
        item.Element.Metadata(name) is { } written
        && evaluation.Expansion.Expand(written.Trim()) is { IsUnderstood: true, Text.Length: > 0 } value
            ? value.Text
            : null;

    public void Report(PendingItem item, string reason, GapKind kind = GapKind.Unread) =>
        gaps.Add(
            new Gap(root.At(item.File, SafeXml.Line((XObject)item.Element), SafeXml.Column(item.Element)), reason, kind)
            {
                Subject = GapSubject.ProjectStatement,
            }
        );
}
