using System.Text.Json;
using Spof.Tool.Risks;

namespace Spof.Tool.LanguageServer;

/// <summary>
/// Creates the code actions that add an entry to <c>.spof/risks.yml</c>. The protocol cannot ask for text, so the owner and the
/// reason are empty. The entry accepts the risk once the user has filled in both.
/// </summary>
internal sealed class AcceptRiskActions(Workspace workspace, EditorClient client)
{
    public const string Kind = "quickfix";

    /// <summary>The command that shows the new entry. Its argument is a <see cref="Location"/>.</summary>
    public const string ShowEntryCommand = "spof.showAcceptance";

    private const int SuggestedDays = 90;
    private const string EmptyOwner = "owner: ''";

    /// <summary>Returns an action for each finding on the lines of a range, unless its acceptance has expired.</summary>
    public CodeAction[] List(string path, TextRange range)
    {
        if (workspace.Result is not { } result)
        {
            return [];
        }

        var actions =
            from located in result.GetFindings(path, range)
            where located.Finding!.Acceptance is null
            select Create(result, located.Finding!, located.Diagnostic);
        return [.. actions.OfType<CodeAction>()];
    }

    private CodeAction? Create(WorkspaceResult result, Finding finding, Diagnostic diagnostic)
    {
        if (result.Request.RisksPath is not { } file || !workspace.Root.Contains(file))
        {
            return null;
        }

        var exists = File.Exists(file);
        var text = exists ? workspace.Documents.Read(file) : "";
        if (text is null || (!exists && !client.CanCreateFiles))
        {
            return null;
        }

        var until = result.Request.Today.AddDays(SuggestedDays);
        var acceptance = new DeclaredAcceptance(Owner: "", Reason: "", $"{until:O}", new SourcePosition("", 1));
        var editedText = RiskEdits.AddEntry(text, RiskEdits.FormatRisksFileEntry(finding, acceptance, []));
        var (uri, end) = (DocumentUri.FromPath(file), new DocumentText(text).End);
        var keptLength = text.AsSpan().CommonPrefixLength(editedText);
        TextEdit[] edits = [new(new(new DocumentText(text[..keptLength]).End, end), editedText[keptLength..])];
        var edit = exists
            ? new WorkspaceEdit(Changes: new() { [uri] = edits })
            : new WorkspaceEdit(DocumentChanges: [new CreateFile(uri), new TextDocumentEdit(new(uri, Version: null), edits)]);
        var title = SafeText.MakeSafe($"Accept the risk of '{finding.NodeName}' ({finding.RuleId}) until {until:O}");
        return new CodeAction(title, Kind, [diagnostic], edit, CreateShowCommand(uri, editedText));
    }

    /// <summary>Creates the command that puts the cursor between the quotes of the empty owner.</summary>
    private EditorCommand? CreateShowCommand(string uri, string editedText)
    {
        if (!client.CanShowDocuments)
        {
            return null;
        }

        var offset = editedText.LastIndexOf(EmptyOwner, StringComparison.Ordinal) + EmptyOwner.Length - 1;
        var cursor = new DocumentText(editedText[..offset]).End;
        var location = JsonSerializer.SerializeToElement(new Location(uri, new(cursor, cursor)), ProtocolJson.Default.Location);
        return new EditorCommand("Show the acceptance", ShowEntryCommand, [location]);
    }
}
