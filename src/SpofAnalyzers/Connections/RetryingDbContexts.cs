namespace SpofAnalyzers.Connections;

/// <summary>A call that gives an EF Core context a retrying execution strategy.</summary>
/// <param name="Call">The call.</param>
/// <param name="Provider">The enclosing provider call, or the call itself if it retries by default.</param>
/// <param name="ContextType">The context, or null if it is unknown.</param>
/// <param name="IsCertain">True if the call always runs, and the program declares no other context.</param>
internal sealed record RetryRegistration(
    IInvocationOperation Call,
    IInvocationOperation Provider,
    INamedTypeSymbol? ContextType,
    bool IsCertain
)
{
    /// <summary>True for the strategy of a provider, which throws in a transaction that it did not start.</summary>
    public bool RejectsTransactions => Call.TargetMethod.Name != "ExecutionStrategy";
}

/// <summary>Finds the EF Core contexts whose registration enables retries, in all related projects.</summary>
internal sealed class RetryingDbContexts
{
    public const string DbContextType = "Microsoft.EntityFrameworkCore.DbContext";

    private RetryingDbContexts(FactContext context, CancellationToken cancellationToken)
    {
        var models = context.Options.Models;
        var retryingByDefault = models.MethodNames.Where(name =>
            models.GetMethodModels(name).Any(api => api.Options.Contains(ClientOptions.RetryOnFailure))
        );
        var declared = new Lazy<List<INamedTypeSymbol>>(() => FindDeclaredContexts(context, cancellationToken));
        Registrations =
        [
            .. from name in retryingByDefault
                .Concat(models.IntegrationsByEnrichMethod.Keys)
                .Union(["EnableRetryOnFailure", "ExecutionStrategy", "AddAzureSql"])
                .OrderBy(name => name, StringComparer.Ordinal)
            from call in CallSearch.FindCallsInProgram(name, context, cancellationToken).OfType<IInvocationOperation>()
            where EnablesRetries(call, context)
            let provider = FindProviderCall(call, models)
            where provider is not null
            let onlyContext = declared.Value is [var only] ? only : null
            select new RetryRegistration(
                call,
                provider,
                ConnectionNames.FindDbContextType(provider, context) ?? onlyContext,
                onlyContext is not null && UnconditionalCode.AlwaysRuns(call, context, cancellationToken)
            ),
        ];
    }

    public IReadOnlyList<RetryRegistration> Registrations { get; }

    public static RetryingDbContexts GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new RetryingDbContexts(c, cancellationToken));

    /// <summary>Returns the registrations of a context, or of the contexts that derive from it.</summary>
    public List<RetryRegistration> Find(ITypeSymbol? type) =>
        [
            .. Registrations.Where(registration =>
                registration
                    .ContextType.GetSelfAndBaseTypes()
                    .Any(self => self.ToDisplayString() == type?.ToDisplayString(NullableFlowState.NotNull))
            ),
        ];

    private static bool EnablesRetries(IInvocationOperation call, FactContext context) =>
        call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
        && !DevelopmentOnlyCode.IsDevelopmentOnly(call)
        && !SyntacticAssignments.IsSetToTrue(call.Syntax, "DisableRetry")
        && call.Arguments.FindArgument("maxRetryCount")?.ConstantValue.Value is not 0
        && (
            call.TargetMethod.Name != "ExecutionStrategy"
            || call.Descendants()
                .Any(value => context.IsOrInherits(value.Type, "Microsoft.EntityFrameworkCore.Storage.ExecutionStrategy"))
        );

    private static IInvocationOperation? FindProviderCall(IInvocationOperation operation, LibraryModels models) =>
        operation
            .GetAncestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .FirstOrDefault(call =>
                models.FindConnectionApi(call.TargetMethod) is not null
                || models.IntegrationsByEnrichMethod.ContainsKey(call.TargetMethod.Name)
            );

    private static List<INamedTypeSymbol> FindDeclaredContexts(FactContext context, CancellationToken cancellationToken)
    {
        var types =
            from tree in context.Sources.AllCompilations.SelectMany(project => project.SyntaxTrees)
            from declaration in tree.GetRoot(cancellationToken)
                .DescendantNodes(n => n is not BaseMethodDeclarationSyntax)
                .OfType<ClassDeclarationSyntax>()
            where declaration.BaseList is not null
            let type = context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken)
            where type is { IsAbstract: false } && (context.IsOrInherits(type, DbContextType) || TakesContextOptions(type))
            select type;
        return [.. types.Distinct<INamedTypeSymbol>(CrossCompilationSymbolComparer.Instance)];
    }

    /// <summary>Recognizes a context whose base class is in a package that is not restored.</summary>
    private static bool TakesContextOptions(INamedTypeSymbol type) =>
        type.BaseType?.TypeKind == TypeKind.Error
        && type.InstanceConstructors.SelectMany(constructor => constructor.Parameters)
            .Any(parameter => parameter.Type.Name == "DbContextOptions");
}
