using System.Xml.Linq;

namespace Spof.Code.Projects;

/// <summary>Reads the attributes and metadata of items, their expressions expanded.</summary>
internal sealed class ItemText(ScanRoot root, ProjectEvaluation evaluation, ICollection<Gap> gaps)
{
    /// <summary>Most entries of a project; a property that is put together from others may hold thousands, and any number of items may use it.</summary>
    private const int MaxEntries = 100_000;

    private int _entries;

    /// <summary>The entries of a list attribute; an entry that refers to other items or is not understood is reported and left out.</summary>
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

    /// <summary>A metadata value; null where it is absent, empty or not understood.</summary>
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
