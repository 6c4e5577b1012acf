namespace SpofAnalyzers.Code;

/// <summary>Provides the operations of methods, delegates and initializers whose source code is available.</summary>
internal sealed class SourceOperations
{
    private readonly FactContext _context;

    private SourceOperations(FactContext context) => _context = context;

    public static SourceOperations Get(FactContext context) => context.GetOrCreate(c => new SourceOperations(c));

    /// <summary>Returns the operation of a node, skipping parentheses and the null-forgiving operator.</summary>
    /// <returns>Null if the node has no operation or its file is not part of the related compilations.</returns>
    public IOperation? GetOperation(SyntaxNode node, CancellationToken cancellationToken)
    {
        while (true)
        {
            switch (node)
            {
                case ParenthesizedExpressionSyntax parenthesized:
                    node = parenthesized.Expression;
                    break;
                case PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } forgiven:
                    node = forgiven.Operand;
                    break;
                default:
                    return IsAvailableTree(node.SyntaxTree)
                        ? _context.GetSemanticModel(node.SyntaxTree).GetOperation(node, cancellationToken)
                        : null;
            }
        }
    }

    /// <summary>Returns the declaration of a member, or the implementing one if it is partial; null for metadata.</summary>
    public SyntaxNode? GetDeclaration(ISymbol member, CancellationToken cancellationToken)
    {
        var declaration = member.DeclaringSyntaxReferences is [var first, ..]
            ? CodeAccessLog.ReadSyntax(first, cancellationToken)
            : null;
        if (declaration is null || _context.Sources.FindContainingCompilation(declaration.SyntaxTree) is not { } compilation)
        {
            return declaration;
        }

        var implementation = PartialMembers.FindImplementation(declaration, compilation, cancellationToken);
        return implementation is null ? declaration : GetDeclaration(implementation, cancellationToken);
    }

    /// <summary>Returns the body of a method or local function; null for metadata and abstract methods.</summary>
    public IOperation? GetMethodBody(IMethodSymbol method, CancellationToken cancellationToken)
    {
        var declaration = GetDeclaration(method.GetDefinition(), cancellationToken);
        var canHaveBody =
            declaration
            is BaseMethodDeclarationSyntax
                or LocalFunctionStatementSyntax
                or AccessorDeclarationSyntax
                or ArrowExpressionClauseSyntax;
        return canHaveBody ? GetOperation(declaration!, cancellationToken) : null;
    }

    /// <summary>Returns the body of the lambda or method group that a delegate refers to; null if it is not available.</summary>
    public IOperation? GetDelegateBody(IOperation value, CancellationToken cancellationToken) =>
        value.UnwrapConversionsAndAwaits() switch
        {
            IDelegateCreationOperation creation => GetDelegateBody(creation.Target, cancellationToken),
            IAnonymousFunctionOperation function => function.Body,
            IMethodReferenceOperation method => GetMethodBody(method.Method, cancellationToken),
            ILocalReferenceOperation local when GetInitializer(local.Local, cancellationToken) is { } initializer =>
                GetDelegateBody(initializer, cancellationToken),
            _ => null,
        };

    /// <summary>Returns the initializer of a local, field or property; null if it has none in source.</summary>
    public IOperation? GetInitializer(ISymbol symbol, CancellationToken cancellationToken)
    {
        foreach (var reference in symbol.DeclaringSyntaxReferences)
        {
            ExpressionSyntax? value = CodeAccessLog.ReadSyntax(reference, cancellationToken) switch
            {
                VariableDeclaratorSyntax variable => variable.Initializer?.Value,
                PropertyDeclarationSyntax property => property.Initializer?.Value ?? property.ExpressionBody?.Expression,
                _ => null,
            };
            if (value is not null && GetOperation(value, cancellationToken) is { } operation)
            {
                return operation;
            }
        }

        return null;
    }

    /// <summary>Returns the values assigned to a field or property inside its own type, excluding the initializer.</summary>
    public IEnumerable<IOperation> GetAssignedValues(ISymbol member, CancellationToken cancellationToken) =>
        from name in IdentifierSearch.FindInContainingType(member, cancellationToken)
        let target = SyntaxNameIndex.GetMemberAccessOrSelf(name)
        let assignment = target.Parent as AssignmentExpressionSyntax
        where
            assignment?.Left == target && IsAvailableTree(name.SyntaxTree) && AssignsMember(assignment, member, cancellationToken)
        let value = GetOperation(assignment.Right, cancellationToken)
        where value is not null
        select value;

    private bool AssignsMember(AssignmentExpressionSyntax assignment, ISymbol member, CancellationToken cancellationToken)
    {
        var target = assignment.Left;
        if (target is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } access)
        {
            target = access.Name;
        }

        if (target is not IdentifierNameSyntax identifier || identifier.Identifier.ValueText != member.Name)
        {
            return false;
        }

        var symbol = _context.GetSemanticModel(assignment.SyntaxTree).GetSymbolInfo(identifier, cancellationToken).Symbol;
        return CrossCompilationSymbolComparer.Instance.Equals(symbol, member);
    }

    /// <summary>
    /// Returns the method or local function that contains an operation; null in a lambda, whose caller is unknown.
    /// </summary>
    public IMethodSymbol? GetEnclosingMethod(IOperation operation, CancellationToken cancellationToken)
    {
        for (var parent = operation.Parent; parent is not null; parent = parent.Parent)
        {
            switch (parent)
            {
                case IAnonymousFunctionOperation:
                    return null;
                case ILocalFunctionOperation local:
                    return local.Symbol;
            }
        }

        var node = operation.GetRootOperation().Syntax;
        return _context.GetSemanticModel(node.SyntaxTree).GetDeclaredSymbol(node, cancellationToken) as IMethodSymbol;
    }

    /// <summary>Returns the values that a body returns, including the expression of an expression body or lambda.</summary>
    public static IEnumerable<IOperation> GetReturnedValues(IOperation body) =>
        body.GetOperationsInSameFunction().OfType<IReturnOperation>().Select(r => r.ReturnedValue).OfType<IOperation>();

    private bool IsAvailableTree(SyntaxTree tree) => _context.Sources.FindContainingCompilation(tree) is not null;
}
