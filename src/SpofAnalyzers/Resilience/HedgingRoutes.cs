namespace SpofAnalyzers.Resilience;

/// <summary>
/// Represents the hosts that a hedging handler calls instead of the client's address, each a fallback for the previous.
/// </summary>
/// <param name="Hosts">One host per endpoint group, in source order.</param>
/// <param name="UnknownReason">The reason why the hosts or their failover order are unknown, or null if they are known.</param>
internal sealed record HedgingRoutes(IReadOnlyList<AddressFact> Hosts, string? UnknownReason)
{
    /// <summary>
    /// Returns the routes that a builder call configures, or null if it configures none and all attempts go to one host.
    /// </summary>
    public static HedgingRoutes? Read(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            call.TargetMethod.Name != "AddStandardHedgingHandler"
            || call.Arguments.FindArgument("configure") is not { } configure
        )
        {
            return null;
        }

        if (SourceOperations.Get(context).GetDelegateBody(configure, cancellationToken) is not { } body)
        {
            return CreateUnknown("its hosts are set by a delegate that is passed in");
        }

        var routing = body.GetOperationsInSameFunction()
            .OfType<IInvocationOperation>()
            .FirstOrDefault(i => i.TargetMethod.Name is "ConfigureOrderedGroups" or "ConfigureWeightedGroups");
        if (routing is null)
        {
            return null;
        }

        if (
            routing.Arguments.FindArgument("configure") is not { } groups
            || SourceOperations.Get(context).GetDelegateBody(groups, cancellationToken) is not { } groupsBody
        )
        {
            return CreateUnknown("its hosts come from a configuration section or a delegate that is passed in");
        }

        return Read(groupsBody, context, cancellationToken);
    }

    private static HedgingRoutes Read(IOperation groups, FactContext context, CancellationToken cancellationToken)
    {
        var hosts = new List<AddressFact>();
        var groupCreations = groups
            .GetOperationsInSameFunction()
            .OfType<IObjectCreationOperation>()
            .Where(creation => creation.Type?.Name is "UriEndpointGroup" or "WeightedUriEndpointGroup");
        foreach (var group in groupCreations)
        {
            var addresses = group
                .FindPropertyAssignments("Uri")
                .Select(a => ValueFlow.ResolveAddress(a.Value, context, cancellationToken))
                .ToList();
            if (addresses.Count > 1)
            {
                return CreateUnknown("one of its groups has several hosts, and each attempt picks one at random");
            }

            if (addresses.Count == 0 || addresses[0].Source == AddressSource.Unknown || group.IsInLoop())
            {
                return CreateUnknown("its hosts are computed at run time");
            }

            hosts.Add(addresses[0]);
        }

        return hosts.Count == 0 ? CreateUnknown("its hosts are computed at run time") : new(hosts, null);
    }

    private static HedgingRoutes CreateUnknown(string reason) => new([], reason);
}
