namespace SpofAnalyzers.Connections;

/// <summary>Determines when a connection is needed: during startup, for requests or for background work.</summary>
internal static class ConnectionPhase
{
    public static UsePhase GetUsePhase(
        IOperation operation,
        INamedTypeSymbol? contextType,
        IReadOnlyCollection<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (contextType is not null)
        {
            return StartupConnectionUses.GetOrCreate(context, cancellationToken).IsMigratedAtStartup(contextType)
                ? UsePhase.Startup | UsePhase.Request
                : UsePhase.Request;
        }

        var opening = FindOpeningOperation(operation);
        if (opening is null)
        {
            // A client that connects on first use is needed in the phase of the code that owns it.
            var isCreatedInBackground =
                operation is IObjectCreationOperation
                && CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Background;
            return isCreatedInBackground ? UsePhase.Background : UsePhase.Request;
        }

        var phase = CodePhase.GetPhase(opening, context, cancellationToken);
        var isMultiplexer = opening is IInvocationOperation { TargetMethod.ContainingType.Name: "ConnectionMultiplexer" };
        if (isMultiplexer && options.Contains(ClientOptions.ConnectsLater))
        {
            return UsePhase.Request; // Connect returns without a connection, so startup does not need one.
        }

        if (
            phase == UsePhase.Request
            && isMultiplexer
            && StartupConnectionUses.GetOrCreate(context, cancellationToken).IsMultiplexerResolved
        )
        {
            return UsePhase.Startup | UsePhase.Request;
        }

        // A multiplexer or broker connection opened at startup is also used later; a database connection is short-lived.
        return phase == UsePhase.Startup && !IsDatabaseConnection(operation) ? UsePhase.Startup | UsePhase.Request : phase;
    }

    /// <summary>Returns the operation that opens the connection, or null if the library opens it lazily.</summary>
    public static IOperation? FindOpeningOperation(IOperation operation) =>
        operation switch
        {
            IInvocationOperation
            {
                TargetMethod: { ContainingType.Name: "ConnectionMultiplexer" }
                    or { Name: "Connect" or "ConnectAsync", IsExtensionMethod: false }
            } => operation,
            _ when IsDatabaseConnection(operation) => operation,
            IObjectCreationOperation { Type.Name: "ConnectionFactory" } creation => ObjectPropertyValues
                .FromExpression(creation)
                .Calls.FirstOrDefault(c => c.TargetMethod.Name is "CreateConnection" or "CreateConnectionAsync"),
            _ => null,
        };

    private static bool IsDatabaseConnection(IOperation operation) =>
        operation is IObjectCreationOperation { Type.Name: "SqlConnection" or "NpgsqlConnection" or "MySqlConnection" };
}
