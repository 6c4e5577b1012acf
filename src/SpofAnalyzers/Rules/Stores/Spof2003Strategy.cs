using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Finds the execution strategy in the provider options of an EF Core context.</summary>
internal static class Spof2003Strategy
{
    public static string[] StrategyMethods { get; } = ["EnableRetryOnFailure", "ExecutionStrategy"];

    /// <summary>
    /// Returns the calls that enable retries or set a strategy, in the provider options or in helpers that they call.
    /// </summary>
    /// <returns>The calls, or a single null element if some of the code is not available.</returns>
    public static IEnumerable<IInvocationOperation?> CallsForRetries(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (OptionsOf(call) is not { } options)
        {
            return [];
        }

        if (SourceBodies.BodiesInCompilation(context).OfDelegate(options, cancellationToken) is not { } body)
        {
            return [null];
        }

        var callees = Callees.Get(context);
        var bodies = callees.Search([body], code => Callees.GetCalls(code).Where(IsHelper), cancellationToken);
        var calls = bodies.GetNodes().SelectMany(Callees.GetCalls).ToList();
        var hasUnknownCode =
            bodies.IsCutShort || calls.Exists(c => IsHelper(c) && callees.FindBody(c.TargetMethod, cancellationToken) is null);
        if (hasUnknownCode)
        {
            return [null];
        }

        return calls.Where(SetsStrategy);
    }

    /// <summary>Returns true if another statement adds a strategy to the same options, without an address of its own.</summary>
    public static bool IsSetSeparately(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var type = ConnectionNames.ContextType(call, context);
        return StrategyMethods
            .SelectMany(name => CallSearch.CallsByName(name, context, cancellationToken))
            .Any(strategy =>
            {
                var provider = strategy
                    .Ancestors()
                    .OfType<IInvocationOperation>()
                    .FirstOrDefault(outer => context.Options.Models.Connection(outer.TargetMethod) is not null);
                if (provider is not null && Spof2003.HasAddress(provider))
                {
                    return false;
                }

                return type is not null && ConnectionNames.ContextType(provider ?? strategy, context) is { } other
                    ? SymbolEqualityComparer.Default.Equals(type, other)
                    : strategy.Root().Syntax == call.Root().Syntax;
            });
    }

    private static bool SetsStrategy(IInvocationOperation call) => StrategyMethods.Contains(call.TargetMethod.Name);

    /// <summary>
    /// Returns the delegate that configures the provider options (not the context options), or null if omitted.
    /// </summary>
    private static IOperation? OptionsOf(IInvocationOperation call)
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
    private static bool IsHelper(IInvocationOperation call) =>
        !SetsStrategy(call)
        && call.Arguments.Select(a => a.Value).Prepend(call.Receiver()).Any(v => IsProviderOptions(v?.Core().Type))
        && call.TargetMethod.ContainingAssembly?.Name is { } assembly
        && !assembly.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
        && !assembly.StartsWith("Npgsql", StringComparison.Ordinal)
        && !assembly.StartsWith("Pomelo", StringComparison.Ordinal);

    private static bool IsProviderOptions(ITypeSymbol? type) =>
        type is { Name: var name }
        && name != "DbContextOptionsBuilder"
        && name.EndsWith("DbContextOptionsBuilder", StringComparison.Ordinal);
}
