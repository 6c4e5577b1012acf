namespace SpofAnalyzers.Connections;

/// <summary>Determines whether an EF Core execution strategy retries commands that fail on a lost connection.</summary>
internal static class LostConnectionRetries
{
    /// <summary>
    /// Returns true if the <c>EnableRetryOnFailure</c> call retries only other errors. Returns false if its error list is
    /// unknown.
    /// </summary>
    public static bool AreExcluded(IInvocationOperation enableRetryCall, Server server) =>
        server.Driver?.UnretriedConnectionErrorNumber is { } number
        && (
            enableRetryCall.Arguments.FindArgument("errorNumbersToAdd")?.UnwrapConversionsAndAwaits()
                is not { ConstantValue: not { HasValue: true, Value: null } } listed
            || (
                CollectionLiterals.GetElements(listed)?.ToList() is { } errors
                && errors.All(e => e.GetConstantInt32() is { } error && error != number)
            )
        );
}
