namespace SpofAnalyzers.Connections;

/// <summary>Determines whether an EF Core execution strategy retries commands that fail on a lost connection.</summary>
internal static class LostConnections
{
    /// <summary>
    /// Returns true if the <c>EnableRetryOnFailure</c> call retries only other errors. Returns false if its error list is
    /// unknown.
    /// </summary>
    public static bool AreLeftOut(IInvocationOperation enable, Server server) =>
        server.Driver?.UnlistedLoss is { } number
        && (
            enable.Arguments.Argument("errorNumbersToAdd")?.Core()
                is not { ConstantValue: not { HasValue: true, Value: null } } listed
            || (
                WrittenLists.Elements(listed)?.ToList() is { } errors
                && errors.All(e => e.ConstantNumber() is { } error && error != number)
            )
        );
}
