using System.Globalization;

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Reads the retry budgets of Microsoft.Extensions.Http.Resilience 11, which limit the retries per call under load.
/// </summary>
internal static class RetryBudgets
{
    /// <summary>The default retries per call. Measured with 11.0.1: 20 concurrent calls send 22 requests.</summary>
    public const double DefaultRatio = 0.1;

    public const string EnablingMethodName = "UseBudgetedRetries";

    /// <summary>Returns the retry ratio that setup code assigns to the options, or null if it enables no budget.</summary>
    public static double? GetRatioFromSetupCode(IOperation setup)
    {
        var ratioAssignments = setup.FindPropertyAssignments("RetryRatio");
        if (ratioAssignments.LastOrDefault(candidate => !DevelopmentOnlyCode.IsDevelopmentOnly(candidate)) is { } assignment)
        {
            return assignment.Value.ConstantValue.Value as double? ?? DefaultRatio;
        }

        var enablesBudget =
            setup
                .FindPropertyAssignments("RetryBudget")
                .Any(a => a.Value.UnwrapConversionsAndAwaits() is IObjectCreationOperation)
            || setup.DescendantsAndSelf().Any(o => o is IInvocationOperation { TargetMethod.Name: EnablingMethodName });
        return enablesBudget ? DefaultRatio : null;
    }

    /// <summary>Returns the retry ratio of options that are created inline or configured through a local, or null.</summary>
    public static double? GetRatioFromOptions(IOperation options)
    {
        if (options.UnwrapConversionsAndAwaits() is not ILocalReferenceOperation local)
        {
            return GetRatioFromSetupCode(options);
        }

        var uses = local
            .GetRootOperation()
            .Descendants()
            .OfType<ILocalReferenceOperation>()
            .Where(use => SymbolEqualityComparer.Default.Equals(use.Local, local.Local));
        var setups = uses.Select(use =>
                use.GetAncestors().FirstOrDefault(a => a is IInvocationOperation or ISimpleAssignmentOperation)
            )
            .Where(setup =>
                setup is ISimpleAssignmentOperation or IInvocationOperation { TargetMethod.Name: EnablingMethodName }
            );
        return setups
            .Prepend(LocalWrites.GetSingleValue(local))
            .OfType<IOperation>()
            .Select(GetRatioFromSetupCode)
            .LastOrDefault(ratio => ratio is not null);
    }

    /// <summary>
    /// Returns the retry ratio in the section of a standard handler, or null if the library version has no budgets.
    /// </summary>
    public static double? GetRatioFromSection(IOperation section, FactContext context, CancellationToken cancellationToken) =>
        context.GetTypeByMetadataName("Microsoft.Extensions.Http.Resilience.HttpRetryBudgetOptions") is null
            ? null
            : GetConfiguredNumber(section, "Retry:RetryBudget:RetryRatio", context, cancellationToken);

    /// <summary>Returns the numeric value of a key if all environments that set it agree; otherwise null.</summary>
    public static double? GetConfiguredNumber(
        IOperation section,
        string key,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (ValueFlow.GetSection(section, context, cancellationToken) is not { } name)
        {
            return null;
        }

        var values = context.Configuration.GetValues(ConfigurationApi.CombineKeys(name, key));
        if (values.Select(v => v.Value).Distinct().ToList() is not [var text])
        {
            return null;
        }

        return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}
