namespace Spof.Code.Projects;

/// <summary>Reads the attributes and metadata of MSBuild items and expands the property references in them.</summary>
internal sealed class ProjectItemReader(ScanRoot root, ProjectEvaluation evaluation, ICollection<Gap> gaps)
{
    /// <summary>
    /// The maximum number of list entries per project. A composed property may expand to thousands of entries, and any
    /// number of items may reference it.
    /// </summary>
    private const int MaxEntries = 100_000;

    private int _entryCount;

    /// <summary>
    /// Returns the entries of a semicolon-separated attribute. If the attribute references other items or cannot be
    /// evaluated, reports a gap and returns no entries.
    /// </summary>
    public IEnumerable<string> ReadListAttribute(UnevaluatedProjectItem item, string attribute) =>
        ReadEscapedEntries(item, attribute).Select(MSBuildEscaping.Unescape);

    /// <summary>Returns the entries of an attribute as paths that may contain wildcards.</summary>
    public IEnumerable<MSBuildGlob> ReadPatterns(UnevaluatedProjectItem item, string attribute) =>
        ReadEscapedEntries(item, attribute).Select(entry => MSBuildGlob.Parse(evaluation.Directory, entry));

    /// <summary>Returns the patterns that an item includes, with the case of the existing files and folders.</summary>
    public IEnumerable<MSBuildGlob> ReadIncludes(UnevaluatedProjectItem item) =>
        ReadPatterns(item, "Include")
            .Select(pattern => pattern.WithFolder(root.MatchCase(pattern.Folder, GetPosition(item), gaps)));

    /// <summary>Returns the expanded metadata value, or null if it is missing, empty or cannot be evaluated.</summary>
    public string? GetMetadataValue(UnevaluatedProjectItem item, string name) =>
        item.Element.GetItemMetadata(name) is { } unexpandedValue
        && evaluation.Expander.Expand(unexpandedValue.Trim()) is { IsFullyExpanded: true, Text.Length: > 0 } value
            ? value.Text
            : null;

    public void ReportGap(UnevaluatedProjectItem item, string reason, GapKind kind = GapKind.Unread) =>
        gaps.Add(new Gap(GetPosition(item), reason, kind) { Subject = GapSubject.ProjectStatement });

    private SourcePosition GetPosition(UnevaluatedProjectItem item) =>
        root.CreatePosition(item.File, SafeXml.GetLineNumber(item.Element), SafeXml.GetColumnNumber(item.Element));

    private IEnumerable<string> ReadEscapedEntries(UnevaluatedProjectItem item, string attribute)
    {
        if (item.Element.GetAttributeValue(attribute) is not { Length: > 0 } unexpandedValue)
        {
            yield break;
        }

        var list = evaluation.Expander.Expand(unexpandedValue);
        if (!list.IsFullyExpanded || list.Escaped.Contains("@(", StringComparison.Ordinal))
        {
            ReportGap(
                item,
                $"{item.Element.Name.LocalName} {attribute} '{ProjectEvaluation.TruncateAndRedact(unexpandedValue)}' cannot be evaluated."
            );
            yield break;
        }

        foreach (var name in list.SplitEscaped())
        {
            if (_entryCount == MaxEntries)
            {
                _entryCount++;
                ReportGap(item, $"The project has more than {MaxEntries} item entries; the rest are not read.");
            }

            if (_entryCount > MaxEntries)
            {
                yield break;
            }

            _entryCount++;
            yield return name;
        }
    }
}
