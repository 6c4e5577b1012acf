using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>Holds the state and findings of one project, before those of other projects refine them.</summary>
internal sealed record ProjectSummary
{
    public ImmutableArray<StateHolder> State { get; init; } = [];

    public ImmutableArray<CodeFinding> Findings { get; init; } = [];

    /// <summary>The findings in the form that code fixes need, including those that depend on the deployment.</summary>
    public ImmutableArray<RuleFinding> RuleFindings { get; init; } = [];

    public ImmutableArray<DeferredFinding> DeferredFindings { get; init; } = [];

    public ImmutableArray<string> SuppressedRuleIds { get; init; } = [];
}
