namespace Spof.Libraries;

/// <summary>Specifies what the names of a <see cref="CodePattern"/> refer to.</summary>
internal enum CodePatternKind
{
    /// <summary>A called method.</summary>
    Method,

    /// <summary>A created type.</summary>
    Constructor,

    /// <summary>An assigned property or field.</summary>
    Property,

    /// <summary>A type that the program implements or registers.</summary>
    Service,

    /// <summary>Any use of a name, which can have a qualifier.</summary>
    Identifier,

    /// <summary>A word in a configuration key or in a string.</summary>
    Setting,
}

/// <summary>Describes code by its simple names, so that it is also found if its package is not restored.</summary>
internal sealed record CodePattern(CodePatternKind Kind, string[] Names)
{
    /// <summary>The methods that the wildcards of <see cref="Names"/> exclude, or the excluded implementations of a service.</summary>
    public string[] Except { get; init; } = [];

    /// <summary>The methods in whose callbacks the code does not match.</summary>
    public string[] Outside { get; init; } = [];

    /// <summary>The methods or builder types of which one must supply the receiver of a call, also in a chain of calls.</summary>
    public string[] Receivers { get; init; } = [];

    /// <summary>True if the library keeps a service that the program registers before the library.</summary>
    public bool AllowsAnyOrder { get; init; }

    /// <summary>True if the code replaces the store for only a part of its state.</summary>
    public bool IsPartial { get; init; }

    /// <summary>The types of which a call must have one as a type argument, or as the type of an argument.</summary>
    public string[] TypeArguments { get; init; } = [];

    /// <summary>The parameter for which a call must have an argument.</summary>
    public string? Parameter { get; init; }

    /// <summary>The constants or enumeration members of which one must be assigned or passed.</summary>
    public string[] Values { get; init; } = [];

    /// <summary>True if the assigned value or an argument must be a list with one item.</summary>
    public bool HasSingleItem { get; init; }

    /// <summary>Where the assigned value or the first argument must come from: <c>constant</c> or <c>setting</c>; null for anywhere.</summary>
    public string? ValueSource { get; init; }

    /// <summary>Methods that the first argument, which must be a lambda, does not call.</summary>
    public string[] CallbackWithout { get; init; } = [];

    public bool MatchesName(string name) => MatchesAny(Names, name) && !MatchesAny(Except, name);

    /// <summary>Returns true if a name matches one of the patterns, in which <c>*</c> stands for any text.</summary>
    public static bool MatchesAny(string[] patterns, string name) => Array.Exists(patterns, pattern => Matches(pattern, name));

    private static bool Matches(string pattern, string name)
    {
        var wildcard = pattern.IndexOf('*');
        if (wildcard < 0)
        {
            return pattern == name;
        }

        if (string.CompareOrdinal(pattern, 0, name, 0, wildcard) != 0)
        {
            return false;
        }

        var parts = pattern.Split('*');
        var position = 0;
        foreach (var part in parts)
        {
            var start = name.IndexOf(part, position, StringComparison.Ordinal);
            if (start < 0)
            {
                return false;
            }

            position = start + part.Length;
        }

        return name.EndsWith(parts[parts.Length - 1], StringComparison.Ordinal);
    }
}
