using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF2003 for ADO.NET connections and data sources, which Dapper uses too, once for each database.</summary>
internal sealed class ConnectionWithoutRetryRule() : OperationRule(DatabaseWithoutRetryRule.Rule)
{
    private const string FixText = "Retry opening the connection. Do not retry a write, because it may have succeeded.";

    private static readonly string[] RetryWords = ["Polly", "ResiliencePipeline", "IsTransient"];

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) =>
        models.ConnectingMethods.Where(name => models.GetMethodModels(name).Any(api => IsAdoNet(api, name, models)));

    public override IEnumerable<string> GetModeledCreations(LibraryModels models) =>
        models.ConnectingTypes.Where(name => models.GetConstructorModels(name).Any(api => IsAdoNet(api, name, models)));

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            FindConnection(operation, context, cancellationToken) is null
            || MigrationPrograms.IsMigrationProgram(context, cancellationToken)
        )
        {
            return null;
        }

        var connections = context.GetOrCreate(c => FindUnretriedConnections(c, cancellationToken));
        if (connections.Find(connection => connection.Creation.Syntax == operation.Syntax) is not { Fact: var fact } current)
        {
            return null;
        }

        var sameDatabase = connections.FindAll(other => MayShareDatabase(fact, other.Fact));

        // Retries do not help until there is a second host.
        if (
            sameDatabase[0] != current
            || (
                !sameDatabase.Exists(IsOpenedByLibrary)
                && !HasConnectingAdapter(current, context, cancellationToken)
                && ConnectionOpenings.AreAllRetried(fact.Server, context, cancellationToken)
            )
            || DatabaseWithoutFailoverRule.AnalyzeConnection(fact, context)
                is { DependsOnDeployment: false, Severity: DiagnosticSeverity.Warning }
        )
        {
            return null;
        }

        var subject = fact.Address.Key is { } key ? $"The connection '{key}'" : "The connection";
        var finding = CreateFinding(
                operation.GetNameLocation(),
                FixText,
                subject,
                "does not retry transient faults",
                fact.Server.Product!,
                DatabaseWithoutRetryRule.Action
            )
            .WithProperty(FindingKeys.IsAdoNet, "true")
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithClient(fact.Name, fact.Id)
            .WithProperty(FindingKeys.ConfigurationKey, fact.Address.Key);

        var isLocal =
            fact.Address is { Source: AddressSource.Literal, Text: { } text }
            && DatabaseWithoutRetryRule.IsTemplateOrLocalDatabase(text, fact.Address, fact.Server);
        var isHostUnknown = LibraryUsage.IsHostUnknown(operation.Syntax.GetLocation(), context, cancellationToken);
        return finding
            .WithHostCaveat("the program that uses this library may retry", isHostUnknown)
            .WithCaveat("the database is local or a default", isLocal);
    }

    /// <summary>Returns true for the connection class of a database driver, and for the members that create its data source.</summary>
    private static bool IsAdoNet(ClientApi api, string name, LibraryModels models)
    {
        if (
            (api is { Form: ApiMemberKind.Constructor, Server.Kind: ServerKind.Database } || api.Server == Server.Database)
            && name.EndsWith("Connection", StringComparison.Ordinal)
        )
        {
            return true;
        }

        return api.Library.Services.Contains("DbConnection")
            && !models.DbContextProviderMethods.Contains(name)
            && !DatabaseWithoutRetryRule.ContextRegistrationNames.Contains(name);
    }

    /// <summary>Returns the database connection that an operation creates, also if the driver's package is missing.</summary>
    private static ConnectionFact? FindConnection(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var fact =
            operation is IInvalidOperation && UnboundNameMatcher.CreateIfEnabled(context, cancellationToken) is { } names
                ? new UnboundConnectionMatcher(names, context, cancellationToken).TryCreateFact(operation.Syntax)
                : ConnectionExtractor.TryCreateFact(operation, context, cancellationToken);
        return fact is { Server.Kind: ServerKind.Database, Library: not null } ? fact : null;
    }

    /// <summary>Returns true unless the connections are known to have different servers or settings.</summary>
    private static bool MayShareDatabase(ConnectionFact first, ConnectionFact second) =>
        first.Server == second.Server
        && (
            first.Address.Key is null
            || second.Address.Key is null
            || string.Equals(first.Address.Key, second.Address.Key, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns the connections of the program without retries. The best place for a warning comes first.</summary>
    private List<Connection> FindUnretriedConnections(FactContext context, CancellationToken cancellationToken)
    {
        var models = context.Options.Models;
        var providers = models
            .DbContextProviderMethods.Concat(DatabaseWithoutRetryRule.ContextRegistrationNames)
            .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
            .Where(call =>
                call is not IInvalidOperation { Syntax: InvocationExpressionSyntax { ArgumentList.Arguments: [] } }
                && !DevelopmentOnlyCode.IsDevelopmentOnly(call)
            )
            .ToList();
        var typeNames = GetModeledCreations(models).ToList();
        var methodNames = GetModeledCalls(models).ToList();
        var connections =
            from compilation in context
                .Sources.ReferencedCompilations.OrderBy(c => c.AssemblyName, StringComparer.Ordinal)
                .Concat(context.Sources.AnalyzedCompilations)
            from tree in compilation.SyntaxTrees.Where(context.IsNonGenerated)
            where typeNames.Concat(methodNames).Any(FileWordFilter.Get(tree, cancellationToken).MayMention)
            from node in ConnectionExtractor.FindCandidates(tree, models, cancellationToken)
            where
                node is InvocationExpressionSyntax call
                    ? methodNames.Contains(SyntaxNameIndex.GetSimpleName(call)!)
                    : SyntaxNameIndex.GetCreatedTypeSyntax((BaseObjectCreationExpressionSyntax)node) is { } type
                        && typeNames.Contains(SyntaxNameIndex.GetSimpleName(type)!)
            let creation = SourceOperations.Get(context).GetOperation(node, cancellationToken)
            where creation is not null
            let fact = FindConnection(creation, context, cancellationToken)
            where fact is { IsDevelopmentOnly: false } && !ConnectionValues.IsIgnored(fact.Address.Key, context)
            let connection = new Connection(creation, fact)
            where !providers.Exists(provider => IsCoveredBy(provider, connection, context, cancellationToken))
            where
                !MayBeRetried(connection, context, cancellationToken) && RunsWhileServing(connection, context, cancellationToken)
            orderby context.Sources.IsAnalyzed(tree), fact.Address.Key is null, !IsOpenedByLibrary(
                connection
            ), !connection.IsDataSource
            select connection;
        return [.. connections];
    }

    /// <summary>Returns true if EF Core uses the connection, or if the same database is reported at a provider call.</summary>
    private static bool IsCoveredBy(
        IOperation call,
        Connection connection,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (call is not IInvocationOperation provider)
        {
            var name = SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)call.Syntax)!;
            return context.Options.Models.GetMethodModels(name).Any(api => api.Server == connection.Fact.Server);
        }

        if (context.Options.Models.FindConnectionApi(provider.TargetMethod)?.Server != connection.Fact.Server)
        {
            return false;
        }

        var retries =
            ExecutionStrategyFinder.FindStrategyCalls(provider, context, cancellationToken).Any()
            || ConnectionOpenings.HasRetryingInterceptor(provider, context, cancellationToken);
        if (ConnectionExtractor.TryCreateFact(provider, context, cancellationToken) is { } fact)
        {
            return !retries && !fact.Options.Contains(ClientOptions.RetryOnFailure) && MayShareDatabase(fact, connection.Fact);
        }

        var receivesConnection = connection.IsDataSource || provider.Arguments.FindArgument("connection") is not null;
        return retries ? receivesConnection : DatabaseWithoutRetryRule.HasConnectionStringOrDataSource(provider);
    }

    /// <summary>Returns false for a connection that only startup code or a health check opens.</summary>
    private static bool RunsWhileServing(Connection connection, FactContext context, CancellationToken cancellationToken)
    {
        // An object that receives the connection and is disposed with its scope, such as a lock, does not keep it either.
        var parent = connection.Creation.GetParentSkippingConversions();
        var isLocal =
            parent
                is IVariableInitializerOperation
                    or IArgumentOperation { Parent.Parent.Parent: IVariableDeclaratorOperation { Symbol.IsUsing: true } }
            && !FindUses(connection).Any(use => use.Parent is IReturnOperation);
        return connection.IsDataSource
            || !isLocal
            || CodeTriggers
                .FindAll(connection.Creation, context, cancellationToken)
                .Any(trigger => trigger is not (CodeTrigger.Initialization or CodeTrigger.Monitoring));
    }

    private static bool MayBeRetried(Connection connection, FactContext context, CancellationToken cancellationToken)
    {
        var library = connection.Fact.Library!;
        if (
            connection.Fact.Options.Contains(ClientOptions.RetryOnFailure)
            || library.RetryMembers.Any(name =>
                FindFiles(name).Any(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any())
            )
        )
        {
            return true;
        }

        // A pipeline beside the driver's exceptions or calls may run the commands of any connection, unless it opens them.
        string[] driverWords =
        [
            .. library.Exceptions.Select(MemberGroup.RemoveQualifier),
            .. library.Services,
            "DbException",
            "Dapper",
        ];
        var filesWithRetries = RetryWords
            .SelectMany(FindFiles)
            .Where(tree =>
                FileWordFilter.Get(tree, cancellationToken) is var file
                && driverWords.Any(file.MayMention)
                && !file.MayMention("AddHttpClient")
            );
        if (
            filesWithRetries.Any(tree =>
                !ConnectionOpenings.FindRetried(context, cancellationToken).Any(call => call.Syntax.SyntaxTree == tree)
            )
        )
        {
            return true;
        }

        var failure = CallFailureMode.GetForServerCall(connection.Creation, context);
        var commands = FindUses(connection)
            .Select(use => use.GetAncestors().FirstOrDefault(a => a.Syntax is InvocationExpressionSyntax))
            .OfType<IOperation>();
        return commands.Any(IsRetried)
            || CallerChain.FindAll(connection.Creation, context, cancellationToken).All(chain => chain.Calls.Any(IsRetried));

        bool IsRetried(IOperation call) =>
            CallProtection.Analyze(call, failure, context, cancellationToken).HasRetryOrPipeline || IsInUnboundCallback(call);

        static bool IsInUnboundCallback(IOperation call) =>
            call.GetEnclosingFunction() is IAnonymousFunctionOperation { Parent: IInvalidOperation } lambda
            && CodeTriggers.FindForCallback(lambda) is null;

        IEnumerable<SyntaxTree> FindFiles(string word) =>
            context.Sources.AllCompilations.SelectMany(c => FileWordFilter.FindFiles(c, word, cancellationToken));
    }

    /// <summary>Returns true if a data adapter of the same driver opens a connection of its own.</summary>
    private static bool HasConnectingAdapter(Connection connection, FactContext context, CancellationToken cancellationToken) =>
        !connection.IsDataSource
        && CallSearch
            .FindMentions(connection.Creation.Type!.Name.Replace("Connection", "DataAdapter"), context, cancellationToken)
            .Select(name => name.FirstAncestorOrSelf<ObjectCreationExpressionSyntax>())
            .OfType<SyntaxNode>()
            .Any(adapter =>
                SourceOperations.Get(context).GetOperation(adapter, cancellationToken)
                    is IObjectCreationOperation { Arguments: [_, { Value.Type.SpecialType: SpecialType.System_String }] }
            );

    /// <summary>Returns true if a connection is only passed to code outside the program, such as a data adapter.</summary>
    private static bool IsOpenedByLibrary(Connection connection) =>
        !connection.IsDataSource
        && new FlowSearch<IOperation>([connection.Creation], ForwardFlow.GetLocalCopies)
            .GetLeaves()
            .All(use =>
                use.Parent
                    is IArgumentOperation
                    {
                        Syntax: ArgumentSyntax,
                        Parameter.DeclaringSyntaxReferences.IsEmpty: true,
                        Parent: var user
                    }
                && !ServiceRegistrations.IsSingleton(user)
            );

    private static IEnumerable<IOperation> FindUses(Connection connection) =>
        new FlowSearch<IOperation>([connection.Creation], ForwardFlow.GetLocalCopies).GetNodes();

    private sealed record Connection(IOperation Creation, ConnectionFact Fact)
    {
        /// <summary>True for a data source or a registration, which gives connections to any code.</summary>
        public bool IsDataSource => Creation.Type?.Name.EndsWith("Connection", StringComparison.Ordinal) != true;
    }
}
