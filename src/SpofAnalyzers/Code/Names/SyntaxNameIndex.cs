using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>
/// Indexes the calls, object creations and assignments of one file by name, so they can be found without binding.
/// </summary>
/// <remarks>The index is cached per syntax tree.</remarks>
internal sealed class SyntaxNameIndex
{
    private static readonly ConditionalWeakTable<SyntaxTree, SyntaxNameIndex> Cache = new();

    private readonly SyntaxTree _tree;
    private readonly FileWordFilter _words;
    private readonly Dictionary<string, List<InvocationExpressionSyntax>> _calls = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<BaseObjectCreationExpressionSyntax>> _creations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<AssignmentExpressionSyntax>> _assignments = new(StringComparer.Ordinal);

    private SyntaxNameIndex(SyntaxTree tree, CancellationToken cancellationToken)
    {
        _tree = tree;
        _words = FileWordFilter.Get(tree, cancellationToken);
        Dictionary<string, string>? aliases = null;
        foreach (var node in tree.GetRoot(cancellationToken).DescendantNodes())
        {
            switch (node)
            {
                case UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias, Name: { } target }
                    when GetSimpleName(target) is { } name:
                    (aliases ??= new(StringComparer.Ordinal))[alias] = name;
                    break;
                case InvocationExpressionSyntax call when GetSimpleName(call) is { } name:
                    _calls.GetOrAddNew(name).Add(call);
                    break;
                case MethodDeclarationSyntax declaration:
                    Methods.Add(declaration);
                    break;

                case ObjectCreationExpressionSyntax creation when GetSimpleName(creation.Type) is { } type:
                    _creations.GetOrAddNew(ResolveAlias(type)).Add(creation);
                    break;
                case AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } assignment
                    when GetSimpleName(assignment) is { } member:
                    _assignments.GetOrAddNew(member).Add(assignment);
                    break;
                case ImplicitObjectCreationExpressionSyntax creation:
                    var declaredTypeName = GetCreatedTypeSyntax(creation) is { } declared ? GetSimpleName(declared) : null;
                    _creations.GetOrAddNew(ResolveAlias(declaredTypeName ?? "")).Add(creation);
                    break;
            }
        }

        string ResolveAlias(string type) => aliases is not null && aliases.TryGetValue(type, out var name) ? name : type;
    }

    public static SyntaxNameIndex Get(SyntaxTree tree, CancellationToken cancellationToken) =>
        Cache.TryGetValue(tree, out var names) ? names : AddToCache(tree, new(tree, cancellationToken));

    private static SyntaxNameIndex AddToCache(SyntaxTree tree, SyntaxNameIndex names) => Cache.GetValue(tree, _ => names);

    /// <summary>The methods that the file declares. A caller that reads a body must add it to the <see cref="CodeAccessLog"/>.</summary>
    public List<MethodDeclarationSyntax> Methods { get; } = [];

    /// <summary>All method calls, in source order.</summary>
    public IEnumerable<InvocationExpressionSyntax> AllCalls => FindMatchingCalls("*");

    /// <summary>Returns the names of the called methods that match a pattern, in which <c>*</c> stands for any text.</summary>
    public IEnumerable<string> FindCallNames(params string[] patterns)
    {
        CodeAccessLog.Current?.AddSearch(_tree, CodeSearchKind.CallNames, string.Join(" ", patterns));
        return _calls.Keys.Where(name => CodePattern.MatchesAny(patterns, name));
    }

    /// <summary>Returns the names of the called methods that start with one of the verbs, as a whole word.</summary>
    public IEnumerable<string> FindCallNamesByVerb(string[] verbs) =>
        FindCallNames(Array.ConvertAll(verbs, verb => verb + "*")).Where(name => MethodNameVerbs.StartsWithWord(name, verbs));

    /// <summary>Returns the calls of the names that <see cref="FindCallNames"/> returns, in source order.</summary>
    public IEnumerable<InvocationExpressionSyntax> FindMatchingCalls(params string[] patterns) =>
        FindCalls(FindCallNames(patterns)).OrderBy(call => call.SpanStart).ThenByDescending(call => call.Span.Length);

    public IReadOnlyList<InvocationExpressionSyntax> GetCalls(string name) => Find(_calls, CodeSearchKind.Call, name);

    /// <summary>Returns the calls of any of the names, in the order of the names.</summary>
    public IReadOnlyList<InvocationExpressionSyntax> FindCalls(IEnumerable<string> names) => FindAll(names, GetCalls);

    /// <summary>Returns the creations of any of the types, in the order of the names.</summary>
    public IReadOnlyList<BaseObjectCreationExpressionSyntax> FindObjectCreations(IEnumerable<string> names) =>
        FindAll(names, GetObjectCreations);

    /// <summary>Returns the creations of a type by its simple name, including those through a using alias.</summary>
    /// <remarks>A target-typed <c>new()</c> is indexed under its declared type, or under "" if that is not written.</remarks>
    public IReadOnlyList<BaseObjectCreationExpressionSyntax> GetObjectCreations(string name) =>
        Find(_creations, CodeSearchKind.Creation, name);

    /// <summary>Returns the assignments to members with the specified name, including those in object initializers.</summary>
    public IReadOnlyList<AssignmentExpressionSyntax> GetAssignments(string name) =>
        Find(_assignments, CodeSearchKind.Assignment, name);

    /// <summary>Returns the nodes for a name. Most lookups find nothing, and <c>[]</c> would allocate a list each time.</summary>
    private IReadOnlyList<T> Find<T>(Dictionary<string, List<T>> nodes, CodeSearchKind kind, string name)
    {
        // If the file lacks the word, it is enough that the word is logged.
        var isFound = nodes.TryGetValue(name, out var found);
        if (CodeAccessLog.Current is { } log && (_words.MayMention(name) || isFound || name.Length == 0))
        {
            log.AddSearch(_tree, kind, name);
        }

        return isFound ? found : Array.Empty<T>();
    }

    private static List<T> FindAll<T>(IEnumerable<string> names, Func<string, IReadOnlyList<T>> find)
    {
        List<T> found = [];
        foreach (var name in names)
        {
            if (find(name) is { Count: > 0 } matches)
            {
                found.AddRange(matches);
            }
        }

        return found;
    }

    /// <summary>Returns the simple name of the called method, or null if the call target is not a name.</summary>
    public static string? GetSimpleName(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
            SimpleNameSyntax name => name.Identifier.ValueText,
            MemberBindingExpressionSyntax binding => binding.Name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>Returns the member access that ends in a name (<c>a.Name</c>, <c>?.Name</c>), or else the name itself.</summary>
    public static ExpressionSyntax GetMemberAccessOrSelf(SimpleNameSyntax name) =>
        name.Parent switch
        {
            MemberAccessExpressionSyntax access when access.Name == name => access,
            MemberBindingExpressionSyntax binding => binding,
            _ => name,
        };

    /// <summary>Returns the invocation that calls a name; null if the name is used in another way.</summary>
    public static InvocationExpressionSyntax? GetInvocation(SimpleNameSyntax name)
    {
        var method = GetMemberAccessOrSelf(name);
        return method.Parent is InvocationExpressionSyntax invocation && invocation.Expression == method ? invocation : null;
    }

    /// <summary>Returns true for the operand of <c>nameof</c>, which runs no code.</summary>
    public static bool IsInNameOf(SimpleNameSyntax name) =>
        GetMemberAccessOrSelf(name).Parent
            is ArgumentSyntax
            {
                Parent.Parent: InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: "nameof" } }
            };

    /// <summary>Returns the simple name of a type, without type arguments and <c>?</c>.</summary>
    public static string? GetSimpleName(TypeSyntax type) =>
        type switch
        {
            SimpleNameSyntax simple => simple.Identifier.ValueText,
            QualifiedNameSyntax qualified => qualified.Right.Identifier.ValueText,
            AliasQualifiedNameSyntax alias => alias.Name.Identifier.ValueText,
            NullableTypeSyntax nullable => GetSimpleName(nullable.ElementType),
            _ => null,
        };

    /// <summary>Returns the name of the assigned member or variable.</summary>
    private static string? GetSimpleName(AssignmentExpressionSyntax assignment) =>
        assignment.Left switch
        {
            MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
            MemberBindingExpressionSyntax binding => binding.Name.Identifier.ValueText,
            IdentifierNameSyntax name => name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>
    /// Returns the type syntax of a creation or, for <c>T x = new(…)</c>, of its declaration; null if there is none.
    /// </summary>
    public static TypeSyntax? GetCreatedTypeSyntax(BaseObjectCreationExpressionSyntax creation) =>
        creation switch
        {
            ObjectCreationExpressionSyntax { Type: var type } => type,
            {
                Parent: EqualsValueClauseSyntax
                {
                    Parent: VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax declaration }
                }
            } => declaration.Type,
            { Parent: EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax property } } => property.Type,
            { Parent: ArrowExpressionClauseSyntax { Parent: BasePropertyDeclarationSyntax property } } => property.Type,
            { Parent: ArrowExpressionClauseSyntax { Parent: ConversionOperatorDeclarationSyntax conversion } } => conversion.Type,
            { Parent: ArrowExpressionClauseSyntax { Parent: MethodDeclarationSyntax method } } => method.ReturnType,
            _ => null,
        };
}
