using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Spof.Code.Packages;

/// <summary>
/// Rewrites the compiler-generated code that ICSharpCode.Decompiler 11.2 leaves in its output, and that would hide calls from the
/// analysis. Collection expressions become arrays and lists. A method that is still a state machine becomes <c>extern</c>, so
/// that a call of it is unresolved.
/// </summary>
internal sealed class LoweredCodeRewriter : CSharpSyntaxRewriter
{
    /// <summary>For each inline array in scope, an array of the local variables that replace its elements.</summary>
    private ImmutableDictionary<string, ExpressionSyntax> _arraysByName = [];

    public static string Rewrite(string source) => new LoweredCodeRewriter().Visit(ParseCompilationUnit(source)).ToFullString();

    public override SyntaxNode? VisitMethodDeclaration(MethodDeclarationSyntax node)
    {
        var hasStateMachine = node.DescendantNodes()
            .OfType<AttributeSyntax>()
            .Any(attribute => attribute.Name.ToString().EndsWith("StateMachine", StringComparison.Ordinal));
        if (!hasStateMachine)
        {
            return base.VisitMethodDeclaration(node);
        }

        return node.AddModifiers(Token(SyntaxKind.ExternKeyword).WithTrailingTrivia(Space))
            .WithBody(null)
            .WithExpressionBody(null)
            .WithSemicolonToken(Token(SyntaxKind.SemicolonToken));
    }

    public override SyntaxNode? VisitLocalDeclarationStatement(LocalDeclarationStatementSyntax node)
    {
        var variable = node.Declaration.Variables[0];
        if (
            FindGenericName(node.Declaration.Type) is { } type
            && type.Identifier.Text.Split("InlineArray") is [_, var suffix]
            && byte.TryParse(suffix, out var length)
        )
        {
            var elementType = type.TypeArgumentList.Arguments;
            var elements = string.Join(", ", Enumerable.Range(0, length).Select(index => $"{variable.Identifier}_{index}"));
            _arraysByName = _arraysByName.SetItem(
                variable.Identifier.Text,
                ParseExpression($"new {elementType}[] {{ {elements} }}")
            );
            return ParseStatement($"{elementType} {elements};").WithTriviaFrom(node);
        }

        return
            variable.Initializer?.Value is InvocationExpressionSyntax call
            && call.Expression.ToString() == "CollectionsMarshal.AsSpan"
            ? ParseStatement($"var {variable.Identifier} = {call.ArgumentList.Arguments};").WithTriviaFrom(node)
            : base.VisitLocalDeclarationStatement(node);
    }

    public override SyntaxNode? VisitBlock(BlockSyntax node)
    {
        var outer = _arraysByName;
        var block = base.VisitBlock(node);
        _arraysByName = outer;
        return block;
    }

    public override SyntaxNode? VisitElementAccessExpression(ElementAccessExpressionSyntax node) =>
        node
            is { Expression: IdentifierNameSyntax array, ArgumentList.Arguments: [{ Expression: LiteralExpressionSyntax index }] }
        && _arraysByName.ContainsKey(array.Identifier.Text)
            ? IdentifierName($"{array}_{index}").WithTriviaFrom(node)
            : base.VisitElementAccessExpression(node);

    public override SyntaxNode? VisitIdentifierName(IdentifierNameSyntax node) =>
        node.Parent is ArgumentSyntax or CastExpressionSyntax or EqualsValueClauseSyntax
            ? _arraysByName.GetValueOrDefault(node.Identifier.Text, node)
            : node;

    public override SyntaxNode? VisitObjectCreationExpression(ObjectCreationExpressionSyntax node)
    {
        var creation = (ObjectCreationExpressionSyntax)base.VisitObjectCreationExpression(node)!;
        var type = FindGenericName(creation.Type);
        return (type?.Identifier.Text.Split("z__ReadOnly"), creation.ArgumentList?.Arguments) switch
        {
            ([_, "Array" or "List"], [var items]) => items.Expression,
            ([_, "SingleElementList"], [var item]) => ParseExpression($"new {type!.TypeArgumentList.Arguments}[] {{ {item} }}"),
            _ => creation,
        };
    }

    private static GenericNameSyntax? FindGenericName(TypeSyntax type) =>
        type.DescendantNodesAndSelf().OfType<GenericNameSyntax>().FirstOrDefault();
}
