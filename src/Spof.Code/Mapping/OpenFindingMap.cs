using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Entries;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>Converts the findings whose outcome depends on the deployment, so that the linker can resolve them.</summary>
internal sealed class OpenFindingMap(Compilation compilation, CancellationToken cancellationToken)
{
    private readonly Lazy<CallGraph> _startup = new(() =>
    {
        var graph = new CallGraph(new([compilation], cancellationToken), new([], LibraryModels.BuiltIn));
        Startup.Evaluate(graph);
        return graph;
    });

    /// <summary>Returns null if the finding does not depend on the deployment.</summary>
    public OpenFinding? ToOpenFinding(RuleFinding finding, CodeFinding mapped)
    {
        if (finding is { Connection: null, Replicated: null })
        {
            return null;
        }

        var node = finding.Location.SourceTree!.GetRoot(cancellationToken).FindNode(finding.Location.SourceSpan);
        var isChosen = RegistrationBranch.IsConditional(node);
        var choice = isChosen || node is TypeDeclarationSyntax ? FindSetting(node) : null;

        // If something other than a setting selects the branch, it is unknown whether the code runs.
        var consequence = isChosen && choice is null ? null : finding.Replicated?.Consequence;
        return new OpenFinding(mapped)
        {
            WithSeveralInstances = consequence,
            SharedPath = finding.Replicated?.Path,
            When = choice,
            Connection = finding.Connection is not var (use, address)
                ? null
                : new OpenConnection(
                    AddressMap.ToCodeAddress(address),
                    use.Driver.ToString(),
                    use.Name,
                    [.. use.Options],
                    [.. use.ExemptHosts],
                    finding.Rule.MessageFormat.ToString(CultureInfo.InvariantCulture)
                ),
        };
    }

    /// <summary>Returns the settings under which startup code makes a call or registers a hosted service, or null.</summary>
    private SettingCondition? FindSetting(SyntaxNode node)
    {
        var graph = _startup.Value;
        var calls = node is TypeDeclarationSyntax type
            ? graph
                .Log.Find("AddHostedService")
                .Where(call => call.TypeArguments is [var added] && added.Name == type.Identifier.ValueText)
            : graph
                .Log.StartupCalls.Where(call => call.Syntax.Contains(node))
                .GroupBy(call => call.Syntax)
                .MinBy(same => same.Key.Span.Length);
        var condition = (calls ?? [])
            .Aggregate(Condition.False, (any, call) => any.Or(call.Condition))
            .Assume(graph.HostCondition);
        return condition.GetPossibleSettings().GetConjunctions().Take(2).ToList() is [var only] ? ProgramEntries.Map(only) : null;
    }
}
