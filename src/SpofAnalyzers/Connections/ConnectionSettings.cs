namespace SpofAnalyzers.Connections;

/// <summary>Reads the failover options that code sets where it creates a connection.</summary>
internal static class ConnectionSettings
{
    public static IEnumerable<string> Around(IOperation operation, FactContext context)
    {
        foreach (
            var argument in operation is IInvocationOperation call
                ? call.Arguments
                : ((IObjectCreationOperation)operation).Arguments
        )
        {
            if (ObjectSettings.Lambda(argument.Value) is { } lambda)
            {
                foreach (var option in InLambda(lambda))
                {
                    yield return option;
                }
            }
            else if (argument.Value is IDelegateCreationOperation { Target: IMethodReferenceOperation { Method: var method } })
            {
                foreach (var option in InMethod(method))
                {
                    yield return option;
                }
            }
            else if (
                argument.Value.Type?.Name == "MongoClientSettings"
                && ObjectSettings.SettingsOfObject(argument.Value).IsConstant("DirectConnection", true)
            )
            {
                yield return ConnectionOptions.Direct;
            }
            else if (argument.Value.Type?.Name is "NpgsqlConnectionStringBuilder" or "String")
            {
                foreach (var option in OfBuilder(argument.Value))
                {
                    yield return option;
                }
            }
        }

        if (TakesNoRoleInText(operation, context))
        {
            yield return ClientOptions.RoleInCode;
        }

        if (IsBuiltForSeveralHosts(operation))
        {
            yield return "multiHost";
        }
    }

    /// <summary>Returns the options in the arguments of an unbound call, recognized by method name.</summary>
    public static IEnumerable<string> Written(SyntaxNode call) => Named(call.DescendantNodes());

    private static IEnumerable<string> InLambda(IAnonymousFunctionOperation lambda)
    {
        foreach (var call in lambda.Body.Descendants().OfType<IInvocationOperation>())
        {
            if (OptionOf(call.TargetMethod.Name) is { } option)
            {
                yield return option;
            }
        }
    }

    /// <summary>Returns the options that a method group sets: <c>UseSqlServer(text, ConfigureSqlOptions)</c>.</summary>
    private static IEnumerable<string> InMethod(IMethodSymbol method)
    {
        foreach (var reference in method.DeclaringSyntaxReferences)
        {
            foreach (var option in Named(reference.GetSyntax().DescendantNodes()))
            {
                yield return option;
            }
        }
    }

    private static IEnumerable<string> Named(IEnumerable<SyntaxNode> nodes)
    {
        foreach (var call in nodes.OfType<InvocationExpressionSyntax>())
        {
            if (TreeNames.NameOf(call) is { } name && OptionOf(name) is { } option)
            {
                yield return option;
            }
        }
    }

    private static string? OptionOf(string method) =>
        method switch
        {
            "EnableRetryOnFailure" => ClientOptions.RetryOnFailure,
            "ExecutionStrategy" => "executionStrategy",
            _ => null,
        };

    /// <summary>Returns the failover options that code sets on a connection string builder.</summary>
    private static IEnumerable<string> OfBuilder(IOperation value)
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

        var settings = ObjectSettings.SettingsOfObject(builder);
        if (settings["FailoverPartner"] is not null)
        {
            yield return "failoverPartner";
        }

        if (settings.IsConstant("MultiSubnetFailover", true))
        {
            yield return "multiSubnetFailover";
        }

        if (settings["TargetSessionAttributes"] is { ConstantValue: { HasValue: true, Value: string attributes } })
        {
            yield return "targetSessionAttributes=" + attributes.ToLowerInvariant();
        }
    }

    /// <summary>
    /// Returns true for a data source before Npgsql 10, which does not accept the server role in a multi-host connection string.
    /// Tested with 8.0.0, 9.0.2 and 10.0.3. <c>NpgsqlConnection</c> accepts the role in all of them.
    /// </summary>
    private static bool TakesNoRoleInText(IOperation operation, FactContext context)
    {
        var made = operation is IInvocationOperation call ? call.TargetMethod : ((IObjectCreationOperation)operation).Constructor;
        return made is { ContainingAssembly: { Name: "Npgsql" or "Npgsql.DependencyInjection" } library }
            && context.MajorOf(library) < 10
            && made.ContainingType.Name != "NpgsqlConnection";
    }

    private static bool IsBuiltForSeveralHosts(IOperation operation) =>
        operation is IObjectCreationOperation
        && ObjectSettings.SettingsOfObject(operation).Calls.Any(c => c.TargetMethod.Name == "BuildMultiHost");
}
