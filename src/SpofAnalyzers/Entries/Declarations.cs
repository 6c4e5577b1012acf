namespace SpofAnalyzers.Entries;

/// <summary>The parameters, variables and local functions of each member that is asked about, by name.</summary>
internal sealed class Declarations(CancellationToken cancellationToken)
{
    private const int UsualNames = 7;

    /// <summary>Null for a name that the member declares several times.</summary>
    private readonly Dictionary<Identity, Dictionary<string, SyntaxNode?>?> _inMember = [];

    /// <summary>Those, by their scope: one file may map thousands of routes, each with its own <c>id</c>.</summary>
    private readonly Dictionary<NameAt, SyntaxNode> _inScope = [];

    /// <summary>Most questions are about the member that the one before was about.</summary>
    private (SyntaxNode? Member, Dictionary<string, SyntaxNode?>? Declared) _last;

    /// <summary>What declares a name at a place; null where nothing in the member does.</summary>
    public SyntaxNode? Find(string name, SyntaxNode at) =>
        DeclaredAround(at) is { } declared && declared.TryGetValue(name, out var only) ? only ?? Nearest(name, at) : null;

    /// <summary>What a variable is set to where it is declared; null for what is no variable, and for one that is set later.</summary>
    public ExpressionSyntax? ValueOf(string name, SyntaxNode at) =>
        Find(name, at) switch
        {
            VariableDeclaratorSyntax { Initializer.Value: var value } => value,
            SingleVariableDesignationSyntax
            {
                Parent: ParenthesizedVariableDesignationSyntax
                {
                    Parent: DeclarationExpressionSyntax
                    {
                        Parent: AssignmentExpressionSyntax { Right: TupleExpressionSyntax values }
                    }
                } all
            } one => values.Arguments[all.Variables.IndexOf(one)].Expression,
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

    private SyntaxNode? Nearest(string name, SyntaxNode at)
    {
        for (var scope = ScopeAround(at); scope is not null; scope = scope is MemberDeclarationSyntax ? null : ScopeAround(scope))
        {
            if (_inScope.TryGetValue(new(name, scope), out var declaration))
            {
                return declaration;
            }
        }

        return null;
    }

    private Dictionary<string, SyntaxNode?>? DeclaredAround(SyntaxNode node)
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

    private Dictionary<string, SyntaxNode?>? DeclaredIn(SyntaxNode member)
    {
        Dictionary<string, SyntaxNode?>? declared = null;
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
                FromClauseSyntax range => range.Identifier.ValueText,
                _ => "",
            };
            if (name.Length > 0)
            {
                Add(name, node, declared ??= new(UsualNames, StringComparer.Ordinal));
            }
            else if (node.Parent == member && node is MemberDeclarationSyntax and not GlobalStatementSyntax)
            {
                i = Math.Max(i, file.IndexAt(node.FullSpan.End) - 1);
            }
        }

        return declared;
    }

    private void Add(string name, SyntaxNode declaration, Dictionary<string, SyntaxNode?> declared)
    {
        var isFirst = !declared.TryGetValue(name, out var before);
        declared[name] = isFirst ? declaration : null;
        if (!isFirst)
        {
            AddToScope(name, before);
            AddToScope(name, declaration);
        }
    }

    private void AddToScope(string name, SyntaxNode? declaration)
    {
        if (
            declaration is not null
            && new NameAt(name, declaration as ForEachStatementSyntax ?? ScopeAround(declaration)!) is var key
            && !_inScope.ContainsKey(key)
        )
        {
            _inScope.Add(key, declaration);
        }
    }

    private static SyntaxNode? ScopeAround(SyntaxNode node)
    {
        var at = node.Parent;
        while (at is not null && !IsScope(at))
        {
            at = at.Parent;
        }

        return at;
    }

    /// <summary>What an <c>if</c> declares in its condition lasts to the end of its block; the statements of a file are one block.</summary>
    private static bool IsScope(SyntaxNode node) =>
        node switch
        {
            BlockSyntax
            or LocalFunctionStatementSyntax
            or CommonForEachStatementSyntax
            or ForStatementSyntax
            or WhileStatementSyntax
            or DoStatementSyntax
            or UsingStatementSyntax => true,
            StatementSyntax => node.Parent is IfStatementSyntax or ElseClauseSyntax or LockStatementSyntax,
            MemberDeclarationSyntax => node is not GlobalStatementSyntax,
            _ => node
                is AnonymousFunctionExpressionSyntax
                    or CompilationUnitSyntax
                    or CatchClauseSyntax
                    or SwitchSectionSyntax
                    or SwitchExpressionArmSyntax
                    or QueryExpressionSyntax,
        };
}
