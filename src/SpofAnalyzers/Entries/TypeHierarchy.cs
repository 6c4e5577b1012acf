namespace SpofAnalyzers.Entries;

/// <summary>What types inherit and who implements them, each closed over its type arguments.</summary>
internal sealed class TypeHierarchy(ProgramTypes program, TypeReader types)
{
    /// <summary>More than people write; types that extend each other in a circle must end.</summary>
    private const int MaxSupertypes = 200;

    private static readonly List<(MemberDeclarationSyntax, CodeType)> NoMembers = [];

    private readonly Dictionary<CodeType, CodeType[]> _supertypes = [];
    private readonly Dictionary<string, IReadOnlyList<CodeType>> _implementers = new(StringComparer.Ordinal);

    /// <summary>The type itself and all that it extends or implements, nearest first; of a library's type only the name.</summary>
    public CodeType[] Supertypes(CodeType type)
    {
        if (!_supertypes.TryGetValue(type, out var found))
        {
            var all = new List<CodeType> { type };
            for (var i = 0; i < all.Count && all.Count < MaxSupertypes; i++)
            {
                var arguments = Frame.TypeArgumentsOf(all[i]);
                foreach (var parent in (all[i].Declared?.Bases ?? []).Select(b => types.Read(b.Type, arguments)))
                {
                    if (parent is not null && !all.Contains(parent))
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
    public CodeType? As(CodeType type, string name) => Supertypes(type).FirstOrDefault(t => t.Name == name);

    public bool Is(CodeType type, CodeType other) =>
        Supertypes(type).Any(t => t.Name == other.Name && (t.Id == other.Id || (t.Declared == other.Declared && Closing(t, other, []) is not null)));

    /// <summary>The classes that can be made and stand for a type, in a fixed order.</summary>
    public IReadOnlyList<CodeType> Implementers(CodeType service)
    {
        if (!_implementers.TryGetValue(service.Id, out var found))
        {
            var made = new List<CodeType>();
            var seen = new HashSet<DeclaredType>();
            var open = new Queue<DeclaredType>(program.Extending(service.Name));
            while (open.Count > 0)
            {
                var type = open.Dequeue();
                if (!seen.Add(type))
                {
                    continue;
                }

                foreach (var below in program.Extending(type.Name))
                {
                    open.Enqueue(below);
                }

                if (!type.IsInterface && !type.IsAbstract && ClosedAs(type, service) is { } closed)
                {
                    made.Add(closed);
                }
            }

            _implementers[service.Id] = found = [.. made.OrderBy(m => m.Id, StringComparer.Ordinal)];
        }

        return found;
    }

    /// <summary>The class with the type arguments by which it is a given type; null where it is not.</summary>
    public CodeType? ClosedAs(DeclaredType type, CodeType service)
    {
        string[] parameters = [.. type.TypeParameters];
        var open = types.Open(type);
        foreach (var parent in Supertypes(open))
        {
            if (parent.Name == service.Name && parent.Declared == service.Declared && Closing(parent, service, parameters) is { } closing)
            {
                return new CodeType(type.Name, [.. parameters.Select(p => closing.TryGetValue(p, out var argument) ? argument : new CodeType(p))], type)
                    .WithClient(open.Client);
            }
        }

        return null;
    }

    /// <summary>What the parameters in a type stand for when it is another one; null when it cannot be. An argument that was left open fits all.</summary>
    public static Dictionary<string, CodeType>? Closing(CodeType open, CodeType closed, string[] parameters)
    {
        var found = new Dictionary<string, CodeType>(StringComparer.Ordinal);
        return Fits(open, closed) ? found : null;

        bool Fits(CodeType a, CodeType b)
        {
            if (a.Declared is null && a.Arguments.Count == 0 && parameters.Contains(a.Name))
            {
                if (found.TryGetValue(a.Name, out var before))
                {
                    return before.Equals(b);
                }

                found.Add(a.Name, b);
                return true;
            }

            return a.Name == b.Name && a.Declared == b.Declared
                && (a.Arguments.Count == b.Arguments.Count ? a.Arguments.Zip(b.Arguments, Fits).All(f => f) : a.Arguments.Count == 0 || b.Arguments.Count == 0);
        }
    }

    /// <summary>The members of that name that an object of the type has, nearest first, each with the closed type that declares it.</summary>
    public IReadOnlyList<(MemberDeclarationSyntax Member, CodeType Owner)> Members(CodeType type, string name)
    {
        List<(MemberDeclarationSyntax, CodeType)>? found = null;
        foreach (var owner in Supertypes(type))
        {
            if (owner.Declared?.MembersNamed(name) is { Count: > 0 } members)
            {
                foreach (var member in members)
                {
                    (found ??= []).Add((member, owner));
                }
            }
        }

        return found ?? NoMembers;
    }
}
