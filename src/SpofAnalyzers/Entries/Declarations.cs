using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Entries;

/// <summary>The parameters, variables and local functions of each member that is asked about, by name.</summary>
internal sealed class Declarations(CancellationToken cancellationToken)
{
    private readonly Dictionary<Identity, Dictionary<string, Declared>?> _inMember = [];

    /// <summary>Most questions are about the member that the one before was about.</summary>
    private (SyntaxNode? Member, Dictionary<string, Declared>? Declared) _last;

    /// <summary>What declares a name at a place; null where nothing in the member does.</summary>
    public SyntaxNode? Find(string name, SyntaxNode at) =>
        DeclaredAround(at) is not { } declared || !declared.TryGetValue(name, out var last) ? null : last.Before is null ? last.Node : Nearest(last, at.SpanStart);

    /// <summary>What a variable is set to where it is declared; null for what is no variable, and for one that is set later.</summary>
    public ExpressionSyntax? ValueOf(string name, SyntaxNode at) => Find(name, at) switch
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

    private static SyntaxNode? Nearest(Declared last, int position)
    {
        var nearest = default(Declared);
        for (var one = last; one is not null; one = one.Before)
        {
            nearest = one.Scope.Contains(position) && !(nearest?.Scope.Length < one.Scope.Length) ? one : nearest;
        }

        return nearest?.Node;
    }

    private Dictionary<string, Declared>? DeclaredAround(SyntaxNode node)
    {
        for (var at = node; at is not null; at = at.Parent)
        {
            if (at == _last.Member)
            {
                return _last.Declared;
            }
        }

        var member = MemberAround(node);
        if (!_inMember.TryGetValue(member, out var declared))
        {
            _inMember.Add(member, declared = DeclaredIn(member));
        }

        // What holds other members is around their nodes too.
        _last = member is BaseMethodDeclarationSyntax or BasePropertyDeclarationSyntax ? (member, declared) : _last;
        return declared;
    }

    private Dictionary<string, Declared>? DeclaredIn(SyntaxNode member)
    {
        Dictionary<string, Declared>? declared = null;
        var file = TreeNames.NamesInFile(member.SyntaxTree, cancellationToken);
        for (var (i, end) = file.IndexesInside(member); i < end; i++)
        {
            var node = file.Nodes[i];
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
                (declared ??= new(StringComparer.Ordinal))[name] = new(node, declared.TryGetValue(name, out var before) ? before : null);
            }
            else if (node.Parent == member && node is MemberDeclarationSyntax and not GlobalStatementSyntax)
            {
                i = Math.Max(i, file.IndexAt(node.FullSpan.End) - 1);
            }
        }

        return declared;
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

    /// <summary>One declaration, and the one of the same name before it.</summary>
    private sealed class Declared(SyntaxNode node, Declared? before)
    {
        private TextSpan? _scope;

        public SyntaxNode Node { get; } = node;

        public Declared? Before { get; } = before;

        public TextSpan Scope => _scope ??= ScopeOf(Node).Span;
    }
}
