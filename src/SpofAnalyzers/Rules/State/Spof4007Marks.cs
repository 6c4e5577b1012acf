namespace SpofAnalyzers.Rules;

/// <summary>What one of the development methods puts into a single process.</summary>
/// <param name="Loss">What is lost with the process.</param>
/// <param name="Fix">What to use instead.</param>
/// <param name="IsNamed">True where several providers stand side by side, each under a name.</param>
/// <param name="IsAlternative">Tells the name of a method that registers a real provider for the same purpose.</param>
internal sealed record Spof4007Mark(string Loss, string Fix, bool IsNamed, Func<string, bool> IsAlternative);

/// <summary>The development methods of Orleans and of its Aspire integration.</summary>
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

    /// <summary>The constant name that a provider is registered under; "Default" where the method says so, null where it is not constant.</summary>
    public static string? NameOf(IInvocationOperation call) =>
        call.Arguments.Argument("name") is { } name
            ? name.ConstantValue is { HasValue: true, Value: string text }
                ? text
                : null
            : call.TargetMethod.Name.EndsWith("AsDefault", StringComparison.Ordinal)
                ? "Default"
                : null;

    /// <summary>True when a real provider is registered under the same name, or under one that cannot be seen.</summary>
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
