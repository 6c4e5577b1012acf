namespace SpofAnalyzers.Entries;

/// <summary>Reads types as they are written, in the sight of the file that writes them.</summary>
/// <param name="types">All declarations of the program.</param>
/// <param name="clients">Tells which types ask a dependency.</param>
internal sealed class TypeReader(ProgramTypes types, DependencyClients clients)
{
    private readonly Dictionary<Identity, List<string>> _imports = [];
    private readonly Dictionary<Identity, CodeType[]> _statics = [];
    private readonly Dictionary<NameAt, DeclaredType?> _found = [];
    private readonly Dictionary<Identity, CodeType> _open = [];
    private readonly Dictionary<string, CodeType> _plain = new(StringComparer.Ordinal);
    private readonly Lazy<HashSet<string>> _everywhere = new(() =>
        [.. types.Trees.Where(HasGlobalUsings).SelectMany(t => Usings(t, isGlobal: true))]
    );

    /// <summary>The type that is written; null where the compiler chooses it.</summary>
    /// <param name="syntax">What is written.</param>
    /// <param name="arguments">What type parameters stand for.</param>
    public CodeType? Read(TypeSyntax? syntax, ImmutableDictionary<string, CodeType> arguments)
    {
        switch (syntax)
        {
            case null
            or IdentifierNameSyntax { Identifier.Text: "var" or "dynamic" }
            or PredefinedTypeSyntax { Keyword.ValueText: "object" }:
                return null;
            case NullableTypeSyntax nullable:
                return Read(nullable.ElementType, arguments);
            case RefTypeSyntax reference:
                return Read(reference.Type, arguments);
            case ArrayTypeSyntax array:
                return Closed("[]", [array.ElementType], array, arguments);
            case PredefinedTypeSyntax predefined:
                return Plain(predefined.Keyword.ValueText);
            case TupleTypeSyntax tuple:
                return Closed("ValueTuple", [.. tuple.Elements.Select(e => e.Type)], tuple, arguments);
            case QualifiedNameSyntax { Right: var right }:
                return Read(right, arguments);
            case AliasQualifiedNameSyntax { Name: var name }:
                return Read(name, arguments);
            case GenericNameSyntax generic:
                return Closed(generic.Identifier.ValueText, [.. generic.TypeArgumentList.Arguments], generic, arguments);
            case IdentifierNameSyntax identifier:
                return arguments.TryGetValue(identifier.Identifier.ValueText, out var given)
                    ? given
                    : Named(identifier.Identifier.ValueText, [], 0, identifier);
            default:
                return null;
        }
    }

    /// <summary>The type of a library that a value has at a place, although it is not written there.</summary>
    public CodeType OfLibrary(string name, SyntaxNode at) => Plain(name).WithClient(clients.DependencyOf(Plain(name), at));

    /// <summary>A type of ours, open over its type parameters.</summary>
    public CodeType Open(DeclaredType declared) =>
        _open.TryGetValue(declared, out var known) ? known : _open[declared] = OpenAnew(declared);

    private CodeType OpenAnew(DeclaredType declared)
    {
        var type = declared.ClosedBy([]);
        return type.WithClient(clients.DependencyOf(type, declared.Parts[0]));
    }

    /// <summary>The type of ours whose member holds a node; null for top-level code.</summary>
    public CodeType? Around(SyntaxNode node) =>
        Declarations.MemberAround(node).Parent is TypeDeclarationSyntax part && types.DeclaredBy(part) is { } declared
            ? Open(declared)
            : null;

    /// <summary>The types of ours whose members a file may name alone, by <c>using static</c>.</summary>
    public CodeType[] ImportedBy(SyntaxTree file) =>
        _statics.TryGetValue(file, out var known)
            ? known
            : _statics[file] = [
                .. ImportsOf(file)
                    .Concat(_everywhere.Value)
                    .SelectMany(name => types.Named(name.Substring(name.LastIndexOf('.') + 1)).Where(t => t.FullName == name))
                    .Select(Open),
            ];

    /// <summary>The declaration that a name means at a place; null for the type of a library, and for what is no type.</summary>
    public DeclaredType? Find(string name, int arity, SyntaxNode at)
    {
        var candidates = types.Named(name);
        if (candidates.Count == 0)
        {
            return null;
        }

        var scope = at;
        while (scope is not (TypeDeclarationSyntax or BaseNamespaceDeclarationSyntax or CompilationUnitSyntax))
        {
            scope = scope.Parent!;
        }

        var qualifier = at.Parent switch
        {
            QualifiedNameSyntax qualified when qualified.Right == at => qualified.Left.ToString(),
            MemberAccessExpressionSyntax access when access.Name == at => access.Expression.ToString(),
            _ => "",
        };
        var key = new NameAt(qualifier.Length == 0 && arity == 0 ? name : $"{qualifier}.{name}`{arity}", scope);
        if (!_found.TryGetValue(key, out var found))
        {
            _found.Add(key, found = Nearest(candidates, arity, scope, qualifier));
        }

        return found;
    }

