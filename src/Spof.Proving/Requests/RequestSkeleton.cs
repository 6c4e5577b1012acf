using System.Text;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using Spof.Proving.Planning;

namespace Spof.Proving.Requests;

/// <summary>
/// Writes an <c>.http</c> file for the user to complete, from the routes of the scan and from OpenAPI documents.
/// </summary>
internal static class RequestSkeleton
{
    private const int MaxExampleDepth = 4;

    /// <summary>Returns the text of the file. It has a request with <c>@skip</c> for each route that does not accept GET or HEAD.</summary>
    public static string Format(IEnumerable<PlannedProgram> programs, ILookup<PlannedProgram, OpenApiDocument> documents)
    {
        var text = new StringBuilder();
        text.Append("# Requests for 'spof prove'. Fill in the values of a request, then remove its @skip line.\n");
        text.Append("# GET routes are called without a request here, unless the scan found that they write.\n");
        foreach (var program in programs)
        {
            var operations = OpenApiOperations.GroupByEntry(program.Project.Entries, documents[program]);
            foreach (var entry in program.Project.Entries)
            {
                if (RoutePattern.FromEntry(entry) is { IsSafe: false } route)
                {
                    text.Append(FormatRequest(program, route, operations[entry].FirstOrDefault()));
                }
            }
        }

        return text.ToString();
    }

    private static string FormatRequest(PlannedProgram program, RoutePattern route, OpenApiOperation? operation)
    {
        var required = operation?.Parameters?.Where(parameter => parameter.Required).ToList() ?? [];
        var query = string.Join(
            '&',
            required.Where(p => p.In == ParameterLocation.Query).Select(p => $"{p.Name}={FormatVariable(p.Name)}")
        );
        List<string> lines = ["", "###", "# @skip"];
        var target = query.Length == 0 ? route.FormatWithVariables() : $"{route.FormatWithVariables()}?{query}";
        lines.Add($"{route.RequestMethod} {FormatVariable(program.Name)}{target}");
        lines.AddRange(required.Where(p => p.In == ParameterLocation.Header).Select(p => $"{p.Name}: {FormatVariable(p.Name)}"));

        // Names come from scanned files. A line break in one must not start a request.
        lines = lines.ConvertAll(line => line.ReplaceLineEndings(" "));
        if (route.Method is "POST" or "PUT" or "PATCH")
        {
            var schema = operation
                ?.RequestBody?.Content?.FirstOrDefault(item => item.Key.Contains("json", StringComparison.Ordinal))
                .Value?.Schema;
            var body = CreateExample(schema, depth: 0) ?? new JsonObject();
            lines.AddRange([
                "Content-Type: application/json",
                "",
                body.ToJsonString(new() { WriteIndented = true, NewLine = "\n" }),
            ]);
        }

        return string.Join('\n', lines) + "\n";
    }

    private static string FormatVariable(string? name) => "{{" + name + "}}";

    private static JsonNode? CreateExample(IOpenApiSchema? schema, int depth)
    {
        if (schema is null || depth > MaxExampleDepth)
        {
            return null;
        }

        if (schema.Properties is { Count: > 0 } properties)
        {
            var writable = properties.Where(property => !property.Value.ReadOnly);
            return new JsonObject(writable.Select(p => KeyValuePair.Create(p.Key, CreateExample(p.Value, depth + 1))));
        }

        var type = schema.Type ?? JsonSchemaType.Null;
        return schema switch
        {
            { Items: { } items } => new JsonArray(CreateExample(items, depth + 1)),
            { Enum: [var first, ..] } => first?.DeepClone(),
            { Format: "uuid" } => "{{$guid}}",
            { Format: "date-time" } => "{{$datetime iso8601}}",
            _ when (type & (JsonSchemaType.Integer | JsonSchemaType.Number)) != 0 => 0,
            _ when type.HasFlag(JsonSchemaType.Boolean) => false,
            _ when type.HasFlag(JsonSchemaType.String) => "",
            _ => null,
        };
    }
}
