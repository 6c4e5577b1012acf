using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Entries;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>Hands on what rules leave to the deployment.</summary>
internal sealed class OpenFindingMap(Compilation compilation, CancellationToken cancellationToken)
{
    private readonly Lazy<CallGraph> _startup = new(() =>
    {
        var graph = new CallGraph(new([compilation], cancellationToken), new([], LibraryModels.BuiltIn));
        Startup.Evaluate(graph);
        return graph;
    });

    /// <summary>Null where no deployment has a say.</summary>
    public OpenFinding? ToOpenFinding(RuleFinding finding, CodeFinding mapped)
    {
        if (finding is { Connection: null, Replicated: null })
        {
            return null;
        }

        var node = finding.Location.SourceTree!.GetRoot(cancellationToken).FindNode(finding.Location.SourceSpan);
        var isChosen = RegistrationBranch.IsConditional(node);
        var choice = isChosen || node is TypeDeclarationSyntax ? FindSetting(node) : null;
        return new OpenFinding(mapped)
        {
            // Of a branch that something else chooses, nobody knows whether it runs.
            WithSeveralInstances = isChosen && choice is null ? null : finding.Replicated?.Consequence,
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

    /// <summary>Returns the settings under which startup code makes a call or registers a hosted service; null if none decide that.</summary>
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
