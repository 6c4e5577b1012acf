namespace SpofAnalyzers.Code;

/// <summary>Determines syntactically which namespaces are imported at a location.</summary>
internal sealed class ImportedNamespaces
{
    private readonly HashSet<string> _globalUsings = new(StringComparer.Ordinal);

    private ImportedNamespaces(IEnumerable<SyntaxTree> trees)
    {
        foreach (var tree in trees)
        {
            if (tree.GetRoot() is CompilationUnitSyntax unit)
            {
                foreach (var directive in unit.Usings.Where(u => u.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword)))
                {
                    AddDirective(directive, _globalUsings);
                }
            }
        }
    }

    public static ImportedNamespaces Get(FactContext context) => context.GetOrCreate(c => new ImportedNamespaces(c.Trees));

    /// <summary>Returns true if a namespace is imported at a node by a global or local directive, or contains the node.</summary>
    public bool IsImported(string namespaceName, SyntaxNode node) =>
        _globalUsings.Contains(namespaceName) || GetNamespacesInScope(node).Contains(namespaceName);

    /// <summary>Returns true if a namespace, or one nested in it, is imported at a node.</summary>
    public bool IsNamespaceOrChildImported(string namespaceName, SyntaxNode node) =>
        _globalUsings.Concat(GetNamespacesInScope(node)).Any(n => IsSameOrChildNamespace(n, namespaceName));

    /// <summary>Returns false if a file can neither import nor mention a namespace or one nested in it.</summary>
    public bool MayUseNamespaceOrChild(string namespaceName, SyntaxTree tree, CancellationToken cancellationToken) =>
        Array.TrueForAll(namespaceName.Split('.'), FileWordFilter.Get(tree, cancellationToken).MayMention)
        || _globalUsings.Any(n => IsSameOrChildNamespace(n, namespaceName));

    private static IEnumerable<string> GetNamespacesInScope(SyntaxNode node)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var scope in node.Ancestors())
        {
            switch (scope)
            {
                case BaseNamespaceDeclarationSyntax declaration:
                    AddDirectives(declaration.Usings, names);
                    AddWithParents(declaration.Name.ToString(), names);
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
            names.Add(RemoveGlobalPrefix(name.ToString()));
        }
    }

    public static string RemoveGlobalPrefix(string name) =>
        name.StartsWith("global::", StringComparison.Ordinal) ? name.Substring("global::".Length) : name;

    private static bool IsSameOrChildNamespace(string name, string root) =>
        name.StartsWith(root, StringComparison.Ordinal) && (name.Length == root.Length || name[root.Length] == '.');
}
