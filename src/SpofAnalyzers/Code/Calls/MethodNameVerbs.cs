namespace SpofAnalyzers.Code;

/// <summary>Classifies a method by the first word of its name. Use it only if the method's source is not available.</summary>
internal static class MethodNameVerbs
{
    private static readonly string[] ReadVerbs =
    [
        "Get",
        "Find",
        "Load",
        "Fetch",
        "Read",
        "Query",
        "List",
        "Search",
        "Select",
        "First",
        "Single",
        "Last",
        "ToList",
        "ToArray",
        "ToDictionary",
        "ToHashSet",
        "Download",
        "Lookup",
        "Retrieve",
        "Scan",
        "Import",
        "All",
        "Count",
        "Resolve",
        "Request",
        "AsAsyncEnumerable",
        "AsEnumerable",
        "StringGet",
        "HashGet",
    ];

    private static readonly string[] ReceiveVerbs =
    [
        "Consume",
        "Receive",
        "Dequeue",
        "TryDequeue",
        "Take",
        "TryTake",
        "ReadAll",
        "TryRead",
        "Poll",
        "Accept",
    ];

    /// <summary>Returns true if the name suggests that the method reads a copy of data from another store.</summary>
    public static bool IsReadMethod(string method) => StartsWithWord(method, ReadVerbs) && !IsReceiveMethod(method);

    /// <summary>Returns true if the name suggests that the method removes a message from a queue.</summary>
    public static bool IsReceiveMethod(string method) => StartsWithWord(method, ReceiveVerbs);

    /// <summary>Returns true if the name suggests that the method ends a connection.</summary>
    public static bool IsTeardownMethod(string method) =>
        StartsWithWord(method, ["Close", "Disconnect", "Dispose", "Stop", "TryDisconnect"]);

    /// <summary>Returns true if a PascalCase name starts with one of the words, as a whole word.</summary>
    public static bool StartsWithWord(string method, string[] words) =>
        Array.Exists(words, w =>
            method.StartsWith(w, StringComparison.Ordinal) && (method.Length == w.Length || !char.IsLower(method[w.Length]))
        );
}
