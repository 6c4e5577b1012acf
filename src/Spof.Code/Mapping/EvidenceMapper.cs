using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Packages;

namespace Spof.Code.Mapping;

/// <summary>
/// Converts code locations to evidence, which consists of the position and the source line with secrets masked.
/// </summary>
internal static class EvidenceMapper
{
    private const int MaxDisplayLength = 100;

    /// <summary>
    /// The number of characters of a line that are scanned for secrets. It is far above the display length, because masking
    /// shortens a line, and a secret that was cut in half at this limit must not move into the displayed part.
    /// </summary>
    private const int MaxScannedLineLength = 4_000;

    /// <summary>Caches the display text by tree and line number, because many facts refer to the same lines.</summary>
    private static readonly ConditionalWeakTable<SyntaxTree, ConcurrentDictionary<int, string>> LineTextCache = [];

    public static ImmutableArray<Evidence> ToEvidence(params IEnumerable<Location?> locations)
    {
        var items = ImmutableArray.CreateBuilder<Evidence>();
        var seen = new HashSet<(string, int, string)>();
        foreach (var location in locations)
        {
            if (
                location is not null
                && ToEvidence(location) is { } evidence
                && seen.Add((evidence.At.Path, evidence.At.GetAnalyzedPosition().Line, evidence.Text))
            )
            {
                items.Add(evidence);
            }
        }

        return items.ToImmutable();
    }

    /// <summary>Converts locations to evidence, and marks the first item as inferred if the fact was matched by name.</summary>
    public static ImmutableArray<Evidence> ToEvidence(bool isMatchedByName, params IEnumerable<Location?> locations) =>
        ToEvidence(locations) is [var first, ..] items && isMatchedByName
            ? items.SetItem(0, first.MarkAsGuess())
            : ToEvidence(locations);

    /// <summary>Converts a location to evidence; null if the location is not in a file.</summary>
    public static Evidence? ToEvidence(Location location)
    {
        if (location.Kind is not (LocationKind.SourceFile or LocationKind.ExternalFile))
        {
            return null;
        }

        if (DecompiledFile.Find(location.SourceTree) is { } decompiled)
        {
            return decompiled.CreateEvidence(location.SourceTree!, location.SourceSpan);
        }

        // The paths of syntax trees are already relative.
        var span = location.GetLineSpan();
        var position = new SourcePosition(span.Path, span.StartLinePosition.Line + 1, span.StartLinePosition.Character + 1);
        var layer = location.IsInSource ? EvidenceLayer.Code : EvidenceLayer.Config;
        var lineText = location.SourceTree is { } tree ? GetCachedLineText(tree, span.StartLinePosition.Line) : "";
        return new Evidence(layer, position, lineText);
    }

    /// <summary>Returns the evidence for the start of a syntax node.</summary>
    public static Evidence ToEvidence(SyntaxNode node)
    {
        var (tree, start) = (node.SyntaxTree, node.SpanStart);
        if (DecompiledFile.Find(tree) is { } decompiled)
        {
            return decompiled.CreateEvidence(tree, node.Span);
        }

        var line = tree.GetText().Lines.GetLineFromPosition(start);
        return new(
            EvidenceLayer.Code,
            new(tree.FilePath, line.LineNumber + 1, start - line.Start + 1),
            GetDisplayText(tree, line, node)
        );
    }

    private static string GetCachedLineText(SyntaxTree tree, int lineIndex) =>
        LineTextCache
            .GetValue(tree, static _ => new(concurrencyLevel: 1, capacity: 7))
            .GetOrAdd(lineIndex, static (index, file) => GetDisplayText(file, file.GetText().Lines[index], null), tree);

    private static string GetDisplayText(SyntaxTree tree, TextLine line, SyntaxNode? nodeInLine)
    {
        // Very long lines, as in generated code, are truncated before they are scanned for secrets.
        var scannedSpan = line.Span.Length <= MaxScannedLineLength ? line.Span : new TextSpan(line.Start, MaxScannedLineLength);
        var content = CodeLineRedactor.GetRedactedLine(tree, scannedSpan, nodeInLine);
        return SafeText.Truncate(content, MaxDisplayLength);
    }
}
