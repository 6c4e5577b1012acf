namespace SpofAnalyzers.Rules;

/// <summary>Recognizes a program that migrates a database and exits. It needs no retries, because it is restarted when it fails.</summary>
internal static class MigrationPrograms
{
    private static readonly string[] MigrationMethods =
    [
        "Migrate",
        "MigrateAsync",
        "EnsureCreated",
        "EnsureCreatedAsync",
        "PerformUpgrade",
    ];
    private static readonly string[] RouteMethods = ["MapControllers", "MapGet", "MapPost", "MapRazorPages"];
    private static readonly string[] RunMethods = ["Run", "RunAsync", "Start", "StartAsync"];

    public static bool IsMigrationProgram(FactContext context, CancellationToken cancellationToken)
    {
        var identifiers = CompilationIdentifiers.Get(context);
        return identifiers.ContainsAny(MigrationMethods, cancellationToken)
            && !identifiers.ContainsAny(RouteMethods, cancellationToken)
            && (NeverRunsHost(context, cancellationToken) || StopsAfterMigration(context, cancellationToken));
    }

    private static bool NeverRunsHost(FactContext context, CancellationToken cancellationToken)
    {
        // In the other files of a library, these names belong to tasks and timers.
        var startupFiles = context.Trees.Where(tree =>
            context.Compilation.ContainsSyntaxTree(tree)
            || CodePhase.SetupTypeNames.Any(FileWordFilter.Get(tree, cancellationToken).MayMention)
        );
        return context.Compilation.Options.OutputKind == OutputKind.ConsoleApplication
            && IsUsed("Build")
            && !RunMethods.Any(IsUsed);

        bool IsUsed(string name) =>
            startupFiles.Any(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any());
    }

    /// <summary>Returns true if a method both migrates and stops the host. A server also stops it, but after a fatal error.</summary>
    private static bool StopsAfterMigration(FactContext context, CancellationToken cancellationToken)
    {
        var stoppingMethods = CallSearch
            .FindCallsInProgram("StopApplication", context, cancellationToken)
            .Where(stop =>
                context.Sources.IsAnalyzed(stop.Syntax.SyntaxTree) && !stop.Syntax.Ancestors().OfType<CatchClauseSyntax>().Any()
            )
            .Select(stop => stop.GetRootOperation());
        return Callees
            .Get(context)
            .Search([.. stoppingMethods], Callees.GetCalls, cancellationToken)
            .GetNodes()
            .SelectMany(body => body.Syntax.DescendantNodes(node => node is not TypeDeclarationSyntax).OfType<SimpleNameSyntax>())
            .Any(name => MigrationMethods.Contains(name.Identifier.ValueText));
    }
}
