namespace Spof.Libraries;

/// <summary>A library with which code talks to a server: one row of <see cref="LibraryTable"/>.</summary>
/// <param name="Server">What it talks to.</param>
/// <param name="Packages">Words in the names of its packages and assemblies, and of those that bring it.</param>
/// <param name="Namespaces">Namespaces of the library alone; a file that speaks to it imports one of them, or one below.</param>
internal sealed record Library(Server Server, string[] Packages, string[] Namespaces)
{
    /// <summary>The members that make a connection, one <see cref="ClientApi"/> a line.</summary>
    public string Clients { get; init; } = "";

    /// <summary>The members that are told an address for a client that is found elsewhere, in the same form.</summary>
    public string Told { get; init; } = "";

    /// <summary>The calls that need the server; null where it is needed when the connection is opened, or where that is not known.</summary>
    public ServerCalls? Calls { get; init; }

    /// <summary>The calls that throw nothing while the server is away: the failure stands in their answer. Null where there are none.</summary>
    public ServerCalls? ReturningFailure { get; init; }

    /// <summary>The methods that connect at once, each after the full name of the type that declares it or of one that this extends.</summary>
    public string[] Opens { get; init; } = [];

    /// <summary>The calls that name a queue or topic.</summary>
    public MessageCall[] Messages { get; init; } = [];

    /// <summary>Words by which code asks for queues or topics with several copies.</summary>
    public string[] QuorumWords { get; init; } = [];

    /// <summary>True when the host does not start without the server, because the library asks it while it starts.</summary>
    public bool IsNeededAtStart { get; init; }

    /// <summary>The vendor of what it calls; null where code says where that is.</summary>
    public Vendor? Vendor { get; init; }

    /// <summary>How it retries and waits where it is not told; null where that is not known.</summary>
    public SdkDefaults? Defaults { get; init; }

    /// <summary>True when everything goes on without the server, only slower.</summary>
    public bool IsSpared { get; init; }

    /// <summary>When the library asks the server by itself, where only some requests fail without it; null where the calls in the code decide.</summary>
    public string? Doubt { get; init; }

    /// <summary>What code writes where it uses the server, by hand or out of sight: tells when it is needed. None where that is not known.</summary>
    public string[] UsedThrough { get; init; } = [];

    /// <summary>The types by which code asks for what the <c>Add…</c> methods register; none where that is not known, and then it counts as used.</summary>
    public string[] Services { get; init; } = [];

    /// <summary>Types and methods of the library that ask the container for the service by themselves, so that code need not write its name.</summary>
    public string[] Askers { get; init; } = [];

    /// <summary>True for an assembly or a package that is the library or brings it.</summary>
    public bool Owns(string package) =>
        Array.Exists(Packages, word => package.IndexOf(word, StringComparison.OrdinalIgnoreCase) >= 0);
}

/// <summary>A method by which code names what it sends through a broker, or takes from one.</summary>
/// <param name="Method">Its name, which may be followed by "Async".</param>
/// <param name="IsSent">True where it sends.</param>
/// <param name="Parameters">Its first parameters, of which the first that is not empty names the destination.</param>
internal sealed record MessageCall(string Method, bool IsSent, params string[] Parameters);

/// <summary>The calls that need what a client connects to: those that reach out when they are made.</summary>
/// <param name="receivers">Simple names of the types that they are made on.</param>
/// <param name="names">Names of the methods.</param>
/// <param name="fetches">
/// Names of the methods that fetch work. There is no substitute for work that does not come, so a handler around them settles nothing.
/// </param>
internal sealed class ServerCalls(string receivers, string names, string fetches = "")
{
    public string[] Receivers { get; } = Words(receivers);

    public string[] Fetches { get; } = Words(fetches);

    /// <summary>All of them, those that fetch work too.</summary>
    public string[] Names { get; } = [.. Words(names), .. Words(fetches)];

    /// <summary>The calls, on these types or others of the library, that go on without the server, only slower; null where there are none.</summary>
    public ServerCalls? Spared { get; init; }

    /// <summary>True for a call that needs the server to be made: one on such a type and of such a name, unless it is spared.</summary>
    public bool Include(string receiver, string name) =>
        Receivers.Contains(receiver) && Names.Contains(name) && Spared?.Include(receiver, name) != true;

    private static string[] Words(string text) => text.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries);
}
