using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Evaluates conditions on the request's path and HTTP method for one route.</summary>
internal static class RequestMatching
{
    /// <summary>A suffix that marks a path as complete, so that a prefix comparison of two such paths tests equality.</summary>
    private const string EndOfPathMarker = "/?";

    /// <summary>
    /// Returns true if a test holds for all requests of an entry point, false if it holds for none, and otherwise null.
    /// </summary>
    public static bool? Evaluate(ConditionVariable variable, ProgramEntryPoint entry)
    {
        if (
            variable.Kind != VariableKind.Request
            || entry.Category is not (EntryKind.Route or EntryKind.Health)
            || entry.Name.Split([' '], 2) is not [var verb, var template]
        )
        {
            return null;
        }

        var (isPath, test, text) = RequestProperty.Parse(variable);
        if (!isPath)
        {
            return verb == "ANY" ? null : verb.Equals(text, StringComparison.OrdinalIgnoreCase);
        }

        // Only the part of the template before its first route parameter is the same for all requests.
        var parameterStart = template.IndexOf('{');
        var path =
            parameterStart >= 0 ? template.Substring(0, parameterStart) : template.Split('?')[0].TrimEnd('/') + EndOfPathMarker;
        var expected = test switch
        {
            RequestComparison.Equal => text.TrimEnd('/') + EndOfPathMarker,
            RequestComparison.StartsWithSegments => text.TrimEnd('/') + "/",
            _ => text,
        };
        if (path.StartsWith(expected, StringComparison.OrdinalIgnoreCase))
        {
            return true;
        }

        return expected.StartsWith(path, StringComparison.OrdinalIgnoreCase) ? null : false;
    }
}
