using System.Text;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>What an analysis used of the method bodies of one file.</summary>
/// <param name="ReadMethods">The indexes of the methods, constructors and operators that it read.</param>
/// <param name="Searches">Its searches in the file.</param>
internal sealed record FileUsage(int[] ReadMethods, CodeSearch[] Searches);

/// <summary>
/// The part of a file that an analysis depends on: the code outside method bodies, the bodies that it read, and the results of its
/// searches. It has no positions. If an edit keeps the summaries of all files, it keeps the findings.
/// </summary>
internal sealed class FileSummary
{
    private const char Separator = '\0';

    /// <summary>The directives that can affect a finding. Razor generates others on most lines.</summary>
    private static readonly SyntaxKind[] DirectiveKinds =
    [
        SyntaxKind.PragmaWarningDirectiveTrivia,
        SyntaxKind.DefineDirectiveTrivia,
        SyntaxKind.UndefDirectiveTrivia,
        SyntaxKind.IfDirectiveTrivia,
        SyntaxKind.ElifDirectiveTrivia,
        SyntaxKind.ElseDirectiveTrivia,
        SyntaxKind.EndIfDirectiveTrivia,
    ];

    private readonly StringBuilder _text = new();

    /// <summary>The start of each token, in the file and in the summary.</summary>
    private readonly List<(int Position, int Offset)> _tokens = [];

    /// <param name="tree">The version of the file to summarize.</param>
    /// <param name="usage">The result of <see cref="GetUsage"/> for the analyzed version.</param>
    /// <param name="words">The <see cref="CodeAccessLog.Words"/> of the analysis.</param>
    /// <param name="cancellationToken">Cancels the searches.</param>
    public FileSummary(SyntaxTree tree, FileUsage usage, ISet<uint> words, CancellationToken cancellationToken)
    {
        Tree = tree;
        Append($"{GeneratedCode.IsGeneratedFile(tree, cancellationToken)}");
        Append(string.Join(" ", FileWordFilter.Get(tree, cancellationToken).Hashes.Where(words.Contains)));
        List<int> matches = [];
        List<int> candidates = [];
        foreach (var search in usage.Searches)
        {
            var positions = search.FindsCandidates ? candidates : matches;
            positions.AddRange(search.FindPositions(tree, cancellationToken));
            Append($"{positions.Count} {string.Join(" ", search.FindNames(tree, cancellationToken))}");
        }

        var unread = new HashSet<SyntaxNode?>(
            GetMethods(tree, cancellationToken)
                .Where((method, index) => !usage.ReadMethods.Contains(index) && !matches.Exists(method.Span.Contains))
                .SelectMany(method => method.ChildNodes().Where(node => node is BlockSyntax or ArrowExpressionClauseSyntax))
                .SelectMany(body => FindUnreadParts(body, candidates.FindAll(body.Span.Contains)))
        );
        foreach (var node in GetTopLevelNodes(tree, cancellationToken))
        {
            AppendCode(node, unread);
        }

        // A text can be in a comment, which counts for the code beside it.
        var texts = usage.Searches.Where(search => search.Kind == CodeSearchKind.Text);
        foreach (var position in texts.SelectMany(search => search.FindPositions(tree, cancellationToken)))
        {
            var start = tree.GetRoot(cancellationToken).FindToken(position).SpanStart;
            Append($"{_tokens.FindIndex(token => token.Position == start)}");
        }
    }

    public SyntaxTree Tree { get; }

    public static FileUsage GetUsage(SyntaxTree tree, CodeAccessLog log, CancellationToken cancellationToken)
    {
        var spans = log.GetSpans(tree).ToList();
        var methods = spans.Count == 0 ? [] : GetMethods(tree, cancellationToken).ToList();
        var read = Enumerable.Range(0, methods.Count).Where(index => spans.Exists(methods[index].Span.OverlapsWith));
        return new([.. read], [.. log.GetSearches(tree)]);
    }

    public string ComputeHash() => BuildFiles.ComputeHash(_text.ToString());

    /// <summary>Converts a span of the file to one of the summary, which is valid for all versions that have the same hash.</summary>
    public TextSpan MapFromFile(TextSpan span) => Map(span, [.. _tokens.OrderBy(token => token.Position)]);

