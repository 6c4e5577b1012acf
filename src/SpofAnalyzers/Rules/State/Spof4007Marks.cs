namespace SpofAnalyzers.Rules;

/// <summary>Describes an Orleans development provider that keeps cluster state in a single process.</summary>
/// <param name="Loss">The message text that describes the consequence of losing the process.</param>
/// <param name="Fix">The text of the suggested fix.</param>
/// <param name="IsNamed">True if several providers of this kind can coexist under different names.</param>
/// <param name="IsAlternative">Returns true for the name of a method that registers a production provider of this kind.</param>
internal sealed record Spof4007Mark(string Loss, string Fix, bool IsNamed, Func<string, bool> IsAlternative);

/// <summary>Maps the methods of Orleans and its Aspire integration to the development providers that they register.</summary>
internal static class Spof4007Marks
{
    private const string ClusteringFix =
        "Store cluster membership in a database or another shared store. For example, call 'UseRedisClustering' (package Microsoft.Orleans.Clustering.Redis) or 'UseAdoNetClustering' (package Microsoft.Orleans.Clustering.AdoNet).";
    private const string StorageFix =
        "Store grain state in a database or another shared store. For example, call 'AddRedisGrainStorage' (package Microsoft.Orleans.Persistence.Redis) or 'AddAdoNetGrainStorage' (package Microsoft.Orleans.Persistence.AdoNet).";

    private static readonly Spof4007Mark OneSilo = new(
        "keeps cluster membership in one silo's memory. If it stops, no silo can join. Use a shared store (for example, package Microsoft.Orleans.Clustering.Redis)",
        ClusteringFix,
        false,
        IsClustering
    );

    private static readonly Spof4007Mark OneGateway = new(
        "gives clients a single gateway. If it fails, they reach no silo. Use a shared membership store (for example, package Microsoft.Orleans.Clustering.Redis)",
        ClusteringFix,
        false,
        IsClustering
    );

    private static readonly Spof4007Mark Storage = new(
        "keeps grain state in a silo's memory. The state is lost with that silo. Use persistent storage (for example, package Microsoft.Orleans.Persistence.Redis)",
        StorageFix,
        true,
        n => n.IndexOf("GrainStorage", StringComparison.Ordinal) >= 0 && n.IndexOf("Memory", StringComparison.Ordinal) < 0
    );

    private static readonly Spof4007Mark Reminders = new(
        "keeps reminders in one silo's memory. They are lost with that silo. Use persistent storage (for example, package Microsoft.Orleans.Reminders.Redis)",
        "Store reminders in a database or another shared store. For example, call 'UseRedisReminderService' (package Microsoft.Orleans.Reminders.Redis).",
        false,
        n =>
            n.IndexOf("Reminder", StringComparison.Ordinal) >= 0
            && n.StartsWith("Use", StringComparison.Ordinal)
            && n.IndexOf("Memory", StringComparison.Ordinal) < 0
    );

    private static readonly Spof4007Mark Streams = new(
        "queues events in a silo's memory. Undelivered events are lost with that silo. Use a durable provider (for example, package Microsoft.Orleans.Streaming.EventHubs)",
        "Use a stream provider with a durable queue, such as Azure Queue Storage, Event Hubs (package Microsoft.Orleans.Streaming.EventHubs) or Kafka.",
        true,
        n =>
            n.EndsWith("Streams", StringComparison.Ordinal)
            && n.IndexOf("Memory", StringComparison.Ordinal) < 0
            && n != "AddStreams"
    );

    private static readonly Dictionary<string, Spof4007Mark> ByName = new(StringComparer.Ordinal)
    {
        ["UseLocalhostClustering"] = OneSilo,
        ["UseDevelopmentClustering"] = OneSilo,
        ["WithDevelopmentClustering"] = OneSilo,
        ["UseStaticClustering"] = OneGateway,
        ["AddMemoryGrainStorage"] = Storage,
        ["AddMemoryGrainStorageAsDefault"] = Storage,
        ["WithMemoryGrainStorage"] = Storage,
        ["UseInMemoryReminderService"] = Reminders,
        ["WithMemoryReminders"] = Reminders,
        ["AddMemoryStreams"] = Streams,
        ["WithMemoryStreaming"] = Streams,
    };

    public static IEnumerable<string> Names => ByName.Keys;

    public static Spof4007Mark? MarkOfMethod(string method) => ByName.TryGetValue(method, out var mark) ? mark : null;

    /// <summary>
    /// Returns the name of the registered provider: "Default" for <c>…AsDefault</c>, or null if it is not constant.
    /// </summary>
    public static string? NameOf(IInvocationOperation call)
    {
        if (call.Arguments.Argument("name") is { } name)
        {
            return name.ConstantValue is { HasValue: true, Value: string text } ? text : null;
        }

        return call.TargetMethod.Name.EndsWith("AsDefault", StringComparison.Ordinal) ? "Default" : null;
    }

    /// <summary>Returns true if a production provider is registered under the same name or under an unknown name.</summary>
    public static bool IsRegisteredAgain(
        IInvocationOperation call,
        Spof4007Mark mark,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var name = NameOf(call);
        return context
            .Compilation.SyntaxTrees.SelectMany(t => TreeNames.NamesInFile(t, cancellationToken).CallNames)
            .Distinct(StringComparer.Ordinal)
            .Where(mark.IsAlternative)
            .ToArray()
            .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
            .Any(other => NameOf(other) is not { } otherName || name is null || otherName == name);
    }

    private static bool IsClustering(string name) =>
        name.EndsWith("Clustering", StringComparison.Ordinal)
        && name
            is not (
                "UseLocalhostClustering"
                or "UseDevelopmentClustering"
                or "UseStaticClustering"
                or "WithDevelopmentClustering"
            );
}
