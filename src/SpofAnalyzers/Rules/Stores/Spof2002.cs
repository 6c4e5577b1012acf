using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2002: Reports failover settings that the driver rejects in combination. The error appears only when the connection is
/// opened, or, for an incomplete host list, when the primary fails.
/// </summary>
internal sealed class Spof2002() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2002",
        DiagnosticSeverity.Warning,
        "Failover settings conflict",
        "{0}: {1}.",
        "Conflicting failover settings are detected only at run time, where they break the connection or its failover."
    );

    public override IReadOnlyList<string> Calls =>
        [
            "UseSqlServer",
            "AddSqlServer",
            "UseNpgsql",
            "AddNpgsql",
            "AddNpgsqlDataSource",
            "AddNpgsqlSlimDataSource",
            "UseMySQL",
            "Create",
            "Connect",
            "ConnectAsync",
            "AddStackExchangeRedisCache",
        ];

    public override IReadOnlyList<string> Creations =>
        [
            "SqlConnection",
            "NpgsqlConnection",
            "NpgsqlDataSourceBuilder",
            "NpgsqlSlimDataSourceBuilder",
            "MySqlConnection",
            "CosmosClientOptions",
        ];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node is not InvocationExpressionSyntax call
        || TreeNames.NameOf(call) switch
        {
            "Create" => call.Expression.ToString().EndsWith("NpgsqlDataSource.Create", StringComparison.Ordinal),
            "Connect" or "ConnectAsync" => context.ReferencedAssemblies.Contains("StackExchange.Redis"),
            _ => true,
        };

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is IObjectCreationOperation { Type.Name: "CosmosClientOptions" } cosmos)
        {
            return OfCosmos(cosmos, context);
        }

        if (
            ConnectionFacts.From(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact
            || (
                fact.Address.IsThroughBuilder && !(fact.Server == Server.PostgreSql && LeavesRoleOpen(context, cancellationToken))
            )
            || (fact.Server == Server.Redis && CallSearch.Mentions(context, cancellationToken, "ServiceName", "CommandMap"))
            || IsSetFurther(operation)
            || ConnectionValues.IsIgnored(fact.Address.Key, context)
        )
        {
            return null;
        }

        var options =
            fact.Server == Server.PostgreSql
                ? [.. fact.Options, .. context.GetOrCreate(c => new ProgramUse(c, cancellationToken)).Options]
                : fact.Options;
        var use = ConnectionTexts.UseOf(DriverOf(operation, fact), fact.Name, fact.Address, options, context);
        return ConnectionTexts.Judge(Rule, fact.Location, use, fact.Address, context)?.With("clientName", fact.Name);
    }

    /// <summary>
    /// Returns true if no Npgsql builder sets the target session attributes, and none combines a connection string with a
    /// <c>Host</c>. The connection string or the host list alone then determines the connection.
    /// </summary>
    private static bool LeavesRoleOpen(FactContext context, CancellationToken cancellationToken) =>
        !CallSearch.Mentions(context, cancellationToken, "TargetSessionAttributes")
        && !CallSearch.Says("Session", context, cancellationToken)
        && context
            .Compilation.SyntaxTrees.SelectMany(tree =>
                TreeNames.NamesInFile(tree, cancellationToken).Creations("NpgsqlConnectionStringBuilder")
            )
            .All(made =>
                made.ArgumentList is not { Arguments.Count: > 0 } || !CallSearch.Mentions(context, cancellationToken, "Host")
            );

    private static ConnectionDriver DriverOf(IOperation operation, ConnectionFact fact)
    {
        var createdType = (operation as IObjectCreationOperation)?.Type;
        if (createdType?.IsInNamespace("System") == true)
        {
            return ConnectionDriver.OldSqlClient;
        }

        if (operation is IInvocationOperation { TargetMethod.Name: "UseMySQL" } || createdType?.IsInNamespace("MySql") == true)
        {
            return ConnectionDriver.MySqlData;
        }

        return fact.Server == Server.Redis ? ConnectionDriver.Redis : ConnectionTexts.DriverOf(fact.Server);
    }

    /// <summary>
    /// Returns true if code also sets the host or the session attributes, so the connection string is incomplete.
    /// </summary>
    private static bool IsSetFurther(IOperation operation) =>
        operation.AssignmentsTo("Host").Any()
        || operation.AssignmentsTo("TargetSessionAttributes").Any()
        || (
            operation is IObjectCreationOperation creation
            && ObjectSettings.SettingsOfObject(creation) is var settings
            && (settings["Host"] ?? settings["TargetSessionAttributes"] ?? settings["ConnectionString"]) is not null
        );

    /// <summary>
    /// Reports conflicts within the object initializer only, because later assignments may be in separate branches.
    /// </summary>
    private RuleFinding? OfCosmos(IObjectCreationOperation creation, FactContext context)
    {
        if (
            !context.Is(creation.Type, "Microsoft.Azure.Cosmos.CosmosClientOptions")
            || creation.Initializer is null
            || DevelopmentOnly.Covers(creation)
        )
        {
            return null;
        }

        var set = creation
            .Initializer.Initializers.OfType<ISimpleAssignmentOperation>()
            .Where(a =>
                a.Target is IPropertyReferenceOperation
                && a.Value.Core().ConstantValue is not { HasValue: true, Value: null or "" or false }
            )
            .Select(a => ((IPropertyReferenceOperation)a.Target).Property.Name)
            .ToList();
        var hasRegion = set.Contains("ApplicationRegion");
        var hasPreferred = set.Contains("ApplicationPreferredRegions");
        string losing;
        if ((hasRegion || hasPreferred) && set.Contains("LimitToEndpoint") && IsConstantTrue(creation, "LimitToEndpoint"))
        {
            losing = "LimitToEndpoint";
        }
        else if (hasRegion && hasPreferred)
        {
            losing = "ApplicationRegion";
        }
        else
        {
            return null;
        }

        var other = hasPreferred ? "ApplicationPreferredRegions" : "ApplicationRegion";
        return Finding(
                creation.NameLocation(),
                "Remove '" + losing + "'.",
                "Cosmos DB client",
                "'" + losing + "' conflicts with '" + other + "'. Creating the client throws. Remove '" + losing + "'"
            )
            .With("dependencyKind", "database")
            .With(FailoverConflict.RemoveSetting, losing);
    }

    private static bool IsConstantTrue(IObjectCreationOperation creation, string property) =>
        ObjectSettings.SettingsOfObject(creation).IsConstant(property, true);

    /// <summary>
    /// Determines whether the application writes to a database and whether it reads at most one connection string. It matches
    /// names only and binds no code.
    /// </summary>
    private sealed class ProgramUse
    {
        private static readonly string[] Writing = ["SaveChanges", "SaveChangesAsync", "ExecuteNonQuery", "ExecuteNonQueryAsync"];

        public ProgramUse(FactContext context, CancellationToken cancellationToken)
        {
            if (
                Writing.SelectMany(Mentions).Any()
                || CallSearch.Says("INSERT", context, cancellationToken)
                || CallSearch.Says("insert", context, cancellationToken)
            )
            {
                var texts = Mentions("GetConnectionString")
                    .Select(name => name.FirstAncestorOrSelf<InvocationExpressionSyntax>()?.ArgumentList.ToString());
                Options = texts.Distinct().Skip(1).Any() ? [ConnectionUse.Writes] : [ConnectionUse.Writes, ConnectionUse.Alone];
            }

            IEnumerable<SyntaxNode> Mentions(string name) =>
                context
                    .Sources.Others.Prepend(context.Compilation)
                    .SelectMany(c => c.SyntaxTrees)
                    .SelectMany(tree => NameMentions.MentionsOfName(name, tree, cancellationToken));
        }

        public string[] Options { get; } = [];
    }
}
