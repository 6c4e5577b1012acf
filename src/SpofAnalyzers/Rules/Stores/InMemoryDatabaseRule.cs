using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2006: Reports an in-memory database, which is lost with its process and is not shared between instances. Only
/// unconditional use is reported, because a conditional one is usually meant for development.
/// </summary>
internal sealed class InMemoryDatabaseRule() : OperationRule(Rule)
{
    private const string FixText = "Use a database server. Use the in-memory provider only in development and tests.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemoryDatabase,
        DiagnosticSeverity.Warning,
        "In-memory database provider in production code",
        "{0} uses an in-memory database.\nThe data is lost on restart, and other replicas do not see it.\nUse a database server in production.",
        "An in-memory database exists only as long as its process."
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.None, "in-memory database", "use a database server")
        {
            Content = "the in-memory database",
        };

    public override IReadOnlyList<string> CalledMethodNames => ["UseSqlite"];

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) =>
        models.GetStoreTriggerNames(VolatileStoreKind.Database, CodePatternKind.Method);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation { TargetMethod: { } method } call)
        {
            return null;
        }

        var isInMemory = method.ContainingType.Name switch
        {
            "SqliteDbContextOptionsBuilderExtensions" => UsesInMemorySqlite(call, context, cancellationToken)
                && !HasOtherDatabase(context, cancellationToken),
            _ => context
                .Options.Models.GetVolatileStores(VolatileStoreKind.Database)
                .Any(store =>
                    new VolatileStoreUsage(store, call.Syntax, context, cancellationToken).FindMemberName() is not null
                ),
        };
        if (
            !isInMemory
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || !UnconditionalCode.AlwaysRuns(operation, context, cancellationToken)
            || IsInUnusedContext(operation, context, cancellationToken)
        )
        {
            return null;
        }

        var name = ConnectionNames.FindDbContextType(operation, context)?.Name;
        return CreateFinding(operation.GetNameLocation(), FixText, name ?? "The DbContext")
            .WithProperty(FindingKeys.DependencyKind, "database")
            .WithClient(name);
    }

    /// <summary>
    /// Returns true if the operation is in a <c>DbContext</c> that overrides <c>OnConfiguring</c> and that no other code in the
    /// project refers to. Such a context is assumed to exist only for tests.
    /// </summary>
    private static bool IsInUnusedContext(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation.GetEnclosingSymbol()?.ContainingType is not { } type || type.GetMembers("OnConfiguring").Length == 0)
        {
            return false;
        }

        return !context.Trees.Any(MentionsTypeOutsideItsDeclaration);

        bool MentionsTypeOutsideItsDeclaration(SyntaxTree tree)
        {
            var mentions = IdentifierSearch.FindIdentifiers(type.Name, tree, cancellationToken);
            return mentions.Any(mention =>
                !type.DeclaringSyntaxReferences.Any(r => r.SyntaxTree == tree && r.Span.Contains(mention.Span))
            );
        }
    }

    /// <summary>Returns true if the call's connection string, or that of its connection, selects an in-memory database.</summary>
    private static bool UsesInMemorySqlite(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var connectionString = call.Arguments.FindArgument("connectionString")
            ?? FindConnectionStringArgument(call.Arguments.FindArgument("connection"));
        return connectionString is not null
            && ValueFlow.GetConstantText(connectionString, context, cancellationToken) is { } connectionStringText
            && SqliteConnectionString.IsInMemory(connectionStringText);
    }

    private static IOperation? FindConnectionStringArgument(IOperation? connection) =>
        connection?.UnwrapConversionsAndAwaits() switch
        {
            ILocalReferenceOperation local
                when LocalWrites.GetSingleValue(local) is { } written
                    && written.UnwrapConversionsAndAwaits() is IObjectCreationOperation => FindConnectionStringArgument(written),
            IObjectCreationOperation { Type.Name: "SqliteConnection" } creation => creation.Arguments.FindArgument(
                "connectionString"
            ),
            _ => null,
        };

    /// <summary>Returns true if the project uses another database, so in-memory SQLite is not its primary store.</summary>
    private static bool HasOtherDatabase(FactContext context, CancellationToken cancellationToken)
    {
        var models = context.Options.Models;
        string[] names = [.. models.DbContextProviderMethods, .. models.DatabaseClientTypes, "NpgsqlDataSource", "LiteDatabase"];
        return CompilationIdentifiers.Get(context).ContainsAny(names, cancellationToken);
    }
}
