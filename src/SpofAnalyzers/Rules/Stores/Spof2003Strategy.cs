namespace SpofAnalyzers.Rules;

/// <summary>Reads the provider options of a context.</summary>
internal static class Spof2003Strategy
{
    private const int MaxDepth = 4;

    /// <summary>The calls that enable retries or set a strategy, in the options or in helpers of the project; null among them stands for code that cannot be seen.</summary>
    public static IEnumerable<IInvocationOperation?> CallsForRetries(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        OptionsOf(call) is { } options
            ? CallsIn(
                SourceBodies.BodiesInCompilation(context).OfDelegate(options, cancellationToken),
                context,
                cancellationToken,
                MaxDepth
            )
            : [];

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

    private static IEnumerable<IInvocationOperation?> CallsIn(
        IOperation? body,
        FactContext context,
        CancellationToken cancellationToken,
        int depth
    )
    {
        if (body is null || depth < 0)
        {
            return [null];
        }

        return body.DescendantsAndSelf()
            .OfType<IInvocationOperation>()
            .SelectMany(call =>
                call.TargetMethod.Name is "EnableRetryOnFailure" or "ExecutionStrategy" ? [call]
                : IsHelper(call)
                    ? CallsIn(
                        SourceBodies.BodiesInCompilation(context).BodyOfMethod(call.TargetMethod, cancellationToken),
                        context,
                        cancellationToken,
                        depth - 1
                    )
                : []
            );
    }

    /// <summary>A method that is given the options and belongs neither to EF Core nor to a provider.</summary>
    private static bool IsHelper(IInvocationOperation call) =>
        call.Arguments.Select(a => a.Value).Prepend(call.Receiver()).Any(v => IsProviderOptions(v?.Core().Type))
        && call.TargetMethod.ContainingAssembly?.Name is { } assembly
        && !assembly.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
        && !assembly.StartsWith("Npgsql", StringComparison.Ordinal)
        && !assembly.StartsWith("Pomelo", StringComparison.Ordinal);

    private static bool IsProviderOptions(ITypeSymbol? type) =>
        type is { Name: var name }
        && name != "DbContextOptionsBuilder"
        && name.EndsWith("DbContextOptionsBuilder", StringComparison.Ordinal);
}
