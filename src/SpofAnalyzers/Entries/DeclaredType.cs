namespace SpofAnalyzers.Entries;

/// <summary>A class, record, struct or interface whose source is at hand, with all its parts.</summary>
/// <param name="name">Simple name.</param>
/// <param name="space">Namespace, with the types around it.</param>
internal sealed class DeclaredType(string name, string space)
{
    private readonly List<TypeDeclarationSyntax> _parts = [];
    private Dictionary<string, List<MemberDeclarationSyntax>>? _members;

    public string Name { get; } = name;

    public string Namespace { get; } = space;

    public string FullName { get; } = (space.Length == 0 ? "" : space + ".") + name;

    public IReadOnlyList<TypeDeclarationSyntax> Parts => _parts;

    public bool IsInterface => _parts[0] is InterfaceDeclarationSyntax;

    public bool IsAbstract { get; private set; }

    public bool IsStatic { get; private set; }

    /// <summary>Names of its type parameters.</summary>
    public IEnumerable<string> TypeParameters => _parts[0].TypeParameterList?.Parameters.Select(p => p.Identifier.ValueText) ?? [];

    /// <summary>What it is said to extend or implement.</summary>
    public IEnumerable<BaseTypeSyntax> Bases => _parts.SelectMany(p => p.BaseList?.Types ?? default);

    /// <summary>Parameters of the constructor that stands behind its name; null where none does.</summary>
    public ParameterListSyntax? PrimaryParameters { get; private set; }

    public IEnumerable<ConstructorDeclarationSyntax> Constructors =>
        _parts.SelectMany(p => p.Members).OfType<ConstructorDeclarationSyntax>().Where(c => !c.Modifiers.Any(SyntaxKind.StaticKeyword));

    public IEnumerable<MethodDeclarationSyntax> Methods => _parts.SelectMany(p => p.Members).OfType<MethodDeclarationSyntax>();

    public void AddPart(TypeDeclarationSyntax part)
    {
        _parts.Add(part);
        IsAbstract |= part.Modifiers.Any(SyntaxKind.AbstractKeyword);
        IsStatic |= part.Modifiers.Any(SyntaxKind.StaticKeyword);
        PrimaryParameters ??= part.ParameterList;
    }

    /// <summary>Methods, properties and fields of that name that it declares itself.</summary>
    public IReadOnlyList<MemberDeclarationSyntax> MembersNamed(string member)
    {
        _members ??= MembersByName();
        return _members.TryGetValue(member, out var found) ? found : [];
    }

    public IEnumerable<AttributeSyntax> Attributes => _parts.SelectMany(p => p.AttributeLists).SelectMany(l => l.Attributes);

    private Dictionary<string, List<MemberDeclarationSyntax>> MembersByName()
    {
        var members = new Dictionary<string, List<MemberDeclarationSyntax>>(StringComparer.Ordinal);
        foreach (var member in _parts.SelectMany(p => p.Members))
        {
            foreach (var called in NamesOf(member))
            {
                members.GetOrNew(called).Add(member);
            }
        }

        return members;
    }

    private static IEnumerable<string> NamesOf(MemberDeclarationSyntax member) => member switch
    {
        MethodDeclarationSyntax method => [method.Identifier.ValueText],
        PropertyDeclarationSyntax property => [property.Identifier.ValueText],
        FieldDeclarationSyntax field => field.Declaration.Variables.Select(v => v.Identifier.ValueText),
        _ => [],
    };
}
