using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Entries;

/// <summary>The parameters, variables and local functions of a file, by name.</summary>
internal sealed class Declarations
{
    private static readonly ConditionalWeakTable<SyntaxTree, Declarations> Cache = new();

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<NameAt, List<SyntaxNode>> _inMember = [];

    private Declarations(SyntaxTree tree)
    {
        foreach (var node in TreeNames.NamesInFile(tree, CancellationToken.None).Nodes)
        {
            var name = node switch
            {
                ParameterSyntax parameter => parameter.Identifier.ValueText,
                VariableDeclaratorSyntax variable => variable.Identifier.ValueText,
                ForEachStatementSyntax loop => loop.Identifier.ValueText,
                SingleVariableDesignationSyntax designation => designation.Identifier.ValueText,
                LocalFunctionStatementSyntax function => function.Identifier.ValueText,
                _ => "",
            };
            if (name.Length > 0)
            {
                _names.Add(name);
                _inMember.GetOrNew(new(name, MemberAround(node))).Add(node);
            }
        }
    }

    /// <summary>What declares a name at a place; null where nothing in the member does.</summary>
    public static SyntaxNode? Find(string name, SyntaxNode at)
    {
        var file = Cache.GetValue(at.SyntaxTree, static tree => new(tree));
        if (!file._names.Contains(name) || !file._inMember.TryGetValue(new(name, MemberAround(at)), out var declarations))
        {
            return null;
        }

        if (declarations.Count == 1)
        {
            return declarations[0];
        }

        var (nearest, length) = (default(SyntaxNode), int.MaxValue);
        foreach (var declaration in declarations)
        {
            if (ScopeOf(declaration).Span is var scope && scope.Contains(at.SpanStart) && scope.Length < length)
            {
                (nearest, length) = (declaration, scope.Length);
            }
        }

        return nearest;
    }

    /// <summary>What a variable is set to where it is declared; null for what is no variable, and for one that is set later.</summary>
    public static ExpressionSyntax? ValueOf(string name, SyntaxNode at) => Find(name, at) switch
    {
        VariableDeclaratorSyntax { Initializer.Value: var value } => value,
        SingleVariableDesignationSyntax { Parent: ParenthesizedVariableDesignationSyntax { Parent: DeclarationExpressionSyntax { Parent: AssignmentExpressionSyntax { Right: TupleExpressionSyntax values } } } all } one =>
            values.Arguments[all.Variables.IndexOf(one)].Expression,
        _ => null,
    };

    /// <summary>The member that holds a node; of top-level code the whole file.</summary>
    public static SyntaxNode MemberAround(SyntaxNode node)
    {
        for (var at = node; ; at = at.Parent)
        {
            if (at is MemberDeclarationSyntax and not GlobalStatementSyntax or CompilationUnitSyntax || at!.Parent is null)
            {
                return at;
            }
        }
    }

    private static SyntaxNode ScopeOf(SyntaxNode declaration)
    {
        var at = declaration.Parent!;
        while (at is not (BlockSyntax or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or MemberDeclarationSyntax or CompilationUnitSyntax
            or ForEachStatementSyntax or ForStatementSyntax or UsingStatementSyntax or CatchClauseSyntax or SwitchSectionSyntax))
        {
            at = at.Parent!;
        }

        return at;
    }
}
