using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Entries;
using Spof.Code.EntryPoints;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Flow;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>
/// Converts the findings that apply only in some deployments, for example with several replicas. They are decided later, when
/// the code is matched to its infrastructure.
/// </summary>
/// <param name="compilations">The analyzed project, followed by the projects that it references.</param>
/// <param name="cancellationToken">Cancels the evaluation of startup code.</param>
internal sealed class DeploymentDependentFindingMapper(
    IReadOnlyList<Compilation> compilations,
    CancellationToken cancellationToken
)
{
    private readonly Lazy<CallGraph> _startupGraph = new(() =>
    {
        var graph = new CallGraph(new(compilations, cancellationToken), owner => new ProgramFrameworkModel(
            owner,
            new([], LibraryModels.BuiltIn)
        ));
        StartupEvaluator.Evaluate(graph);
        return graph;
    });

    /// <summary>Returns null if the finding does not depend on the deployment.</summary>
    public DeferredFinding? ToDeferredFinding(RuleFinding finding, CodeFinding mapped)
    {
        if (finding.Protection is { } protection)
        {
            // A call that never runs has only the condition of the call around it.
            var call = FindNode(protection).FirstAncestorOrSelf<InvocationExpressionSyntax>();
            var isEvaluated = _startupGraph.Value.Log.StartupCalls.Any(evaluated => evaluated.Syntax == call);
            var condition = isEvaluated ? FindCondition(call!) : Condition.False;
            return condition.IsTrue
                ? null
                : new(mapped)
                {
                    When = ToSettingCondition(condition),
                    IsPreventedByCode = true,
                    WithSeveralInstances = finding.MultiReplicaImpact?.Consequence,
                    SharedPath = finding.MultiReplicaImpact?.Path,
                };
        }

        if (finding is { Connection: null, MultiReplicaImpact: null })
        {
            return null;
        }

        var node = FindNode(finding.Location);
        var isConditional = RegistrationConditions.IsConditional(node);
        var setting = isConditional || node is TypeDeclarationSyntax ? FindSettingCondition(node) : null;

        // If something other than a setting selects the branch, it is unknown whether the code runs.
        var consequence = isConditional && setting is null ? null : finding.MultiReplicaImpact?.Consequence;
        return new DeferredFinding(mapped)
        {
            WithSeveralInstances = consequence,
            SharedPath = finding.MultiReplicaImpact?.Path,
            When = setting,
            Connection = CreateDeferredConnection(finding),
        };
    }

    private SyntaxNode FindNode(Location location) =>
        location.SourceTree!.GetRoot(cancellationToken).FindNode(location.SourceSpan);

    private static DeferredConnection? CreateDeferredConnection(RuleFinding finding)
    {
        if (finding.Connection is not var (use, address))
        {
            return null;
        }

        return new DeferredConnection(
            AddressMapper.ToCodeAddress(address),
            use.Driver.ToString(),
            use.Name,
            [.. use.Options],
            [.. use.ExemptHosts],
            finding.Rule.MessageFormat.ToString(CultureInfo.InvariantCulture)
        );
    }

    /// <summary>Returns the settings under which startup code makes a call or registers a hosted service, or null.</summary>
    private SettingCondition? FindSettingCondition(SyntaxNode node) => ToSettingCondition(FindCondition(node));

    private Condition FindCondition(SyntaxNode node)
    {
        var graph = _startupGraph.Value;
        return FindStartupCalls(graph, node)
            .Aggregate(Condition.False, (any, call) => any.Or(call.Condition))
            .Assume(graph.HostCondition);
    }

    private static SettingCondition? ToSettingCondition(Condition condition)
    {
        var alternatives = condition.GetPossibleSettings().GetConjunctions().Take(2).ToList();
        return alternatives is [var only] ? ProgramEntryPointMapper.ToModel(only) : null;
    }

    /// <summary>
    /// Returns the calls that register a hosted service type, or the innermost calls that contain any other node.
    /// </summary>
    private static IEnumerable<EvaluatedCall> FindStartupCalls(CallGraph graph, SyntaxNode node)
    {
        if (node is TypeDeclarationSyntax type)
        {
            return graph
                .Log.Find("AddHostedService")
                .Where(call => call.TypeArguments is [var added] && added.Name == type.Identifier.ValueText);
        }

        var innermostCalls = graph
            .Log.StartupCalls.Where(call => call.Syntax.Contains(node))
            .GroupBy(call => call.Syntax)
            .MinBy(group => group.Key.Span.Length);
        return innermostCalls?.AsEnumerable() ?? [];
    }
}
