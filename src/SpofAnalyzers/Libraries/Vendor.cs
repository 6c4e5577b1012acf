namespace Spof.Libraries;

/// <summary>Represents the vendor whose API a library calls when no address is configured.</summary>
/// <param name="Name">The name of the vendor.</param>
/// <param name="Host">The default host of the API.</param>
/// <param name="Types">The name suffixes of the types whose methods send requests. Empty if calls are not analyzed.</param>
internal sealed record Vendor(string Name, string Host, params string[] Types)
{
    /// <summary>The name prefixes of methods that change no state at the vendor.</summary>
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

    /// <summary>The client type that always calls a host other than the vendor's, or null if there is none.</summary>
    public string? ElsewhereType { get; init; }

    /// <summary>Returns true for a client method that makes a network call: it is asynchronous or has an <c>Async</c> variant.</summary>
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

    /// <summary>Returns true if a method with this name may make a network call. This cheap check avoids binding other calls.</summary>
    public static bool MayCall(string method) =>
        method.EndsWith("Async", StringComparison.Ordinal)
        || !IsUnsafe(method)
        || Array.Exists(Changing, start => method.StartsWith(start, StringComparison.Ordinal));

    public static bool IsUnsafe(string method) =>
        !Array.Exists(Reading, start => method.StartsWith(start, StringComparison.Ordinal));
}
