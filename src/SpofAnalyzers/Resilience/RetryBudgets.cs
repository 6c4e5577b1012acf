using System.Globalization;

namespace SpofAnalyzers.Resilience;

/// <summary>Reads the retry budgets of Microsoft.Extensions.Http.Resilience 11: how many retries a busy client may make for each call.</summary>
internal static class RetryBudgets
{
    /// <summary>Run with 11.0.1: 20 calls at once are 22 requests.</summary>
    public const double DefaultRatio = 0.1;

    public const string Switch = "UseBudgetedRetries";

    /// <summary>The ratio that code gives to the options that it sets up; null without a budget.</summary>
    public static double? InCode(IOperation setup) =>
        setup.AssignmentsTo("RetryRatio").LastOrDefault(a => !DevelopmentOnly.Covers(a)) is { } stated
            ? stated.Value.ConstantValue.Value as double? ?? DefaultRatio
        : setup.AssignmentsTo("RetryBudget").Any(a => a.Value.Core() is IObjectCreationOperation)
        || setup.DescendantsAndSelf().Any(o => o is IInvocationOperation { TargetMethod.Name: Switch })
            ? DefaultRatio
        : null;

    /// <summary>The ratio of options that are made in place, or set up through a local.</summary>
    public static double? OfOptions(IOperation options) =>
        options.Core() is ILocalReferenceOperation local
            ? local
                .Root()
                .Descendants()
                .OfType<ILocalReferenceOperation>()
                .Where(use => SymbolEqualityComparer.Default.Equals(use.Local, local.Local))
                .Select(use => use.Ancestors().FirstOrDefault(a => a is IInvocationOperation or ISimpleAssignmentOperation))
                .Where(setup => setup is ISimpleAssignmentOperation or IInvocationOperation { TargetMethod.Name: Switch })
                .Prepend(LocalWrites.Single(local))
                .OfType<IOperation>()
                .Select(InCode)
                .LastOrDefault(ratio => ratio is not null)
            : InCode(options);

    /// <summary>The ratio in the section of a standard handler; versions without budgets have none.</summary>
    public static double? InSection(IOperation section, FactContext context, CancellationToken cancellationToken) =>
        context.Type("Microsoft.Extensions.Http.Resilience.HttpRetryBudgetOptions") is null
            ? null
            : Number(section, "Retry:RetryBudget:RetryRatio", context, cancellationToken);

    /// <summary>The number that all environments which set the key agree on.</summary>
    public static double? Number(IOperation section, string key, FactContext context, CancellationToken cancellationToken) =>
        ValueFlow.GetSection(section, context, cancellationToken) is { } name
        && context.Configuration.Lookup(ConfigurationReads.Join(name, key)).Select(v => v.Value).Distinct().ToList() is [var text]
        && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
