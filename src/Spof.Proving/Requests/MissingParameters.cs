using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Spof.Proving.Requests;

/// <summary>Reads from a response with status 400 which query parameters ASP.NET Core or its API versioning requires.</summary>
internal static partial class MissingParameters
{
    /// <summary>Gets the message of a minimal API in the Development environment.</summary>
    [GeneratedRegex(@"Required parameter \\?""(?<type>\w+)\S* (?<name>\w+)\\?"" was not provided from query string")]
    private static partial Regex MinimalApiMessage { get; }

    [GeneratedRegex(@"^[\w.-]{1,50}$")]
    private static partial Regex ParameterName { get; }

    /// <summary>Returns the parameters, with their types as constraints where the response names them.</summary>
    public static List<RouteParameter> Find(RoutePattern route, string body)
    {
        if (body.Contains("ApiVersionUnspecified", StringComparison.Ordinal))
        {
            return [new(ParameterValues.ApiVersionParameter, "", route.ShortestPath)];
        }

        if (MinimalApiMessage.Match(body) is { Success: true } message)
        {
            return [new(message.Groups["name"].Value, ":" + message.Groups["type"].Value, route.ShortestPath)];
        }

        return
        [
            .. ReadInvalidNames(body)
                .Where(name => ParameterName.IsMatch(name))
                .Select(name => new RouteParameter(name, "", route.ShortestPath)),
        ];
    }

    /// <summary>Returns the keys of the errors in a validation problem.</summary>
    private static List<string> ReadInvalidNames(string body)
    {
        try
        {
            return JsonNode.Parse(body) is JsonObject problem && problem["errors"] is JsonObject errors
                ? [.. errors.Select(error => error.Key)]
                : [];
        }
        catch (Exception error) when (error is JsonException or ArgumentException)
        {
            return [];
        }
    }
}
