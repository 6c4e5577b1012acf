namespace SpofAnalyzers.Search;

/// <summary>Names the routes and handlers that lead to an operation.</summary>
internal static class EntryPointNames
{
    /// <summary>The name of middleware that is written as a lambda.</summary>
    public const string Middleware = "middleware";

    private const string MapPrefix = "Map";

    /// <summary>Returns at least one name, such as <c>POST /carts</c> or <c>CartController.Add</c>. Requests come first.</summary>
    /// <param name="operation">The code.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    /// <param name="isWrite">True to name GET routes after the other requests.</param>
    public static IEnumerable<string> Find(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken,
        bool isWrite = false
    ) =>
        CodeTriggers
            .SearchCallers(operation, context, cancellationToken)
            .GetLeaves()
            .DefaultIfEmpty(operation)
            .Select(site => (Rank: (GetRank(site), isWrite && CodeTriggers.IsGetRoute(site)), Name: Format(site)))
            .OrderBy(entry => entry.Rank)
            .ThenBy(entry => entry.Name, StringComparer.Ordinal)
            .Select(entry => entry.Name);

    /// <summary>Returns the route whose handler is or contains an operation, or else the enclosing method.</summary>
    public static string Format(IOperation site)
    {
        foreach (var call in site.GetAncestors().OfType<IInvocationOperation>())
        {
            if (
                (CodeTriggers.IsRouteMethodName(call.TargetMethod.Name) || call.TargetMethod.Name == MapPrefix)
                && call.Arguments.FindArgument("pattern")?.ConstantValue.Value is string pattern
            )
            {
                var verb = call.TargetMethod.Name.Substring(MapPrefix.Length).ToUpperInvariant();
                var prefix = call.GetReceiver()?.UnwrapConversions().Type?.Name == "RouteGroupBuilder" ? "*" : "";
                return RouteNames.Redact($"{verb} {prefix}{RouteNames.Join("", pattern)}".TrimStart());
            }

            if (call.TargetMethod.Name == "Use" && call.TargetMethod.ContainingType.IsInNamespace("Microsoft.AspNetCore"))
            {
                return Middleware;
            }
        }

        var type = site.GetContainingTypeName();
        return site.GetEnclosingMember() is { CanBeReferencedByName: true } member ? $"{type}.{member.Name}" : type;
    }

    private static int GetRank(IOperation site) =>
        CodeTriggers.Find(site) switch
        {
            CodeTrigger.Request => 0,
            null or CodeTrigger.Worker => 1,
            _ => 2,
        };
}
