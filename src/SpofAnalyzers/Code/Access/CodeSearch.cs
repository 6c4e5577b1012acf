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

    /// <summary>The names that relate to HTTP clients.</summary>
    Http,

    /// <summary>The names that relate to HTTP clients, given a list of aliases of <c>HttpClient</c>.</summary>
    HttpWithAliases,

    /// <summary>The loops, callbacks and members at which a failed call can outlast an outage.</summary>
    FailureAnchor,
}

/// <summary>A syntactic search that can be repeated in another version of a file.</summary>
/// <param name="Kind">What the search finds.</param>
/// <param name="Text">The name or text. The items of a list are separated by spaces.</param>
/// <param name="FindsCandidates">True for a search of <see cref="CodeAccessLog.RunCandidateSearch"/>.</param>
internal sealed record CodeSearch(CodeSearchKind Kind, string Text, bool FindsCandidates);
