using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes a connection string in the configuration files that a diagnostic in code points to.</summary>
internal static class ConnectionStringSettingsFix
{
    /// <summary>
    /// Registers a fix that edits every value at the diagnostic's additional locations. Returns false if it cannot.
    /// </summary>
    /// <param name="context">The context in which to register the fix.</param>
    /// <param name="diagnostic">The diagnostic to fix.</param>
    /// <param name="fixValue">Returns the title of the fix and the new value, or null if it cannot fix a value.</param>
    public static async Task<bool> TryRegisterAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        Func<string, (string Title, string Text)?> fixValue
    )
    {
        // An option must not be appended to a value that the code concatenates with more text.
        if (diagnostic.Properties.ContainsKey("isEmbedded"))
        {
            return false;
        }

        var project = context.Document.Project;
        var solution = project.Solution;
        string? title = null;
        var paths = diagnostic.AdditionalLocations.Select(location => location.GetLineSpan().Path).ToList();
        foreach (
            var file in solution.Projects.SelectMany(p => p.AdditionalDocuments).Where(file => paths.Contains(file.FilePath!))
        )
        {
            var text = await file.GetTextAsync(context.CancellationToken).ConfigureAwait(false);
            var changes = new List<TextChange>();
            var valueSpans = diagnostic.AdditionalLocations.Where(IsInFile).Select(location => location.SourceSpan).Distinct();
            foreach (var span in valueSpans)
            {
                if (
                    JsonReader.Parse(text.ToString(span)).Root is { Kind: JsonKind.String, Text: { } value }
                    && fixValue(value) is { } fixedValue
                )
                {
                    title = fixedValue.Title;
                    changes.Add(new(span, JsonTextEditor.FormatStringLiteral(fixedValue.Text)));
                }
            }

            solution = changes.Count == 0 ? solution : solution.WithAdditionalDocumentText(file.Id, text.WithChanges(changes));

            bool IsInFile(Location location) =>
                location.Kind == LocationKind.ExternalFile
                && location.GetLineSpan().Path == file.FilePath
                && location.SourceSpan.End <= text.Length;
        }

        if (title is null || !AppSettingsEditor.CanChangeSettings(project))
        {
            return false;
        }

        context.RegisterCodeFix(
            CodeAction.Create(title, _ => Task.FromResult(solution), SpofFixAllProvider.RepeatableEquivalenceKey),
            diagnostic
        );
        return true;
    }
}
