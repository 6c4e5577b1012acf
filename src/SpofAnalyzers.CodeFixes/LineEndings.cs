using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Keeps the line endings of a file. Without a setting, Roslyn's formatter writes those of the operating system.</summary>
internal static class LineEndings
{
    /// <summary>Returns the formatted document with a new root. A file that already has mixed line endings keeps them.</summary>
    public static async Task<Document> ReplaceRootAsync(Document original, SyntaxNode root, CancellationToken cancellationToken)
    {
        var changed = original.WithSyntaxRoot(root);
        var oldText = await original.GetTextAsync(cancellationToken).ConfigureAwait(false);
        if (GetLineBreaks(oldText).Select(oldText.ToString).Distinct().ToList() is not [var lineEnding])
        {
            return changed;
        }

        var formatted = await FormatAsync(changed, cancellationToken).ConfigureAwait(false);
        var text = await formatted.GetTextAsync(cancellationToken).ConfigureAwait(false);
        var changes = GetLineBreaks(text)
            .Where(span => text.ToString(span) != lineEnding)
            .Select(span => new TextChange(span, lineEnding))
            .ToList();
        if (changes.Count == 0)
        {
            return changed;
        }

        // The original has no annotations, which would make the host format the result again.
        return original.WithText(text.WithChanges(changes));
    }

    /// <summary>Simplifies and formats a document. Only a code action has access to all of these steps.</summary>
    private static async Task<Document> FormatAsync(Document document, CancellationToken cancellationToken)
    {
        var action = CodeAction.Create("Format", _ => Task.FromResult(document));
        var operations = await action.GetOperationsAsync(cancellationToken).ConfigureAwait(false);
        return operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.GetDocument(document.Id)!;
    }

    private static IEnumerable<TextSpan> GetLineBreaks(SourceText text) =>
        text.Lines.Select(line => TextSpan.FromBounds(line.End, line.EndIncludingLineBreak)).Where(span => !span.IsEmpty);
}
