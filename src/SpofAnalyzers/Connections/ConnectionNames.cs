namespace SpofAnalyzers.Connections;

/// <summary>Names a connection after its <c>DbContext</c>, its containing type or its configuration key.</summary>
internal static class ConnectionNames
{
    /// <summary>Returns the <c>DbContext</c> type that the call configures, or null.</summary>
    public static INamedTypeSymbol? FindDbContextType(IOperation operation, FactContext context)
    {
        if (
            operation is IInvocationOperation { TargetMethod.TypeArguments: [.., var argument] }
            && context.Arguments.SubstituteTypeParameter(argument) is INamedTypeSymbol own
            && IsDbContext(own)
        )
        {
            return own;
        }

        for (var at = operation.Parent; at is not null; at = at.Parent)
        {
            if (
                at is IInvocationOperation { TargetMethod: { Name: var name, TypeArguments: [.., var outer] } }
                && name.StartsWith("Add", StringComparison.Ordinal)
                && context.Arguments.SubstituteTypeParameter(outer) is INamedTypeSymbol found
                && IsDbContext(found)
            )
            {
                return found;
            }
        }

        return operation.GetEnclosingSymbol()?.ContainingType is { } type && IsDbContext(type)
            ? type
            : FindDbContextTypeFromSyntax(operation);
    }

    /// <summary>
    /// Reads the <c>DbContext</c> type from the syntax of an enclosing call. <c>AddDbContext&lt;T></c> does not bind if any call
    /// in its lambda does not, for example because a package is missing.
    /// </summary>
    private static INamedTypeSymbol? FindDbContextTypeFromSyntax(IOperation operation) =>
        operation
            .Syntax.Ancestors()
            .OfType<InvocationExpressionSyntax>()
            .Select(call =>
                call.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && name.Identifier.ValueText.Contains("DbContext")
                    ? operation.SemanticModel?.GetTypeInfo(name.TypeArgumentList.Arguments.Last()).Type as INamedTypeSymbol
                    : null
            )
            .FirstOrDefault(written => written is not null && IsDbContext(written));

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

        // A key that merely may override a known host does not identify the connection.
        var keyName = address.UnknownReason is null ? GetNameFromKey(address.Key) : null;
        return keyName ?? server.Name;
    }

    private static bool IsDbContext(INamedTypeSymbol type)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            if (at.Name is "DbContext")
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
