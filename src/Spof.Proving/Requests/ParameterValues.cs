using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.OpenApi;

namespace Spof.Proving.Requests;

/// <summary>Proposes values for the parameters of one program. The values from its responses stay in memory.</summary>
/// <param name="configured">The values from <c>prove.yml</c>, by name.</param>
/// <param name="documents">The OpenAPI documents of the program.</param>
internal sealed partial class ParameterValues(
    IReadOnlyDictionary<string, string> configured,
    IReadOnlyList<OpenApiDocument> documents
)
{
    /// <summary>The name of the query parameter that selects a version by default.</summary>
    public const string ApiVersionParameter = "api-version";

    private const string Id = "id";
    private const string UnknownGuid = "00000000-0000-0000-0000-000000000001";
    private const string Date = "2020-01-01";
    private const int MaxValueLength = 200;
    private const int MaxDepth = 3;

    /// <summary>The first item of each response: the template of its route, and its properties.</summary>
    private readonly List<(string Template, Dictionary<string, string> Properties)> _items = [];

    [GeneratedRegex(@":(?<name>\w+)(\((?<argument>\d{0,9})[^)]*\))?")]
    private static partial Regex Constraint { get; }

    /// <summary>Returns false for an API version. The value of any other parameter may be the ID of stored data.</summary>
    private static bool MaySelectData(RouteParameter parameter) =>
        parameter.Name != ApiVersionParameter
        && !parameter.Constraints.Contains(":apiVersion", StringComparison.OrdinalIgnoreCase);

    public bool IsConfigured(string name) => configured.ContainsKey(name);

    /// <summary>Remembers the first item in the JSON response of a route, because other routes may take its ID.</summary>
    public void AddResponse(RoutePattern route, string body)
    {
        try
        {
            var properties = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            CollectProperties(JsonNode.Parse(body), properties, depth: 0);
            _items.Add((route.ShortestPath, properties));
        }
        catch (Exception error) when (error is JsonException or ArgumentException)
        {
            // The response is no JSON, or repeats a property.
        }
    }

    /// <summary>Returns at least one value for a parameter, the most promising first.</summary>
    /// <param name="parameter">The parameter.</param>
    /// <param name="description">Its description in an OpenAPI document; null if there is none.</param>
    public List<string> Propose(RouteParameter parameter, IOpenApiParameter? description)
    {
        if (
            configured.FirstOrDefault(pair => pair.Key.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase)).Value is
            { } value
        )
        {
            return [value];
        }

        if (!MaySelectData(parameter))
        {
            var documented = documents.Select(document => document.Info.Version?.TrimStart('v', 'V')).OfType<string>();
            return [.. documented.Concat(["1", "2", "3"]).Distinct()];
        }

        var schema = description?.Schema;
        JsonNode?[] examples =
        [
            description?.Example,
            description?.Examples?.Values.FirstOrDefault()?.Value,
#pragma warning disable CS0618 // Only this property has the example of an OpenAPI 3.0 schema.
            schema?.Example,
#pragma warning restore CS0618
            schema?.Examples?.FirstOrDefault(),
            schema?.Default,
            schema?.Enum?.FirstOrDefault(),
        ];
        var typed = CreateFromConstraints(parameter.Constraints) ?? CreateFromSchema(schema?.Items ?? schema);
        string?[] known = [parameter.IsCatchAll ? "" : null, FindInResponses(parameter), .. examples.Select(ToText)];
        string[] unknown = typed is null ? ["1", UnknownGuid] : [typed];
        return [.. known.OfType<string>().Concat(unknown).Distinct()];
    }

    private static string? ToText(JsonNode? node) =>
        node is JsonValue && node.ToString() is { Length: > 0 and <= MaxValueLength } text && text.Trim('.').Length > 0
            ? text
            : null;

    /// <summary>Collects the values of an object, and those of the first item in its lists. The outermost value of a name wins.</summary>
    private static void CollectProperties(JsonNode? node, Dictionary<string, string> properties, int depth)
    {
        if (depth > MaxDepth)
        {
            return;
        }

        if (node is JsonArray list)
        {
            var first = list.FirstOrDefault();
            if (depth == 0 && ToText(first) is { } id)
            {
                properties[Id] = id;
            }

            CollectProperties(first, properties, depth + 1);
        }
        else if (node is JsonObject item)
        {
            foreach (var (name, value) in item.Where(property => ToText(property.Value) is not null))
            {
                properties.TryAdd(Simplify(name), ToText(value)!);
            }

            foreach (var (_, value) in item)
            {
                CollectProperties(value, properties, depth + 1);
            }
        }
    }

    private static string Simplify(string name) => string.Concat(name.Where(char.IsLetterOrDigit));

    private static string? CreateFromConstraints(string text)
    {
        var constraints = Constraint
            .Matches(text)
            .ToLookup(m => m.Groups["name"].Value.ToLowerInvariant(), m => m.Groups["argument"].Value);
        if (constraints["min"].Concat(constraints["range"]).FirstOrDefault() is [_, ..] minimum)
        {
            return minimum;
        }

        if (constraints["length"].Concat(constraints["minlength"]).FirstOrDefault() is [_, ..] length)
        {
            return new(
                constraints.Contains("alpha") ? 'a' : '1',
                Math.Clamp(int.Parse(length, CultureInfo.InvariantCulture), 1, MaxValueLength)
            );
        }

        return constraints.Select(constraint => CreateFromType(constraint.Key)).FirstOrDefault(value => value is not null);
    }

    private static string? CreateFromSchema(IOpenApiSchema? schema)
    {
        var type = (schema?.Type & ~JsonSchemaType.Null)?.ToString().ToLowerInvariant();
        return schema?.Minimum ?? CreateFromType(schema?.Format) ?? CreateFromType(type);
    }

    /// <summary>Returns a value for the name of a route constraint, or of an OpenAPI type or format.</summary>
    private static string? CreateFromType(string? type) =>
        type switch
        {
            "int" or "long" or "decimal" or "double" or "float" or "integer" or "number" or "int32" or "int64" => "1",
            "guid" or "uuid" => UnknownGuid,
            "bool" or "boolean" => "false",
            "datetime" or "date" or "date-time" => Date,
            "alpha" => "a",
            "email" => "test@example.com",
            _ => null,
        };

    /// <summary>
    /// Looks for a value in the list above the parameter, such as <c>/orders</c> for <c>/orders/{orderId}</c>, then for a property
    /// of that name elsewhere.
    /// </summary>
    private string? FindInResponses(RouteParameter parameter)
    {
        var name = Simplify(parameter.Name);
        var prefix = parameter.Prefix.TrimEnd('/');
        var related = _items.FindAll(item =>
            item.Template.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
            || (item.Template.Length > 1 && prefix.StartsWith(item.Template, StringComparison.OrdinalIgnoreCase))
        );
        var nearest = related
            .OrderBy(item => Math.Abs(item.Template.Length - prefix.Length))
            .Select(item => item.Properties)
            .ToList();
        var all = _items.Select(item => item.Properties);
        var shortNames = nearest
            .SelectMany(item => item)
            .Where(p => p.Key.Length > 1 && name.EndsWith(p.Key, StringComparison.OrdinalIgnoreCase));
        return Find(nearest)
            ?? (name.Equals(Id, StringComparison.OrdinalIgnoreCase) ? null : Find(all))
            ?? shortNames.FirstOrDefault().Value;

        string? Find(IEnumerable<Dictionary<string, string>> items) =>
            items.Select(item => item.GetValueOrDefault(name)).FirstOrDefault(value => value is not null);
    }
}
