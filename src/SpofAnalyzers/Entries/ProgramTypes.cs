namespace SpofAnalyzers.Entries;

/// <summary>The types of all source that runs in one program, by name, by what they implement, and the extension methods among their members.</summary>
internal sealed class ProgramTypes
{
    private readonly Dictionary<string, List<DeclaredType>> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<DeclaredType>> _byBase = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReadOnlyList<DeclaredType>> _below = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<MethodDeclarationSyntax>> _extensions = new(StringComparer.Ordinal);

    private readonly Dictionary<string, List<InvocationExpressionSyntax>> _calls = new(StringComparer.Ordinal);
    private readonly HashSet<string> _computed = new(StringComparer.Ordinal);

    public ProgramTypes(IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
    {
        Trees = trees;
        var byFullName = new Dictionary<(string, int), DeclaredType>();
        foreach (var tree in trees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (var name in names.CallNames)
            {
                _calls.GetOrNew(name).AddRange(names.Calls(name));
            }

            if (tree.GetRoot(cancellationToken) is CompilationUnitSyntax root)
            {
                Include(root.Members, "", byFullName);
            }
        }

        foreach (var type in byFullName.Values)
        {
            foreach (var name in type.Bases.Select(b => TreeNames.NameOf(b.Type)).OfType<string>().Distinct())
            {
                _byBase.GetOrNew(name).Add(type);
            }
        }
    }

    public IReadOnlyList<SyntaxTree> Trees { get; }

    public IEnumerable<DeclaredType> All => _byName.Values.SelectMany(t => t);

    public IReadOnlyList<DeclaredType> Named(string name) => _byName.TryGetValue(name, out var types) ? types : [];

    /// <summary>Types whose declaration writes that name after the colon.</summary>
    public IReadOnlyList<DeclaredType> Extending(string name) => _byBase.TryGetValue(name, out var types) ? types : [];

    /// <summary>The same with all that extend those in turn.</summary>
    public IReadOnlyList<DeclaredType> Below(string name)
    {
        if (!_below.TryGetValue(name, out var found))
        {
            var all = new List<DeclaredType>(Extending(name));
            for (var i = 0; i < all.Count; i++)
            {
                all.AddRange(Extending(all[i].Name).Where(t => !all.Contains(t)));
            }

            _below.Add(name, found = all);
        }

        return found;
    }

    public IReadOnlyList<MethodDeclarationSyntax> ExtensionsNamed(string name) => _extensions.TryGetValue(name, out var methods) ? methods : [];

    /// <summary>All calls of methods of that name, in the order of the files.</summary>
    public IReadOnlyList<InvocationExpressionSyntax> CallsNamed(string name) => _calls.TryGetValue(name, out var calls) ? calls : [];

    /// <summary>Names of all methods that are called.</summary>
    public IEnumerable<string> CallNames => _calls.Keys;

    /// <summary>True where some type has a property of that name that runs code.</summary>
    public bool HasComputedProperty(string name) => _computed.Contains(name);

    /// <summary>True for a property that runs code when it is read.</summary>
    public static bool IsComputed(PropertyDeclarationSyntax property) =>
        property.ExpressionBody is not null
            || property.AccessorList?.Accessors.Any(a => a.IsKind(SyntaxKind.GetAccessorDeclaration) && (a.Body is not null || a.ExpressionBody is not null)) == true;

    /// <summary>The type that a declaration is a part of.</summary>
    public DeclaredType? DeclaredBy(TypeDeclarationSyntax part) => Named(part.Identifier.ValueText).FirstOrDefault(t => t.Parts.Contains(part));

    /// <summary>Namespace of what stands at a node, with the types around it.</summary>
    public static string NamespaceAround(SyntaxNode node)
    {
        var names = new List<string>();
        for (var at = node.Parent; at is not null; at = at.Parent)
        {
            if (at is BaseNamespaceDeclarationSyntax space)
            {
                names.Add(space.Name.ToString());
            }
            else if (at is TypeDeclarationSyntax type)
            {
                names.Add(type.Identifier.ValueText);
            }
        }

        names.Reverse();
        return string.Join(".", names);
    }

    private void Include(SyntaxList<MemberDeclarationSyntax> members, string space, Dictionary<(string, int), DeclaredType> byFullName)
    {
        foreach (var member in members)
        {
            if (member is BaseNamespaceDeclarationSyntax inner)
            {
                Include(inner.Members, space.Length == 0 ? inner.Name.ToString() : space + "." + inner.Name, byFullName);
            }
            else if (member is TypeDeclarationSyntax { Identifier.ValueText.Length: > 0 } type)
            {
                var made = new DeclaredType(type.Identifier.ValueText, space);
                Include(type, made, byFullName);
                Include(type.Members, made.FullName, byFullName);
            }
            else if (member is PropertyDeclarationSyntax property && IsComputed(property))
            {
                _computed.Add(property.Identifier.ValueText);
            }
        }
    }

    private void Include(TypeDeclarationSyntax part, DeclaredType made, Dictionary<(string, int), DeclaredType> byFullName)
    {
        var key = (made.FullName, part.TypeParameterList?.Parameters.Count ?? 0);
        if (!byFullName.TryGetValue(key, out var type))
        {
            byFullName.Add(key, type = made);
            _byName.GetOrNew(type.Name).Add(type);
        }

        type.AddPart(part);
        if (!part.Modifiers.Any(SyntaxKind.StaticKeyword))
        {
            return;
        }

        foreach (var method in part.Members.OfType<MethodDeclarationSyntax>())
        {
            if (method.ParameterList.Parameters.FirstOrDefault()?.Modifiers.Any(SyntaxKind.ThisKeyword) == true)
            {
                _extensions.GetOrNew(method.Identifier.ValueText).Add(method);
            }
        }
    }
}
