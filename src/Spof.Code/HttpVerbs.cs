namespace Spof.Code;

/// <summary>Lists the HTTP methods as they appear in the names of .NET methods and attributes.</summary>
internal static class HttpVerbs
{
    /// <summary>The methods for which minimal APIs and <c>HttpClient</c> have members of their own.</summary>
    public static readonly string[] Common = ["Get", "Post", "Put", "Delete", "Patch"];

    public static readonly string[] All = [.. Common, "Head", "Options"];
}
