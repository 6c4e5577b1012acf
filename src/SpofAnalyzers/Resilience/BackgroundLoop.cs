namespace SpofAnalyzers.Resilience;

/// <summary>Finds the <c>ExecuteAsync</c> method of a background service.</summary>
internal static class BackgroundLoop
{
    /// <summary>Returns the <c>ExecuteAsync</c> override that the type declares, or null if it inherits the method.</summary>
    public static IMethodSymbol? FindExecuteMethod(INamedTypeSymbol type) =>
        type.GetMembers("ExecuteAsync")
            .OfType<IMethodSymbol>()
            .FirstOrDefault(m => m is { IsOverride: true, Parameters: [{ Type.Name: "CancellationToken" }] });

    /// <summary>Returns the block body of <c>ExecuteAsync</c>, or null if there is none in source.</summary>
    public static IBlockOperation? FindExecuteBody(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        FindExecuteMethod(type) is { } method
        && SourceOperations.Get(context).GetMethodBody(method, cancellationToken) is IMethodBodyOperation { BlockBody: { } body }
            ? body
            : null;
}
