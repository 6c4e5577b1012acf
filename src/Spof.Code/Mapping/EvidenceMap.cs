using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace Spof.Code.Mapping;

/// <summary>Turns places in code into evidence: position, and the line that stands there without its secrets.</summary>
internal static class EvidenceMap
{
    private const int MaxText = 100;

    /// <summary>So much more than is shown that what is cut off cannot come into view when secrets before it are masked.</summary>
    private const int MaxRead = 4_000;

    /// <summary>Many facts pass the same lines.</summary>
    private static readonly ConditionalWeakTable<SyntaxTree, ConcurrentDictionary<int, string>> Lines = [];

    public static ImmutableArray<Evidence> ToEvidence(params IEnumerable<Location?> locations)
    {
        var hops = ImmutableArray.CreateBuilder<Evidence>();
        var seen = new HashSet<(string, int, string)>();
        foreach (var location in locations)
        {
            if (location is not null && ToEvidence(location) is { } hop && seen.Add((hop.At.Path, hop.At.Line, hop.Text)))
            {
                hops.Add(hop);
            }
        }

        return hops.ToImmutable();
    }

    /// <summary>The same places, the first of them told by its name where the fact is.</summary>
    public static ImmutableArray<Evidence> ToEvidence(bool isMatchedByName, params IEnumerable<Location?> locations) =>
        ToEvidence(locations) is [var first, ..] hops && isMatchedByName
            ? hops.SetItem(0, first with { How = Certainty.Inferred })
            : ToEvidence(locations);

    /// <summary>Null for a place that is in no file.</summary>
    public static Evidence? ToEvidence(Location location, Certainty how = Certainty.Declared)
    {
        if (location.Kind is not (LocationKind.SourceFile or LocationKind.ExternalFile))
        {
            return null;
        }

        // Trees carry the path relative to the root.
        var span = location.GetLineSpan();
        var at = new SourcePosition(span.Path, span.StartLinePosition.Line + 1, span.StartLinePosition.Character + 1);
        return new Evidence(
            location.IsInSource ? EvidenceLayer.Code : EvidenceLayer.Config,
            at,
            location.SourceTree is { } tree ? LineOf(tree, span.StartLinePosition.Line) : "",
            how
        );
    }

    /// <summary>The place where a node begins.</summary>
    public static Evidence ToEvidence(SyntaxNode node)
    {
        var (tree, start) = (node.SyntaxTree, node.SpanStart);
        var line = tree.GetText().Lines.GetLineFromPosition(start);
        return new(EvidenceLayer.Code, new(tree.FilePath, line.LineNumber + 1, start - line.Start + 1), TextOf(tree, line, node));
    }

    private static string LineOf(SyntaxTree tree, int number) =>
        Lines
            .GetValue(tree, static _ => new(concurrencyLevel: 1, capacity: 7))
            .GetOrAdd(number, static (at, file) => TextOf(file, file.GetText().Lines[at], null), tree);

    private static string TextOf(SyntaxTree tree, TextLine line, SyntaxNode? inLine)
    {
        // Lines of generated length are cut before they are looked at.
        var content = ShownCode.LineOf(tree, line.Span.Length <= MaxRead ? line.Span : new(line.Start, MaxRead), inLine);
        return content.Length <= MaxText ? content : string.Concat(content.AsSpan(0, MaxText - 1), "…");
    }
}
