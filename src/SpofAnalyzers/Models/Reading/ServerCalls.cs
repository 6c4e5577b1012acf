namespace Spof.Libraries;

/// <summary>A set of members: each of the names on each of the types.</summary>
/// <param name="Types">Type names without arity, with or without a namespace.</param>
/// <param name="Names">Member names.</param>
internal sealed record MemberGroup(string[] Types, string[] Names)
{
    /// <summary>The names of <see cref="Types"/> without their namespaces.</summary>
    public string[] SimpleTypes { get; } = Array.ConvertAll(Types, RemoveQualifier);

    /// <summary>Returns the last segment of a dotted name.</summary>
    public static string RemoveQualifier(string name) => name.Substring(name.LastIndexOf('.') + 1);
}

/// <summary>The calls of a client that require its server. Types are compared by simple name.</summary>
internal sealed class ServerCalls
{
    private readonly MemberGroup[] _groups;

    /// <summary>Initializes the set from the two kinds of calls that a library model lists.</summary>
    /// <param name="calls">The calls that send a request.</param>
    /// <param name="receiveCalls">The calls that wait for messages or tasks.</param>
    public ServerCalls(MemberGroup[] calls, MemberGroup[] receiveCalls)
    {
        _groups = [.. calls, .. receiveCalls];
        ReceiverTypeNames = [.. _groups.SelectMany(group => group.SimpleTypes).Distinct()];
        MethodNames = [.. _groups.SelectMany(group => group.Names).Distinct()];
        ReceiveMethodNames = [.. receiveCalls.SelectMany(group => group.Names)];
    }

    /// <summary>The members as the model lists them.</summary>
    public IReadOnlyList<MemberGroup> Groups => _groups;

    /// <summary>Simple names of the types that the calls are made on.</summary>
    public string[] ReceiverTypeNames { get; }

    /// <summary>
    /// The names of the methods that wait for messages or tasks. There is no fallback for a message that is not received, so
    /// catching their exceptions does not soften the dependency.
    /// </summary>
    public string[] ReceiveMethodNames { get; }

    /// <summary>Names of all methods, including <see cref="ReceiveMethodNames"/>.</summary>
    public string[] MethodNames { get; }

    /// <summary>The calls that still succeed without the server, only slower. Null if there are none.</summary>
    public ServerCalls? DegradingCalls { get; init; }

    /// <summary>Returns true if the method, called on a type with this simple name, requires the server.</summary>
    public bool Contains(string receiver, string name)
    {
        foreach (var group in _groups)
        {
            if (Array.IndexOf(group.SimpleTypes, receiver) >= 0 && Array.IndexOf(group.Names, name) >= 0)
            {
                return DegradingCalls?.Contains(receiver, name) != true;
            }
        }

        return false;
    }
}
