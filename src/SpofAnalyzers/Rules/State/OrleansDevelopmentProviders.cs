namespace SpofAnalyzers.Rules;

/// <summary>Describes an Orleans development provider that keeps cluster state in a single process.</summary>
/// <param name="ConsequenceText">The message text that describes the consequence of losing the process.</param>
/// <param name="FixText">The text of the suggested fix.</param>
/// <param name="IsRegisteredByName">True if several providers of this kind can coexist under different names.</param>
/// <param name="IsProductionMethodName">Returns true for the name of a method that registers a production provider of this kind.</param>
internal sealed record OrleansDevelopmentProvider(
    string ConsequenceText,
    string FixText,
    bool IsRegisteredByName,
    Func<string, bool> IsProductionMethodName
);

/// <summary>Maps the methods of Orleans and its Aspire integration to the development providers that they register.</summary>
internal static class OrleansDevelopmentProviders
{
    private const string ClusteringFixText =
        "Store cluster membership in a database or another shared store. For example, call 'UseRedisClustering' (package Microsoft.Orleans.Clustering.Redis) or 'UseAdoNetClustering' (package Microsoft.Orleans.Clustering.AdoNet).";
    private const string StorageFixText =
        "Store grain state in a database or another shared store. For example, call 'AddRedisGrainStorage' (package Microsoft.Orleans.Persistence.Redis) or 'AddAdoNetGrainStorage' (package Microsoft.Orleans.Persistence.AdoNet).";

    private static readonly OrleansDevelopmentProvider SingleSiloClustering = new(
        "keeps cluster membership in one silo's memory. If it stops, no silo can join. Use a shared store (for example, package Microsoft.Orleans.Clustering.Redis)",
        ClusteringFixText,
        IsRegisteredByName: false,
        IsProductionClusteringMethodName
    );

    private static readonly OrleansDevelopmentProvider SingleGatewayClustering = new(
        "gives clients a single gateway. If it fails, they reach no silo. Use a shared membership store (for example, package Microsoft.Orleans.Clustering.Redis)",
        ClusteringFixText,
        IsRegisteredByName: false,
        IsProductionClusteringMethodName
    );

    private static readonly OrleansDevelopmentProvider MemoryGrainStorage = new(
        "keeps grain state in a silo's memory. The state is lost with that silo. Use persistent storage (for example, package Microsoft.Orleans.Persistence.Redis)",
        StorageFixText,
        IsRegisteredByName: true,
        IsProductionMethodName: name =>
            name.IndexOf("GrainStorage", StringComparison.Ordinal) >= 0 && name.IndexOf("Memory", StringComparison.Ordinal) < 0
    );

    private static readonly OrleansDevelopmentProvider MemoryReminders = new(
        "keeps reminders in one silo's memory. They are lost with that silo. Use persistent storage (for example, package Microsoft.Orleans.Reminders.Redis)",
        "Store reminders in a database or another shared store. For example, call 'UseRedisReminderService' (package Microsoft.Orleans.Reminders.Redis).",
        IsRegisteredByName: false,
        IsProductionMethodName: n =>
            n.IndexOf("Reminder", StringComparison.Ordinal) >= 0
            && n.StartsWith("Use", StringComparison.Ordinal)
            && n.IndexOf("Memory", StringComparison.Ordinal) < 0
    );

    private static readonly OrleansDevelopmentProvider MemoryStreams = new(
        "queues events in a silo's memory. Undelivered events are lost with that silo. Use a durable provider (for example, package Microsoft.Orleans.Streaming.EventHubs)",
        "Use a stream provider with a durable queue, such as Azure Queue Storage, Event Hubs (package Microsoft.Orleans.Streaming.EventHubs) or Kafka.",
        IsRegisteredByName: true,
        IsProductionMethodName: n =>
            n.EndsWith("Streams", StringComparison.Ordinal)
            && n.IndexOf("Memory", StringComparison.Ordinal) < 0
            && n != "AddStreams"
    );

    private static readonly Dictionary<string, OrleansDevelopmentProvider> ProvidersByMethodName = new(StringComparer.Ordinal)
    {
        ["UseLocalhostClustering"] = SingleSiloClustering,
        ["UseDevelopmentClustering"] = SingleSiloClustering,
        ["WithDevelopmentClustering"] = SingleSiloClustering,
        ["UseStaticClustering"] = SingleGatewayClustering,
        ["AddMemoryGrainStorage"] = MemoryGrainStorage,
        ["AddMemoryGrainStorageAsDefault"] = MemoryGrainStorage,
        ["WithMemoryGrainStorage"] = MemoryGrainStorage,
        ["UseInMemoryReminderService"] = MemoryReminders,
        ["WithMemoryReminders"] = MemoryReminders,
        ["AddMemoryStreams"] = MemoryStreams,
        ["WithMemoryStreaming"] = MemoryStreams,
    };

    public static IEnumerable<string> MethodNames => ProvidersByMethodName.Keys;

    public static OrleansDevelopmentProvider? FindByMethodName(string method) =>
        ProvidersByMethodName.TryGetValue(method, out var provider) ? provider : null;

    /// <summary>
    /// Returns the name of the registered provider: "Default" for <c>…AsDefault</c>, or null if it is not constant.
    /// </summary>
    public static string? GetProviderName(IInvocationOperation call)
    {
        if (call.Arguments.FindArgument("name") is { } name)
        {
            return name.ConstantValue is { HasValue: true, Value: string text } ? text : null;
        }

        return call.TargetMethod.Name.EndsWith("AsDefault", StringComparison.Ordinal) ? "Default" : null;
    }

    /// <summary>Returns true if a production provider is registered under the same name or under an unknown name.</summary>
    public static bool MayBeReplacedByProductionProvider(
        IInvocationOperation call,
        OrleansDevelopmentProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var name = GetProviderName(call);
        var calledNames = context.Trees.SelectMany(t => SyntaxNameIndex.Get(t, cancellationToken).CallNames);
        var productionMethodNames = calledNames.Distinct(StringComparer.Ordinal).Where(provider.IsProductionMethodName).ToArray();
        var productionCalls = productionMethodNames.SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken));
        return productionCalls.Any(other => GetProviderName(other) is not { } otherName || name is null || otherName == name);
    }

    private static bool IsProductionClusteringMethodName(string name) =>
        name.EndsWith("Clustering", StringComparison.Ordinal)
        && name
            is not (
                "UseLocalhostClustering"
                or "UseDevelopmentClustering"
                or "UseStaticClustering"
                or "WithDevelopmentClustering"
            );
}
