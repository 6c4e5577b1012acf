using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Json.Path;

namespace Spof.Proving.Requests;

/// <summary>A response that later requests may refer to. It stays in memory.</summary>
internal sealed record SavedResponse(IReadOnlyDictionary<string, string> Headers, string Body);

/// <summary>
/// The values for one repetition of a request and its <c>@before</c> requests. A file variable is evaluated once in a scope, so
/// that they all see the same <c>{{$guid}}</c>.
/// </summary>
/// <param name="responses">The responses of earlier requests, by name. The scope works on a copy.</param>
/// <param name="cookies">The cookies that the <c>@setup</c> requests received. The scope works on a copy.</param>
internal sealed partial class VariableScope(IReadOnlyDictionary<string, SavedResponse> responses, CookieCollection cookies)
{
    private Dictionary<(string? File, string Name), string?> _values = [];

    public Dictionary<string, SavedResponse> Responses { get; } = new(responses);

    public SavedResponse? LastResponse { get; set; }

    public CookieContainer Cookies { get; } = CopyCookies(cookies);

    [GeneratedRegex(@"\{\{\s*(?<expression>[^{}]+?)\s*\}\}")]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"^(?<name>[\w-]+)\.response\.(?<part>body|headers|form)\.(?<path>.+)$")]
    private static partial Regex ResponseReference { get; }

    [GeneratedRegex(@"<input\b(?=[^>]*\sname=""(?<name>[^""]*)"")(?=[^>]*\svalue=""(?<value>[^""]*)"")", RegexOptions.IgnoreCase)]
    private static partial Regex FormField { get; }

    /// <summary>Returns a scope with the same values, so that the cookies of one response do not reach the next request.</summary>
    public VariableScope Copy(bool hasCookies) => new(Responses, hasCookies ? Cookies.GetAllCookies() : []) { _values = _values };

    /// <summary>Replaces each <c>{{placeholder}}</c> in a part of a request.</summary>
    /// <exception cref="ProofException">A placeholder has no value.</exception>
    public string Expand(string text, RequestDefinition request) =>
        Placeholder.Replace(text, match =>
            Evaluate(match.Groups["expression"].Value, request) ?? throw new ProofException($"{match.Value} has no value")
        );

    private static CookieContainer CopyCookies(CookieCollection cookies)
    {
        var container = new CookieContainer();
        container.Add(cookies);
        return container;
    }

    private static string? EvaluateSystemVariable(string expression) =>
        expression.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
        {
            ["$guid" or "$uuid"] => $"{Guid.NewGuid()}",
            ["$timestamp"] => $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds()}",
            ["$datetime", "iso8601"] => $"{DateTime.UtcNow:O}",
            ["$randomInt"] => $"{Random.Shared.Next()}",
            ["$randomInt", var from, var to]
                when int.TryParse(from, out var min) && int.TryParse(to, out var max) && min <= max =>
                $"{Random.Shared.Next(min, max)}",
            ["$processEnv", var name] => Environment.GetEnvironmentVariable(name),
            _ => null,
        };

    private static string? SelectJsonValue(string body, string path)
    {
        try
        {
            return JsonPath.TryParse(path, out var query)
                ? query.Evaluate(JsonNode.Parse(body)).Matches.FirstOrDefault()?.Value?.ToString()
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string? SelectFormValue(string body, string name)
    {
        var field = FormField.Matches(body).FirstOrDefault(match => match.Groups["name"].Value == name);
        return field is null ? null : Uri.EscapeDataString(WebUtility.HtmlDecode(field.Groups["value"].Value));
    }

    private string? Evaluate(string expression, RequestDefinition request)
    {
        if (expression.StartsWith('$'))
        {
            return EvaluateSystemVariable(expression);
        }

        if (ResponseReference.Match(expression) is { Success: true } reference)
        {
            return EvaluateResponseReference(reference);
        }

        // While a variable is evaluated, its value is null. That ends a cycle.
        var key = (request.At?.Path, expression);
        if (request.Variables.TryGetValue(expression, out var definition) && _values.TryAdd(key, null))
        {
            _values[key] = Expand(definition, request);
        }

        return _values.GetValueOrDefault(key);
    }

    private string? EvaluateResponseReference(Match reference)
    {
        if (!Responses.TryGetValue(reference.Groups["name"].Value, out var response))
        {
            return null;
        }

        var path = reference.Groups["path"].Value;
        return reference.Groups["part"].Value switch
        {
            "headers" => response.Headers.GetValueOrDefault(path),
            "form" => SelectFormValue(response.Body, path),
            _ when path == "*" => response.Body,
            _ => SelectJsonValue(response.Body, path),
        };
    }
}
