namespace SpofAnalyzers.Connections;

/// <summary>Names a connection after its <c>DbContext</c>, its containing type or its configuration key.</summary>
internal static class ConnectionNames
{
    /// <summary>Returns the <c>DbContext</c> type that the call configures, or null.</summary>
    public static INamedTypeSymbol? FindDbContextType(IOperation operation, FactContext context)
    {
        if (operation is IInvocationOperation call && GetDbContextTypeArgument(call, context) is { } typeArgument)
        {
            return typeArgument;
        }

        for (var ancestor = operation.Parent; ancestor is not null; ancestor = ancestor.Parent)
        {
            if (
                ancestor is not IInvocationOperation outer
                || !outer.TargetMethod.Name.StartsWith("Add", StringComparison.Ordinal)
            )
            {
                continue;
            }

            if (GetDbContextTypeArgument(outer, context) is { } registered)
            {
                return registered;
            }
        }

        if (operation.GetEnclosingSymbol()?.ContainingType is { } type && IsDbContext(type))
        {
            return type;
        }

        return FindDbContextTypeFromSyntax(operation);
    }

    private static INamedTypeSymbol? GetDbContextTypeArgument(IInvocationOperation call, FactContext context)
    {
        if (call.TargetMethod.TypeArguments is not [.., var argument])
        {
            return null;
        }

        return context.Arguments.SubstituteTypeParameter(argument) is INamedTypeSymbol type && IsDbContext(type) ? type : null;
    }

    /// <summary>
    /// Reads the <c>DbContext</c> type from the options builder or an enclosing call. <c>AddDbContext&lt;T></c> does not bind if
    /// any call in its lambda does not, for example because a package is missing.
    /// </summary>
    private static INamedTypeSymbol? FindDbContextTypeFromSyntax(IOperation operation)
    {
        if (
            operation is IInvalidOperation
            && operation.Syntax is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax provider }
            && operation.SemanticModel?.GetTypeInfo(provider.Expression).Type
                is INamedTypeSymbol { Name: "DbContextOptionsBuilder", TypeArguments: [INamedTypeSymbol configured] }
        )
        {
            return configured;
        }

        foreach (var call in operation.Syntax.AncestorsAndSelf().OfType<InvocationExpressionSyntax>())
        {
            if (
                call.Expression is not MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                || !name.Identifier.ValueText.Contains("DbContext")
            )
            {
                continue;
            }

            var typeArgument = operation.SemanticModel?.GetTypeInfo(name.TypeArgumentList.Arguments.Last()).Type;
            if (typeArgument is INamedTypeSymbol type && IsDbContext(type))
            {
                return type;
            }
        }

        return null;
    }

    public static string GetDisplayName(IOperation operation, Server server, AddressFact address)
    {
        var type = operation.GetEnclosingSymbol()?.ContainingType;
        var isSetupCode =
            type is null
            || type.IsStatic
            || type.Name is "Program" or "Startup" or "<Program>$"
            || type.Name.EndsWith("Extensions", StringComparison.Ordinal)
            || type.Name.EndsWith("Module", StringComparison.Ordinal);
        if (!isSetupCode)
        {
            return type!.Name;
        }

        // With an unknown reason, the key is only an optional override (such as AWS:ServiceURL) and makes a poor name.
        var keyName = address.UnknownReason is null ? GetNameFromKey(address.Key) : null;
        return keyName ?? server.Name;
    }

    private static bool IsDbContext(INamedTypeSymbol type)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current.Name is "DbContext")
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns "Orders" for <c>ConnectionStrings:Orders</c> and "Redis" for <c>Redis:Endpoint</c>.</summary>
    private static string? GetNameFromKey(string? key)
    {
        if (key is null)
        {
            return null;
        }

        var parts = key.Split(':');
        if (parts.Length == 1)
        {
            return parts[0];
        }

        var isConnectionString = string.Equals(parts[0], "ConnectionStrings", StringComparison.OrdinalIgnoreCase);
        return isConnectionString ? parts[1] : parts[parts.Length - 2];
    }
}
