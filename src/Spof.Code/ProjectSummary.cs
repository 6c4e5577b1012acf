using Spof.Libraries;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>Holds the facts and findings of one project, before those of other projects refine them.</summary>
internal sealed record ProjectSummary
{
    public CompilationFacts Facts { get; init; } = new();

    public LibraryModels Models { get; init; } = LibraryModels.BuiltIn;

    public IReadOnlyList<string> InternalDomains { get; init; } = [];

    public ImmutableArray<StateHolder> State { get; init; } = [];

    public ImmutableArray<CodeFinding> Findings { get; init; } = [];

    /// <summary>The findings in the form that code fixes need, including those that depend on the deployment.</summary>
    public ImmutableArray<RuleFinding> RuleFindings { get; init; } = [];

    public ImmutableArray<DeferredFinding> DeferredFindings { get; init; } = [];

    public ImmutableArray<string> SuppressedRuleIds { get; init; } = [];
}
