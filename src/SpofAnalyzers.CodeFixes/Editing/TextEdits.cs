using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Creates changes that keep the layout and the line endings of a file. New text uses <c>\n</c>.</summary>
internal static class TextEdits
{
    public static Replacement Replace(SyntaxNode node, string text) => Replace(node.SyntaxTree, node.Span, text);

    public static Replacement Replace(SyntaxTree tree, TextSpan span, string text) =>
        new(tree, new(span, ConvertLineEndings(text, tree)));

    public static Replacement Insert(SyntaxTree tree, int position, string text) => Replace(tree, new(position, 0), text);

    public static Replacement Prepend(SyntaxNode node, string text) => Insert(node.SyntaxTree, node.SpanStart, text);

    public static Replacement Append(SyntaxNode node, string text) => Insert(node.SyntaxTree, node.Span.End, text);

    /// <summary>Chains a call to an expression, on a new line.</summary>
    public static Replacement AppendCall(ExpressionSyntax receiver, string call)
    {
        var dot = ((receiver as InvocationExpressionSyntax)?.Expression as MemberAccessExpressionSyntax)?.OperatorToken;
        var lineStart = new[] { dot ?? default, receiver.GetLastToken() }.FirstOrDefault(token =>
            token.GetPreviousToken().TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia)
        );
        var indentation =
            lineStart == default ? Indent(GetIndentation(receiver)) : GetIndentation(receiver.SyntaxTree, lineStart.SpanStart);
        return Append(receiver, $"\n{indentation}.{call}");
    }

    /// <summary>Passes an argument to an object creation that has none.</summary>
    public static Replacement AddArgument(BaseObjectCreationExpressionSyntax creation, string argument) =>
        creation.ArgumentList is { } list
            ? Replace(list, $"({argument})")
            : Append(((ObjectCreationExpressionSyntax)creation).Type, $"({argument})");

    /// <summary>Inserts a statement before the statement or expression body that contains a node. Adds braces if necessary.</summary>
    /// <returns>The changes; none if no statement can precede the node.</returns>
    public static IReadOnlyList<SourceChange> InsertStatementBefore(SyntaxNode node, string statement, SemanticModel model)
    {
        var target = node.FirstAncestorOrSelf<SyntaxNode>(n =>
            n is StatementSyntax || n.Parent is LambdaExpressionSyntax or ArrowExpressionClauseSyntax
        );
        if (target is null)
        {
            return [];
        }

        if (target.Parent is BlockSyntax or GlobalStatementSyntax or SwitchSectionSyntax)
        {
            return [Prepend(target, $"{statement}\n{GetIndentation(target)}")];
        }

        var owner = target.Parent is ArrowExpressionClauseSyntax ? target.Parent.Parent! : target.Parent!;
        var outer = GetIndentation(owner);
        var opening = $"\n{outer}{{\n{Indent(outer)}{statement}\n{Indent(outer)}";
        if (target is ExpressionSyntax && ReturnsValue(model.GetEnclosingSymbol(target.SpanStart)))
        {
            opening += "return ";
        }

        var replaced = target.Parent as ArrowExpressionClauseSyntax ?? target;
        var gap = TextSpan.FromBounds(replaced.GetFirstToken().GetPreviousToken().Span.End, target.SpanStart);
        var comments = target.Parent!.Parent!.DescendantTrivia(gap).Where(trivia => gap.Contains(trivia.Span));
        var keptText = string.Concat(comments.Select(trivia => trivia.ToFullString())).TrimEnd();
        var closing = owner switch
        {
            LambdaExpressionSyntax => Append(target, $";\n{outer}}}"),
            _ when target is StatementSyntax => Append(target, $"\n{outer}}}"),
            _ => Append(owner, $"\n{outer}}}"),
        };
        return [Replace(target.SyntaxTree, gap, keptText + opening), closing];
    }

    /// <summary>Adds a member to a class, after its last property if it has one.</summary>
    public static Replacement AddMember(ClassDeclarationSyntax type, string member)
    {
        if ((type.Members.LastOrDefault(other => other is PropertyDeclarationSyntax) ?? type.Members.LastOrDefault()) is { } last)
        {
            return InsertLinesAfter(last, member);
        }

        var outer = GetIndentation(type);
        var start = (type.OpenBraceToken == default ? type.SemicolonToken : type.OpenBraceToken).GetPreviousToken().Span.End;
        return Replace(
            type.SyntaxTree,
            TextSpan.FromBounds(start, type.Span.End),
            $"\n{outer}{{\n{Indent(outer)}{member}\n{outer}}}"
        );
    }

    /// <summary>Inserts lines before a statement of a block, at its indentation.</summary>
    public static Replacement InsertLinesBefore(SyntaxNode statement, params string[] lines) =>
        Prepend(statement, string.Concat(lines.Select(line => $"{line}\n{GetIndentation(statement)}")));

    /// <summary>Inserts lines after a statement of a block, and after its trailing comment.</summary>
    public static Replacement InsertLinesAfter(SyntaxNode statement, params string[] lines)
    {
        var end = statement
            .GetTrailingTrivia()
            .Where(trivia => trivia.IsKind(SyntaxKind.EndOfLineTrivia))
            .Select(trivia => trivia.SpanStart)
            .DefaultIfEmpty(statement.Span.End)
            .First();
        return Insert(statement.SyntaxTree, end, string.Concat(lines.Select(line => $"\n{GetIndentation(statement)}{line}")));
    }

    /// <summary>Imports namespaces into the file of a node, in alphabetical order, unless they are in scope.</summary>
    public static IEnumerable<Replacement> Import(SyntaxNode node, Compilation project, params string[] namespaces)
    {
        var root = node.SyntaxTree.GetCompilationUnitRoot();
        var scopes = node.Ancestors().OfType<BaseNamespaceDeclarationSyntax>().Reverse().ToList();
        var enclosing = string.Concat(scopes.Select(scope => $"{scope.Name}."));
        var usings = root.Usings.Concat(scopes.SelectMany(scope => scope.Usings)).Where(IsPlainImport).ToList();
        var missing = FindMissingImports(namespaces, project)
            .Except(usings.Select(import => $"{import.Name}"))
            .Where(name => name != "" && !enclosing.StartsWith(name + ".", StringComparison.Ordinal));
        foreach (var name in missing)
        {
            var line = $"using {name};";
            var next = usings.Find(other => string.CompareOrdinal(GetImportOrder($"{other}"), GetImportOrder(line)) > 0);
            var insertion =
                next is not null ? InsertLinesBefore(next, line)
                : usings.Count > 0 ? InsertLinesAfter(usings[usings.Count - 1], line)
                : Insert(node.SyntaxTree, root.Usings.LastOrDefault()?.FullSpan.End ?? FindEndOfHeader(root), line + "\n");
            yield return insertion with
            {
                IsImport = true,
            };
        }
    }

    /// <summary>Returns the namespaces that a project does not import globally, in the order of using directives.</summary>
    public static IEnumerable<string> FindMissingImports(string[] namespaces, Compilation project) =>
        namespaces
            .Except(
                from tree in project.SyntaxTrees
                from import in tree.GetCompilationUnitRoot().Usings
                where import.GlobalKeyword != default && import is { Alias: null, StaticKeyword.RawKind: 0 }
                select $"{import.Name}".Replace("global::", "")
            )
            .OrderBy(name => GetImportOrder($"using {name};"), StringComparer.Ordinal);

    /// <summary>Returns the key that sorts using directives with <c>System</c> first. Any other text sorts after them.</summary>
    public static string GetImportOrder(string text) =>
        text.Trim() is var line && line.StartsWith("using ", StringComparison.Ordinal)
            ? line.Replace("using System", "using  System").TrimEnd(';')
            : "~";

    /// <summary>Replaces the root of the document. Annotated nodes are simplified and formatted.</summary>
    public static async Task<Replacement> ReplaceRootAsync(FixContext context, SyntaxNode root)
    {
        // Only a code action has access to all cleanup steps.
        var action = CodeAction.Create("Format", _ => Task.FromResult(context.Document.WithSyntaxRoot(root)));
        var operations = await action.GetOperationsAsync(context.CancellationToken).ConfigureAwait(false);
        var formatted = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.GetDocument(context.Document.Id)!;
        var text = (await formatted.GetTextAsync(context.CancellationToken).ConfigureAwait(false)).ToString();
        var (tree, original) = (context.Model.SyntaxTree, context.Root.ToFullString());
        var hasMixedLineEndings = ConvertLineEndings(original, tree) != original;
        return new(tree, new(context.Root.FullSpan, hasMixedLineEndings ? text : ConvertLineEndings(text, tree)));
    }

    /// <summary>Returns the text with the line ending of the first line of a file.</summary>
    public static string ConvertLineEndings(string text, SyntaxTree tree)
    {
        var line = tree.GetText().Lines[0];
        return text.Replace("\r\n", "\n").Replace("\n", line.EndIncludingLineBreak - line.End == 2 ? "\r\n" : "\n");
    }

    /// <summary>Returns the leading whitespace of the line on which a node starts.</summary>
    public static string GetIndentation(SyntaxNode node) => GetIndentation(node.SyntaxTree, node.SpanStart);

    private static bool IsPlainImport(UsingDirectiveSyntax import) =>
        import is { Alias: null, StaticKeyword.RawKind: 0, GlobalKeyword.RawKind: 0 };

    /// <summary>Returns the position after the comments at the start of a file that an empty line separates from its code.</summary>
    private static int FindEndOfHeader(SyntaxNode root) =>
        root.GetLeadingTrivia()
            .LastOrDefault(trivia =>
                trivia.IsKind(SyntaxKind.EndOfLineTrivia) && trivia.GetLocation().GetLineSpan().StartLinePosition.Character == 0
            )
            .Span.End;

    private static string GetIndentation(SyntaxTree tree, int position) =>
        string.Concat(tree.GetText().Lines.GetLineFromPosition(position).ToString().TakeWhile(char.IsWhiteSpace));

    /// <summary>Returns an indentation that is one level deeper.</summary>
    public static string Indent(string indentation) => indentation + (indentation.Contains('\t') ? "\t" : "    ");

    private static bool ReturnsValue(ISymbol? function) =>
        function
            is IMethodSymbol { ReturnsVoid: false }
                and not IMethodSymbol { IsAsync: true, ReturnType: INamedTypeSymbol { Arity: 0 } };
}
