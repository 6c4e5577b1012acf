namespace SpofAnalyzers.Flow;

/// <summary>Resolves an address argument of a call that was matched by name because its library is missing.</summary>
internal static class NamedAddress
{
    /// <summary>
    /// Resolves the address through the semantic model. If that fails and the expression looks like a configuration read, returns
    /// the configuration key.
    /// </summary>
    public static AddressFact AddressFromName(
        ExpressionSyntax value,
        NameMatch match,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var fact = match.Operation(value) is { } operation
            ? ValueFlow.ResolveAddress(operation, context, cancellationToken)
            : AddressFact.Unknown("the value is computed at run time", value.GetLocation());
        return fact.Source == AddressSource.Unknown && KeyOf(Written(value), match, context, cancellationToken) is { } key
            ? new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = ConfigurationKey.Normalize(key),
                Location = value.GetLocation(),
            }
            : fact;
    }

    /// <summary>Strips <c>new Uri(…)</c>, parentheses, <c>!</c> and the right operand of <c>??</c> from an expression.</summary>
    private static ExpressionSyntax Written(ExpressionSyntax value) =>
        value switch
        {
            ParenthesizedExpressionSyntax parenthesized => Written(parenthesized.Expression),
            PostfixUnaryExpressionSyntax forgiven => Written(forgiven.Operand),
            BinaryExpressionSyntax
            {
                OperatorToken.RawKind: (int)Microsoft.CodeAnalysis.CSharp.SyntaxKind.QuestionQuestionToken
            } coalesce => Written(coalesce.Left),
            ObjectCreationExpressionSyntax { Type: var type, ArgumentList.Arguments: [var text] }
                when TreeNames.NameOf(type) == "Uri" => Written(text.Expression),
            _ => value,
        };

    /// <summary>
    /// Returns the key that <c>configuration["A:B"]</c>, <c>configuration.GetConnectionString("A")</c> or
    /// <c>configuration.GetValue&lt;string&gt;("A:B")</c> reads. Returns null for other expressions.
    /// </summary>
    private static string? KeyOf(
        ExpressionSyntax value,
        NameMatch match,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        value switch
        {
            ElementAccessExpressionSyntax { Expression: var read, ArgumentList.Arguments: [var key] }
                when IsConfiguration(read, match) => Text(key.Expression, match, context, cancellationToken),
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax { Expression: var read },
                ArgumentList.Arguments: [var key, ..]
            } call when IsUnknown(read, match) => TreeNames.NameOf(call) switch
            {
                "GetConnectionString" => Text(key.Expression, match, context, cancellationToken) is { } name
                    ? ConfigurationKey.ConnectionStrings + name
                    : null,
                "GetValue" when IsConfiguration(read, match) => Text(key.Expression, match, context, cancellationToken),
                _ => null,
            },
            _ => null,
        };

    private static string? Text(
        ExpressionSyntax key,
        NameMatch match,
        FactContext context,
        CancellationToken cancellationToken
    ) => match.Operation(key) is { } operation ? ValueFlow.GetText(operation, context, cancellationToken) : null;

    /// <summary>Returns true if the type of the expression is unknown and its name ends in "config" or "configuration".</summary>
    private static bool IsConfiguration(ExpressionSyntax read, NameMatch match) =>
        IsUnknown(read, match)
        && read switch
        {
            IdentifierNameSyntax name => IsConfigurationName(name.Identifier.ValueText),
            MemberAccessExpressionSyntax member => IsConfigurationName(member.Name.Identifier.ValueText),
            InvocationExpressionSyntax call => TreeNames.NameOf(call) is { } method && IsConfigurationName(method),
            _ => false,
        };

    private static bool IsConfigurationName(string name) =>
        name.EndsWith("config", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith("configuration", StringComparison.OrdinalIgnoreCase);

    private static bool IsUnknown(ExpressionSyntax read, NameMatch match) => match.TypeOf(read) is null or IErrorTypeSymbol;
}
