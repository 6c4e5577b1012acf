using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Finds startup code that opens lazy connections: database migrations and resolved Redis multiplexers.</summary>
internal sealed class StartupConnectionUses
{
    private readonly HashSet<ITypeSymbol> _migratedDbContexts = new(CrossCompilationSymbolComparer.Instance!);

    private StartupConnectionUses(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Trees)
        {
            var names = SyntaxNameIndex.Get(tree, cancellationToken);
            foreach (var name in Rules.DatabaseMigrations.EntityFrameworkMethods)
            {
                foreach (var call in names.GetCalls(name))
                {
                    if (
                        GetUnhandledStartupCall(context, call, cancellationToken) is { } migration
                        && GetDbContextType(migration) is { } type
                    )
                    {
                        _migratedDbContexts.Add(type);
                    }
                }
            }

            foreach (var name in new[] { "GetRequiredService", "GetService" })
            {
                foreach (var call in names.GetCalls(name))
                {
                    IsMultiplexerResolved |=
                        call.Expression.ToString().EndsWith("Multiplexer>", StringComparison.Ordinal)
                        && GetUnhandledStartupCall(context, call, cancellationToken) is not null;
                }
            }
        }
    }

    /// <summary>Whether startup code requests a Redis multiplexer from the container without handling its failure.</summary>
    public bool IsMultiplexerResolved { get; }

    public static StartupConnectionUses GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new StartupConnectionUses(c, cancellationToken));

    /// <summary>Returns true if startup migrates or creates the context's database outside of development.</summary>
    public bool IsMigratedAtStartup(ITypeSymbol contextType) => _migratedDbContexts.Contains(contextType);

    private static IInvocationOperation? GetUnhandledStartupCall(
        FactContext context,
        SyntaxNode node,
        CancellationToken cancellationToken
    )
    {
        if (context.GetSemanticModel(node.SyntaxTree).GetOperation(node, cancellationToken) is not IInvocationOperation call)
        {
            return null;
        }

        if (
            CodePhase.GetPhase(call, context, cancellationToken) != UsePhase.Startup
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
        )
        {
            return null;
        }

        return CallProtection.MayBeHandled(call, context, cancellationToken) ? null : call;
    }

    /// <summary>Returns the type of <c>db</c> in <c>db.Database.Migrate()</c>, or null.</summary>
    private static ITypeSymbol? GetDbContextType(IInvocationOperation migration)
    {
        var database = migration.Instance ?? migration.Arguments.FirstOrDefault()?.Value;
        return database is IPropertyReferenceOperation { Property.Name: "Database", Instance.Type: { } type } ? type : null;
    }
}
