namespace SpofAnalyzers.Entries;

/// <summary>The calls that lead to the object that a route is mapped on: <c>app.MapGroup("/api").AddEndpointFilter&lt;QuotaFilter>()</c>.</summary>
internal static class RouteGroups
{
    /// <summary>Calls, variables and parameters on the ways through one caller; more than people write.</summary>
    private const int MaxSteps = 500;

    /// <summary>The paths of all groups around a route, outermost first.</summary>
    public static string PrefixOf(IEnumerable<InvocationExpressionSyntax> calls, ProgramCode code) =>
        calls.Aggregate("", (inner, call) =>
            TreeNames.NameOf(call) == "MapGroup" && call.ArgumentList.Arguments is [{ Expression: var path }, ..]
                ? RouteText.Join(
                    RouteText.TextOf(path, new EntryWork(code).FrameOf(call), code) ?? RouteText.HoleFor(path),
                    inner
                )
                : inner
        );

    /// <summary>
    /// The chains of calls that made the target, each with its last call first; through variables, and through each caller of a method that is handed it, whose
    /// call is among them.
    /// </summary>
    public static List<List<InvocationExpressionSyntax>> ChainsTo(ExpressionSyntax target, ProgramCode code)
    {
        var (chains, steps) = (new List<List<InvocationExpressionSyntax>>(1), 0);
        Follow(target, [], chains, code, ref steps);
        return chains;
    }

    private static void Follow(
        ExpressionSyntax? target,
        List<InvocationExpressionSyntax> chain,
        List<List<InvocationExpressionSyntax>> chains,
        ProgramCode code,
        ref int steps
    )
    {
        var isInFirstMethod = steps == 0;
        while (target is not null && ++steps < MaxSteps)
        {
            switch (target is IdentifierNameSyntax name ? code.Locals.Find(name.Identifier.ValueText, name) : target)
            {
                case InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call:
                    chain.Add(call);
                    target = access.Expression;
                    break;
                case ParenthesizedExpressionSyntax parenthesized:
                    target = parenthesized.Expression;
                    break;
                case VariableDeclaratorSyntax variable:
                    target = variable.Initializer?.Value;
                    break;
                case ParameterSyntax { Parent.Parent: MethodDeclarationSyntax method } parameter
                    when CallersOf(method, code) is [var first, ..] callers && !chain.Contains(first):
                    for (var i = 0; i < callers.Count && (isInFirstMethod || steps < MaxSteps); i++)
                    {
                        steps = isInFirstMethod ? 1 : steps; // One method may be called for each route.
                        Follow(ArgumentOf(callers[i], method, parameter), [.. chain, callers[i]], chains, code, ref steps);
                    }

                    return;
                default:
                    target = null;
                    break;
            }
        }

        chains.Add(chain);
    }

    /// <summary>Other than itself; none where several calls may mean other methods of that name.</summary>
    private static List<InvocationExpressionSyntax> CallersOf(MethodDeclarationSyntax method, ProgramCode code)
    {
        var named = code.Declared.CallsNamed(method.Identifier.ValueText);
        var isOnly =
            named.Count == 1 || (code.Declared.ExtensionsNamed(method.Identifier.ValueText) is [var only] && only == method);
        return
        [
            .. named.Where(call =>
                !(call.SyntaxTree == method.SyntaxTree && method.Span.Contains(call.Span))
                && (isOnly || ProgramTypes.NamesByItsType(call.Expression, method))
            ),
        ];
    }

    private static ExpressionSyntax? ArgumentOf(
        InvocationExpressionSyntax call,
        MethodDeclarationSyntax method,
        ParameterSyntax parameter
    )
    {
        var at =
            method.ParameterList.Parameters.IndexOf(parameter)
            - (ProgramTypes.IsExtension(method) && !ProgramTypes.NamesByItsType(call.Expression, method) ? 1 : 0);
        return at < 0
            ? (call.Expression as MemberAccessExpressionSyntax)?.Expression
            : call.ArgumentList.Arguments.ElementAtOrDefault(at)?.Expression;
    }
}
