using System.Text;
using System.Text.RegularExpressions;

namespace SpofAnalyzers.Interpreter;

/// <summary>Builds the names of routes, such as <c>GET /orders/{id}</c>.</summary>
internal static class RouteNames
{
    public const string HandlerQueryPrefix = "?handler=";

    /// <summary>The arguments of constraints such as <c>min(1)</c> and <c>length(2,64)</c>.</summary>
    private static readonly Regex NumericArguments = new(@"\G\(-?\d{1,4}(, ?\d{1,4})?\)");

    /// <summary>Joins two templates with one slash between them and one before.</summary>
    public static string Join(string first, string second) =>
        "/" + string.Join("/", new[] { first.Trim('/'), second.Trim('/') }.Where(part => part.Length > 0));

    public static string RemoveSuffix(string name, string suffix) =>
        name.Length > suffix.Length && name.EndsWith(suffix, StringComparison.Ordinal)
            ? name.Substring(0, name.Length - suffix.Length)
            : name;

    /// <summary>Removes possible secrets: non-word segments, the query, and the defaults and texts of parameters.</summary>
    public static string Redact(string name)
    {
        var handlerQueryStart = name.IndexOf(HandlerQueryPrefix, StringComparison.Ordinal);
        var segments = (handlerQueryStart < 0 ? name : name.Substring(0, handlerQueryStart)).Split('/');
        var followsKeyword = false;
        for (var index = 1; index < segments.Length; index++)
        {
            var segment = segments[index];
            segments[index] = RedactSegment(segment, followsKeyword);
            followsKeyword |= UrlPathRedactor.IsSegmentPrecedingKey(segment);
        }

        var handler =
            handlerQueryStart < 0
                ? ""
                : HandlerQueryPrefix
                    + RedactSegment(name.Substring(handlerQueryStart + HandlerQueryPrefix.Length), followsKeyword);
        return string.Join("/", segments) + handler;
    }

    /// <summary>Redacts the text before a parameter. A key such as <c>&amp;top=</c> is no secret, because its value follows.</summary>
    private static string RedactPrefix(string text, bool followsKeyword) =>
        text.EndsWith("=", StringComparison.Ordinal)
        && text.Trim('&', '=').All(char.IsLetter)
        && UrlPathRedactor.IsReadableName(text.Trim('&', '='))
            ? text
            : UrlPathRedactor.RedactRouteSegment(text, followsKeyword);

    /// <summary>Returns the index of the closing brace, the default, or the first argument that is not a short number; -1 if none.</summary>
    private static int FindEndOfReadablePart(string segment, int parameterStart)
    {
        var end = segment.IndexOfAny(['}', '(', '='], parameterStart);
        while (end >= 0 && NumericArguments.Match(segment, end) is { Success: true } arguments)
        {
            end = segment.IndexOfAny(['}', '(', '='], end + arguments.Length);
        }

        return end;
    }

    private static string RedactSegment(string segment, bool followsKeyword)
    {
        var redacted = new StringBuilder();
        var position = 0;
        for (var parameterStart = segment.IndexOf('{'); parameterStart >= 0; parameterStart = segment.IndexOf('{', position))
        {
            var end = FindEndOfReadablePart(segment, parameterStart);
            redacted.Append(RedactPrefix(segment.Substring(position, parameterStart - position), followsKeyword));
            redacted.Append(segment, parameterStart, end < 0 ? 1 : end - parameterStart).Append('}');

            // After an argument or a default, it is not known where the parameter ends.
            position = end >= 0 && segment[end] == '}' ? end + 1 : segment.Length;
        }

        return redacted.Append(UrlPathRedactor.RedactRouteSegment(segment.Substring(position), followsKeyword)).ToString();
    }
}
