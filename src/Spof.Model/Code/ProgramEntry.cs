using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>What starts work in a program.</summary>
public enum EntryKind
{
    /// <summary>An HTTP route: <c>GET /orders/{id}</c>.</summary>
    Route,

    /// <summary>A gRPC method: <c>grpc Orders/Place</c>.</summary>
    GrpcMethod,

    /// <summary>A method that clients of a SignalR hub call: <c>hub OrderHub/Watch</c>.</summary>
    HubMethod,

    /// <summary>What takes the messages of a queue or topic: <c>consume OrderPlacedConsumer</c>.</summary>
    Consumer,

    /// <summary>Scheduled or queued work: <c>job Reminder.SendAsync</c>.</summary>
    Job,

    /// <summary>A hosted service that runs on its own: <c>background Cleaner</c>.</summary>
    Background,

    /// <summary>Everything that happens before the program takes work: <c>start-up</c>.</summary>
    Startup,

    /// <summary>A page that tells whether the program is well: <c>GET /health</c>.</summary>
    Health,

    /// <summary>A class that a framework starts, and nothing that was read tells for which requests: <c>class Home</c>.</summary>
    Other,
}

/// <summary>One thing that starts work in a program, with what that work needs.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Name">How it is called, unique for its kind in the program: method and path, or the type that does the work.</param>
/// <param name="Needs">What its work asks for, hardest first; what is not listed is not asked, as far as <paramref name="Unknowns"/> leaves that open.</param>
/// <param name="At">Where it is declared; null where no file shows it.</param>
/// <param name="Unknowns">Ways that were not followed to their end, with the reason and the place.</param>
public sealed record ProgramEntry(
    EntryKind Kind,
    string Name,
    ImmutableArray<EntryNeed> Needs,
    Evidence? At,
    ImmutableArray<Unknown> Unknowns
);

/// <summary>How one request, message or run fares without a dependency, weakest first.</summary>
public enum NeedLevel
{
    /// <summary>It was asked once, at start-up or at first use, and what it said is kept: a running program does not notice.</summary>
    Start,

    /// <summary>It is asked, and the work goes on without.</summary>
    Soft,

    /// <summary>Whether it is asked, or what follows when it fails, is not known; <see cref="EntryNeed.Reason"/> says what would decide it.</summary>
    Unknown,

    /// <summary>The work fails.</summary>
    Hard,
}

/// <summary>One dependency that an entry's work leads to.</summary>
/// <param name="Dependency">Id of the <see cref="CodeDependency"/>, which is one of the program or of a project that it references.</param>
/// <param name="Level">What happens without it.</param>
/// <param name="Access">What the work does with it.</param>
/// <param name="Reason">Why it is not hard; null for what is.</param>
/// <param name="Chain">From the entry to the call that leaves the process, one place for each body of code that the call goes through.</param>
public sealed record EntryNeed(string Dependency, NeedLevel Level, Access Access, string? Reason, ImmutableArray<Evidence> Chain)
{
    /// <summary>The setting that decides whether the entry asks at all; null where none does.</summary>
    public SettingCondition? When { get; init; }

    /// <summary>The route of another program that it asks, <c>GET /orders/{id}</c> or <c>grpc Place</c>, as far as the code shows it; an address may add to the start of the path.</summary>
    public string? Route { get; init; }

    /// <summary>True where only the health check of an integration of Aspire asks, which a setting can switch off.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfIntegration { get; init; }
}

/// <summary>What a setting has to be.</summary>
/// <param name="Key">Configuration key with ':' separators.</param>
/// <param name="Values">Values, in lower case; an empty one stands for a setting that nobody sets.</param>
/// <param name="IsOneOf">True where it has to be one of the values, false where it must be none of them.</param>
public sealed record SettingCondition(string Key, ImmutableArray<string> Values, bool IsOneOf);
