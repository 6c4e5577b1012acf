namespace SpofAnalyzers.Connections;

/// <summary>A call that gives an EF Core context a retrying execution strategy.</summary>
/// <param name="Call">The call. It is unbound if it uses a package that is not restored.</param>
/// <param name="Provider">The enclosing provider call, or the call itself if it retries by default.</param>
/// <param name="ContextType">The context, or null if it is unknown.</param>
/// <param name="IsCertain">True if the call always runs, and the program declares no other context.</param>
internal sealed record RetryRegistration(IOperation Call, IOperation Provider, INamedTypeSymbol? ContextType, bool IsCertain)
{
    /// <summary>True for the strategy of a provider, which throws in a transaction that it did not start.</summary>
    public bool RejectsTransactions => RetryingDbContexts.GetName(Call) != "ExecutionStrategy";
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
            from call in CallSearch.FindCallsInProgram(name, context, cancellationToken)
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

    /// <summary>Returns the method name of a bound or unbound call, or an empty string for another operation.</summary>
    public static string GetName(IOperation call) =>
        call is { IsImplicit: false, Syntax: InvocationExpressionSyntax syntax }
            ? SyntaxNameIndex.GetSimpleName(syntax) ?? ""
            : "";

    private static bool EnablesRetries(IOperation call, FactContext context) =>
        call is IInvalidOperation or IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: true }
        && !DevelopmentOnlyCode.IsDevelopmentOnly(call)
        && !SyntacticAssignments.IsSetToTrue(call.Syntax, "DisableRetry")
        && (call as IInvocationOperation)?.Arguments.FindArgument("maxRetryCount")?.ConstantValue.Value is not 0
        && (
            GetName(call) != "ExecutionStrategy"
            || call.Descendants()
                .Any(value => context.IsOrInherits(value.Type, "Microsoft.EntityFrameworkCore.Storage.ExecutionStrategy"))
        );

    private static IOperation? FindProviderCall(IOperation operation, LibraryModels models) =>
        operation
            .GetAncestors()
            .Prepend(operation)
            .FirstOrDefault(call => IsProvider(call, models) || models.IntegrationsByEnrichMethod.ContainsKey(GetName(call)));

    private static bool IsProvider(IOperation call, LibraryModels models) =>
        call is IInvocationOperation bound
            ? models.FindConnectionApi(bound.TargetMethod) is not null
            : models.GetMethodModels(GetName(call)).Any();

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
