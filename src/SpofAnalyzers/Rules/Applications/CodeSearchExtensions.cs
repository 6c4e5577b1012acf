using SpofAnalyzers.Failures;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Repeats a recorded search.</summary>
internal static class CodeSearchExtensions
{
    /// <summary>Returns the position of each match.</summary>
    public static IEnumerable<int> FindPositions(this CodeSearch search, SyntaxTree tree, CancellationToken cancellationToken)
    {
        return search.Kind switch
        {
            CodeSearchKind.Call => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(search.Text)),
            CodeSearchKind.Creation => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(search.Text)),
            CodeSearchKind.Assignment => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetAssignments(search.Text)),
            CodeSearchKind.Identifier => GetPositions(IdentifierSearch.FindIdentifiers(search.Text, tree, cancellationToken)),
            CodeSearchKind.Text => TextSearch.FindPositions(search.Text, tree, cancellationToken),
            CodeSearchKind.Registration => FileWordFilter.Get(tree, cancellationToken).GetRegistrationPositions(),
            CodeSearchKind.Http => HttpMentions.Get(tree, cancellationToken).AllPositions,
            CodeSearchKind.HttpWithAliases => HttpMentions.Get(tree, search.Text.Split(' '), cancellationToken).AllPositions,
            CodeSearchKind.FailureAnchor => GetPositions(FailureAnchors.Find(tree, cancellationToken)),
            _ => [],
        };

        static IEnumerable<int> GetPositions(IEnumerable<SyntaxNode> nodes) => nodes.Select(node => node.SpanStart);
    }

    /// <summary>Returns the matches that have no position.</summary>
    public static IEnumerable<string> FindNames(this CodeSearch search, SyntaxTree tree, CancellationToken cancellationToken) =>
        search.Kind == CodeSearchKind.CallNames
            ? SyntaxNameIndex.Get(tree, cancellationToken).FindCallNames(search.Text.Split(' '))
            : [];
}
