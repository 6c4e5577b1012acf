namespace SpofAnalyzers.Connections;

/// <summary>Reads the failover options that code sets where it creates a connection.</summary>
internal static class FailoverOptionReader
{
    public static IEnumerable<string> ReadFromOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var arguments = operation is IInvocationOperation call ? call.Arguments : ((IObjectCreationOperation)operation).Arguments;
        foreach (var argument in arguments)
        {
            if (ObjectPropertyValues.GetLambda(argument.Value) is { } lambda)
            {
                foreach (var option in ReadFromLambda(lambda))
                {
                    yield return option;
                }
            }
            else if (argument.Value is IDelegateCreationOperation { Target: IMethodReferenceOperation { Method: var method } })
            {
                foreach (var option in ReadFromMethodGroup(method, context, cancellationToken))
                {
                    yield return option;
                }
            }
            else if (
                argument.Value.Type?.Name == "MongoClientSettings"
                && ObjectPropertyValues.FromExpression(argument.Value).HasConstantValue("DirectConnection", true)
            )
            {
                yield return FailoverOptionParser.DirectConnection;
            }
            else if (argument.Value.Type?.Name is "NpgsqlConnectionStringBuilder" or "String")
            {
                foreach (var option in ReadFromConnectionStringBuilder(argument.Value))
                {
                    yield return option;
                }
            }
        }

        if (IsRoleInConnectionStringUnsupported(operation, context))
        {
            yield return ClientOptions.RoleInCode;
        }

        if (IsMultiHostDataSource(operation))
        {
            yield return "multiHost";
        }
    }

    /// <summary>Returns the options in the arguments of an unbound call, recognized by method name.</summary>
    public static IEnumerable<string> ReadFromUnboundCall(SyntaxNode call) => ReadFromCallNames(call.DescendantNodes());

    private static IEnumerable<string> ReadFromLambda(IAnonymousFunctionOperation lambda)
    {
        foreach (var call in lambda.Body.Descendants().OfType<IInvocationOperation>())
        {
            if (GetOptionForMethod(call.TargetMethod.Name) is { } option)
            {
                yield return option;
            }
        }
    }

    /// <summary>Returns the options that a method group sets: <c>UseSqlServer(text, ConfigureSqlOptions)</c>.</summary>
    private static IEnumerable<string> ReadFromMethodGroup(
        IMethodSymbol method,
        FactContext context,
        CancellationToken cancellationToken
    ) => ReadFromCallNames(SourceOperations.Get(context).GetDeclaration(method, cancellationToken)?.DescendantNodes() ?? []);

    private static IEnumerable<string> ReadFromCallNames(IEnumerable<SyntaxNode> nodes)
    {
        foreach (var call in nodes.OfType<InvocationExpressionSyntax>())
        {
            if (SyntaxNameIndex.GetSimpleName(call) is { } name && GetOptionForMethod(name) is { } option)
            {
                yield return option;
            }
        }
    }

    private static string? GetOptionForMethod(string method) =>
        method switch
        {
            "EnableRetryOnFailure" => ClientOptions.RetryOnFailure,
            "ExecutionStrategy" => "executionStrategy",
            _ => null,
        };

    /// <summary>Returns the failover options that code sets on a connection string builder.</summary>
    private static IEnumerable<string> ReadFromConnectionStringBuilder(IOperation value)
    {
        var builder = value switch
        {
            IPropertyReferenceOperation { Property.Name: "ConnectionString", Instance: { } instance } => instance,
            IInvocationOperation { TargetMethod.Name: "ToString", Instance: { } instance } => instance,
            _ => value.Type?.Name == "String" ? null : value,
        };
        if (builder is null)
        {
            yield break;
        }

        var settings = ObjectPropertyValues.FromExpression(builder);
        if (settings["FailoverPartner"] is not null)
        {
            yield return "failoverPartner";
        }

        if (settings.HasConstantValue("MultiSubnetFailover", true))
        {
            yield return "multiSubnetFailover";
        }

        if (settings["TargetSessionAttributes"] is { ConstantValue: { HasValue: true, Value: string attributes } })
        {
            yield return "targetSessionAttributes=" + attributes.ToLowerInvariant();
        }
    }

    /// <summary>
    /// Returns true for a data source before Npgsql 10, which does not accept the server role (<c>Target Session Attributes</c>)
    /// in a multi-host connection string. Tested with 8.0.0, 9.0.2 and 10.0.3. <c>NpgsqlConnection</c> always accepts it.
    /// </summary>
    private static bool IsRoleInConnectionStringUnsupported(IOperation operation, FactContext context)
    {
        var method = operation is IInvocationOperation call
            ? call.TargetMethod
            : ((IObjectCreationOperation)operation).Constructor;
        return method is { ContainingAssembly: { Name: "Npgsql" or "Npgsql.DependencyInjection" } library }
            && context.GetMajorVersion(library) < 10
            && method.ContainingType.Name != "NpgsqlConnection";
    }

    private static bool IsMultiHostDataSource(IOperation operation) =>
        operation is IObjectCreationOperation
        && ObjectPropertyValues.FromExpression(operation).Calls.Any(c => c.TargetMethod.Name == "BuildMultiHost");
}
