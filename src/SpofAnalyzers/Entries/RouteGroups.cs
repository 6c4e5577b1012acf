namespace SpofAnalyzers.Entries;

/// <summary>The calls that lead to the object that a route is mapped on: <c>app.MapGroup("/api").AddEndpointFilter&lt;QuotaFilter>()</c>.</summary>
internal static class RouteGroups
{
    /// <summary>The paths of all groups around a route, outermost first.</summary>
    public static string PrefixOf(IEnumerable<InvocationExpressionSyntax> calls, Frame frame, ProgramCode code) =>
        calls.Aggregate("", (inner, call) => TreeNames.NameOf(call) == "MapGroup" && call.ArgumentList.Arguments is [{ Expression: var path }, ..]
            ? RouteText.Join(RouteText.TextOf(path, frame, code) ?? "", inner) : inner);

    /// <summary>The chain of calls that made the target, last one first; through variables, and through the callers of a method that is handed it.</summary>
    public static IEnumerable<InvocationExpressionSyntax> CallsOn(ExpressionSyntax? target, ProgramCode code)
    {
        for (var steps = 0; target is not null && steps < 50; steps++)
        {
            switch (target)
            {
                case InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call:
                    yield return call;
                    target = access.Expression;
                    break;
                case ParenthesizedExpressionSyntax parenthesized:
                    target = parenthesized.Expression;
                    break;
                case IdentifierNameSyntax name:
                    target = code.Locals.Find(name.Identifier.ValueText, name) switch
                    {
                        VariableDeclaratorSyntax variable => variable.Initializer?.Value,
                        ParameterSyntax parameter => ArgumentOf(parameter, code),
                        _ => null,
                    };
                    break;
                default:
                    target = null;
                    break;
            }
        }
    }

    /// <summary>What the only call of a method hands to a parameter; null where there are several, or none.</summary>
    private static ExpressionSyntax? ArgumentOf(ParameterSyntax parameter, ProgramCode code)
    {
        if (parameter.Parent?.Parent is not MethodDeclarationSyntax method)
        {
            return null;
        }

        var calls = code.Declared.CallsNamed(method.Identifier.ValueText);
        var at = method.ParameterList.Parameters.IndexOf(parameter);
        return calls is not [var call] ? null
            : at == 0 && parameter.Modifiers.Any(m => m.ValueText == "this") ? (call.Expression as MemberAccessExpressionSyntax)?.Expression
            : call.ArgumentList.Arguments.ElementAtOrDefault(at)?.Expression;
    }
}
