namespace SpofAnalyzers.Connections;

/// <summary>Names a connection as a person would: its context type, the type that opens it, or what its key says.</summary>
internal static class ConnectionNames
{
    /// <summary>The DbContext that the call configures, or null.</summary>
    public static INamedTypeSymbol? ContextType(IOperation operation, FactContext context)
    {
        if (
            operation is IInvocationOperation { TargetMethod.TypeArguments: [.., var argument] }
            && context.Arguments.ArgumentOfTypeParameter(argument) is INamedTypeSymbol own
            && IsContext(own)
        )
        {
            return own;
        }

        for (var at = operation.Parent; at is not null; at = at.Parent)
        {
            if (
                at is IInvocationOperation { TargetMethod: { Name: var name, TypeArguments: [.., var outer] } }
                && name.StartsWith("Add", StringComparison.Ordinal)
                && context.Arguments.ArgumentOfTypeParameter(outer) is INamedTypeSymbol found
                && IsContext(found)
            )
            {
                return found;
            }
        }

        return operation.EnclosingSymbol()?.ContainingType is { } type && IsContext(type) ? type : WrittenAround(operation);
    }

    /// <summary>One call in its function that does not bind, such as that of a package which is not at hand, leaves <c>AddDbContext&lt;T></c> unbound too.</summary>
    private static INamedTypeSymbol? WrittenAround(IOperation operation) =>
        operation
            .Syntax.Ancestors()
            .OfType<InvocationExpressionSyntax>()
            .Select(call =>
                call.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && name.Identifier.ValueText.Contains("DbContext")
                    ? operation.SemanticModel?.GetTypeInfo(name.TypeArgumentList.Arguments.Last()).Type as INamedTypeSymbol
                    : null
            )
            .FirstOrDefault(written => written is not null && IsContext(written));

    public static string NameOfConnection(IOperation operation, Server server, AddressFact address)
    {
        var type = operation.EnclosingSymbol()?.ContainingType;
        var isPlumbing =
            type is null
            || type.IsStatic
            || type.Name is "Program" or "Startup" or "<Program>$"
            || type.Name.EndsWith("Extensions", StringComparison.Ordinal)
            || type.Name.EndsWith("Module", StringComparison.Ordinal);
        // A key that only may change a known host says nothing about the connection.
        return !isPlumbing ? type!.Name : (address.UnknownReason is null ? KeyName(address.Key) : null) ?? server.Name;
    }

    private static bool IsContext(INamedTypeSymbol type)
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

    /// <summary>"Orders" of <c>ConnectionStrings:Orders</c>, "Redis" of <c>Redis:Endpoint</c>.</summary>
    private static string? KeyName(string? key)
    {
        if (key is null)
        {
            return null;
        }

        var parts = key.Split(':');
        return parts.Length > 1 && string.Equals(parts[0], "ConnectionStrings", StringComparison.OrdinalIgnoreCase) ? parts[1]
            : parts.Length > 1 ? parts[parts.Length - 2]
            : parts[0];
    }
}
