using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The edit that fixes one diagnostic, and its applicability, which all hosts obey.</summary>
/// <remarks>
/// A safe edit changes no result and adds no round trip while servers are healthy, and never loses or repeats an effect. A request
/// that meets a fault may fail later or differently than before. An unsafe edit is never applied in bulk.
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

    /// <summary>True if only an editor offers it, because the owner must choose or complete it.</summary>
    public bool IsAlternative { get; init; }

    /// <summary>True if it compiles only after a restore, or together with an earlier edit of Fix All.</summary>
    public bool UsesMissingCode { get; init; }

    public static CodeEdit Refuse(string reason) => new("", []) { UnsafeReason = reason, Refusal = reason };
}

/// <summary>A change to a project. Equal changes of several edits are made once.</summary>
internal abstract record SourceChange
{
    /// <summary>The helper class that the change declares, or null.</summary>
    public DeclaredHelper? Helper { get; init; }

    /// <summary>Returns the solution with the changes, which must not conflict.</summary>
    public static Solution Apply(Solution original, IEnumerable<SourceChange> changes)
    {
        var solution = original;
        var distinctChanges = changes.Distinct().ToList();
        foreach (var file in distinctChanges.OfType<Replacement>().GroupBy(change => change.Tree, change => change.Change))
        {
            var text = file
                .Key.GetText()
                .WithChanges(
                    file.OrderBy(change => change.Span)
                        .ThenBy(change => TextEdits.GetImportOrder(change.NewText!), StringComparer.Ordinal)
                );
            solution = solution.WithDocumentText(original.GetDocumentId(file.Key)!, text);
        }

        foreach (var file in distinctChanges.OfType<NewFile>())
        {
            solution = solution.AddDocument(
                DocumentId.CreateNewId(file.Project),
                Path.GetFileName(file.Path),
                file.Text,
                filePath: file.Path
            );
        }

        foreach (var package in distinctChanges.OfType<NewPackage>())
        {
            solution = new ProjectFiles(solution.GetProject(package.Project)!).Add(package);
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
    /// <summary>True if it adds a using directive, which several edits may need.</summary>
    public bool IsImport { get; init; }

    public bool InsertsLines => Change.Span.IsEmpty && Change.NewText!.Contains('\n');
}

/// <summary>Adds a file to a project.</summary>
internal sealed record NewFile(ProjectId Project, string Path, string Text) : SourceChange;

/// <summary>Adds a package reference to a project.</summary>
internal sealed record NewPackage(ProjectId Project, string Id, string Version) : SourceChange
{
    /// <summary>True if central package management has the version already.</summary>
    public bool HasCentralVersion { get; init; }

    /// <summary>Why a restore may fail after the change, in sentences; null if it does not.</summary>
    public string? UnsafeReason { get; init; }
}
