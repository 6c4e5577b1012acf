namespace SpofAnalyzers.Code;

/// <summary>Determines syntactically which namespaces are imported at a location.</summary>
internal sealed class FileImports
{
    private readonly HashSet<string> _global = new(StringComparer.Ordinal);

    private FileImports(Compilation compilation)
    {
        foreach (var tree in compilation.SyntaxTrees)
        {
            if (tree.GetRoot() is CompilationUnitSyntax unit)
            {
                foreach (var directive in unit.Usings.Where(u => u.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword)))
                {
                    AddDirective(directive, _global);
                }
            }
        }
    }

    public static FileImports ImportsInCompilation(FactContext context) =>
        context.GetOrCreate(c => new FileImports(c.Compilation));

    /// <summary>Returns true if a namespace is imported at a node by a global or local directive, or contains the node.</summary>
    public bool Contain(string imported, SyntaxNode place) => _global.Contains(imported) || Around(place).Contains(imported);

    /// <summary>Returns true if a namespace, or one nested in it, is imported at a node.</summary>
    public bool ContainAnyBelow(string imported, SyntaxNode place) =>
        _global.Concat(Around(place)).Any(n => IsBelow(n, imported));

    /// <summary>Returns false if a file can neither import nor mention a namespace or one nested in it.</summary>
    public bool MayContainBelow(string imported, SyntaxTree tree, CancellationToken cancellationToken) =>
        TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention(imported) || _global.Any(n => IsBelow(n, imported));

    private static IEnumerable<string> Around(SyntaxNode place)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var scope in place.Ancestors())
        {
            switch (scope)
            {
                case BaseNamespaceDeclarationSyntax own:
                    AddDirectives(own.Usings, names);
                    AddWithParents(own.Name.ToString(), names);
                    break;
                case CompilationUnitSyntax unit:
                    AddDirectives(unit.Usings, names);
                    break;
            }
        }

        return names;
    }

    private static void AddWithParents(string name, HashSet<string> names)
    {
        for (var end = name.Length; end > 0; end = name.LastIndexOf('.', end - 1))
        {
            names.Add(name.Substring(0, end));
        }
    }

    private static void AddDirectives(SyntaxList<UsingDirectiveSyntax> directives, HashSet<string> names)
    {
        foreach (var directive in directives)
        {
            AddDirective(directive, names);
        }
    }

    /// <summary>Adds the namespace of a directive. Aliases and <c>using static</c> do not import a namespace.</summary>
    private static void AddDirective(UsingDirectiveSyntax directive, HashSet<string> names)
    {
        if (directive is { Alias: null, Name: { } name } && !directive.StaticKeyword.IsKind(SyntaxKind.StaticKeyword))
        {
            names.Add(WithoutGlobal(name.ToString()));
        }
    }

    public static string WithoutGlobal(string name) =>
        name.StartsWith("global::", StringComparison.Ordinal) ? name.Substring("global::".Length) : name;

    private static bool IsBelow(string name, string root) =>
        name.StartsWith(root, StringComparison.Ordinal) && (name.Length == root.Length || name[root.Length] == '.');
}
