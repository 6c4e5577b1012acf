using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Code;

/// <summary>Specifies what a search finds in a file.</summary>
internal enum CodeSearchKind
{
    /// <summary>The calls of a method name.</summary>
    Call,

    /// <summary>The creations of a type name.</summary>
    Creation,

    /// <summary>The assignments to a member name.</summary>
    Assignment,

    /// <summary>The uses of an identifier.</summary>
    Identifier,

    /// <summary>The occurrences of a text, regardless of case.</summary>
    Text,

    /// <summary>The names of the called methods that match a list of patterns, but not the calls.</summary>
    CallNames,

    /// <summary>The service registrations.</summary>
    Registration,

    /// <summary>The <see cref="HttpMentions"/>.</summary>
    Http,

    /// <summary>The <see cref="HttpMentions"/> for a list of aliases.</summary>
    HttpWithAliases,
}

/// <summary>A syntactic search that can be repeated in another version of a file.</summary>
/// <param name="Kind">What the search finds.</param>
/// <param name="Text">The name or text. The items of a list are separated by spaces.</param>
/// <param name="FindsCandidates">True for a search of <see cref="CodeAccessLog.FindCandidates"/>.</param>
internal sealed record CodeSearch(CodeSearchKind Kind, string Text, bool FindsCandidates)
{
    /// <summary>Returns the position of each match.</summary>
    public IEnumerable<int> FindPositions(SyntaxTree tree, CancellationToken cancellationToken)
    {
        return Kind switch
        {
            CodeSearchKind.Call => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(Text)),
            CodeSearchKind.Creation => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(Text)),
            CodeSearchKind.Assignment => GetPositions(SyntaxNameIndex.Get(tree, cancellationToken).GetAssignments(Text)),
            CodeSearchKind.Identifier => GetPositions(IdentifierSearch.FindIdentifiers(Text, tree, cancellationToken)),
            CodeSearchKind.Text => TextSearch.FindPositions(Text, tree, cancellationToken),
            CodeSearchKind.Registration => FileWordFilter.Get(tree, cancellationToken).GetRegistrationPositions(),
            CodeSearchKind.Http => HttpMentions.Get(tree, cancellationToken).AllPositions,
            CodeSearchKind.HttpWithAliases => HttpMentions.Get(tree, Text.Split(' '), cancellationToken).AllPositions,
            _ => [],
        };

        static IEnumerable<int> GetPositions(IEnumerable<SyntaxNode> nodes) => nodes.Select(node => node.SpanStart);
    }

    /// <summary>Returns the matches that have no position.</summary>
    public IEnumerable<string> FindNames(SyntaxTree tree, CancellationToken cancellationToken) =>
        Kind == CodeSearchKind.CallNames ? SyntaxNameIndex.Get(tree, cancellationToken).FindCallNames(Text.Split(' ')) : [];
}
