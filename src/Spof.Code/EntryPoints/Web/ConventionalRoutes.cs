using System.Text.RegularExpressions;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Represents the route values that select an MVC action.</summary>
internal sealed record RouteValues(string? Area, string Controller, string Action)
{
    public static string[] Keys { get; } = ["area", "controller", "action"];

    public string? GetValue(string key) =>
        key.ToLowerInvariant() switch
        {
            "area" => Area,
            "controller" => Controller,
            _ => Action,
        };
}

/// <summary>Applies the conventional route patterns to actions that have no route attribute.</summary>
internal sealed class ConventionalRoutes(WebApplicationModel web)
{
    private const string DefaultPattern = "{controller=Home}/{action=Index}/{id?}";

    private static readonly Regex RouteParameterPattern = new(@"\{(area|controller|action)\b[^{}]*\}", RegexOptions.IgnoreCase);

    private readonly IReadOnlyList<EvaluatedCall?> _mappings =
        web.Graph.Log.Find("MapControllers", "UseMvc").Count > 0
            ? [.. web.Graph.Log.Find(MappingMethodNames)]
            : web.GetMappings(MappingMethodNames);

    public static string[] MappingMethodNames { get; } =
    [
        "MapControllerRoute",
        "MapDefaultControllerRoute",
        "MapAreaControllerRoute",
        "MapRoute",
        "MapAreaRoute",
        "UseMvcWithDefaultRoute",
    ];

    /// <summary>Returns the path of an action for each pattern that can select it.</summary>
    public IEnumerable<(string Path, EvaluatedCall? Mapping)> GetPaths(RouteValues values)
    {
        foreach (var mapping in _mappings)
        {
            var pattern = GetPattern(mapping, values);
            var parameters = RouteParameterPattern
                .Matches(pattern)
                .Cast<Match>()
                .Select(match => match.Groups[1].Value.ToLowerInvariant())
                .ToList();
            var isMatch = RouteValues.Keys.All(key =>
                parameters.Contains(key)
                    ? values.GetValue(key) is not null
                    : string.Equals(GetDefaultRouteValue(mapping, key), values.GetValue(key), StringComparison.OrdinalIgnoreCase)
            );
            if (isMatch && (GetArea(mapping) is not { } area || area.Equals(values.Area, StringComparison.OrdinalIgnoreCase)))
            {
                yield return (RouteParameterPattern.Replace(pattern, match => values.GetValue(match.Groups[1].Value)!), mapping);
            }
        }
    }

    private static bool HasArea(EvaluatedCall? mapping) => mapping?.Name is "MapAreaControllerRoute" or "MapAreaRoute";

    private static string? GetArea(EvaluatedCall? mapping) => HasArea(mapping) ? mapping![1].AsString : null;

    private static string GetPattern(EvaluatedCall? mapping, RouteValues values) =>
        mapping switch
        {
            null when values.Area is not null => "{area}/" + DefaultPattern,
            null or { Arguments.IsEmpty: true } => DefaultPattern,
            _ => WebApplicationModel.GetTemplate(mapping, HasArea(mapping) ? 2 : 1).TrimStart('~'),
        };

    private static string? GetDefaultRouteValue(EvaluatedCall? mapping, string key)
    {
        var defaults = mapping?.FindArgument("defaults", HasArea(mapping) ? 3 : 2) as Instance;
        var value = defaults
            ?.Members.FirstOrDefault(member => member.Key.Equals(key, StringComparison.OrdinalIgnoreCase))
            .Value?.AsString;
        return value is { Length: > 0 } || key != "area" ? value : GetArea(mapping);
    }
}
