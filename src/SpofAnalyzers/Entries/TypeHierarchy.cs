namespace SpofAnalyzers.Entries;

/// <summary>What types inherit and who implements them, each closed over its type arguments.</summary>
internal sealed class TypeHierarchy(ProgramTypes program, TypeReader types)
{
    /// <summary>More than people write; types that extend each other in a circle must end.</summary>
    private const int MaxSupertypes = 200;

    private const string AnyArgument = "";

    private static readonly List<(MemberDeclarationSyntax, CodeType)> NoMembers = [];

    /// <summary>Never filled: only parameters get arguments.</summary>
    private static readonly Dictionary<string, CodeType> NoArguments = [];

    private readonly Dictionary<CodeType, CodeType[]> _supertypes = [];
    private readonly Dictionary<CodeType, IReadOnlyList<CodeType>> _implementers = [];
    private readonly Dictionary<string, ILookup<string, int>> _byFirstArgument = new(StringComparer.Ordinal);

    /// <summary>The type itself and all that it extends or implements, nearest first; of a library's type only the name.</summary>
    public CodeType[] Supertypes(CodeType type)
    {
        if (type.Declared is not { Bases.Length: > 0 })
        {
            return type.Alone;
        }

        if (!_supertypes.TryGetValue(type, out var found))
        {
            var all = new List<CodeType> { type };
            for (var i = 0; i < all.Count && all.Count < MaxSupertypes; i++)
            {
                var arguments = Frame.TypeArgumentsOf(all[i]);
                foreach (var written in all[i].Declared?.Bases ?? [])
                {
                    if (types.Read(written.Type, arguments) is { } parent && !all.Contains(parent))
                    {
                        all.Add(parent);
                    }
                }
            }

            _supertypes[type] = found = [.. all];
        }

        return found;
    }

    /// <summary>What the type is where a library or an interface of that name is asked for; null where it is none.</summary>
    public CodeType? As(CodeType type, string name) => Array.Find(Supertypes(type), t => t.Name == name);

    /// <summary>Those of the type, then those of its bases.</summary>
    public IEnumerable<AttributeSyntax> AttributesOf(CodeType type) =>
        Supertypes(type).SelectMany(t => t.Declared?.Attributes ?? []);

    public bool Is(CodeType type, CodeType other) =>
        Array.Exists(Supertypes(type), t =>
            t.Name == other.Name && (t.Equals(other) || (t.Declared == other.Declared && Closing(t, other, []) is not null))
        );

    /// <summary>The classes that can be made and stand for a type, in a fixed order.</summary>
    public IReadOnlyList<CodeType> Implementers(CodeType service)
    {
        if (!_implementers.TryGetValue(service, out var found))
        {
            var possible = service.Arguments is [var first, ..]
                ? ClassesTaking(service.Name, first)
                : program.ClassesBelow(service.Name);
            _implementers[service] = found = [
                .. possible
                    .Select(type => ClosedAs(type, service))
                    .OfType<CodeType>()
                    .OrderBy(m => m.Declared!.FullName, StringComparer.Ordinal),
            ];
        }

        return found;
    }

    /// <summary>The classes that can be made and extend a type of a library, by one of its names.</summary>
    public IEnumerable<CodeType> ClassesBelowLibrary(params string[] names) =>
        names
            .SelectMany(program.ClassesBelow)
            .Distinct()
            .Select(types.Open)
            .Where(type => Array.Exists(Supertypes(type), t => t.Declared is null && names.Contains(t.Name)));

    /// <summary>
    /// Of the classes below a generic type those that may have this as its first argument. To try each handler for each message would cost their product.
    /// </summary>
    public IEnumerable<DeclaredType> ClassesTaking(string name, CodeType first)
    {
        var all = program.ClassesBelow(name);
        if (all.Count == 0)
        {
            return all;
        }

        if (!_byFirstArgument.TryGetValue(name, out var index))
        {
            _byFirstArgument[name] = index = all.SelectMany(
                    (type, i) =>
                        Supertypes(types.Open(type))
                            .Where(t => t.Name == name)
                            .Select(t =>
                                (
                                    Taken: t.Arguments is [var taken, ..] && !type.TypeParameters.Contains(taken.Name)
                                        ? taken.Name
                                        : AnyArgument,
                                    Place: i
                                )
                            )
                )
                .ToLookup(t => t.Taken, t => t.Place, StringComparer.Ordinal);
        }

        return index[first.Name].Union(index[AnyArgument]).OrderBy(i => i).Select(i => all[i]);
    }

    /// <summary>The class with the type arguments by which it is a given type; null where it is not.</summary>
    public CodeType? ClosedAs(DeclaredType type, CodeType service)
    {
        var open = types.Open(type);
        foreach (var parent in Supertypes(open))
        {
            if (
                parent.Name == service.Name
                && parent.Declared == service.Declared
                && Closing(parent, service, type.TypeParameters) is { } closing
            )
            {
                return type.ClosedBy(closing).WithClient(open.Client);
            }
        }

        return null;
    }

    /// <summary>What the parameters in a type stand for when it is another one; null when it cannot be. An argument that was left open fits all.</summary>
    public static Dictionary<string, CodeType>? Closing(CodeType open, CodeType closed, string[] parameters)
    {
        var found = parameters.Length == 0 ? NoArguments : new(StringComparer.Ordinal);
        return Fits(open, closed) ? found : null;

        bool Fits(CodeType a, CodeType b)
        {
            if (a.Declared is null && a.Arguments.Length == 0 && parameters.Contains(a.Name))
            {
                if (found.TryGetValue(a.Name, out var before))
                {
                    return before.Equals(b);
                }

                found.Add(a.Name, b);
                return true;
            }

            var fits =
                a.Name == b.Name
                && a.Declared == b.Declared
                && (a.Arguments.Length == b.Arguments.Length || a.Arguments.Length == 0 || b.Arguments.Length == 0);
            for (var i = 0; fits && i < Math.Min(a.Arguments.Length, b.Arguments.Length); i++)
            {
                fits = Fits(a.Arguments[i], b.Arguments[i]);
            }

            return fits;
        }
    }

    /// <summary>The members of that name that an object of the type has, nearest first, each with the closed type that declares it.</summary>
    public List<(MemberDeclarationSyntax Member, CodeType Owner)> Members(CodeType type, string name, bool inheritedOnly = false)
    {
        List<(MemberDeclarationSyntax, CodeType)>? found = null;
        foreach (var owner in Supertypes(type))
        {
            if (!(inheritedOnly && owner.Equals(type)) && owner.Declared?.MembersNamed(name) is { Length: > 0 } members)
            {
                foreach (var member in members)
                {
                    (found ??= new(members.Length)).Add((member, owner));
                }
            }
        }

        return found ?? NoMembers;
    }
}
