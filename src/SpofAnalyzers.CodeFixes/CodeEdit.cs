using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The edit that fixes one diagnostic, and its applicability, which all hosts obey.</summary>
/// <remarks>
/// A safe edit keeps every result with healthy servers, repeats no side effect under a fault, and makes the program survive a
/// fault. An unsafe edit is never applied in bulk.
/// </remarks>
/// <param name="Title">What the edit does, as an imperative phrase.</param>
/// <param name="Changes">The changes. Their positions refer to the solution that has the diagnostic.</param>
internal sealed record CodeEdit(string Title, IReadOnlyList<SourceChange> Changes)
{
    /// <summary>Why the edit is unsafe, in sentences; null if it is safe.</summary>
    public required string? UnsafeReason { get; init; }

    /// <summary>The cost of the edit, in sentences; null if it has none.</summary>
    public string? Caution { get; init; }

    /// <summary>For an edit without changes: why none can be made and what to do instead, in sentences.</summary>
    public string? Refusal { get; private init; }

    /// <summary>For an edit without changes: the ID of the package that its project must reference first.</summary>
    public string? MissingPackage { get; private init; }

    public static CodeEdit Refuse(string reason) => new("", []) { UnsafeReason = reason, Refusal = reason };

    public static CodeEdit RequirePackage(string id) =>
        Refuse($"Add the package {id} to the project first.") with
        {
            MissingPackage = id,
        };
}

/// <summary>A change to a source file. Equal changes of several edits are made once.</summary>
internal abstract record SourceChange
{
    /// <summary>Returns the solution with the changes, which must not conflict.</summary>
    public static Solution Apply(Solution original, IEnumerable<SourceChange> changes)
    {
        var solution = original;
        var distinctChanges = changes.Distinct().ToList();
        foreach (var file in distinctChanges.OfType<Replacement>().GroupBy(change => change.Tree, change => change.Change))
        {
            var text = file.Key.GetText().WithChanges(file.OrderBy(change => change.Span));
            solution = solution.WithDocumentText(original.GetDocumentId(file.Key)!, text);
        }

        foreach (var file in distinctChanges.OfType<NewFile>())
        {
            var folder = Path.GetDirectoryName(original.GetProject(file.Project)!.FilePath);
            var path = folder is null ? null : Path.Combine(folder, file.Name);
            solution = solution.AddDocument(DocumentId.CreateNewId(file.Project), file.Name, file.Text, filePath: path);
        }

        return solution;
    }

    /// <summary>Returns true if both changes replace the same text, or insert different text into one line.</summary>
    public bool ConflictsWith(SourceChange other) =>
        this is Replacement first
        && other is Replacement second
        && first != second
        && first.Tree == second.Tree
        && first.Change.Span.IntersectsWith(second.Change.Span)
        && !(first.InsertsLines && second.InsertsLines);
}

/// <summary>Replaces text in an existing file.</summary>
internal sealed record Replacement(SyntaxTree Tree, TextChange Change) : SourceChange
{
    public bool InsertsLines => Change.Span.IsEmpty && Change.NewText!.Contains('\n');
}

/// <summary>Adds a file to the folder of a project.</summary>
internal sealed record NewFile(ProjectId Project, string Name, string Text) : SourceChange;
