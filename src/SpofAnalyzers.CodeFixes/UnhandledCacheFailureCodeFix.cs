using Microsoft.CodeAnalysis.Editing;
using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2018 by wrapping a cache read and write in try/catch, so that a cache outage is treated as a miss.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnhandledCacheFailureCodeFix))]
public sealed class UnhandledCacheFailureCodeFix() : SpofCodeFix(RuleIds.UnhandledCacheFailure)
{
    private const string Title = "Treat a cache failure as a miss";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            node.FirstAncestorOrSelf<StatementSyntax>()
            is not LocalDeclarationStatementSyntax { Parent: BlockSyntax, UsingKeyword.RawKind: 0 } read
        )
        {
            return;
        }

        if (read.Declaration.Variables is not [{ Initializer.Value: var value } variable] || !IsDirectCallResult(value, node))
        {
            return;
        }

        if (FindCacheWrite(diagnostic, root) is not { } write)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model?.GetDeclaredSymbol(variable, context.CancellationToken) is not ILocalSymbol { Type: { } type })
        {
            return;
        }

        if (!IsSupportedValueType(type) || !CanWrapInTryCatch(value, write.Expression, model))
        {
            return;
        }

        var localName = variable.Identifier.Text;
        var typeName = type.WithNullableAnnotation(NullableAnnotation.None).ToMinimalDisplayString(model, read.SpanStart);
        var isNullable = type.IsReferenceType && model.GetNullableContext(read.SpanStart).AnnotationsEnabled();
        var nullableSuffix = isNullable ? "?" : "";
        var declaration = CodeSnippets.ParseStatement($"{typeName}{nullableSuffix} {localName} = default;");
        RegisterFix(context, diagnostic, Title, () =>
        {
            var endOfLine = StatementExpander.GetEndOfLine(root);
            var editor = new SyntaxEditor(root, context.Document.Project.Solution.Services);
            editor.InsertBefore(read, declaration.WithLeadingTrivia(read.GetLeadingTrivia()).WithTrailingTrivia(endOfLine));
            editor.ReplaceNode(
                read,
                WrapInTryCatch($"{localName} = {value};", "The cache is unavailable, so this is a miss.", read)
            );
            editor.ReplaceNode(
                write,
                WrapInTryCatch(write.ToString(), "The value is cached by a later request.", write)
                    .WithLeadingTrivia(write.GetLeadingTrivia())
            );
            return editor.GetChangedRoot();

            StatementSyntax WrapInTryCatch(string statement, string comment, StatementSyntax replacedStatement)
            {
                var name = CodeSnippets.FindUnusedName("exception", model, replacedStatement.SpanStart);
                var filter =
                    ((CSharpParseOptions)root.SyntaxTree.Options).LanguageVersion >= LanguageVersion.CSharp9
                        ? $"{name} is not global::System.OperationCanceledException"
                        : $"!({name} is global::System.OperationCanceledException)";
                string[] lines =
                [
                    "try",
                    "{",
                    statement,
                    "}",
                    $"catch (global::System.Exception {name}) when ({filter})",
                    "{",
                    "// " + comment,
                    "}",
                ];
                return CodeSnippets
                    .ParseStatement(string.Join(endOfLine.ToString(), lines))
                    .WithTrailingTrivia(replacedStatement.GetTrailingTrivia())
                    .WithAdditionalAnnotations(Formatter.Annotation);
            }
        });
    }

    private static ExpressionStatementSyntax? FindCacheWrite(Diagnostic diagnostic, SyntaxNode root)
    {
        if (
            diagnostic.AdditionalLocations is not [var dataSourceLocation, var writeLocation, ..]
            || writeLocation.SourceTree != root.SyntaxTree
        )
        {
            return null;
        }

        var writeNode = root.FindNode(writeLocation.SourceSpan);
        if (writeNode.FirstAncestorOrSelf<StatementSyntax>() is not ExpressionStatementSyntax write)
        {
            return null;
        }

        return IsDirectCallResult(write.Expression, writeNode) && !write.Span.Contains(dataSourceLocation.SourceSpan)
            ? write
            : null;
    }

    private static bool IsSupportedValueType(ITypeSymbol type) =>
        type.Name is not (nameof(Task) or nameof(ValueTask))
        && type is not IArrayTypeSymbol { ElementType.SpecialType: not SpecialType.System_Byte };

    /// <summary>
    /// Returns true if the catch blocks would hide only cache failures, and no other use of the cache is unprotected.
    /// </summary>
    private static bool CanWrapInTryCatch(ExpressionSyntax read, ExpressionSyntax write, SemanticModel model)
    {
        var hasSideEffects = read.DescendantNodes()
            .Concat(write.DescendantNodes())
            .Any(node =>
                node
                    is AwaitExpressionSyntax
                        or DeclarationExpressionSyntax
                        or SingleVariableDesignationSyntax
                        or AssignmentExpressionSyntax { Parent: not InitializerExpressionSyntax }
            );
        var cacheTypes = GetReceiverTypes(read).Take(1).Concat(GetReceiverTypes(write).Take(1)).ToList();
        var cacheUseCount = GetReceiverTypes(read.FirstAncestorOrSelf<BlockSyntax>()!)
            .Count(type => cacheTypes.Contains(type, SymbolEqualityComparer.Default));
        return !hasSideEffects && cacheUseCount == cacheTypes.Count;

        IEnumerable<ITypeSymbol?> GetReceiverTypes(SyntaxNode code) =>
            code.DescendantNodesAndSelf()
                .OfType<InvocationExpressionSyntax>()
                .Select(call => call.Expression)
                .OfType<MemberAccessExpressionSyntax>()
                .Select(access => model.GetTypeInfo(access.Expression).Type);
    }

    /// <summary>Returns true if a value is the result of the reported call itself, so that its default means a miss.</summary>
    private static bool IsDirectCallResult(ExpressionSyntax value, SyntaxNode name) =>
        ((value as AwaitExpressionSyntax)?.Expression ?? value) == name.FirstAncestorOrSelf<InvocationExpressionSyntax>();
}
