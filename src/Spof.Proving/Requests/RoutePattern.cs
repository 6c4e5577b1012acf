using System.Globalization;
using System.IO.Enumeration;
using System.Text.RegularExpressions;

namespace Spof.Proving.Requests;

/// <summary>A parameter of a route.</summary>
/// <param name="Name">The name.</param>
/// <param name="Constraints">The text after the name in the template, such as <c>:int:min(1)</c>.</param>
/// <param name="Prefix">The template before the parameter. For a query parameter, it is the whole template.</param>
internal sealed record RouteParameter(string Name, string Constraints, string Prefix)
{
    /// <summary>True if it takes the rest of the path, which may be empty.</summary>
    public bool IsCatchAll { get; init; }

    /// <summary>Returns true only if a value is known to satisfy all constraints.</summary>
    public bool IsKnownToAccept(string value) =>
        Constraints
            .Split(':', StringSplitOptions.RemoveEmptyEntries)
            .All(constraint =>
                constraint.ToLowerInvariant() switch
                {
                    "int" => int.TryParse(value, CultureInfo.InvariantCulture, out _),
                    "long" => long.TryParse(value, CultureInfo.InvariantCulture, out _),
                    "guid" => Guid.TryParse(value, out _),
                    "alpha" => value.All(char.IsAsciiLetter),
                    "apiversion" => decimal.TryParse(value, CultureInfo.InvariantCulture, out _),
                    _ => false,
                }
            );
}

/// <summary>The method and the path template of an HTTP route.</summary>
internal sealed partial record RoutePattern(string Method, string Template)
{
    private const string AnyMethod = "ANY";

    /// <summary>Gets the template without its optional parameters.</summary>
    public string ShortestPath => "/" + OptionalSegment.Replace(Template, "").TrimStart('/');

    /// <summary>Gets the method of a request for the route.</summary>
    public string RequestMethod => Method == AnyMethod ? "GET" : Method;

    /// <summary>Gets a value indicating whether it accepts a method that should not change data.</summary>
    public bool IsSafe => RequestMethod is "GET" or "HEAD";

    /// <summary>Gets the required parameters, in their order.</summary>
    public List<RouteParameter> Parameters =>
        [
            .. from match in Parameter.Matches(ShortestPath)
            select new RouteParameter(match.Groups["name"].Value, match.Groups["constraints"].Value, ShortestPath[..match.Index])
            {
                IsCatchAll = match.Value[1] == '*',
            },
        ];

    [GeneratedRegex(@"/\{([^/]*\?|\w+=[^/]*)\}")]
    private static partial Regex OptionalSegment { get; }

    [GeneratedRegex(@"\{\**(?<name>[\w-]+)(?<constraints>([^{}]|\{\{|\}\})*)\}")]
    private static partial Regex Parameter { get; }

    /// <summary>Returns the pattern of a route or health check; null for any other entry.</summary>
    public static RoutePattern? FromEntry(ProgramEntry entry) =>
        entry.Kind is EntryKind.Route or EntryKind.Health && entry.Name.Split(' ', 2) is [var method, ['/', ..] template]
            ? new(method, template)
            : null;

    /// <summary>Returns the most specific entry that serves a request; null if none does.</summary>
    public static ProgramEntry? FindEntry(IEnumerable<ProgramEntry> entries, string method, string path) =>
        FindEntries(entries, method, path).FirstOrDefault();

    /// <summary>Returns the entries that may serve a request, the most specific first. Constraints are not checked.</summary>
    public static IEnumerable<ProgramEntry> FindEntries(IEnumerable<ProgramEntry> entries, string method, string path) =>
        entries
            .Select(entry => (Entry: entry, Pattern: FromEntry(entry)))
            .Where(item => item.Pattern?.Matches(method, path) ?? IsGrpcMethod(item.Entry, path))
            .OrderBy(item => GetPrecedence(item.Entry.Name))
            .ThenBy(item => item.Pattern?.Method == AnyMethod)
            .Select(item => item.Entry);

    /// <summary>Returns a key by which the more specific of two routes sorts first.</summary>
    public static (bool IsCatchAll, int Parameters, int UnconstrainedParameters) GetPrecedence(string name) =>
        (
            name.Contains("{*", StringComparison.Ordinal),
            name.Count('{'),
            Parameter.Matches(name).Count(match => !match.Groups["constraints"].Value.StartsWith(':'))
        );

    /// <summary>Returns the path with a <c>{{variable}}</c> for each required parameter.</summary>
    public string FormatWithVariables() => Parameter.Replace(ShortestPath, "{{${name}}}");

    /// <summary>Returns the path with the escaped value of each required parameter.</summary>
    public string Format(Func<string, string> getValue) =>
        Parameter.Replace(ShortestPath, match => Uri.EscapeDataString(getValue(match.Groups["name"].Value)));

    private static bool IsGrpcMethod(ProgramEntry entry, string path) =>
        entry.Kind == EntryKind.GrpcMethod
        && path.Split('/') is ["", _, var method]
        && entry.Name.EndsWith("/" + method, StringComparison.Ordinal);

    private bool Matches(string method, string path)
    {
        if (Method != AnyMethod && !Method.Split(',', '|').Contains(method))
        {
            return false;
        }

        var expected = Template.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var actual = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        foreach (var (index, segment) in expected.Index())
        {
            if (segment.StartsWith("{*", StringComparison.Ordinal))
            {
                return true;
            }

            var isMatch =
                index < actual.Length
                    ? FileSystemName.MatchesSimpleExpression(Parameter.Replace(segment, "?*"), actual[index])
                    : OptionalSegment.IsMatch("/" + segment);
            if (!isMatch)
            {
                return false;
            }
        }

        return actual.Length <= expected.Length;
    }
}
