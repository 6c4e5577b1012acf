using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Code.Sources;
using Spof.Text;
using SpofAnalyzers.Code;
using SpofAnalyzers.Entries;

namespace Spof.Code.Entries;

/// <summary>Finds what starts work in the programs of a scan, each with the source of all projects that run in its process.</summary>
internal static class ProgramEntries
{
    private static readonly string[] Servers = ["WebApplication", "WebHost", "ConfigureWebHost", "ConfigureWebHostDefaults", "WebHostBuilder", "HttpTrigger"];

    public static void Follow(ProjectReading program, ProjectOrder order, IReadOnlyDictionary<string, ProjectReading> readings,
        CancellationToken cancellationToken)
    {
        if (program.File.Kind is not (ProjectKind.Web or ProjectKind.Worker or ProjectKind.Console))
        {
            return;
        }

        ProjectReading[] parts = [program, .. order.ClosureOf(program.File).Select(p => readings[p.Path])];
        var trees = parts.SelectMany(p => p.Sources.All).Distinct().ToArray();
        var dependencies = parts.SelectMany(CalledDependencies.In).ToArray();
        var code = new ProgramCode(trees, dependencies, cancellationToken);
        var dapr = parts.Any(DaprCalls.MayBeIn) || DaprCalls.MayAskSidecar(dependencies) ? new DaprCalls(code, program.File.LogicalName) : null;
        if (dapr is not null)
        {
            program.SidecarClients = dependencies.Where(dapr.StandsFor).Select(d => d.Id).ToHashSet();
            code = new ProgramCode(trees, [.. dependencies.Where(d => !program.SidecarClients.Contains(d.Id)), .. dapr.Called], cancellationToken);
        }

        // A worker that starts no server answers none of the routes that its libraries declare.
        var serves = program.File.Kind != ProjectKind.Worker
            || Servers.Any(name => trees.Any(t => NameMentions.MentionsOfName(name, t, cancellationToken).Any(n => n.Parent is ExpressionSyntax or AttributeSyntax)));
        var facts = EntryFacts.Extract(code, program.Sources.All);
        if (serves && facts.Select(f => f.Entry).FirstOrDefault(DaprCalls.ListsSubscriptions) is { } page
            && !(dapr ??= new(code, program.File.LogicalName)).AddSubscriptions(page, [.. facts.Select(f => f.Entry)]))
        {
            program.EntryGaps = [new(EvidenceMap.ToEvidence(page.At.GetLocation())!.At, "Not all subscriptions at '/dapr/subscribe' could be read: which routes take messages is not known.")];
        }

        program.DaprDependencies = [.. dapr?.Dependencies ?? []];
        var entries = facts.Select(e => dapr?.Complete(e) ?? e).Where(e => serves || e.Entry.Form != EntryForm.Route);
        program.Entries = [.. entries.Select(Map).OrderBy(e => e.Kind).ThenBy(e => e.Name, StringComparer.Ordinal)];
        var messages = new MessageFacts(code);
        program.AsksForQuorumQueues = messages.AsksForQuorumQueues();
        program.Messages =
        [
            .. dapr?.Messages ?? [],
            .. messages.Find().Select(m =>
                new MessageUse(m.IsSent, [.. m.Names.Where(n => ShownText.TextToShow(n, true) == n)], EvidenceMap.ToEvidence(m.At.GetLocation())!)
                {
                    IsDeclaredByBus = m.At is BaseTypeSyntax,
                    Key = m.Key,
                }),
        ];
    }

    private static ProgramEntry Map(EntryFact fact) => new(
        Enum.Parse<EntryKind>(fact.Entry.Form.ToString()), fact.Entry.Name,
        [.. fact.Needs.Select(need => Map(need) with { IsOfIntegration = fact.Entry.AsksByIntegration.Contains(need.Dependency) })], EvidenceMap.ToEvidence(fact.Entry.At.GetLocation()),
        [
            .. fact.IsCutOff ? [new Unknown("needs", "the program has more code than is followed from its entries")] : Array.Empty<Unknown>(),
            .. fact.Entry.Unread is { } reason ? [new Unknown("needs", reason, EvidenceMap.ToEvidence(fact.Entry.At.GetLocation(), Certainty.Declared)?.At)] : Array.Empty<Unknown>(),
        ]);

    private static EntryNeed Map(EntryNeedFact need) => new(need.Dependency, LevelOf(need.Need), Access.Both, need.Reason, EvidenceMap.ToEvidence(need.Way))
    {
        When = need.When is { } choice ? new SettingCondition(choice.Key, [.. choice.Values], choice.IsOneOf) : null,
        Route = need.Route,
    };

    private static NeedLevel LevelOf(Need need) => need switch
    {
        Need.Hard => NeedLevel.Hard,
        Need.Soft => NeedLevel.Soft,
        Need.Start => NeedLevel.Start,
        _ => NeedLevel.Unknown,
    };
}
