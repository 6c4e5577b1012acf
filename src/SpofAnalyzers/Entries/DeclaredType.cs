namespace SpofAnalyzers.Entries;

/// <summary>A class, record, struct or interface whose source is at hand, with all its parts.</summary>
/// <param name="name">Simple name.</param>
/// <param name="space">Namespace, with the types around it.</param>
internal sealed class DeclaredType(string name, string space)
{
    private static readonly List<MemberDeclarationSyntax> None = [];

    private readonly List<TypeDeclarationSyntax> _parts = [];
    private readonly List<MethodDeclarationSyntax> _methods = [];
    private Dictionary<string, List<MemberDeclarationSyntax>>? _members;

    public string Name { get; } = name;

    public string Namespace { get; } = space;

    public string FullName { get; } = (space.Length == 0 ? "" : space + ".") + name;

    public IReadOnlyList<TypeDeclarationSyntax> Parts => _parts;

    public bool IsInterface { get; private set; }

    public bool IsAbstract { get; private set; }

    public bool IsStatic { get; private set; }

    /// <summary>Names of its type parameters.</summary>
    public IEnumerable<string> TypeParameters => _parts[0].TypeParameterList?.Parameters.Select(p => p.Identifier.ValueText) ?? [];

    /// <summary>Number of its type parameters.</summary>
    public int Arity => _parts[0].Arity;

    /// <summary>What it is said to extend or implement.</summary>
    public IEnumerable<BaseTypeSyntax> Bases => _parts.SelectMany(p => p.BaseList?.Types ?? default);

    /// <summary>Parameters of the constructor that stands behind its name; null where none does.</summary>
    public ParameterListSyntax? PrimaryParameters { get; private set; }

    /// <summary>The constructor with the most parameters, which a container takes; null where none is written.</summary>
    public ConstructorDeclarationSyntax? Constructor { get; private set; }

    public IReadOnlyList<MethodDeclarationSyntax> Methods => _methods;

    public void AddPart(TypeDeclarationSyntax part)
    {
        _parts.Add(part);
        IsInterface = _parts[0] is InterfaceDeclarationSyntax;
        foreach (var member in part.Members)
        {
            if (member is MethodDeclarationSyntax method)
            {
                _methods.Add(method);
            }
            else if (member is ConstructorDeclarationSyntax made && !made.Modifiers.Any(SyntaxKind.StaticKeyword)
                && made.ParameterList.Parameters.Count > (Constructor?.ParameterList.Parameters.Count ?? -1))
            {
                Constructor = made;
            }
        }

        IsAbstract |= part.Modifiers.Any(SyntaxKind.AbstractKeyword);
        IsStatic |= part.Modifiers.Any(SyntaxKind.StaticKeyword);
        PrimaryParameters ??= part.ParameterList;
    }

    /// <summary>Methods, properties and fields of that name that it declares itself.</summary>
    public List<MemberDeclarationSyntax> MembersNamed(string member)
    {
        _members ??= MembersByName();
        return _members.TryGetValue(member, out var found) ? found : None;
    }

    public IEnumerable<AttributeSyntax> Attributes => _parts.SelectMany(p => p.AttributeLists).SelectMany(l => l.Attributes);

    private Dictionary<string, List<MemberDeclarationSyntax>> MembersByName()
    {
        var members = new Dictionary<string, List<MemberDeclarationSyntax>>(StringComparer.Ordinal);
        foreach (var part in _parts)
        {
            foreach (var member in part.Members)
            {
                if (member is FieldDeclarationSyntax field)
                {
                    foreach (var variable in field.Declaration.Variables)
                    {
                        members.GetOrNew(variable.Identifier.ValueText).Add(member);
                    }
                }
                else if (((member as MethodDeclarationSyntax)?.Identifier ?? (member as PropertyDeclarationSyntax)?.Identifier) is { } called)
                {
                    members.GetOrNew(called.ValueText).Add(member);
                }
            }
        }

        return members;
    }
}
