using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Mapping;
using Spof.Text;
using SpofAnalyzers.Code;
using SpofAnalyzers.Entries;

namespace Spof.Code.Entries;

/// <summary>Finds what starts work in the programs of a scan, each with the source of all projects that run in its process.</summary>
internal static class ProgramEntries
{
    private static readonly string[] Servers =
    [
        "WebApplication",
        "WebHost",
        "ConfigureWebHost",
        "ConfigureWebHostDefaults",
        "WebHostBuilder",
        "HttpTrigger",
    ];

    private static readonly EntryKind[] Kinds = [.. Enum.GetNames<EntryForm>().Select(Enum.Parse<EntryKind>)];

    /// <param name="source">The source code that the program runs.</param>
    /// <param name="project">The project file of the program.</param>
    /// <param name="maxSteps">The steps that its call graph may take.</param>
    /// <param name="cancellationToken">Cancels the work.</param>
    public static ProgramWork Follow(
        ProgramSource source,
        SourcePosition project,
        long maxSteps,
        CancellationToken cancellationToken
    )
    {
        var (trees, dependencies) = (source.Trees, source.Dependencies);
        var code = new ProgramCode(trees, dependencies, cancellationToken) { Models = source.Models };
        var dapr = source.MayUseDapr || DaprCalls.MayAskSidecar(dependencies) ? new DaprCalls(code, source.Name) : null;
        ImmutableArray<string> sidecarClients = dapr is null ? [] : [.. dependencies.Where(dapr.StandsFor).Select(d => d.Id)];
        if (dapr is not null)
        {
            code = new ProgramCode(
                trees,
                [.. dependencies.Where(d => !sidecarClients.Contains(d.Id)), .. dapr.Called],
                cancellationToken
            )
            {
                Models = source.Models,
            };
        }

        // A worker or console program that starts no server answers none of the routes that the projects it references declare.
        var serves =
            source.Kind is not (ProjectKind.Worker or ProjectKind.Console)
            || Servers.Any(name =>
                trees.Any(t =>
                    NameMentions
                        .MentionsOfName(name, t, cancellationToken)
                        .Any(n => StartsServer(n) && !StartsOtherProgram(n, source))
                )
            );
        var graph = new WorkGraph(code, maxSteps);
        var facts = EntryFacts.Extract(code, source.Own, graph);
        ImmutableArray<Gap> gaps =
            serves
            && facts.Select(f => f.Entry).FirstOrDefault(DaprCalls.ListsSubscriptions) is { } page
            && !(dapr ??= new(code, source.Name)).AddSubscriptions(page, [.. facts.Select(f => f.Entry)])
                ?
                [
                    new(
                        EvidenceMap.ToEvidence(page.At).At,
                        "Some subscriptions at '/dapr/subscribe' could not be read, so it is unknown which routes receive messages."
                    ),
                ]
                : [];
        var entries = facts
            .Select(e => dapr?.Complete(e) ?? e)
            .Where(e =>
                e.Entry.Form is not (EntryForm.Route or EntryForm.Health)
                || source.Own.Contains(e.Entry.At.SyntaxTree)
                || (serves && !IsTopLevel(e.Entry.At))
            );
        var (messages, hops) = (new MessageFacts(code), new SharedHops(facts.Count));
        return new ProgramWork
        {
            Gaps = graph.IsCutOff ? gaps.Add(ScanBudget.CreateGap(project, "call graph steps")) : gaps,
            SidecarClients = sidecarClients,
            ThroughSidecar = [.. dapr?.Dependencies ?? []],
            Entries = [.. entries.Select(e => Map(e, hops)).OrderBy(e => e.Kind).ThenBy(e => e.Name, StringComparer.Ordinal)],
            AsksForQuorumQueues = messages.AsksForQuorumQueues(),
            Messages =
            [
                .. dapr?.Messages ?? [],
                .. messages.Find().Select(m => Map(m) with { IsTemporary = !m.IsSent && messages.DeclaresTemporaryQueue() }),
            ],
        };
    }

    /// <summary><c>builder.WebHost</c> sets up a server that somebody else starts.</summary>
    private static bool StartsServer(SyntaxNode name) =>
        name.Parent is ExpressionSyntax or AttributeSyntax
        && !(
            name
                is IdentifierNameSyntax
                {
                    Identifier.ValueText: "WebHost",
                    Parent: MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax } access
                }
            && access.Name == name
        );

    /// <summary>A program that is referenced does not start.</summary>
    private static bool StartsOtherProgram(SyntaxNode node, ProgramSource source) =>
        !source.Own.Contains(node.SyntaxTree)
        && (IsTopLevel(node) || node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText == "Program");

    private static bool IsTopLevel(SyntaxNode node) => node.FirstAncestorOrSelf<GlobalStatementSyntax>() is not null;

    private static MessageUse Map(MessageFact message) =>
        new(message.IsSent, [.. message.Names.Where(n => ShownText.TextToShow(n, true) == n)], EvidenceMap.ToEvidence(message.At))
        {
            IsDeclaredByBus = message.At is BaseTypeSyntax,
            Key = message.Key,
        };

    private static ProgramEntry Map(EntryFact fact, SharedHops hops) =>
        new(
            Kinds[(int)fact.Entry.Form],
            fact.Entry.Name,
            [.. fact.Needs.Select(need => Map(need, fact.Entry, hops))],
            hops.At(fact.Entry.At),
            [
                .. fact.IsCutOff
                    ? [new Unknown("needs", "the program's call graph exceeds the analysis limit")]
                    : Array.Empty<Unknown>(),
                .. fact.Entry.Unread is { } reason
                    ? [new Unknown("needs", reason, hops.At(fact.Entry.At).At)]
                    : Array.Empty<Unknown>(),
            ]
        );

    private static EntryNeed Map(EntryNeedFact need, Entry entry, SharedHops hops) =>
        new(need.Dependency, LevelOf(need.Need), Access.Both, need.Reason, hops.Along(need.Way))
        {
            When = need.When is { } choice ? new SettingCondition(choice.Key, [.. choice.Values], choice.IsOneOf) : null,
            Route = need.Route,
            IsOfIntegration = entry.AsksByIntegration.Contains(need.Dependency),
        };

    private static NeedLevel LevelOf(Need need) =>
        need switch
        {
            Need.Hard => NeedLevel.Hard,
            Need.Soft => NeedLevel.Soft,
            Need.Start => NeedLevel.Start,
            _ => NeedLevel.Unknown,
        };
}
