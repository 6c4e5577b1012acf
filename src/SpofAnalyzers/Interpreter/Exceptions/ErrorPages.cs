namespace SpofAnalyzers.Interpreter;

/// <summary>Recognizes the response of a catch block that shows another page instead of doing the work.</summary>
internal static class ErrorPages
{
    /// <summary>
    /// Returns true for a view without data, constant HTML or a local redirect that the body does not return on success.
    /// </summary>
    public static bool ShowsOtherPage(EvaluatedCall call, MethodBody body)
    {
        if (call is not { Kind: CallKind.Method, DeclaringType.IsSource: false } || call[0].AsString is not { } page)
        {
            return false;
        }

        var isView = call is { Name: "View", Arguments.Length: 1 };
        var isLocalRedirect = call.Name.Contains("Redirect") && !page.Contains("//");
        var isConstantHtml = call[1].AsString?.StartsWith("text/html", StringComparison.OrdinalIgnoreCase) == true;
        return (isView || isLocalRedirect || isConstantHtml)
            && !body
                .Syntax.DescendantNodes(node => node is not (CatchClauseSyntax or TypeDeclarationSyntax))
                .Any(node => node.IsEquivalentTo(call.Syntax, topLevel: false));
    }
}
