namespace SpofAnalyzers.Connections;

/// <summary>Tells whether the retrying strategies of EF Core repeat what fails because its connection is lost.</summary>
internal static class LostConnections
{
    /// <summary>True for a call of <c>EnableRetryOnFailure</c> that repeats other errors only; false where its list of errors cannot be seen.</summary>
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
