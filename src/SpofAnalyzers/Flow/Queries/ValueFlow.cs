namespace SpofAnalyzers.Flow;

/// <summary>Finds where a value comes from: constants, configuration keys, and the expressions that produce it.</summary>
internal static class ValueFlow
{
    /// <summary>Resolves a value to its text or configuration key. An unknown result carries the reason.</summary>
    public static AddressFact ResolveAddress(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var fact = new AddressWalk(context, cancellationToken).Follow(value);
        return fact.Source == AddressSource.Literal && IsLogicalName(fact.Text)
            ? fact with
            {
                Source = AddressSource.ServiceDiscovery,
            }
            : fact;
    }

    /// <summary>Returns the configuration key of a property of an options object, or null if the object is not bound to a section.</summary>
    public static AddressFact? ResolveOption(
        IOperation options,
        string property,
        FactContext context,
        CancellationToken cancellationToken
    ) => new AddressWalk(context, cancellationToken).FollowMember(options, property);

    /// <summary>Returns the text of a value, or null if a part of it is not constant.</summary>
    public static string? GetText(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        new AddressWalk(context, cancellationToken).FullText(value);

    /// <summary>Returns the path of a configuration section: "" for the root, or null if it is unknown.</summary>
    public static string? GetSection(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        new AddressWalk(context, cancellationToken).Section(value);

    /// <summary>A URI whose scheme lists alternatives or whose host is one label is a name that discovery or the platform resolves.</summary>
    private static bool IsLogicalName(string? text)
    {
        if (text is null || UriText.Parse(text) is not { Endpoints: { Count: > 0 } endpoints })
        {
            return false;
        }

        return endpoints.All(e =>
            (e.Scheme?.IndexOf('+') > 0 && e.Scheme.StartsWith("http", StringComparison.Ordinal))
            || HostClassifier.Classify(HostText.WithoutEndpointName(e.Host), HostContext.Empty).Class == HostClass.SingleLabel
        );
    }
}
