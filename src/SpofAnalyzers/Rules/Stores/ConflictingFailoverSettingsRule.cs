using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2002: Reports failover settings that the driver rejects in combination. The error appears only when the connection is
/// opened, or, for an incomplete host list, when the primary fails.
/// </summary>
internal sealed class ConflictingFailoverSettingsRule() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.ConflictingFailoverSettings,
        DiagnosticSeverity.Warning,
        "Failover settings conflict",
        "{0}: {1}.",
        "Conflicting failover settings are detected only at run time, where they break the connection or its failover."
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, Cause: "conflicting settings");

    public override IReadOnlyList<string> CalledMethodNames =>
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

    public override IReadOnlyList<string> CreatedTypeNames =>
        [
            "SqlConnection",
            "NpgsqlConnection",
            "NpgsqlDataSourceBuilder",
            "NpgsqlSlimDataSourceBuilder",
            "MySqlConnection",
            "CosmosClientOptions",
        ];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node is not InvocationExpressionSyntax call
        || SyntaxNameIndex.GetSimpleName(call) switch
        {
            "Create" => call.Expression.ToString().EndsWith("NpgsqlDataSource.Create", StringComparison.Ordinal),
            "Connect" or "ConnectAsync" => context.ReferencedAssemblies.Contains("StackExchange.Redis"),
            _ => true,
        };

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is IObjectCreationOperation { Type.Name: "CosmosClientOptions" } cosmos)
        {
            return AnalyzeCosmosClientOptions(cosmos, context);
        }

        if (ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact)
        {
            return null;
        }

        if (MayBuilderOverrideSettings(fact, context, cancellationToken))
        {
            return null;
        }

        if (
            fact.Server == Server.Redis
            && CallSearch.ContainsAnyIdentifier(context, cancellationToken, "ServiceName", "CommandMap")
        )
        {
            return null;
        }

        if (HasSettingsOutsideConnectionString(operation) || ConnectionValues.IsIgnored(fact.Address.Key, context))
        {
            return null;
        }

        var options =
            fact.Server == Server.PostgreSql
                ? [.. fact.Options, .. context.GetOrCreate(c => new DatabaseUsageSummary(c, cancellationToken)).Options]
            : fact.Server == Server.SqlServer && ClientVersionDefaults.HasMultiSubnetFailover(context, cancellationToken)
                ? [.. fact.Options, ConnectionUse.MultiSubnetByDefaultOption]
            : fact.Options;
        var use = ConnectionStringRuleEvaluator.CreateConnectionUse(
            ConnectionCheck.FailoverConflict,
            GetDriver(operation, fact),
            fact.Name,
            fact.Address,
            options,
            context
        );
        return ConnectionStringRuleEvaluator
            .Evaluate(Rule, fact.Location, use, fact.Address, context)
            ?.WithClient(fact.Name, fact.Id);
    }

    private static bool MayBuilderOverrideSettings(ConnectionFact fact, FactContext context, CancellationToken cancellationToken)
    {
        if (!fact.Address.IsPassedThroughBuilder)
        {
            return false;
        }

        return fact.Server != Server.PostgreSql || !AreNpgsqlBuildersWithoutOverrides(context, cancellationToken);
    }

    /// <summary>
    /// Returns true if no Npgsql builder sets the target session attributes, and none combines a connection string with a
    /// <c>Host</c>. The connection string or the host list alone then determines the connection.
    /// </summary>
    private static bool AreNpgsqlBuildersWithoutOverrides(FactContext context, CancellationToken cancellationToken)
    {
        var maySetSessionAttributes =
            CallSearch.ContainsAnyIdentifier(context, cancellationToken, "TargetSessionAttributes")
            || CallSearch.ContainsWord("Session", context, cancellationToken);
        if (maySetSessionAttributes)
        {
            return false;
        }

        var builderCreations = context.Trees.SelectMany(tree =>
            SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations("NpgsqlConnectionStringBuilder")
        );
        return builderCreations.All(creation =>
            creation.ArgumentList is not { Arguments.Count: > 0 }
            || !CallSearch.ContainsAnyIdentifier(context, cancellationToken, "Host")
        );
    }

    private static ConnectionDriver GetDriver(IOperation operation, ConnectionFact fact)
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

        return fact.Server == Server.Redis ? ConnectionDriver.Redis : ConnectionStringRuleEvaluator.GetDefaultDriver(fact.Server);
    }

    /// <summary>
    /// Returns true if code also sets the host or the session attributes, so the connection string is incomplete.
    /// </summary>
    private static bool HasSettingsOutsideConnectionString(IOperation operation)
    {
        if (operation.FindPropertyAssignments("Host").Any() || operation.FindPropertyAssignments("TargetSessionAttributes").Any())
        {
            return true;
        }

        if (operation is not IObjectCreationOperation creation)
        {
            return false;
        }

        var settings = ObjectPropertyValues.FromExpression(creation);
        return settings["Host"] is not null
            || settings["TargetSessionAttributes"] is not null
            || settings["ConnectionString"] is not null;
    }

    /// <summary>
    /// Reports conflicts within the object initializer only, because later assignments may be in separate branches.
    /// </summary>
    private RuleFinding? AnalyzeCosmosClientOptions(IObjectCreationOperation creation, FactContext context)
    {
        if (
            !context.IsType(creation.Type, "Microsoft.Azure.Cosmos.CosmosClientOptions")
            || creation.Initializer is null
            || DevelopmentOnlyCode.IsDevelopmentOnly(creation)
        )
        {
            return null;
        }

        var assignments = creation.Initializer.Initializers.OfType<ISimpleAssignmentOperation>();
        var nonDefaultAssignments = assignments.Where(a =>
            a.Target is IPropertyReferenceOperation
            && a.Value.UnwrapConversionsAndAwaits().ConstantValue is not { HasValue: true, Value: null or "" or false }
        );
        var assignedProperties = nonDefaultAssignments
            .Select(a => ((IPropertyReferenceOperation)a.Target).Property.Name)
            .ToList();
        var hasRegion = assignedProperties.Contains("ApplicationRegion");
        var hasPreferredRegions = assignedProperties.Contains("ApplicationPreferredRegions");
        string settingToRemove;
        if (
            (hasRegion || hasPreferredRegions)
            && assignedProperties.Contains("LimitToEndpoint")
            && IsConstantTrue(creation, "LimitToEndpoint")
        )
        {
            settingToRemove = "LimitToEndpoint";
        }
        else if (hasRegion && hasPreferredRegions)
        {
            settingToRemove = "ApplicationRegion";
        }
        else
        {
            return null;
        }

        var conflictingSetting = hasPreferredRegions ? "ApplicationPreferredRegions" : "ApplicationRegion";
        return CreateFinding(
                creation.GetNameLocation(),
                "Remove '" + settingToRemove + "'.",
                "Cosmos DB client",
                "'"
                    + settingToRemove
                    + "' conflicts with '"
                    + conflictingSetting
                    + "'.\nCreating the client throws.\nRemove '"
                    + settingToRemove
                    + "'"
            )
            .WithProperty(FindingKeys.DependencyKind, "database");
    }

    private static bool IsConstantTrue(IObjectCreationOperation creation, string property) =>
        ObjectPropertyValues.FromExpression(creation).HasConstantValue(property, true);

    /// <summary>
    /// Determines whether the application writes to a database and whether it reads at most one connection string. It matches
    /// names only and binds no code.
    /// </summary>
    private sealed class DatabaseUsageSummary
    {
        private static readonly string[] WriteMethodNames =
        [
            "SaveChanges",
            "SaveChangesAsync",
            "ExecuteNonQuery",
            "ExecuteNonQueryAsync",
        ];

        public DatabaseUsageSummary(FactContext context, CancellationToken cancellationToken)
        {
            var writesData =
                WriteMethodNames.SelectMany(FindMentions).Any()
                || CallSearch.ContainsWord("INSERT", context, cancellationToken)
                || CallSearch.ContainsWord("insert", context, cancellationToken);
            if (writesData)
            {
                var connectionNames = FindMentions("GetConnectionString")
                    .Select(name => name.FirstAncestorOrSelf<InvocationExpressionSyntax>()?.ArgumentList.ToString());
                var hasSeveralConnections = connectionNames.Distinct().Skip(1).Any();
                Options = hasSeveralConnections
                    ? [ConnectionUse.WritesDataOption]
                    : [ConnectionUse.WritesDataOption, ConnectionUse.OnlyConnectionOption];
            }

            IEnumerable<SyntaxNode> FindMentions(string name) =>
                context
                    .Sources.AllCompilations.SelectMany(c => c.SyntaxTrees)
                    .SelectMany(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken));
        }

        public string[] Options { get; } = [];
    }
}
