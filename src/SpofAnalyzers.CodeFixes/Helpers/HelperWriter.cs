using System.Text.RegularExpressions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Collects the helper classes, imports and packages that the code of one edit needs.</summary>
internal sealed class HelperWriter(FixContext context)
{
    private readonly List<SourceChange> _additions = [];
    private string? _refusal;
    private bool _usesMissingCode;

    /// <summary>For a new file, <c>dotnet format</c> adds a Compile item, which fails the build with NETSDK1022.</summary>
    private bool CanAddFile => context.Solution.Workspace.Kind != WorkspaceKind.MSBuild;

    /// <summary>Returns the name of a helper class that code at a node can use. Declares the class unless one is in reach.</summary>
    /// <param name="helper">The class.</param>
    /// <param name="node">The code.</param>
    /// <param name="parts">The parts of the declaration that the code relies on, because the owner may have changed the class.</param>
    public string Use(HelperClass helper, SyntaxNode node, params string[] parts)
    {
        var model = context.GetModel(node);
        var referenced = model.Compilation.ReferencedAssemblyNames.Select(name => name.Name);
        var namesakes = FindNamesakes(helper).ToList();
        var declared = namesakes.Find(other => IsInReach(other) && parts.All(other.Declaration.Contains))
            ?? Declare(helper, CodeSnippets.NumberNames(helper.Name).Except(namesakes.Select(other => other.Name)).First(), node);
        _usesMissingCode |= context.PlannedChanges.Any(change => change.Helper == declared);
        if (helper.Package is { } package)
        {
            // The project of the class needs the package. Another project gets it from there.
            if (declared.Assembly == model.Compilation.AssemblyName)
            {
                Reference(package, node);
            }
            else
            {
                CheckNeighbors(package, node);
            }
        }

        Import(node, declared.Namespace);
        return declared.Name;

        bool IsInReach(DeclaredHelper other) =>
            other.Assembly == model.Compilation.AssemblyName || (other.IsPublic && referenced.Contains(other.Assembly));
    }

    /// <summary>Makes the file of a node import namespaces.</summary>
    public void Import(SyntaxNode node, params string[] namespaces) =>
        _additions.AddRange(TextEdits.Import(node, context.GetModel(node).Compilation, namespaces));

    /// <summary>Makes the project of a node reference a package, and its file import namespaces.</summary>
    public void Reference(Package package, SyntaxNode node, params string[] namespaces)
    {
        Import(node, namespaces);
        CheckNeighbors(package, node);
        if (context.GetModel(node).Compilation.GetTypeByMetadataName(package.TypeName) is null)
        {
            var reference = new PackageFit(package, context.GetProject(node), context).Choose(out var refusal);
            _refusal ??= refusal;
            _usesMissingCode = true;
            _additions.AddRange(reference is null ? [] : [reference]);
        }
    }

    /// <summary>Refuses the edit if code at a node would use a package beside another one with which it does not work.</summary>
    public void CheckNeighbors(Package package, SyntaxNode node) =>
        _refusal ??= new PackageFit(package, context.GetProject(node), context).FindBadNeighbor();

    /// <summary>Returns the edit with all that its changes need, or a refusal if a project cannot get that.</summary>
    public CodeEdit Complete(CodeEdit edit) =>
        edit.Changes.Count == 0 ? edit
        : _refusal is null ? edit with { Changes = [.. edit.Changes, .. _additions], UsesMissingCode = _usesMissingCode }
        : CodeEdit.Refuse(_refusal);

    private static string Indent(string text) => Regex.Replace(text, "(?m)^(?=.)", "    ");

    private IEnumerable<DeclaredHelper> FindNamesakes(HelperClass helper)
    {
        var existing =
            from project in context.Application.Sources.AnalyzedCompilations
            from type in project.GetSymbolsWithName(IsNamesake, SymbolFilter.Type, context.CancellationToken)
            let scope = type.ContainingNamespace.IsGlobalNamespace ? "" : $"{type.ContainingNamespace}"
            select new DeclaredHelper(
                project.AssemblyName!,
                scope,
                type.Name,
                $"{type.DeclaringSyntaxReferences[0].GetSyntax()}",
                type.DeclaredAccessibility == Accessibility.Public
            );
        var application = context.Application.Sources.AnalyzedCompilations.Select(project => project.AssemblyName);
        var planned = context.PlannedChanges.Concat(_additions).Select(change => change.Helper).OfType<DeclaredHelper>();
        return existing.Concat(planned.Where(other => IsNamesake(other.Name) && application.Contains(other.Assembly)));

        bool IsNamesake(string name) => name.TrimEnd([.. "0123456789"]) == helper.Name;
    }

    /// <summary>Declares a class in the namespace and the style of the file of a node.</summary>
    private DeclaredHelper Declare(HelperClass helper, string name, SyntaxNode node)
    {
        var (file, model, project) = (node.SyntaxTree, context.GetModel(node), context.GetProject(node));
        var targets = context.Solution.Projects.Where(other => other.FilePath == project.FilePath);
        if (!targets.All(target => FixContext.TargetsDotNet(target, helper.MinDotNetVersion)))
        {
            _refusal ??= $"The edit needs .NET {helper.MinDotNetVersion} or later.";
        }

        var isNullable = CanAddFile
            ? model.Compilation.Options.NullableContextOptions.AnnotationsEnabled()
            : model.GetNullableContext(node.SpanStart).AnnotationsEnabled();
        var isPublic = model.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary;
        var text = (isPublic ? helper with { Variants = [.. helper.Variants, "Public"] } : helper).Format(
            ("Name", name),
            ("Application", CodeSnippets.GetApplicationName(model.Compilation)),
            ("Access", isPublic ? "public" : "internal"),
            ("?", isNullable ? "?" : "")
        );
        var scope = node.FirstAncestorOrSelf<BaseNamespaceDeclarationSyntax>();
        var scopeName = string.Join(".", node.Ancestors().OfType<BaseNamespaceDeclarationSyntax>().Reverse().Select(n => n.Name));
        var declared = new DeclaredHelper(model.Compilation.AssemblyName!, scopeName, name, text, isPublic);
        SourceChange change;
        if (CanAddFile)
        {
            var usings = string.Concat(
                TextEdits.FindMissingImports(helper.Usings, model.Compilation).Select(n => $"using {n};\n")
            );
            var body = scope switch
            {
                NamespaceDeclarationSyntax => $"namespace {scopeName}\n{{\n{Indent(text)}}}\n",
                FileScopedNamespaceDeclarationSyntax => $"namespace {scopeName};\n\n{text}",
                _ => text,
            };
            var path = Path.Combine(Path.GetDirectoryName(file.FilePath)!, name + ".cs");
            change = new NewFile(project.Id, path, TextEdits.ConvertLineEndings(Restyle($"{usings}\n{body}".TrimStart()), file));
        }
        else
        {
            Import(node, helper.Usings);
            change = scope is NamespaceDeclarationSyntax block
                ? TextEdits.Insert(file, block.CloseBraceToken.FullSpan.Start, Restyle("\n" + Indent(text)))
                : TextEdits.Insert(file, file.Length, Restyle("\n" + text));
        }

        _additions.Add(change with { Helper = declared });
        return declared;

        string Restyle(string code) => $"{file}".Contains("\n\t") ? Regex.Replace(code, "(?m)(?<=^ *) {4}", "\t") : code;
    }
}
