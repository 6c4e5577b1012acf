using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>A diagnostic to fix, and the code around it.</summary>
/// <param name="Document">The document that has the diagnostic.</param>
/// <param name="Diagnostic">The diagnostic.</param>
/// <param name="Model">The semantic model of the document.</param>
/// <param name="Application">The project of the document, the programs that run it, and their libraries.</param>
/// <param name="CancellationToken">Cancels the fix.</param>
internal sealed record FixContext(
    Document Document,
    Diagnostic Diagnostic,
    SemanticModel Model,
    FactContext Application,
    CancellationToken CancellationToken
)
{
    /// <summary>The changes that Fix All has planned for other diagnostics.</summary>
    public IReadOnlyList<SourceChange> PlannedChanges { get; init; } = [];

    /// <summary>The package graphs of the projects. By default, they are read from the last restore.</summary>
    public IPackageGraphs Packages { get; init; } = new RestoredPackageGraphs(Document.Project.Solution);

    public Solution Solution => Document.Project.Solution;

    public SyntaxNode Root => Model.SyntaxTree.GetRoot(CancellationToken);

    /// <summary>The innermost node at the location of the diagnostic.</summary>
    public SyntaxNode Node => Root.FindNode(Diagnostic.Location.SourceSpan, getInnermostNodeForTie: true);

    public static async Task<FixContext> CreateAsync(
        Document document,
        Diagnostic diagnostic,
        CancellationToken cancellationToken
    )
    {
        var compilations = new List<Compilation>();
        foreach (
            var project in await HostProjects.FindApplicationAsync(document.Project, cancellationToken).ConfigureAwait(false)
        )
        {
            if (await project.GetCompilationAsync(cancellationToken).ConfigureAwait(false) is CSharpCompilation compilation)
            {
                compilations.Add(compilation);
            }
        }

        var application = new FactContext(
            compilations[0],
            ConfigurationView.Empty,
            FactOptions.Default,
            libraries: [.. compilations.Skip(1)]
        );
        var tree = await document.GetSyntaxTreeAsync(cancellationToken).ConfigureAwait(false);
        return new(document, diagnostic, application.GetSemanticModel(tree!), application, cancellationToken);
    }

    /// <summary>Returns true if a project targets a major version of .NET, or a later one.</summary>
    /// <remarks>Its references do not show this, because a scan compiles every project with the newest ones.</remarks>
    public static bool TargetsDotNet(Project project, int version) =>
        project.ParseOptions!.PreprocessorSymbolNames.Contains($"NET{version}_0_OR_GREATER");

    /// <summary>Returns the file name and line of a node, for a message.</summary>
    public static string FormatLocation(SyntaxNode node) =>
        $"{Path.GetFileName(node.SyntaxTree.FilePath)}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";

    /// <summary>Returns a property of the diagnostic, or null.</summary>
    public string? GetProperty(string key) => Diagnostic.Properties.TryGetValue(key, out var value) ? value : null;

    /// <summary>Returns true if the project of the diagnostic references a type.</summary>
    public bool HasType(string fullName) => Model.Compilation.GetTypeByMetadataName(fullName) is not null;

    /// <summary>Returns the first use of one of the names in the handwritten code of the application, or null.</summary>
    public SyntaxNode? FindMention(params string[] names) =>
        names
            .SelectMany(name => CallSearch.FindMentions(name, Application, CancellationToken))
            .FirstOrDefault(node =>
                !GeneratedCode.IsGeneratedFile(node.SyntaxTree.FilePath, node.SyntaxTree.GetText(CancellationToken))
            );

    public Project GetProject(SyntaxNode node) => Solution.GetDocument(node.SyntaxTree)!.Project;

    public SemanticModel GetModel(SyntaxNode node) => Application.GetSemanticModel(node.SyntaxTree);

    public IOperation? GetOperation(SyntaxNode node) => GetModel(node).GetOperation(node, CancellationToken);

    public ITypeSymbol? GetTypeOf(SyntaxNode node) => GetModel(node).GetTypeInfo(node, CancellationToken).Type;

    /// <summary>Returns the name, with a number appended if it is in use at the node.</summary>
    public string FindUnusedName(string name, SyntaxNode node) =>
        CodeSnippets.FindUnusedName(name, GetModel(node), node.SpanStart);

    /// <summary>Returns the shortest name of a type at a node, or its full name if the type is not found.</summary>
    public string FormatType(string fullName, SyntaxNode node) =>
        GetModel(node).Compilation.GetTypeByMetadataName(fullName)?.ToMinimalDisplayString(GetModel(node), node.SpanStart)
        ?? fullName;
}
