using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Adds the behavior of a client library during and after an outage to a dependency.</summary>
internal static class OutageBehaviorMapper
{
    /// <param name="dependency">The dependency.</param>
    /// <param name="behavior">The behavior of its library; null if the library is unknown.</param>
    /// <param name="options">The options of a connection string in the code.</param>
    public static CodeDependency AddBehavior(
        CodeDependency dependency,
        OutageBehaviorFact? behavior,
        IReadOnlyList<string> options
    )
    {
        var delays = behavior?.Recoveries?.Select(recovery => ToDelay(recovery.Model, recovery.Use));
        var resilience = dependency.Resilience with
        {
            RecoveryDelays = delays?.Where(delay => !delay.IsRemovedBy(options)).ToImmutableArray(),
        };
        if (behavior?.Wait is { } wait)
        {
            var isUnlimited = double.IsPositiveInfinity(wait.Seconds);
            resilience = resilience with
            {
                TotalSeconds = isUnlimited ? null : wait.Seconds,
                IsUnlimited = isUnlimited,
                DefaultLimit = wait.Source,
            };
        }

        return dependency with
        {
            Resilience = resilience,
            WaitsForMajority = behavior?.WaitsForMajority == true || options.Contains(FailoverOptionParser.MajorityWrites),
            MayWaitForMajority = behavior?.MayWaitForMajority == true,
        };
    }

    private static RecoveryDelay ToDelay(RecoveryModel model, Location? use) =>
        new(Enum.Parse<RecoveryTrigger>(model.After, ignoreCase: true), model.Effect, model.Seconds, model.Fix, model.Source)
        {
            ConnectionOption = model.ConnectionOption,
            Until = model.Until,
            FixOptions = [.. model.UnlessOptions],
            ResourceTypes = [.. model.ResourceTypes],
            At = use is null ? null : EvidenceMapper.ToEvidence(use),
        };
}
