using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2006: Reports an in-memory database, which is lost with its process and is not shared between instances. Only
/// unconditional use is reported, because a conditional one is usually meant for development.
/// </summary>
internal sealed class Spof2006() : OperationRule(Rule)
{
    private const string Fix = "Use a database server. Use the in-memory provider only in development and tests.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2006",
        DiagnosticSeverity.Warning,
        "In-memory database provider in production code",
        "{0} uses an in-memory database. The data is lost on restart, and other replicas do not see it. Use a database server in production.",
        "An in-memory database exists only as long as its process."
    );

    public override IReadOnlyList<string> Calls => ["UseInMemoryDatabase", "UseSqlite"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation { TargetMethod: { } method } call || SampleProjects.Is(context.Compilation))
        {
            return null;
        }

        var isMemory = method.ContainingType.Name switch
        {
            "InMemoryDbContextOptionsExtensions" => true,
            "SqliteDbContextOptionsBuilderExtensions" => IsMemory(call, context, cancellationToken)
                && !HasOtherDatabase(context, cancellationToken),
            _ => false,
        };
        if (
            !isMemory
            || DevelopmentOnly.Covers(operation)
            || !UnconditionalCode.Contains(operation, context, cancellationToken)
            || IsInUnusedContext(operation, context, cancellationToken)
        )
        {
            return null;
        }

        var name = ConnectionNames.ContextType(operation, context)?.Name;
        return Finding(operation.NameLocation(), Fix, name ?? "The DbContext")
            .With("dependencyKind", "database")
            .With("clientName", name);
    }

    /// <summary>Returns true for a self-configuring context that the project never references, and so exists for tests.</summary>
    private static bool IsInUnusedContext(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation.EnclosingSymbol()?.ContainingType is { } type
        && type.GetMembers("OnConfiguring").Length > 0
        && !context.Compilation.SyntaxTrees.Any(tree =>
            NameMentions
                .MentionsOfName(type.Name, tree, cancellationToken)
                .Any(m => !type.DeclaringSyntaxReferences.Any(r => r.SyntaxTree == tree && r.Span.Contains(m.Span)))
        );

    /// <summary>Returns true if the call's connection string, or that of its connection, selects an in-memory database.</summary>
    private static bool IsMemory(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var text = call.Arguments.Argument("connectionString") ?? TextOf(call.Arguments.Argument("connection"));
        return text is not null && ValueFlow.GetText(text, context, cancellationToken) is { } known && SqliteText.IsMemory(known);
    }

    private static IOperation? TextOf(IOperation? connection) =>
        connection?.Core() switch
        {
            ILocalReferenceOperation local
                when LocalWrites.Single(local) is { } written && written.Core() is IObjectCreationOperation => TextOf(written),
            IObjectCreationOperation { Type.Name: "SqliteConnection" } creation => creation.Arguments.Argument(
                "connectionString"
            ),
            _ => null,
        };

    /// <summary>Returns true if the project uses another database, so in-memory SQLite is not its primary store.</summary>
    private static bool HasOtherDatabase(FactContext context, CancellationToken cancellationToken)
    {
        var models = context.Options.Models;
        string[] names = [.. models.ContextProviders, .. models.DatabaseClients, "NpgsqlDataSource", "LiteDatabase"];
        return NamesInCode.NamesInCompilation(context).MentionsAny(names, cancellationToken);
    }
}
