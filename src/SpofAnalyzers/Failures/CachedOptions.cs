namespace SpofAnalyzers.Failures;

/// <summary>
/// Recognizes the options whose setup keeps its exception. Measured on .NET 11: <c>IOptionsMonitor</c> keeps it, and
/// <c>IOptions</c> does not. Authentication handlers read their options through a monitor.
/// </summary>
internal static class CachedOptions
{
    private const string SchemeOptionsName = "Microsoft.AspNetCore.Authentication.AuthenticationSchemeOptions";

    /// <summary>Names the monitor that keeps a failure of a call's callback; null if there is none.</summary>
    public static string? Describe(
        IInvocationOperation call,
        IMethodSymbol? callback,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            callback is not { ReturnsVoid: true, Parameters: [{ Type: var options }, ..] }
            || !call.TargetMethod.ContainingType.IsInNamespace("Microsoft")
        )
        {
            return null;
        }

        var isValidatedAtStart =
            call.GetAncestors().Any(outer => outer is IInvocationOperation { TargetMethod.Name: "ValidateOnStart" })
            || Callees
                .GetCalls(call)
                .Any(inner => inner.TargetMethod.Name is "ValidateOnStart" or "AddOptionsWithValidateOnStart");
        var configures =
            call.TargetMethod.Name is "Configure" or "PostConfigure" || context.IsOrInherits(options, SchemeOptionsName);
        return configures && !isValidatedAtStart ? Describe(options, context, cancellationToken) : null;
    }

    /// <summary>Names the monitor that keeps a failure of a method of <c>IConfigureOptions</c>; null if there is none.</summary>
    public static string? Describe(IMethodSymbol method, FactContext context, CancellationToken cancellationToken) =>
        Callers.GetDispatchTargets(method).Select(target => target.ContainingType).Any(IsOptionsSetup)
        && method.Parameters is [.., var options]
            ? Describe(options.Type, context, cancellationToken)
            : null;

    private static bool IsOptionsSetup(INamedTypeSymbol type) =>
        type.Name is "IConfigureOptions" or "IConfigureNamedOptions" or "IPostConfigureOptions";

    private static string? Describe(ITypeSymbol options, FactContext context, CancellationToken cancellationToken)
    {
        var monitors = CallSearch.FindMentions("IOptionsMonitor", context, cancellationToken).OfType<GenericNameSyntax>();
        return
            context.IsOrInherits(options, SchemeOptionsName)
            || monitors.Any(monitor => SyntaxNameIndex.GetSimpleName(monitor.TypeArgumentList.Arguments[0]) == options.Name)
            ? $"'IOptionsMonitor<{options.Name}>'"
            : null;
    }
}
