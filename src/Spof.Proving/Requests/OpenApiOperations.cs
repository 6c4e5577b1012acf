using System.Text.Json;
using Microsoft.OpenApi;

namespace Spof.Proving.Requests;

/// <summary>Reads OpenAPI documents, and assigns their operations to the routes of a scan.</summary>
internal static class OpenApiOperations
{
    /// <summary>The paths at which Swashbuckle, NSwag and ASP.NET Core serve their documents by default.</summary>
    public static ImmutableArray<string> DefaultPaths { get; } =
    ["/swagger/v1/swagger.json", "/swagger/v2/swagger.json", "/openapi/v1.json"];

    /// <summary>Parses a document in JSON format. References to other documents are not followed.</summary>
    /// <returns>Null if the text is not such a document.</returns>
    public static OpenApiDocument? Parse(string text)
    {
        try
        {
            // Without validation rules, the errors are those that made the reader skip a part.
            var result = OpenApiDocument.Parse(text, "json", new() { RuleSet = ValidationRuleSet.GetEmptyRuleSet() });
            return result.Diagnostic?.Errors.Count > 0 ? null : result.Document;
        }
        catch (Exception error)
            when (error is JsonException or OpenApiException or OpenApiUnsupportedSpecVersionException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Returns the operations of each route.</summary>
    public static ILookup<ProgramEntry, OpenApiOperation> GroupByEntry(
        ImmutableArray<ProgramEntry> entries,
        IEnumerable<OpenApiDocument> documents
    ) =>
        (
            from document in documents
            from path in document.Paths ?? []
            from operation in path.Value.Operations ?? []
            select (Entry: RoutePattern.FindEntry(entries, operation.Key.Method, path.Key), Operation: operation.Value)
        ).ToLookup(item => item.Entry, item => item.Operation);
}
