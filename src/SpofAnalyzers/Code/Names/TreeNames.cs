using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>
/// Names of the calls and creations of one file, found once per tree, so that facts are looked for by name before anything is bound.
/// </summary>
internal sealed class TreeNames
{
    private static readonly ConditionalWeakTable<SyntaxTree, TreeNames> Cache = new();

    private readonly Dictionary<string, List<InvocationExpressionSyntax>> _calls = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<BaseObjectCreationExpressionSyntax>> _creations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<AssignmentExpressionSyntax>> _assignments = new(StringComparer.Ordinal);

    private TreeNames(SyntaxTree tree, CancellationToken cancellationToken)
    {
        Dictionary<string, string>? aliases = null;
        Nodes = [.. tree.GetRoot(cancellationToken).DescendantNodes()];
        foreach (var node in Nodes)
        {
            switch (node)
            {
                case UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias, Name: { } target }
                    when NameOf(target) is { } name:
                    (aliases ??= new(StringComparer.Ordinal))[alias] = name;
                    break;
                case InvocationExpressionSyntax call when NameOf(call) is { } name:
                    _calls.GetOrNew(name).Add(call);
                    break;
                case GenericNameSyntax method when InvocationOf(method) is not null:
                    GenericCalls.Add(method);
                    break;
                case ObjectCreationExpressionSyntax creation when NameOf(creation.Type) is { } type:
                    _creations.GetOrNew(Meant(type)).Add(creation);
                    break;
                case AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } assignment
                    when NameOf(assignment) is { } member:
                    _assignments.GetOrNew(member).Add(assignment);
                    break;
                case ImplicitObjectCreationExpressionSyntax creation:
                    _creations.GetOrNew(Meant((TypeOf(creation) is { } declared ? NameOf(declared) : null) ?? "")).Add(creation);
                    break;
            }
        }

        string Meant(string type) => aliases is not null && aliases.TryGetValue(type, out var name) ? name : type;
    }

    public static TreeNames NamesInFile(SyntaxTree tree, CancellationToken cancellationToken) =>
        Cache.TryGetValue(tree, out var names) ? names : Keep(tree, new(tree, cancellationToken));

    private static TreeNames Keep(SyntaxTree tree, TreeNames names) => Cache.GetValue(tree, _ => names);

    /// <summary>All nodes below the root, each before its children. To walk a tree once more costs many times what this list does.</summary>
    public SyntaxNode[] Nodes { get; }

    /// <summary>The names of calls that write type arguments.</summary>
    public List<GenericNameSyntax> GenericCalls { get; } = [];

    /// <summary>Names of all methods that the file calls.</summary>
    public IEnumerable<string> CallNames => _calls.Keys;

    /// <summary>The same with their calls.</summary>
    public Dictionary<string, List<InvocationExpressionSyntax>> CallsByName => _calls;

    /// <summary>All calls of methods, in the order in which they stand.</summary>
    public IEnumerable<InvocationExpressionSyntax> AllCalls =>
        _calls.Values.SelectMany(c => c).OrderBy(c => c.SpanStart).ThenByDescending(c => c.Span.Length);

    public IReadOnlyList<InvocationExpressionSyntax> Calls(string name) => Named(_calls, name);

    /// <summary>Creations of a type by its simple name, also where the file gives it another; <c>new()</c> under the name that its declaration gives, else under "".</summary>
    public IReadOnlyList<BaseObjectCreationExpressionSyntax> Creations(string name) => Named(_creations, name);

    /// <summary>Assignments to a member of that name, those in object initializers too.</summary>
    public IReadOnlyList<AssignmentExpressionSyntax> Assignments(string name) => Named(_assignments, name);

    /// <summary>Most questions find nothing, and <c>[]</c> would be a new list for each.</summary>
    private static IReadOnlyList<T> Named<T>(Dictionary<string, List<T>> nodes, string name) =>
        nodes.TryGetValue(name, out var found) ? found : Array.Empty<T>();

    /// <summary>Index of the first of <see cref="Nodes"/> that begins at a position of the text or behind it.</summary>
    public int IndexAt(int position)
    {
        var (low, high) = (0, Nodes.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = Nodes[middle].FullSpan.Start < position ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>Where among <see cref="Nodes"/> those below a node begin, and where the first behind them stands.</summary>
    public (int Start, int End) IndexesInside(SyntaxNode node) =>
        (node.Parent is null ? 0 : Array.IndexOf(Nodes, node, IndexAt(node.FullSpan.Start)) + 1, IndexAt(node.FullSpan.End));

    /// <summary>Simple name of the called method, or null when a delegate is called.</summary>
    public static string? NameOf(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
            SimpleNameSyntax name => name.Identifier.ValueText,
            MemberBindingExpressionSyntax binding => binding.Name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>The name with what it is a member of (<c>a.Name</c>, <c>.Name</c> behind a <c>?</c>), where it is one.</summary>
    public static ExpressionSyntax Qualified(SimpleNameSyntax name) =>
        name.Parent switch
        {
            MemberAccessExpressionSyntax access when access.Name == name => access,
            MemberBindingExpressionSyntax binding => binding,
            _ => name,
        };

    /// <summary>The invocation whose method the name is; null for any other use of the name.</summary>
    public static InvocationExpressionSyntax? InvocationOf(SimpleNameSyntax name) =>
        Qualified(name) is var method && method.Parent is InvocationExpressionSyntax invocation && invocation.Expression == method
            ? invocation
            : null;

    /// <summary>Simple name of a type, without type arguments and <c>?</c>.</summary>
    public static string? NameOf(TypeSyntax type) =>
        type switch
        {
            SimpleNameSyntax simple => simple.Identifier.ValueText,
            QualifiedNameSyntax qualified => qualified.Right.Identifier.ValueText,
            AliasQualifiedNameSyntax alias => alias.Name.Identifier.ValueText,
            NullableTypeSyntax nullable => NameOf(nullable.ElementType),
            _ => null,
        };

    /// <summary>Name of the member or variable that is assigned.</summary>
    private static string? NameOf(AssignmentExpressionSyntax assignment) =>
        assignment.Left switch
        {
            MemberAccessExpressionSyntax member => member.Name.Identifier.ValueText,
            MemberBindingExpressionSyntax binding => binding.Name.Identifier.ValueText,
            IdentifierNameSyntax name => name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>The type of a creation as it is written, of <c>Type x = new(…)</c> where the declaration names it; null where none is written.</summary>
    public static TypeSyntax? TypeOf(BaseObjectCreationExpressionSyntax creation) =>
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
            { Parent: ArrowExpressionClauseSyntax { Parent: PropertyDeclarationSyntax property } } => property.Type,
            { Parent: ArrowExpressionClauseSyntax { Parent: MethodDeclarationSyntax method } } => method.ReturnType,
            _ => null,
        };
}