    /// <summary>Converts a result of <see cref="MapFromFile"/> to a location in this version of the file.</summary>
    public Location MapToFile(TextSpan span) =>
        Tree.GetLocation(Map(span, _tokens.ConvertAll(token => (token.Offset, token.Position))));

    private static TextSpan Map(TextSpan span, List<(int From, int To)> tokens)
    {
        var first = tokens.FindLast(token => token.From <= span.Start);
        var last = span.IsEmpty ? first : tokens.FindLast(token => token.From < span.End);
        return TextSpan.FromBounds(span.Start - first.From + first.To, span.End - last.From + last.To);
    }

    private static IEnumerable<BaseMethodDeclarationSyntax> GetMethods(SyntaxTree tree, CancellationToken cancellationToken) =>
        GetTopLevelNodes(tree, cancellationToken)
            .SelectMany(top => top.DescendantNodes(node => node is BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax))
            .OfType<BaseMethodDeclarationSyntax>();

    /// <summary>Returns the children of the root. Generated namespaces and types are sorted.</summary>
    /// <remarks>The logging generator of .NET 10.0.12 writes them in another order in each build.</remarks>
    private static IEnumerable<SyntaxNode> GetTopLevelNodes(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var nodes = tree.GetRoot(cancellationToken).ChildNodes().ToList();
        return GeneratedCode.HasGeneratedName(tree.FilePath) && nodes.Count > 1
            ? nodes.OrderBy(
                node => (node as BaseNamespaceDeclarationSyntax)?.ToString() ?? (node as TypeDeclarationSyntax)?.ToString(),
                StringComparer.Ordinal
            )
            : nodes;
    }

    /// <summary>Returns the parts of a body that cannot affect what its candidates bind to.</summary>
    /// <remarks>The lambdas in the statement of a candidate are kept, because they affect type inference.</remarks>
    private static IEnumerable<SyntaxNode> FindUnreadParts(SyntaxNode body, List<int> candidates)
    {
        if (candidates.Count == 0)
        {
            return [body];
        }

        return from statement in body.DescendantNodes(node =>
                node is not ExpressionSyntax && candidates.Exists(node.Span.Contains)
            )
            where statement is { Parent: BlockSyntax } and not (LocalFunctionStatementSyntax or LabeledStatementSyntax)
            where !candidates.Exists(statement.Span.Contains)
            where statement.SpanStart > candidates.Max() || !MayDeclareVariable(statement)
            select statement;

        static bool MayDeclareVariable(SyntaxNode statement) =>
            statement is LocalDeclarationStatementSyntax
            || statement.DescendantNodes(node => node is not BlockSyntax).OfType<SingleVariableDesignationSyntax>().Any();
    }

    private void AppendCode(SyntaxNode root, HashSet<SyntaxNode?> unread)
    {
        SyntaxToken previous = default;
        foreach (var element in root.DescendantNodesAndTokens(node => !unread.Contains(node)))
        {
            if (element.IsToken)
            {
                AppendToken(element.AsToken(), previous);
                previous = element.AsToken();
            }
            else if (unread.Contains(element.AsNode()))
            {
                // A directive also affects the code that follows.
                AppendDirectives(
                    element
                        .AsNode()!
                        .DescendantTrivia(node =>
                            node.ContainsDirectives && DirectiveKinds.Any(kind => node.ContainsDirective(kind))
                        )
                );
                previous = default;
            }
        }
    }

    private void AppendToken(SyntaxToken token, SyntaxToken previous)
    {
        if (token.ContainsDirectives)
        {
            AppendDirectives(token.LeadingTrivia);
        }

        // Some rules compare the text of an expression, so spacing counts inside a statement.
        if (previous.Text is not ("" or ";" or "{" or "}"))
        {
            _text.Append(token.SpanStart - previous.Span.End).Append(Separator);
        }

        _tokens.Add((token.SpanStart, _text.Length));
        Append(token.Text);
    }

    private void AppendDirectives(IEnumerable<SyntaxTrivia> trivia)
    {
        foreach (var directive in trivia.Where(item => DirectiveKinds.Contains(item.Kind())))
        {
            Append(directive.ToString());
        }
    }

    private void Append(string text) => _text.Append(text).Append(Separator);
}
