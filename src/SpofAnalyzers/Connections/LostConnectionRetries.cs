namespace SpofAnalyzers.Connections;

/// <summary>Determines whether an EF Core execution strategy retries commands that fail on a lost connection.</summary>
internal static class LostConnectionRetries
{
    /// <summary>
    /// Returns true if the <c>EnableRetryOnFailure</c> call retries only other errors. Returns false if its error list is
    /// unknown.
    /// </summary>
    public static bool AreExcluded(IInvocationOperation enableRetryCall, Server server) =>
        server.Driver?.UnretriedConnectionErrorNumber is { } number && Omits(enableRetryCall, number);

    /// <summary>Returns true if an <c>EnableRetryOnFailure</c> call is known not to add an error number.</summary>
    public static bool Omits(IInvocationOperation enableRetryCall, int number)
    {
        var addedErrors = enableRetryCall.Arguments.FindArgument("errorNumbersToAdd")?.UnwrapConversionsAndAwaits();
        if (addedErrors is null || addedErrors.ConstantValue is { HasValue: true, Value: null })
        {
            return true;
        }

        if (CollectionLiterals.GetElements(addedErrors)?.ToList() is not { } errors)
        {
            return false;
        }

        return errors.All(e => e.GetConstantInt32() is { } error && error != number);
    }
}
