using System.Text.Json;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Text;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;

namespace Spof.Code.Entries;

/// <summary>Analyzes the entry points of a program and maps the result to the code model.</summary>
internal static class ProgramEntries
{
    /// <param name="source">The source code that the program runs.</param>
    /// <param name="declared">The dependencies of its projects.</param>
    /// <param name="project">The project file of the program.</param>
    /// <param name="maxSteps">The maximum number of steps for building the call graph.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static ProgramWork Analyze(
        ProgramSource source,
        IEnumerable<CodeDependency> declared,
        SourcePosition project,
        long maxSteps,
        CancellationToken cancellationToken
    )
    {
        var idPrefix = $"code:{source.Name}/";
        var table = new DependencyTable(source.Dependencies, source.Models, idPrefix);
        var graph = new CallGraph(new(source.Compilations, cancellationToken), table, maxSteps);
        var dapr = new DaprIntrinsics(idPrefix);
        var subscriptions = new DaprSubscriptions(dapr, graph);
        graph.Intrinsics.Insert(0, dapr);
        var results = ProgramAnalysis.Run(graph, subscriptions.Complete);

        var used = results.SelectMany(result => result.Dependencies, (_, need) => need.Dependency).ToHashSet();
        var added = table.Added.Where(used.Contains).OrderBy(dependency => dependency.Id, StringComparer.Ordinal).ToList();
        var templates = declared.DistinctBy(dependency => dependency.Id).ToDictionary(dependency => dependency.Id);
        var superseded = added.Select(dependency => dependency.Template).OfType<RemoteDependency>().Concat(dapr.SidecarClients);
        var hops = new SharedHops(results.Count);
        var isTemporary = MessageUses.DeclaresTemporaryQueue(graph);
        return new ProgramWork
        {
            Gaps =
            [
                .. subscriptions.Gaps,
                .. graph.IsCutOff ? [ScanBudget.CreateGap(project, "call graph steps")] : Array.Empty<Gap>(),
            ],
            Dependencies = [.. dapr.Dependencies, .. added.Select(dependency => Map(dependency, templates, idPrefix))],
            SupersededDependencies =
            [
                .. superseded.Except(used).Select(dependency => dependency.Id).Order(StringComparer.Ordinal),
            ],
            ConditionalDependencies = [.. FindConditional(table.Declared.Except(used), graph)],
            Entries =
            [
                .. results
                    .Select(result => Map(result, hops))
                    .OrderBy(entry => entry.Kind)
                    .ThenBy(entry => entry.Name, StringComparer.Ordinal),
            ],
            AsksForQuorumQueues = MessageUses.RequestsQuorumQueues(graph),
            Messages =
            [
                .. dapr.Messages,
                .. MessageUses.Find(graph).Select(message => Map(message) with { IsTemporary = !message.IsSent && isTemporary }),
            ],
        };
    }

    /// <summary>Converts a conjunction of setting terms to a linked condition; null if there are no terms.</summary>
    public static SettingCondition? Map(IEnumerable<ConditionTerm> terms) =>
        terms
            .Reverse()
            .Aggregate(default(SettingCondition), (rest, term) =>
                new(term.Variable.Key, [.. term.Values], term.IsOneOf) { And = rest }
            );

    private static IEnumerable<ConditionalDependency> FindConditional(
        IEnumerable<RemoteDependency> dependencies,
        CallGraph graph
    ) =>
        from dependency in dependencies
        let settings = graph.Dependencies.GetRegistrationCondition(dependency).Assume(graph.HostCondition).GetPossibleSettings()
        where !settings.IsTrue && !settings.IsFalse
        select new ConditionalDependency(dependency.Id, [.. settings.GetConjunctions().Select(Map).OfType<SettingCondition>()]);

    private static CodeDependency Map(RemoteDependency dependency, Dictionary<string, CodeDependency> templates, string idPrefix)
    {
        var address = AddressMap.ToCodeAddress(dependency.Address!, dependency.Server.Text);
        if (dependency.Template is { } template && templates.TryGetValue(template.Id, out var declared))
        {
            return declared with { Id = dependency.Id, Address = address, AlternativeTo = [] };
        }

        return new()
        {
            Id = dependency.Id,
            Technology = JsonNamingPolicy.CamelCase.ConvertName(dependency.Server.Name),
            Name = dependency.Id[idPrefix.Length..].Split('@')[0],
            Address = address,
            Strength = Strength.Hard,
            Evidence = EvidenceMap.ToEvidence([dependency.CreatedAt]),
        };
    }

    private static MessageUse Map(MessageFact message) =>
        new(
            message.IsSent,
            [.. message.Names.Where(name => ShownText.TextToShow(name, true) == name)],
            EvidenceMap.ToEvidence(message.Location)
        )
        {
            IsDeclaredByBus = message.Location is not InvocationExpressionSyntax,
            Key = message.Key,
        };

    private static ProgramEntry Map(EntryResult result, SharedHops hops) =>
        new(
            Enum.Parse<EntryKind>(result.Entry.Category.ToString()),
            result.Entry.Name,
            [.. result.Dependencies.Select(dependency => Map(dependency, hops))],
            hops.At(result.Entry.Location),
            [.. result.UnresolvedCalls.Select(call => new Unknown("needs", call.Reason, hops.At(call.Location).At))]
        )
        {
            When = [.. result.Entry.Condition.GetConjunctions().Select(Map).OfType<SettingCondition>()],
        };

    private static EntryNeed Map(EntryDependency dependency, SharedHops hops) =>
        new(
            dependency.Dependency.Id,
            Enum.Parse<NeedLevel>(dependency.Need.ToString()),
            Access.Both,
            dependency.Reason,
            hops.Along(dependency.Path)
        )
        {
            When = Map(dependency.When),
            Route = dependency.Route,
            IsFallback = dependency.IsFallback,
            IsOfIntegration = dependency.IsOfIntegration,
        };
}
