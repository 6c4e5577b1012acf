using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Finds the execution strategy in the provider options of an EF Core context.</summary>
internal static class ExecutionStrategyFinder
{
    private static readonly string[] StrategyMethodNames = ["EnableRetryOnFailure", "ExecutionStrategy"];

    /// <summary>
    /// Returns the calls that enable retries or set a strategy, in the provider options or in helpers that they call.
    /// </summary>
    /// <returns>The calls, or a single null element if some of the code is not available.</returns>
    public static IEnumerable<IInvocationOperation?> FindStrategyCalls(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (FindProviderOptionsArgument(call) is not { } options)
        {
            return [];
        }

        if (SourceOperations.Get(context).GetDelegateBody(options, cancellationToken) is not { } body)
        {
            return [null];
        }

        var callees = Callees.Get(context);
        var bodies = callees.Search([body], code => Callees.GetCalls(code).Where(IsOptionsHelperCall), cancellationToken);
        var calls = bodies.GetNodes().SelectMany(Callees.GetCalls).ToList();
        var hasUnknownCode =
            bodies.IsCutShort
            || calls.Exists(c => IsOptionsHelperCall(c) && callees.FindBody(c.TargetMethod, cancellationToken) is null);
        if (hasUnknownCode)
        {
            return [null];
        }

        return calls.Where(c => SetsStrategy(c) && !HasNoRetries(c) && !DevelopmentOnlyCode.IsDevelopmentOnly(c));
    }

    /// <summary>
    /// Returns true if another statement sets an execution strategy for the same context without also setting a connection string,
    /// so that it adds to this call instead of replacing it.
    /// </summary>
    public static bool IsStrategySetSeparately(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var dbContextType = ConnectionNames.FindDbContextType(call, context);
        var strategies = StrategyMethodNames.SelectMany(name => CallSearch.FindCallsByName(name, context, cancellationToken));
        return strategies.Any(ConfiguresSameOptions);

        bool ConfiguresSameOptions(IInvocationOperation strategy)
        {
            var enclosingCalls = strategy.GetAncestors().OfType<IInvocationOperation>();
            var providerCall = enclosingCalls.FirstOrDefault(outer =>
                context.Options.Models.FindConnectionApi(outer.TargetMethod) is not null
            );
            if (providerCall is not null && DatabaseWithoutRetryRule.HasConnectionStringOrDataSource(providerCall))
            {
                return false;
            }

            if (
                dbContextType is not null
                && ConnectionNames.FindDbContextType(providerCall ?? strategy, context) is { } otherType
            )
            {
                return CrossCompilationSymbolComparer.Instance.Equals(dbContextType, otherType);
            }

            return strategy.GetRootOperation().Syntax == call.GetRootOperation().Syntax;
        }
    }

    /// <summary>Returns true if the provider call or production code sets a strategy, also in a call that does not compile.</summary>
    public static bool MayHaveStrategy(SyntaxNode providerCall, FactContext context, CancellationToken cancellationToken) =>
        context
            .Trees.SelectMany(tree => StrategyMethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls))
            .Any(call => providerCall.Contains(call) || SetupCalls.MayRun(call, context, cancellationToken));

    private static bool HasNoRetries(IInvocationOperation strategy) =>
        strategy.Arguments.FindArgument("maxRetryCount")?.ConstantValue.Value is 0;

    private static bool SetsStrategy(IInvocationOperation call) => StrategyMethodNames.Contains(call.TargetMethod.Name);

    /// <summary>
    /// Returns the delegate that configures the provider options (not the context options), or null if omitted.
    /// </summary>
    private static IOperation? FindProviderOptionsArgument(IInvocationOperation call)
    {
        foreach (var argument in call.Arguments)
        {
            if (
                argument.ArgumentKind != ArgumentKind.DefaultValue
                && argument.Value.ConstantValue is not { HasValue: true, Value: null }
                && argument.Parameter?.Type is INamedTypeSymbol { Name: "Action", TypeArguments: [.., { } options] }
                && IsProviderOptions(options)
            )
            {
                return argument.Value;
            }
        }

        return null;
    }

    /// <summary>Returns true if the call passes the provider options to a method outside EF Core and its providers.</summary>
    private static bool IsOptionsHelperCall(IInvocationOperation call)
    {
        if (SetsStrategy(call))
        {
            return false;
        }

        var inputs = call.Arguments.Select(a => a.Value).Prepend(call.GetReceiver());
        if (!inputs.Any(input => IsProviderOptions(input?.UnwrapConversionsAndAwaits().Type)))
        {
            return false;
        }

        return call.TargetMethod is { ContainingAssembly: { } assembly } method
            && !IsEntityFrameworkOrProvider(assembly.Name)
            && !(method.DeclaringSyntaxReferences.IsEmpty && DeclaresProviderPlugin(assembly.GlobalNamespace));
    }

    /// <summary>Returns true for a library that extends a provider with types or translations, as Pgvector does.</summary>
    private static bool DeclaresProviderPlugin(INamespaceSymbol scope) =>
        scope.GetTypeMembers().Any(type => type.AllInterfaces.Any(contract => contract.Name == "IDbContextOptionsExtension"))
        || scope.GetNamespaceMembers().Any(DeclaresProviderPlugin);

    private static bool IsEntityFrameworkOrProvider(string assemblyName) =>
        assemblyName.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
        || assemblyName.StartsWith("Npgsql", StringComparison.Ordinal)
        || assemblyName.StartsWith("Pomelo", StringComparison.Ordinal);

    private static bool IsProviderOptions(ITypeSymbol? type) =>
        type is { Name: var name }
        && name != "DbContextOptionsBuilder"
        && name.EndsWith("DbContextOptionsBuilder", StringComparison.Ordinal);
}
