namespace SpofAnalyzers.Entries;

/// <summary>The types of all source that runs in one program, by name, by what they implement, and the extension methods among their members.</summary>
internal sealed class ProgramTypes
{
    private static readonly List<DeclaredType> None = [];

    private readonly Dictionary<string, List<DeclaredType>> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<DeclaredType>> _byBase = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReadOnlyList<DeclaredType>> _below = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<MethodDeclarationSyntax>> _extensions = new(StringComparer.Ordinal);

    private readonly Dictionary<string, List<InvocationExpressionSyntax>> _calls = new(StringComparer.Ordinal);
    private readonly Dictionary<Identity, DeclaredType> _byPart = [];

    /// <summary>Only types whose name is declared more than once.</summary>
    private readonly Dictionary<(string Name, string Space, int Arity), DeclaredType> _namesakes = [];
    private readonly HashSet<string> _computed = new(StringComparer.Ordinal);

    public ProgramTypes(IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
    {
        Trees = trees;
        List<DeclaredType> inOrder = [];
        foreach (var tree in trees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (var calls in names.CallsByName)
            {
                _calls.GetOrAdd(calls.Key, static _ => []).AddRange(calls.Value);
            }

            if (tree.GetRoot(cancellationToken) is CompilationUnitSyntax root)
            {
                Include(root.Members, "", inOrder);
            }
        }

        All = [.. _byName.Values.SelectMany(t => t)];
        foreach (var type in inOrder.FindAll(t => t.Bases.Length > 0))
        {
            foreach (var name in type.Bases.Select(b => TreeNames.NameOf(b.Type)).OfType<string>().Distinct())
            {
                _byBase.GetOrNew(name).Add(type);
            }
        }
    }

    public IReadOnlyList<SyntaxTree> Trees { get; }

    public DeclaredType[] All { get; }

    public List<DeclaredType> Named(string name) => _byName.TryGetValue(name, out var types) ? types : None;

    /// <summary>Types whose declaration writes that name after the colon.</summary>
    public IReadOnlyList<DeclaredType> Extending(string name) => _byBase.TryGetValue(name, out var types) ? types : None;

    /// <summary>Of those, and of all that extend them in turn, the classes that can be made.</summary>
    public IReadOnlyList<DeclaredType> ClassesBelow(string name)
    {
        if (!_below.TryGetValue(name, out var found))
        {
            var all = new List<DeclaredType>(Extending(name));
            var seen = new HashSet<DeclaredType>(all);
            for (var i = 0; i < all.Count; i++)
            {
                all.AddRange(Extending(all[i].Name).Where(seen.Add));
            }

            _below.Add(name, found = all.FindAll(t => !t.IsAbstract && !t.IsInterface));
        }

        return found;
    }

    public IReadOnlyList<MethodDeclarationSyntax> ExtensionsNamed(string name) =>
        _extensions.TryGetValue(name, out var methods) ? methods : Array.Empty<MethodDeclarationSyntax>();

    /// <summary>All calls of methods of that name, in the order of the files.</summary>
    public IReadOnlyList<InvocationExpressionSyntax> CallsNamed(string name) =>
        _calls.TryGetValue(name, out var calls) ? calls : Array.Empty<InvocationExpressionSyntax>();

    /// <summary>False for a set-up method that the program never calls.</summary>
    public bool IsCalled(SyntaxNode member) =>
        member is not MethodDeclarationSyntax method
        || !method.Modifiers.Any(SyntaxKind.StaticKeyword)
        || method.Identifier.ValueText == "Main"
        || _calls.ContainsKey(method.Identifier.ValueText);

    /// <summary>Names of all methods that are called.</summary>
    public IEnumerable<string> CallNames => _calls.Keys;

    /// <summary>True where some type has a property of that name that runs code.</summary>
    public bool HasComputedProperty(string name) => _computed.Contains(name);

    /// <summary>True for a property that runs code when it is read.</summary>
    public static bool IsComputed(PropertyDeclarationSyntax property)
    {
        foreach (var accessor in property.AccessorList?.Accessors ?? default)
        {
            if (accessor.IsKind(SyntaxKind.GetAccessorDeclaration))
            {
                return accessor.Body is not null || accessor.ExpressionBody is not null;
            }
        }

        return property.ExpressionBody is not null;
    }

    public static bool IsExtension(MethodDeclarationSyntax method) =>
        method.ParameterList.Parameters is [var first, ..] && first.Modifiers.Any(SyntaxKind.ThisKeyword);

    /// <summary>True where a method or local function is written by its name alone where that is in sight, or behind the name of its type.</summary>
    public static bool NamesByItsType(ExpressionSyntax written, SyntaxNode method) =>
        written switch
        {
            SimpleNameSyntax => (method.Parent is GlobalStatementSyntax top ? top.Parent : method.Parent)!.Contains(written),
            MemberAccessExpressionSyntax access => method.Parent is TypeDeclarationSyntax type
                && access.Expression.GetLastToken().ValueText == type.Identifier.ValueText,
            _ => false,
        };

    /// <summary>The type that a declaration is a part of.</summary>
    public DeclaredType? DeclaredBy(TypeDeclarationSyntax part) => _byPart.TryGetValue(part, out var type) ? type : null;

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

    private void Include(SyntaxList<MemberDeclarationSyntax> members, string space, List<DeclaredType> inOrder)
    {
        foreach (var member in members)
        {
            if (member is BaseNamespaceDeclarationSyntax inner)
            {
                Include(inner.Members, space.Length == 0 ? inner.Name.ToString() : space + "." + inner.Name, inOrder);
            }
            else if (member is TypeDeclarationSyntax { Identifier.ValueText.Length: > 0 } type)
            {
                Include(type, space, inOrder);
            }
        }
    }

    private void Include(TypeDeclarationSyntax part, string space, List<DeclaredType> inOrder)
    {
        var (name, arity) = (part.Identifier.ValueText, part.TypeParameterList?.Parameters.Count ?? 0);
        var named = _byName.GetOrAdd(name, static _ => new(1));
        var type = named.Count == 0 ? null : Among(named, (name, space, arity));
        if (type is null)
        {
            named.Add(type = new(name, space));
            inOrder.Add(type);
        }

        type.AddPart(part);
        _byPart.Add(part, type);
        var (isStatic, hasTypes) = (part.Modifiers.Any(SyntaxKind.StaticKeyword), false);
        foreach (var member in part.Members)
        {
            switch (member)
            {
                case PropertyDeclarationSyntax property when IsComputed(property):
                    _computed.Add(property.Identifier.ValueText);
                    break;
                case MethodDeclarationSyntax method when isStatic && IsExtension(method):
                    _extensions.GetOrNew(method.Identifier.ValueText).Add(method);
                    break;
                case TypeDeclarationSyntax:
                    hasTypes = true;
                    break;
            }
        }

        if (hasTypes)
        {
            Include(part.Members, type.FullName, inOrder);
        }
    }

    private DeclaredType? Among(List<DeclaredType> named, (string Name, string Space, int Arity) key)
    {
        var last = named[named.Count - 1];
        _namesakes[(last.Name, last.Namespace, last.Arity)] = last;
        return _namesakes.TryGetValue(key, out var type) ? type : null;
    }
}