    private DeclaredType? Nearest(List<DeclaredType> named, int arity, SyntaxNode scope, string qualifier)
    {
        var around =
            qualifier.Length > 0
                ? ""
                : scope switch
                {
                    TypeDeclarationSyntax type => types.DeclaredBy(type)?.FullName,
                    BaseNamespaceDeclarationSyntax space => (ProgramTypes.NamespaceAround(space) + "." + space.Name).TrimStart(
                        '.'
                    ),
                    _ => null,
                } ?? "";
        var (inSight, imported, only, count) = (default(DeclaredType), default(DeclaredType), default(DeclaredType), 0);
        foreach (var candidate in named)
        {
            var space = candidate.Namespace;
            if (candidate.Arity != arity)
            {
                continue;
            }

            if (qualifier.Length > 0 && (space == qualifier || space.EndsWith("." + qualifier, StringComparison.Ordinal)))
            {
                return candidate;
            }

            (only, count) = (candidate, count + 1);
            if (
                space.Length == 0
                || (
                    around.StartsWith(space, StringComparison.Ordinal)
                    && (around.Length == space.Length || around[space.Length] == '.')
                )
            )
            {
                inSight = inSight?.Namespace.Length >= space.Length ? inSight : candidate;
            }
            else if (inSight is null && imported is null && IsImported(space, scope.SyntaxTree))
            {
                imported = candidate;
            }
        }

        // One inside of another type may be inherited.
        return qualifier.Length > 0
            ? null
            : inSight
                ?? imported
                ?? (
                    count == 1 && types.Named(only!.Namespace.Substring(only.Namespace.LastIndexOf('.') + 1)).Count > 0
                        ? only
                        : null
                );
    }

    private bool IsImported(string space, SyntaxTree tree) =>
        ImportsOf(tree).Contains(space) || _everywhere.Value.Contains(space);

    private List<string> ImportsOf(SyntaxTree tree) =>
        _imports.TryGetValue(tree, out var known) ? known : _imports[tree] = Usings(tree, isGlobal: false);

    /// <summary>They stand before all others.</summary>
    private static bool HasGlobalUsings(SyntaxTree tree) =>
        tree.GetRoot() is CompilationUnitSyntax { Usings: [var first, ..] }
        && first.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword);

    /// <summary>Namespaces as they are written, and as they may be meant inside of another one.</summary>
    private static List<string> Usings(SyntaxTree tree, bool isGlobal)
    {
        var names = new List<string>();
        if (tree.GetRoot() is CompilationUnitSyntax root)
        {
            Include(root.Usings);
            foreach (var member in root.Members)
            {
                Include(member is BaseNamespaceDeclarationSyntax space ? space.Usings : default);
            }
        }

        return names;

        void Include(SyntaxList<UsingDirectiveSyntax> imports)
        {
            foreach (var import in imports)
            {
                if (
                    import.Alias is null
                    && import.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword) == isGlobal
                    && import.Name?.ToString() is { } name
                )
                {
                    names.Add(name);
                    for (
                        var around = ProgramTypes.NamespaceAround(import);
                        around.Length > 0;
                        around = around.Substring(0, Math.Max(0, around.LastIndexOf('.')))
                    )
                    {
                        names.Add(around + "." + name);
                    }
                }
            }
        }
    }

    private CodeType Closed(string name, TypeSyntax[] written, SyntaxNode at, ImmutableDictionary<string, CodeType> arguments)
    {
        // typeof(IHandler<>) leaves them open.
        var read = new CodeType[written is [OmittedTypeArgumentSyntax, ..] ? 0 : written.Length];
        for (var i = 0; i < read.Length; i++)
        {
            read[i] = Read(written[i], arguments) ?? Plain("?");
        }

        return Named(name, read, written.Length, at);
    }

    private CodeType Named(string name, CodeType[] arguments, int arity, SyntaxNode at)
    {
        var declared = Find(name, arity, at);
        var type = arity > 0 ? new CodeType(name, arguments, declared) : declared?.Plain ?? Plain(name);
        return type.WithClient(clients.DependencyOf(type, at));
    }

    private CodeType Plain(string ofLibrary) => _plain.GetOrAdd(ofLibrary, static name => new(name));
}
