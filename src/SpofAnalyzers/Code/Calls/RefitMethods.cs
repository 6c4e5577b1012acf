namespace SpofAnalyzers.Code;

/// <summary>Names the methods that make a Refit client. Refit 17 has only the generated forms.</summary>
internal static class RefitMethods
{
    /// <summary>The methods that register a client with the HTTP client factory.</summary>
    public static string[] Registrations { get; } =
    ["AddRefitClient", "AddRefitGeneratedClient", "AddKeyedRefitClient", "AddKeyedRefitGeneratedClient"];

    /// <summary>The methods of <c>RestService</c> that create a client.</summary>
    public static string[] Factories { get; } = ["For", "ForGenerated"];
}
