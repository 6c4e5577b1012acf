using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Finds HTTP calls that have no timeout other than the timeout of their client.</summary>
internal static class CallTimeouts
{
    /// <summary>Returns the first call of the client that has neither a cancellation token nor its own timeout.</summary>
    /// <returns>Null if there is no such call, or if the client also streams responses and so must not time out.</returns>
    public static ClientCallSite? FindCallWithoutTimeout(
        ClientFact client,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        ClientCallSite? firstWithoutTimeout = null;
        foreach (var site in client.WithAnalyzedCalls(cancellationToken).Calls)
        {
            if (site.Location.SourceTree is not { } tree || MentionsEventStream(tree, cancellationToken))
            {
                return null;
            }

            if (GetInvocation(site, context, cancellationToken) is not { } call || IsStreamingCall(call))
            {
                return null;
            }

            if (!site.HasTimeout && !HasTimeoutOrCancellationToken(call))
            {
                firstWithoutTimeout ??= site;
            }
        }

        return firstWithoutTimeout;
    }

    private static bool MentionsEventStream(SyntaxTree tree, CancellationToken cancellationToken) =>
        TextSearch.FindPositions("event-stream", tree, cancellationToken).Any();

    /// <summary>Returns the invocation at a call site, or null if its source is unavailable.</summary>
    public static IInvocationOperation? GetInvocation(
        ClientCallSite site,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var syntax = site
            .Location.SourceTree?.GetRoot(cancellationToken)
            .FindNode(site.Location.SourceSpan, getInnermostNodeForTie: true)
            .FirstAncestorOrSelf<InvocationExpressionSyntax>();
        return syntax is null
            ? null
            : SourceOperations.Get(context).GetOperation(syntax, cancellationToken) as IInvocationOperation;
    }

    private static bool IsStreamingCall(IInvocationOperation call) =>
        call.TargetMethod.Name is "GetStreamAsync" or "GetByteArrayAsync" or "GetFromJsonAsAsyncEnumerable"
        || call.Arguments.Any(a =>
            a.Value.UnwrapConversionsAndAwaits() is IFieldReferenceOperation { Field.Name: "ResponseHeadersRead" }
        );

    private static bool HasTimeoutOrCancellationToken(IInvocationOperation call) =>
        call.GetParentSkippingConversions() is IInvocationOperation { TargetMethod.Name: "WaitAsync" }
        || call.Arguments.Any(a =>
            a is { ArgumentKind: ArgumentKind.Explicit, Parameter.Type.Name: "CancellationToken" }
            && a.Value.UnwrapConversionsAndAwaits()
                is not (IPropertyReferenceOperation { Property.Name: "None" } or IDefaultValueOperation)
        );
}
