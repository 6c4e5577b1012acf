using SpofAnalyzers.Health;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5003: Reports a liveness endpoint that checks a remote dependency. An outage of that dependency restarts every instance
/// repeatedly, so requests that do not need it fail too.
/// </summary>
internal sealed class RemoteLivenessCheckRule() : OperationRule(Rule)
{
    private const string Fix =
        "Exclude dependency checks from the liveness endpoint. Use a 'Predicate' for that, and run those checks in the readiness endpoint.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.RemoteLivenessCheck,
        DiagnosticSeverity.Info,
        "Liveness check depends on a remote dependency",
        "Liveness endpoint '{0}' runs all checks, including '{1}'.\nIf that dependency is down, every instance is restarted.\nExclude dependency checks with a Predicate.",
        "A liveness endpoint that checks remote dependencies causes every instance to restart when one of them is down."
    );

    public override RuleTraits Traits { get; } = new() { IncludedIn = RuleIds.DependentProbe };

    public override IReadOnlyList<string> CalledMethodNames => HealthMappings.MethodNames;

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.AspNetCore.Diagnostics.HealthChecks"];

    /// <summary>Includes libraries, because solutions often keep shared endpoint mappings there.</summary>
    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Library;

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation mapping || !HealthMappings.IsMapping(mapping))
        {
            return null;
        }

        if (HealthMappings.GetPath(mapping) is not { } path || !HealthPath.IsLivenessPath(path))
        {
            // This finding is never reported. 'spof fix' uses it to add an endpoint, if a liveness probe calls this one.
            return context.IsScan
                ? CreateFinding(mapping.GetNameLocation(), Fix, "", "") with
                {
                    DependsOnDeployment = true,
                }
                : null;
        }

        if (
            !RunsAllChecks(mapping.Arguments.FindArgument("options"))
            || HealthMappings.IsDevelopmentOnly(mapping, context, cancellationToken)
            || DependencyHealthChecks.FindFirst(context, cancellationToken) is not { } check
        )
        {
            return null;
        }

        return CreateFinding(mapping.GetNameLocation(), Fix, path, check.TargetMethod.Name)
            .WithAdditionalLocations(check.GetNameLocation())
            .WithProperty(FindingKeys.DependencyKind, "health");
    }

    /// <summary>Returns true if there are no options, or if the options are known to filter out no check.</summary>
    private static bool RunsAllChecks(IOperation? options)
    {
        if (options is null || IsNullConstant(options))
        {
            return true;
        }

        var settings = ObjectPropertyValues.FromExpression(options);
        if (settings.Origin is not IObjectCreationOperation)
        {
            return false;
        }

        if (settings["Predicate"] is not { } predicate || IsNullConstant(predicate))
        {
            return true;
        }

        if (ObjectPropertyValues.GetLambda(predicate) is not { } lambda)
        {
            return false;
        }

        return SourceOperations.GetReturnedValues(lambda.Body).All(r => r.ConstantValue is { HasValue: true, Value: true });
    }

    private static bool IsNullConstant(IOperation value) =>
        value.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: null };
}
