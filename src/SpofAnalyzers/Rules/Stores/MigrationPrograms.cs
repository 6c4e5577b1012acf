namespace SpofAnalyzers.Rules;

/// <summary>Recognizes a program that migrates a database and exits. It needs no retries, because it is restarted when it fails.</summary>
internal static class MigrationPrograms
{
    private static readonly string[] RouteMethods = ["MapControllers", "MapGet", "MapPost", "MapRazorPages"];
    private static readonly string[] RunMethods = ["Run", "RunAsync", "Start", "StartAsync"];

    public static bool IsMigrationProgram(FactContext context, CancellationToken cancellationToken)
    {
        var identifiers = CompilationIdentifiers.Get(context);

        // A library can hold both the migrator of one program and the context of another.
        return context.Compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
            && identifiers.ContainsAny(DatabaseMigrations.Methods, cancellationToken)
            && !identifiers.ContainsAny(RouteMethods, cancellationToken)
            && (NeverRunsHost(context, cancellationToken) || StopsAfterMigration(context, cancellationToken));
    }

    /// <summary>Returns true for a call that may start a host, or wait for its end.</summary>
    public static bool RunsHost(IOperation operation) =>
        operation is IInvocationOperation call
        && MethodNameVerbs.StartsWithWord(call.TargetMethod.Name, ["Run", "Start", "WaitForShutdown"])
        && call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
        && CodePhase.IsSetupType(call.GetReceiver()?.UnwrapConversions().Type?.Name ?? "");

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
            .Any(name => DatabaseMigrations.Methods.Contains(name.Identifier.ValueText));
    }
}
