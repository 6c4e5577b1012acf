using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Finds startup code that opens lazy connections: database migrations and resolved Redis multiplexers.</summary>
internal sealed class StartupUses
{
    private readonly HashSet<ITypeSymbol> _migrated = new(SymbolsAcross.Comparer!);

    private StartupUses(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (var name in new[] { "Migrate", "MigrateAsync", "EnsureCreated", "EnsureCreatedAsync" })
            {
                foreach (var call in names.Calls(name))
                {
                    if (AtStart(context, call, cancellationToken) is { } migration && ContextOf(migration) is { } type)
                    {
                        _migrated.Add(type);
                    }
                }
            }

            foreach (var name in new[] { "GetRequiredService", "GetService" })
            {
                foreach (var call in names.Calls(name))
                {
                    ResolvesMultiplexer |=
                        call.Expression.ToString().EndsWith("Multiplexer>", StringComparison.Ordinal)
                        && AtStart(context, call, cancellationToken) is not null;
                }
            }
        }
    }

    public bool ResolvesMultiplexer { get; }

    public static StartupUses UsesInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new StartupUses(c, cancellationToken));

    /// <summary>Returns true if startup migrates or creates the context's database outside of development.</summary>
    public bool Migrates(ITypeSymbol contextType) => _migrated.Contains(contextType);

    private static IInvocationOperation? AtStart(FactContext context, SyntaxNode node, CancellationToken cancellationToken) =>
        context.Model(node.SyntaxTree).GetOperation(node, cancellationToken) is IInvocationOperation call
        && CodePhase.GetPhase(call, context, cancellationToken) == UsePhase.Startup
        && !DevelopmentOnly.Covers(call)
        && !CallProtection.MayBeHandled(call, context, cancellationToken)
            ? call
            : null;

    /// <summary>Returns the type of <c>db</c> in <c>db.Database.Migrate()</c>, or null.</summary>
    private static ITypeSymbol? ContextOf(IInvocationOperation migration)
    {
        var database = migration.Instance ?? migration.Arguments.FirstOrDefault()?.Value;
        return database is IPropertyReferenceOperation { Property.Name: "Database", Instance.Type: { } type } ? type : null;
    }
}
