namespace Spof.Libraries;

/// <summary>Represents the vendor whose API a library calls when no address is configured.</summary>
/// <param name="Name">The name of the vendor.</param>
/// <param name="Host">The default host of the API.</param>
/// <param name="ClientTypeSuffixes">
/// The name suffixes of the types whose methods send requests. Empty if calls are not analyzed.
/// </param>
internal sealed record Vendor(string Name, string Host, params string[] ClientTypeSuffixes)
{
    /// <summary>The name prefixes of methods that change no state at the vendor.</summary>
    private static readonly string[] ReadOnlyMethodPrefixes =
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

    private static readonly string[] MutatingMethodPrefixes =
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
    public string? OtherHostClientType { get; init; }

    /// <summary>The client types whose names identify the library in a file that also imports other missing packages.</summary>
    public string[] ClientTypes { get; init; } = [];

    /// <summary>The methods of the client types that send no request, although their names or results suggest one.</summary>
    public string[] LocalMethods { get; init; } = [];

    /// <summary>
    /// Returns true for a client method that makes a network call: it is asynchronous or has an <c>Async</c> variant.
    /// </summary>
    public bool IsRemoteCall(IMethodSymbol method, Library library)
    {
        var type = method.ContainingType;
        if (type is null || !type.IsInNamespace(library.Namespaces[0]) || !IsClientType(type.Name))
        {
            return false;
        }

        var isAsynchronous =
            method.Name.EndsWith("Async", StringComparison.Ordinal)
            || method.ReturnType.Name is "Task" or "ValueTask" or "IAsyncEnumerable";
        return isAsynchronous || !type.GetMembers(method.Name + "Async").IsEmpty;
    }

    public bool IsClientType(string type) =>
        Array.Exists(ClientTypeSuffixes, suffix => type.EndsWith(suffix, StringComparison.Ordinal));

    /// <summary>
    /// Returns true if a method with this name may make a network call. This cheap check avoids binding other calls.
    /// </summary>
    public static bool MayBeRemoteCall(string method) =>
        method.EndsWith("Async", StringComparison.Ordinal)
        || !MayChangeState(method)
        || Array.Exists(MutatingMethodPrefixes, prefix => method.StartsWith(prefix, StringComparison.Ordinal));

    public static bool MayChangeState(string method) =>
        !Array.Exists(ReadOnlyMethodPrefixes, prefix => method.StartsWith(prefix, StringComparison.Ordinal));
}
