using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>Reads the provider options of a context.</summary>
internal static class Spof2003Strategy
{
    public static string[] StrategyMethods { get; } = ["EnableRetryOnFailure", "ExecutionStrategy"];

    /// <summary>The calls that enable retries or set a strategy, in the options or in helpers of the project; null among them stands for code that cannot be seen.</summary>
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

    /// <summary>The argument for the options of the provider, not for those of the context; null when it is left out.</summary>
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

    /// <summary>A method that is given the options and belongs neither to EF Core nor to a provider.</summary>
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
