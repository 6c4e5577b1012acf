namespace SpofAnalyzers.Clients;

/// <summary>Creates call sites for operations that send HTTP requests.</summary>
internal static class HttpCallReader
{
    /// <summary>Creates the call site. Its failure handling is filled in after all calls have been collected.</summary>
    public static ClientCallSite Read(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        new(
            call.TargetMethod.Name,
            HttpClientMethods.MayUseUnsafeHttpMethod(call, context, cancellationToken),
            CallOutcome.Propagates,
            IsInResiliencePipeline: false,
            ResolveAbsoluteAddress(call, context, cancellationToken),
            call.Syntax.GetLocation()
        );

    private static AddressFact? ResolveAbsoluteAddress(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (HttpClientMethods.FindRequestUri(call, context, cancellationToken) is not { } uri)
        {
            return null;
        }

        var address = ValueFlow.ResolveAddress(uri, context, cancellationToken);
        return address.Source switch
        {
            AddressSource.Unknown => null,
            AddressSource.Literal => address.Text is { } text && text.IndexOf("://", StringComparison.Ordinal) > 0
                ? address
                : null,
            _ => address,
        };
    }
}
