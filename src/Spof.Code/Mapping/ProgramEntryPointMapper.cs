using System.Text.Json;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Caching;
using Spof.Code.EntryPoints;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Analyzes the entry points of a program and maps the result to the code model.</summary>
internal static class ProgramEntryPointMapper
{
    /// <summary>Builds the call graph of a program and finds the dependencies that each entry point uses.</summary>
    /// <param name="source">The source code that the program runs.</param>
    /// <param name="cache">Stores the classifications of calls into packages.</param>
    /// <param name="maxSteps">The maximum number of steps for building the call graph.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static ProgramAnalysisResult Analyze(
        ProgramSource source,
        AnalysisCache cache,
        long maxSteps,
        CancellationToken cancellationToken
    )
    {
        var idPrefix = NodeId.FormatCode(source.Name, member: "");
        var table = new DependencyTable(source.Dependencies, source.Models, idPrefix);
        var graph = new CallGraph(
            new(source.Compilations, cancellationToken),
            owner => new ProgramFrameworkModel(owner, table),
            maxSteps
        );
        var dapr = new DaprIntrinsics(idPrefix);
        var subscriptions = new DaprSubscriptions(dapr, graph);
        graph.Intrinsics.Insert(0, dapr);
        var all = ProgramAnalysis.Run(graph, new(source.Packages, source.Models, cache), subscriptions.ApplySubscriptions);
        var proxy = all.FirstOrDefault(result => result.Entry.IsReverseProxy);
        var results = all.Where(result => result != proxy).ToList();
        var ownEndpoints = results.FindAll(result => IsOwnEndpoint(result.Entry, proxy?.Entry));

        var used = all.SelectMany(result => result.Dependencies, (_, entryDependency) => entryDependency.Dependency).ToHashSet();
        var added = table
            .AddedDependencies.Where(used.Contains)
            .OrderBy(dependency => dependency.Id, StringComparer.Ordinal)
            .ToList();
        var declaredById = source
            .DeclaredDependencies.DistinctBy(dependency => dependency.Id)
            .ToDictionary(dependency => dependency.Id);
        var deadCode = new DeadCode(graph);
        var superseded = added
            .Select(dependency => dependency.RefinedFrom)
            .OfType<RemoteDependency>()
            .Concat(table.SupersededDependencies.Intersect(table.ExtractedDependencies))
            .Concat(table.ExtractedDependencies.Where(dependency => deadCode.Contains(dependency.CreatedAt)))
            .Concat(dapr.SidecarClients);
        var called = results
            .SelectMany(result => result.Dependencies)
            .Where(use => !use.IsLibraryUse && use.Dependency.Library is not { IsCachedAfterFirstUse: true })
            .Select(use => use.Dependency);
        var evidencePool = new EvidencePool(results.Count);
        var hasTemporaryQueue = MessageFactFinder.HasTemporaryQueue(graph);
        var declaresQueues = MessageFactFinder.DeclaresQueuesByLibrary(graph);
        return new ProgramAnalysisResult
        {
            Gaps =
            [
                .. subscriptions.Gaps,
                .. graph.IsStepLimitExceeded ? [ScanBudget.CreateGap(source.Project, "call graph steps")] : Array.Empty<Gap>(),
            ],
            Dependencies = [.. dapr.Dependencies, .. added.Select(dependency => ToModel(dependency, declaredById, idPrefix))],
            SupersededDependencies =
            [
                .. superseded.Except(used).Select(dependency => dependency.Id).Order(StringComparer.Ordinal),
            ],
            ContextsByDependencyId = table.ContextsByDependencyId.ToDictionary(
                names => names.Key,
                names => names.Order(StringComparer.Ordinal).ToImmutableArray()
            ),
            ConditionalDependencies = [.. FindConditionalDependencies(table.ExtractedDependencies.Except(called), graph)],
            Entries =
            [
                .. results
                    .Select(result => ToModel(result, evidencePool))
                    .GroupBy(entry => (entry.Kind, entry.Name))
                    .SelectMany(namesakes => namesakes.Select(NumberIfRedacted))
                    .OrderBy(entry => entry.Kind)
                    .ThenBy(entry => entry.Name, StringComparer.Ordinal),
            ],
            OrdinalComparisons = [.. graph.OrdinalComparisons.Select(pair => new OrdinalComparison(pair.Key, pair.Text))],
            ReachedCode = ReachedCodeMapper.Map(graph, results),
            WebServer = new WebServerReader(graph, results).Read(),
            ReverseProxy = proxy is null ? null : evidencePool.GetEvidence(proxy.Entry.Location),
            OwnEndpoint = ownEndpoints.Select(own => evidencePool.GetEvidence(own.Entry.Location)).MinBy(line => line.At),
            DependenciesOfOwnEndpoints =
            [
                .. ownEndpoints
                    .SelectMany(own => own.Dependencies, (_, use) => use.Dependency.Id)
                    .Except(proxy?.Dependencies.Select(use => use.Dependency.Id) ?? []),
            ],
            UsesQuorumQueues = MessageFactFinder.HasQuorumQueueRequest(graph),
            Statistics = new(graph.ReachedBodies.Count(), graph.ContextCount, graph.StepCount, graph.FailurePassCount),
            IsHostless = HostlessPrograms.IsHostless(graph, results),
            Messages =
            [
                .. dapr.Messages,
                .. MessageFactFinder
                    .Find(graph)
                    .Select(message =>
                        ToModel(message, declaresQueues) with
                        {
                            IsTemporary = !message.IsSent && hasTemporaryQueue,
                        }
                    ),
            ],
        };
    }

    /// <summary>
    /// Converts setting tests that must all hold into one condition, chained through <see cref="SettingCondition.And"/>.
    /// Returns null if there are no tests.
    /// </summary>
    public static SettingCondition? ToModel(IEnumerable<ConditionTerm> terms) =>
        terms
            .Reverse()
            .Aggregate(default(SettingCondition), (rest, term) =>
                new(term.Variable.Key, [.. term.Values], term.IsOneOf)
                {
                    And = rest,
                    IsEnvironmentVariable = term.Variable.IsEnvironmentVariable,
                }
            );

    /// <summary>Returns true for a request that a gateway handles itself, other than a health check.</summary>
    private static bool IsOwnEndpoint(ProgramEntryPoint entry, ProgramEntryPoint? proxy) =>
        proxy is not null
        && entry is { IsWeb: true, Category: not EntryKind.Health, MappingCall: null or { Name: not "MapForwarder" } }
        && entry.Location != proxy.Location;

    private static IEnumerable<ConditionalDependency> FindConditionalDependencies(
        IEnumerable<RemoteDependency> dependencies,
        CallGraph graph
    ) =>
        from dependency in dependencies
        let settings = graph.Dependencies.GetRegistrationCondition(dependency).Assume(graph.HostCondition).GetPossibleSettings()
        where !settings.IsTrue && !settings.IsFalse
        select new ConditionalDependency(
            dependency.Id,
            [.. settings.GetConjunctions().Select(ToModel).OfType<SettingCondition>()]
        );

    private static CodeDependency ToModel(
        RemoteDependency dependency,
        Dictionary<string, CodeDependency> declaredById,
        string idPrefix
    )
    {
        ImmutableArray<CodeAddress> majorityOf = [.. dependency.MajorityOf.Select(server => GetAddress(server, declaredById))];
        var address = majorityOf.FirstOrDefault() ?? GetAddress(dependency, declaredById);
        if (dependency.RefinedFrom is { } template && declaredById.TryGetValue(template.Id, out var declared))
        {
            return declared with { Id = dependency.Id, Address = address, AlternativeTo = [] };
        }

        var name = dependency.Id[idPrefix.Length..].Split('@')[0];
        return new()
        {
            Id = dependency.Id,
            Technology = JsonNamingPolicy.CamelCase.ConvertName(dependency.Server.Name),
            CustomServer = ConnectionMapper.ToCustomServer(dependency.Server),
            Name = name,
            ClientIds = MappedDependency.GetClientIds(name, dependency.CreatedAt),
            Address = address,
            Region = dependency.Region,
            MajorityOf = majorityOf.IsEmpty ? null : majorityOf,
            Strength = DependencyStrength.Hard,

            // The server of a package without a model is known only from the calls to it.
            Callers =
                dependency.IsInferred && Server.FindByName(dependency.Server.Name) is null
                    ? ClientCallers.Known
                    : ClientCallers.Any,
            Evidence = EvidenceMapper.ToEvidence(dependency.IsInferred, [dependency.CreatedAt]),
        };
    }

    private static CodeAddress GetAddress(RemoteDependency dependency, Dictionary<string, CodeDependency> declaredById) =>
        dependency.Address is { } address
            ? AddressMapper.ToCodeAddress(address, dependency.Server.ConnectionStringFormat)
            : declaredById[dependency.Id].Address;

    /// <summary>Keeps routes apart that differ only in a redacted segment.</summary>
    private static ProgramEntry NumberIfRedacted(ProgramEntry entry, int index) =>
        index > 0 && entry.Name.Contains(Redaction.Mask, StringComparison.Ordinal)
            ? entry with
            {
                Name = $"{entry.Name}{ProgramEntry.NumberPrefix}{index + 1}",
            }
            : entry;

    private static MessageUse ToModel(MessageFact message, bool declaresQueues) =>
        new(
            message.IsSent,
            [.. message.Names.Where(name => LiteralRedactor.RedactLiteral(name, true) == name)],
            EvidenceMapper.ToEvidence(message.Location)
        )
        {
            IsDeclaredByBus = declaresQueues || message.Location is not InvocationExpressionSyntax,
            Key = message.NameSettingKey,
        };

    private static ProgramEntry ToModel(EntryPointAnalysisResult result, EvidencePool evidencePool) =>
        new(
            result.Entry.Category,
            result.Entry.Name,
            [.. result.Dependencies.Select(dependency => ToModel(dependency, result.Entry, evidencePool))],
            evidencePool.GetEvidence(result.Entry.Location),
            [
                .. result.UnresolvedCalls.Select(call => new UnknownFact(
                    GetSubject(call.Target),
                    call.Reason.Text,
                    evidencePool.GetEvidence(call.Location).At
                )
                {
                    Client = call.Reason.Client,
                    IsInMissingPackage = call.Reason.Kind == ReasonKind.MissingPackage,
                }),
            ]
        )
        {
            When = [.. result.Entry.Condition.GetConjunctions().Select(ToModel).OfType<SettingCondition>()],
            IsRepeated = result.Entry.IsRepeated,
            WritesAt = result.Write is null ? null : evidencePool.GetEvidence(result.Write).At,
        };

    private static ProgramEntryDependency ToModel(EntryDependency dependency, ProgramEntryPoint entry, EvidencePool evidencePool)
    {
        var hedging = dependency.Strength == CallDependencyStrength.Hard ? dependency.Dependency.Hedging : null;
        return new(
            dependency.Dependency.Id,
            (DependencyStrength)(hedging?.Strength ?? dependency.Strength),
            dependency.Operation == StoreOperation.Read ? AccessModes.Read : AccessModes.Both,
            hedging?.Reason ?? dependency.Reason?.Text,
            evidencePool.CreateChain(dependency.Path)
        )
        {
            When = ToModel(dependency.RequiredSettings),
            Route = dependency.Route,
            IsFallback = dependency.IsFallback,
            IsFireAndForget = dependency.Reason?.Kind is ReasonKind.NotAwaited or ReasonKind.Outbox,
            FailsOnTimeout = dependency.FailsOnTimeout,
            IsForwarded = entry.MappingCall?.Name == "MapForwarder" && dependency.Dependency.Server == Server.Http,
            IsOfIntegration = dependency.IsOnlyInAspireHealthCheck,
            IsLibraryUse = dependency.IsLibraryUse,
            EndsProcess = dependency.EndsProcess,
            TakesLock = dependency.Operation == StoreOperation.Lock,
            IsAlternative = dependency.IsAlternative,
        };
    }

    private static string GetSubject(UnresolvedTarget target) =>
        target switch
        {
            UnresolvedTarget.Any => "needs",
            UnresolvedTarget.PackageSetup => UnknownFact.PackageSetupSubject,
            UnresolvedTarget.Optional => UnknownFact.OptionalCallSubject,
            _ => UnknownFact.PackageCallSubject,
        };
}
