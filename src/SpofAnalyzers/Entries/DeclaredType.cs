namespace SpofAnalyzers.Entries;

/// <summary>A class, record, struct or interface whose source is at hand, with all its parts.</summary>
/// <param name="name">Simple name.</param>
/// <param name="space">Namespace, with the types around it.</param>
internal sealed class DeclaredType(string name, string space)
{
    private Dictionary<string, MemberDeclarationSyntax[]>? _members;
    private CodeType? _plain;
    private string? _fullName;

    public string Name { get; } = name;

    /// <summary>It as a type without arguments; one object, which is soon compared.</summary>
    public CodeType Plain => _plain ??= new(Name, declared: this);

    public string Namespace { get; } = space;

    public string FullName => _fullName ??= Namespace.Length == 0 ? Name : Namespace + "." + Name;

    public List<TypeDeclarationSyntax> Parts { get; } = new(1);

    public bool IsInterface { get; private set; }

    public bool IsAbstract { get; private set; }

    public bool IsStatic { get; private set; }

    /// <summary>Names of its type parameters.</summary>
    public string[] TypeParameters { get; private set; } = [];

    /// <summary>Number of its type parameters.</summary>
    public int Arity => TypeParameters.Length;

    /// <summary>What it is said to extend or implement.</summary>
    public BaseTypeSyntax[] Bases { get; private set; } = [];

    /// <summary>Parameters of the constructor that stands behind its name; null where none does.</summary>
    public ParameterListSyntax? PrimaryParameters { get; private set; }

    /// <summary>The constructor with the most parameters, which a container takes; null where none is written.</summary>
    public ConstructorDeclarationSyntax? Constructor { get; private set; }

    public List<MethodDeclarationSyntax> Methods { get; } = [];

    public void AddPart(TypeDeclarationSyntax part)
    {
        Parts.Add(part);
        IsInterface = Parts[0] is InterfaceDeclarationSyntax;
        TypeParameters = Parts[0].TypeParameterList is { } open ? [.. open.Parameters.Select(p => p.Identifier.ValueText)] : [];
        Bases = part.BaseList is { } bases ? [.. Bases, .. bases.Types] : Bases;
        foreach (var member in part.Members)
        {
            if (member is MethodDeclarationSyntax method)
            {
                Methods.Add(method);
            }
            else if (
                member is ConstructorDeclarationSyntax made
                && !made.Modifiers.Any(SyntaxKind.StaticKeyword)
                && made.ParameterList.Parameters.Count > (Constructor?.ParameterList.Parameters.Count ?? -1)
            )
            {
                Constructor = made;
            }
        }

        IsAbstract |= part.Modifiers.Any(SyntaxKind.AbstractKeyword);
        IsStatic |= part.Modifiers.Any(SyntaxKind.StaticKeyword);
        PrimaryParameters ??= part.ParameterList;
    }

    /// <summary>It as a type, with what is known of its parameters; the others stay open.</summary>
    public CodeType ClosedBy(Dictionary<string, CodeType> known) =>
        Arity == 0
            ? Plain
            : new(Name, Array.ConvertAll(TypeParameters, p => known.TryGetValue(p, out var argument) ? argument : new(p)), this);

    /// <summary>Methods, properties and fields of that name that it declares itself.</summary>
    public MemberDeclarationSyntax[] MembersNamed(string member)
    {
        _members ??= MembersByName();
        return _members.TryGetValue(member, out var found) ? found : [];
    }

    public IEnumerable<AttributeSyntax> Attributes => Parts.SelectMany(p => p.AttributeLists).SelectMany(l => l.Attributes);

    private Dictionary<string, MemberDeclarationSyntax[]> MembersByName()
    {
        var members = new Dictionary<string, MemberDeclarationSyntax[]>(Parts[0].Members.Count, StringComparer.Ordinal);
        foreach (var part in Parts)
        {
            foreach (var member in part.Members)
            {
                if (member is FieldDeclarationSyntax field)
                {
                    foreach (var variable in field.Declaration.Variables)
                    {
                        Add(variable.Identifier.ValueText, member);
                    }
                }
                else if (
                    ((member as MethodDeclarationSyntax)?.Identifier ?? (member as PropertyDeclarationSyntax)?.Identifier) is
                    { } called
                )
                {
                    Add(called.ValueText, member);
                }
            }
        }

        return members;

        void Add(string called, MemberDeclarationSyntax member) =>
            members[called] = members.TryGetValue(called, out var before) ? [.. before, member] : [member];
    }
}
