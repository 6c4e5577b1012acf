using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Holds the values of a single-failure finding that depend on whether a component or a failure domain fails.</summary>
internal sealed record SingleFailureDescription
{
    /// <summary>The finding property that is present if the component signs in users or issues tokens.</summary>
    public const string IdentityProviderProperty = "identityProvider";

    public required string RuleId { get; init; }

    public required FailureClass Class { get; init; }

    public required string NodeId { get; init; }

    public required string NodeName { get; init; }

    public required FailureImpacts Impacts { get; init; }

    /// <summary>The description of the problem, without its consequence or fix.</summary>
    public required string Problem { get; init; }

    public required Remedy Fix { get; init; }

    /// <summary>The fix for <see cref="FailureImpacts.StartOnlyImpacts"/>; null if there are none.</summary>
    public Remedy? StartFix { get; init; }

    /// <summary>Returns the nodes of a dependency graph that fail directly, before the failure propagates.</summary>
    public required Func<FunctionGraph, IEnumerable<int>> GetFailedFunctions { get; init; }

    /// <summary>Returns the evidence that places the failed component of an impact in the failed domain.</summary>
    public Func<EntryPointImpact, ImmutableArray<Evidence>> GetPlacementEvidence { get; init; } = _ => [];

    /// <inheritdoc cref="SeverityFacts.Mitigation"/>
    public string? Mitigation { get; init; }

    /// <summary>
    /// True if the finding also represents the single instances in the failed domain, and therefore has their severity.
    /// </summary>
    public bool IncludesInstances { get; init; }

    /// <summary>
    /// True for a region that the system only calls. It adds a risk to that of the regions in which the system runs.
    /// </summary>
    public bool IsForeignRegion { get; init; }

    /// <summary>The evidence of the finding; null to use the evidence along the witness of the most severe impact.</summary>
    public ImmutableArray<Evidence>? EvidenceOverride { get; init; }

    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Creates the finding properties that describe a component.</summary>
    public static ImmutableSortedDictionary<string, string> CreateComponentProperties(Component component)
    {
        var properties = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        properties.Add(FindingKeys.ComponentKind, component.Kind.ToString());
        properties.Add(FindingKeys.Instances, component.Instances.ToString());
        if (component.Technology is { } technology)
        {
            properties.Add("technology", technology);
        }

        if (component.IsIdentityProvider)
        {
            properties.Add(IdentityProviderProperty, "true");
        }

        if (component.Failover.Seconds is { } seconds)
        {
            properties.Add("recoverySeconds", seconds.ToString(System.Globalization.CultureInfo.InvariantCulture));
        }

        return properties.ToImmutable();
    }
}
