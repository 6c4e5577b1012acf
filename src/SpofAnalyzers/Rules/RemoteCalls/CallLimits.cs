using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Finds HTTP calls that have no timeout other than the timeout of their client.</summary>
internal static class CallLimits
{
    /// <summary>Returns the first call of the client that has neither a cancellation token nor its own timeout.</summary>
    /// <returns>Null if there is no such call, or if the client also streams responses and so must not time out.</returns>
    public static CallSite? Unlimited(ClientFact client, FactContext context, CancellationToken cancellationToken)
    {
        CallSite? unlimited = null;
        foreach (var site in client.Calls)
        {
            if (
                site.Location.SourceTree is not { } tree
                || tree.GetText(cancellationToken).ToString().IndexOf("event-stream", StringComparison.OrdinalIgnoreCase) >= 0
                || At(site, context, cancellationToken) is not { } call
                || Streams(call)
            )
            {
                return null;
            }

            if (!site.IsLimited && !IsLimited(call))
            {
                unlimited ??= site;
            }
        }

        return unlimited;
    }

    /// <summary>Returns the invocation at a call site, or null if its source is unavailable.</summary>
    public static IInvocationOperation? At(CallSite site, FactContext context, CancellationToken cancellationToken)
    {
        var syntax = site
            .Location.SourceTree?.GetRoot(cancellationToken)
            .FindNode(site.Location.SourceSpan, getInnermostNodeForTie: true)
            .FirstAncestorOrSelf<InvocationExpressionSyntax>();
        return syntax is null
            ? null
            : SourceBodies.BodiesInCompilation(context).At(syntax, cancellationToken) as IInvocationOperation;
    }

    private static bool Streams(IInvocationOperation call) =>
        call.TargetMethod.Name is "GetStreamAsync" or "GetByteArrayAsync" or "GetFromJsonAsAsyncEnumerable"
        || call.Arguments.Any(a => a.Value.Core() is IFieldReferenceOperation { Field.Name: "ResponseHeadersRead" });

    private static bool IsLimited(IInvocationOperation call) =>
        call.User() is IInvocationOperation { TargetMethod.Name: "WaitAsync" }
        || call.Arguments.Any(a =>
            a is { ArgumentKind: ArgumentKind.Explicit, Parameter.Type.Name: "CancellationToken" }
            && a.Value.Core() is not (IPropertyReferenceOperation { Property.Name: "None" } or IDefaultValueOperation)
        );
}
