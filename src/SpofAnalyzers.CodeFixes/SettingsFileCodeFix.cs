using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The base class of code fixes for configuration files, which the compiler receives as additional files.</summary>
/// <param name="rule">The ID of the rule.</param>
/// <param name="title">The title of the code action.</param>
public abstract class SettingsFileCodeFix(string rule, string title) : CodeFixProvider
{
    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; } = ImmutableArray.Create(rule);

    /// <summary>Returns null, because the batch fixer merges changes to source files only.</summary>
    public sealed override FixAllProvider? GetFixAllProvider() => null;

    public sealed override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        if (context.TextDocument is not AdditionalDocument file)
        {
            return;
        }

        var text = await file.GetTextAsync(context.CancellationToken).ConfigureAwait(false);
        var source = text.ToString();
        if (JsonReader.Parse(source).Root is not { } root)
        {
            return;
        }

        foreach (var diagnostic in context.Diagnostics)
        {
            if (CreateTextChange(source, root, diagnostic) is { } change)
            {
                Solution ApplyChange() => file.Project.Solution.WithAdditionalDocumentText(file.Id, text.WithChanges(change));

                var action = CodeAction.Create(title, _ => Task.FromResult(ApplyChange()), equivalenceKey: title);
                context.RegisterCodeFix(action, diagnostic);
            }
        }
    }

    /// <summary>Returns the change to the file, or null if no fix is available.</summary>
    private protected abstract TextChange? CreateTextChange(string source, JsonValue root, Diagnostic diagnostic);
}
