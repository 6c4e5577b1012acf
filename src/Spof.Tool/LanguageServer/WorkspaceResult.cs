using Spof.Analysis;
using Spof.Files;
using Spof.Fixing;
using Spof.Tool.Scanning;

namespace Spof.Tool.LanguageServer;

/// <summary>The result of one scan, prepared for the editor.</summary>
internal sealed class WorkspaceResult
{
    private readonly ScanRoot _root;
    private readonly Lazy<Task<ILookup<string, CodeLens>>> _codeLensesByUri;

    /// <summary>Prepares a result.</summary>
    /// <param name="request">The request of the scan.</param>
    /// <param name="scan">The result of the scan.</param>
    /// <param name="documents">The documents that the scan read.</param>
    public WorkspaceResult(ScanRequest request, EditableScan scan, OpenDocuments documents)
    {
        (Request, Assessment, Documents) = (request, scan.Assessment, documents);
        Code = scan.Code;
        QuickFixes = new(this, new(new Rescanner(request, scan), scan));
        _root = new ScanRoot(request.Root, request.Folder);
        var locations = new EditorLocations(_root, documents);
        Findings = locations.Locate(EditorProblemList.ListFindings(Assessment));
        InputProblems = locations.Locate(EditorProblemList.ListInputProblems(Assessment.System));
        _codeLensesByUri = new(() => LargeStackThread.Start(() => CreateCodeLenses(locations)));
    }

    public ScanRequest Request { get; }

    public Assessment Assessment { get; }

    public CodeModel Code { get; }

    /// <summary>The documents that the scan read.</summary>
    public OpenDocuments Documents { get; }

    public QuickFixActions QuickFixes { get; }

    public LocatedDiagnostic[] Findings { get; }

    /// <summary>The invalid inputs and the settings that have no effect.</summary>
    public LocatedDiagnostic[] InputProblems { get; }

    /// <summary>Returns the findings that start on the lines of a range.</summary>
    public IEnumerable<LocatedDiagnostic> GetFindings(string path, TextRange range)
    {
        var uri = DocumentUri.FromPath(path);
        return from located in Findings
            let line = located.Diagnostic.Range.Start.Line
            where ScanRoot.PathComparer.Equals(located.Uri, uri) && line >= range.Start.Line && line <= range.End.Line
            select located;
    }

    /// <summary>Returns the first invalid input that was valid in an earlier result, or null.</summary>
    public Gap? FindNewlyInvalidInput(WorkspaceResult earlier) =>
        GetInvalidInputs().ExceptBy(earlier.GetInvalidInputs().Select(gap => gap.At.Path), gap => gap.At.Path).FirstOrDefault();

    /// <summary>Returns the reason why a lack of findings means nothing, or null if the result is conclusive.</summary>
    public string? FindInconclusiveReason()
    {
        var system = Assessment.System;
        if (Assessment.Basis == AssessmentBasis.Inconclusive)
        {
            return "The result is inconclusive: too little is known about the deployment. Run 'spof doctor' for the reason.";
        }

        return QualityGate.FindReasonNothingCanBeAnalyzed(system, [.. system.AnalyzedTargets], Request.ProjectFile);
    }

    public async Task<CodeLens[]> GetCodeLensesAsync(string path) =>
        [.. (await _codeLensesByUri.Value)[DocumentUri.FromPath(path)]];

    /// <summary>Returns the blast radius of the component at a position, or null if there is none.</summary>
    /// <param name="path">The full path of the document.</param>
    /// <param name="text">The current text of the document.</param>
    /// <param name="position">The position of the pointer.</param>
    public async Task<Hover?> GetHoverAsync(string path, DocumentText text, Position position)
    {
        var at = _root.CreatePosition(path, position.Line + 1);
        var markdown = await LargeStackThread.Start(() => ComponentHover.Describe(Assessment.System, at, text.GetWord(position)));
        return markdown is null ? null : new Hover(new("markdown", markdown));
    }

    private IEnumerable<Gap> GetInvalidInputs() => Assessment.System.Gaps.Where(gap => gap.IsError);

    private ILookup<string, CodeLens> CreateCodeLenses(EditorLocations locations)
    {
        var lenses =
            from lens in RouteLens.ListAll(Assessment.System)
            let location = locations.Find(lens.At)
            where location is not null
            select (location.Uri, Lens: new CodeLens(location.Range, new EditorCommand(lens.Title, Command: "")));
        return lenses.ToLookup(l => l.Uri, l => l.Lens, ScanRoot.PathComparer);
    }
}
