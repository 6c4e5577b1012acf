using System.Globalization;

namespace SpofAnalyzers.Resilience;

/// <summary>Reads the retry budgets of Microsoft.Extensions.Http.Resilience 11, which limit the retries per call under load.</summary>
internal static class RetryBudgets
{
    /// <summary>The default retries per call. Measured with 11.0.1: 20 concurrent calls send 22 requests.</summary>
    public const double DefaultRatio = 0.1;

    public const string Switch = "UseBudgetedRetries";

    /// <summary>Returns the retry ratio that setup code assigns to the options, or null if it enables no budget.</summary>
    public static double? InCode(IOperation setup)
    {
        if (setup.AssignmentsTo("RetryRatio").LastOrDefault(a => !DevelopmentOnly.Covers(a)) is { } assignment)
        {
            return assignment.Value.ConstantValue.Value as double? ?? DefaultRatio;
        }

        var enablesBudget =
            setup.AssignmentsTo("RetryBudget").Any(a => a.Value.Core() is IObjectCreationOperation)
            || setup.DescendantsAndSelf().Any(o => o is IInvocationOperation { TargetMethod.Name: Switch });
        return enablesBudget ? DefaultRatio : null;
    }

    /// <summary>Returns the retry ratio of options that are created inline or configured through a local, or null.</summary>
    public static double? OfOptions(IOperation options)
    {
        if (options.Core() is not ILocalReferenceOperation local)
        {
            return InCode(options);
        }

        var uses = local
            .Root()
            .Descendants()
            .OfType<ILocalReferenceOperation>()
            .Where(use => SymbolEqualityComparer.Default.Equals(use.Local, local.Local));
        var setups = uses.Select(use =>
                use.Ancestors().FirstOrDefault(a => a is IInvocationOperation or ISimpleAssignmentOperation)
            )
            .Where(setup => setup is ISimpleAssignmentOperation or IInvocationOperation { TargetMethod.Name: Switch });
        return setups
            .Prepend(LocalWrites.Single(local))
            .OfType<IOperation>()
            .Select(InCode)
            .LastOrDefault(ratio => ratio is not null);
    }

    /// <summary>Returns the retry ratio in the section of a standard handler, or null if the library version has no budgets.</summary>
    public static double? InSection(IOperation section, FactContext context, CancellationToken cancellationToken) =>
        context.Type("Microsoft.Extensions.Http.Resilience.HttpRetryBudgetOptions") is null
            ? null
            : Number(section, "Retry:RetryBudget:RetryRatio", context, cancellationToken);

    /// <summary>Returns the numeric value of a key if all environments that set it agree; otherwise null.</summary>
    public static double? Number(IOperation section, string key, FactContext context, CancellationToken cancellationToken) =>
        ValueFlow.GetSection(section, context, cancellationToken) is { } name
        && context.Configuration.Lookup(ConfigurationReads.Join(name, key)).Select(v => v.Value).Distinct().ToList() is [var text]
        && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
