namespace SpofAnalyzers.Search;

/// <summary>Resolves an address argument of a call that was matched by name because its library is missing.</summary>
internal static class UnboundAddressResolver
{
    /// <summary>
    /// Resolves the address through the semantic model. If that fails and the expression looks like a configuration read, returns
    /// the configuration key.
    /// </summary>
    public static AddressFact Resolve(
        ExpressionSyntax value,
        UnboundNameMatcher matcher,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var fact = matcher.GetOperation(value) is { } operation
            ? ValueFlow.ResolveAddress(operation, context, cancellationToken)
            : AddressFact.CreateUnknown("the value is computed at run time", value.GetLocation());
        return
            fact.Source == AddressSource.Unknown
            && GetConfigurationKey(Unwrap(value), matcher, context, cancellationToken) is { } key
            ? new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = ConfigurationKey.Normalize(key),
                Location = value.GetLocation(),
            }
            : fact;
    }

    /// <summary>Strips <c>new Uri(…)</c>, parentheses, <c>!</c> and the right operand of <c>??</c> from an expression.</summary>
    private static ExpressionSyntax Unwrap(ExpressionSyntax value) =>
        value switch
        {
            ParenthesizedExpressionSyntax parenthesized => Unwrap(parenthesized.Expression),
            PostfixUnaryExpressionSyntax nullForgiving => Unwrap(nullForgiving.Operand),
            BinaryExpressionSyntax
            {
                OperatorToken.RawKind: (int)Microsoft.CodeAnalysis.CSharp.SyntaxKind.QuestionQuestionToken
            } coalesce => Unwrap(coalesce.Left),
            ObjectCreationExpressionSyntax { Type: var type, ArgumentList.Arguments: [var text] }
                when SyntaxNameIndex.GetSimpleName(type) == "Uri" => Unwrap(text.Expression),
            _ => value,
        };

    /// <summary>
    /// Returns the key that <c>configuration["A:B"]</c>, <c>configuration.GetConnectionString("A")</c> or
    /// <c>configuration.GetValue&lt;string&gt;("A:B")</c> reads. Returns null for other expressions.
    /// </summary>
    private static string? GetConfigurationKey(
        ExpressionSyntax value,
        UnboundNameMatcher matcher,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        value switch
        {
            ElementAccessExpressionSyntax { Expression: var receiver, ArgumentList.Arguments: [var key] }
                when IsUnboundConfiguration(receiver, matcher) => GetKeyText(key.Expression, matcher, context, cancellationToken),
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax { Expression: var receiver },
                ArgumentList.Arguments: [var key, ..]
            } call when HasUnknownType(receiver, matcher) => SyntaxNameIndex.GetSimpleName(call) switch
            {
                "GetConnectionString" => GetKeyText(key.Expression, matcher, context, cancellationToken) is { } name
                    ? ConfigurationKey.ConnectionStringsPrefix + name
                    : null,
                "GetValue" when IsUnboundConfiguration(receiver, matcher) => GetKeyText(
                    key.Expression,
                    matcher,
                    context,
                    cancellationToken
                ),
                _ => null,
            },
            _ => null,
        };

    private static string? GetKeyText(
        ExpressionSyntax key,
        UnboundNameMatcher matcher,
        FactContext context,
        CancellationToken cancellationToken
    ) => matcher.GetOperation(key) is { } operation ? ValueFlow.GetConstantText(operation, context, cancellationToken) : null;

    /// <summary>Returns true if the type of the expression is unknown and its name ends in "config" or "configuration".</summary>
    private static bool IsUnboundConfiguration(ExpressionSyntax receiver, UnboundNameMatcher matcher) =>
        HasUnknownType(receiver, matcher)
        && receiver switch
        {
            IdentifierNameSyntax name => IsConfigurationName(name.Identifier.ValueText),
            MemberAccessExpressionSyntax member => IsConfigurationName(member.Name.Identifier.ValueText),
            InvocationExpressionSyntax call => SyntaxNameIndex.GetSimpleName(call) is { } method && IsConfigurationName(method),
            _ => false,
        };

    private static bool IsConfigurationName(string name) =>
        name.EndsWith("config", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith("configuration", StringComparison.OrdinalIgnoreCase);

    private static bool HasUnknownType(ExpressionSyntax receiver, UnboundNameMatcher matcher) =>
        matcher.GetExpressionType(receiver) is null or IErrorTypeSymbol;
}
