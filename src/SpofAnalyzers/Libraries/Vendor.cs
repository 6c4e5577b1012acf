namespace Spof.Libraries;

/// <summary>The vendor whose API a library calls without being told its address.</summary>
/// <param name="Name">The vendor.</param>
/// <param name="Host">Where the library calls when it is not told another address.</param>
/// <param name="Types">Ends of the names of the types whose methods send requests; none for a library whose calls are not followed.</param>
internal sealed record Vendor(string Name, string Host, params string[] Types)
{
    /// <summary>Starts of the names of methods that change nothing at the vendor.</summary>
    private static readonly string[] Reading =
    [
        "Get",
        "List",
        "Search",
        "Fetch",
        "Read",
        "Retrieve",
        "Download",
        "Complete",
        "Generate",
        "Count",
    ];

    private static readonly string[] Changing =
    [
        "Create",
        "Update",
        "Delete",
        "Send",
        "Cancel",
        "Capture",
        "Confirm",
        "Edit",
        "Merge",
        "Answer",
        "Forward",
        "Pay",
        "Upload",
    ];

    /// <summary>Client that always calls another address than the vendor's own; null where there is none.</summary>
    public string? ElsewhereType { get; init; }

    /// <summary>True for a method of the library that goes over the network: it can be awaited, or has a twin that can.</summary>
    public bool IsCall(IMethodSymbol method, Library library) =>
        method.ContainingType is { } type
        && type.IsInNamespace(library.Namespaces[0])
        && IsCaller(type.Name)
        && (
            method.Name.EndsWith("Async", StringComparison.Ordinal)
            || method.ReturnType.Name is "Task" or "ValueTask" or "IAsyncEnumerable"
            || !type.GetMembers(method.Name + "Async").IsEmpty
        );

    public bool IsCaller(string type) => Array.Exists(Types, end => type.EndsWith(end, StringComparison.Ordinal));

    /// <summary>True for the name of a method that may go over the network; only those are bound, which costs far more than reading a name.</summary>
    public static bool MayCall(string method) =>
        method.EndsWith("Async", StringComparison.Ordinal)
        || !IsUnsafe(method)
        || Array.Exists(Changing, start => method.StartsWith(start, StringComparison.Ordinal));

    public static bool IsUnsafe(string method) =>
        !Array.Exists(Reading, start => method.StartsWith(start, StringComparison.Ordinal));
}
