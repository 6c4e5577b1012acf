using Spof.Analysis;
using Spof.Libraries;
using Spof.Text;

namespace Spof.Reporting;

/// <summary>
/// Creates one failure mode for each component, failure domain and unresolved address that a primary function depends on.
/// </summary>
internal sealed class FailureModeBuilder
{
    private const int MaxNameLength = 34;
    private const int MaxHostNameLength = 44;
    private const double ZoneRankFactor = 0.75;
    private const double MinorRankFactor = 0.5;
    private const double PlatformRankFactor = 0.1;
    private const double RareRankFactor = 0.02;

    private readonly DeploymentTarget _target;
    private readonly string _answerCommand;
    private readonly PrimaryFunction _function;
    private readonly LossCalculator _losses;
    private readonly Dictionary<string, Component> _components;
    private readonly ILookup<string, Finding> _findingsByNode;
    private readonly ImmutableArray<Advice> _advice;
    private readonly ILookup<(string ProjectId, string Route), SourcePosition> _unresolvedCalls;
    private readonly ILookup<string, UnlinkedEndpoint> _unresolvedByName;
    private readonly HashSet<string> _unsharedStateNames;

    public FailureModeBuilder(Assessment assessment, DeploymentTarget target, PrimaryFunction function)
    {
        _target = target;
        _answerCommand = assessment.System.Repositories.IsEmpty ? "spof init" : "spof doctor";
        _function = function;
        _unresolvedCalls = (
            from project in assessment.System.Projects
            from entry in project.Entries
            from call in entry.Unknowns
            where call is { At: not null, What: not UnknownFact.OptionalCallSubject }
            select (Route: (project.Id, entry.Name), call.At)
        ).ToLookup(call => call.Route, call => call.At);
        _losses = new(function.Routes, isWholeSystem: assessment.System.AnalyzedTargets.Count() == 1);
        _components = target.Components.DistinctBy(c => c.Id).ToDictionary(c => c.Id);
        _findingsByNode = assessment.Findings.Where(f => f.TargetId == target.Id).ToLookup(f => f.NodeId);
        _advice = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id)?.Advice ?? [];
        _unresolvedByName = target.Unlinked.ToLookup(endpoint => endpoint.Describe());
        _unsharedStateNames =
        [
            .. assessment
                .Findings.Where(f =>
                    f is { RuleId: RuleIds.InMemoryLibraryState, Level: >= FindingLevel.Warning, IsAccepted: false }
                )
                .Select(f => "the " + f.Properties.GetValueOrDefault("content")),
        ];
    }

    public IEnumerable<FailureModeRow> Build()
    {
        var failures = _findingsByNode.SelectMany(findings => findings).Where(f => f.IsAboutFailure).ToList();
        var idsOnHost = failures.Where(f => f.Level > FindingLevel.None).SelectMany(f => f.Nodes);
        var programIds = _function.Uses.Keys.Where(IsProgramWithoutReplicaCount).ToList();
        var otherIds = failures
            .Where(f => f.Level >= FindingLevel.Warning || new NodeId(f.NodeId).IsFailureDomain)
            .Select(f => f.NodeId);
        var rows = _function
            .Uses.Keys.Except(idsOnHost)
            .Except(FindMereCandidateIds())
            .Except(programIds)
            .Union(otherIds)
            .Select(CreateRow);
        return rows.Append(programIds.Count == 0 ? null : CreateProgramsRow(programIds))
            .Append(CreateUnresolvedCallsRow())
            .Append(CreateIngressRow())
            .OfType<FailureModeRow>();
    }

    private static bool IsInOneNamedDomain(Component component) =>
        component.Placements.Any(p => p is { Kind: <= FailureDomainKind.Zone, Shares.Length: 1 });

    private static bool HasUnknownRedundancy(Component? component) =>
        component is { IsRedundancyStated: false }
        && (component.IsExternal || OutcomeRelevantValues.Enumerate([component], []).Any(unknown => unknown is not null));

    private FailureModeStatus GetStatus(Finding finding, Component? component) =>
        finding switch
        {
            { IsAccepted: true } => FailureModeStatus.Accepted,
            { Level: FindingLevel.Error } => FailureModeStatus.Error,
            { Level: FindingLevel.Warning } => FailureModeStatus.Warning,
            _ when IsRare(finding, component) || component is { IsRedundancyStated: true } => FailureModeStatus.Note,
            { Verdict: OutageCertainty.Possible } or { Confidence: Confidence.Low } => FailureModeStatus.Question,
            { Class: FailureClass.ThirdParty } when FindKind(finding.NodeId) == ComponentKind.IdentityProvider =>
                FailureModeStatus.Question,
            _ => FailureModeStatus.Note,
        };

    /// <summary>
    /// Returns true for the failure of a region, and for replicas that only an unlucky scheduler would put together.
    /// </summary>
    private static bool IsRare(Finding finding, Component? component) =>
        finding.Class > FailureClass.Zone
        || (
            finding is { Class: > FailureClass.ThirdParty, Verdict: OutageCertainty.Possible }
            && (component?.Cloud is null || !component.Kind.IsStore())
        );

    private bool IsProgramWithoutReplicaCount(string id) =>
        _components.GetValueOrDefault(id) is { Kind: ComponentKind.Workload, IsExternal: false, CanFail: true } program
        && (program.Instances.Min is null || _target.IsDevelopmentSetup)
        && FindFailure(id) is null or { Level: FindingLevel.Note, IsAccepted: false };

    private Finding? FindFailure(string id) =>
        _findingsByNode[id].Where(f => f.IsAboutFailure).MaxBy(f => (f.Level >= FindingLevel.Warning && !f.IsAccepted, f.Level));

    /// <summary>Returns the stores that are only candidates for an address, where another row represents all of them.</summary>
    private IEnumerable<string> FindMereCandidateIds() =>
        _target
            .Components.SelectMany(c => c.CandidateIds ?? [])
            .Where(id => _function.Uses.GetValueOrDefault(id)?.ContainsValue(DependencyKind.Required) != true);

    /// <summary>Combines the programs whose replica count is unknown, because one answer usually covers all of them.</summary>
    private FailureModeRow CreateProgramsRow(List<string> ids)
    {
        var uses = ids.SelectMany(id => _function.Uses[id])
            .GroupBy(use => use.Key, use => use.Value)
            .ToDictionary(g => g.Key, g => g.Max());
        var largest = _components[ids.MaxBy(id => (!_components[id].Projects.IsEmpty, _function.Uses[id].Count))!];
        var name = Phrases.FormatList([largest.Name], maxShown: 1, total: ids.Count);
        return CreateQuestion(name, _losses.Calculate(uses, ComponentKind.Workload)) with
        {
            NodeId = largest.Id,
            UnknownIds = [.. ids],
            RankFactor = MinorRankFactor,
        };
    }

    /// <summary>
    /// Returns one row for the calls that could not be followed, which may lead to any server; null if there are none.
    /// </summary>
    private FailureModeRow? CreateUnresolvedCallsRow()
    {
        var calls = (
            from route in _function.Routes
            from projectId in _components[route.Service.Id].Projects
            from position in _unresolvedCalls[(projectId, route.Route.Name)]
            select (Route: route, At: position)
        ).ToList();
        if (calls.Count == 0)
        {
            return null;
        }

        var positions = calls.Select(call => $"{Path.GetFileName(call.At.Path)}:{call.At.Line}").CountBy(position => position);
        var name =
            "call at "
            + Phrases.FormatList(positions.OrderByDescending(uses => uses.Value).Select(uses => uses.Key), maxShown: 1);
        var uses = calls.Select(call => call.Route).Distinct().ToDictionary(route => route, _ => DependencyKind.Possible);
        return CreateQuestion(name, _losses.Calculate(uses, kind: null)) with
        {
            Redundancy = "unknown",
            Fix = "spof routes",
            RankFactor = MinorRankFactor,
        };
    }

    /// <summary>Returns the question about an ingress controller that the files do not describe, or null.</summary>
    private FailureModeRow? CreateIngressRow()
    {
        const string Name = DeploymentTarget.IngressControllerName;
        var uses = _function.Routes.Where(route => !route.IsJob).ToDictionary(route => route, _ => DependencyKind.Required);
        return _target.UndeclaredIngress is null || uses.Count == 0
            ? null
            : CreateQuestion(Name, _losses.Calculate(uses, ComponentKind.Gateway)) with
            {
                UnknownIds = [Name],
                RankFactor = PlatformRankFactor,
            };
    }

    private FailureModeRow CreateQuestion(string name, Loss loss) =>
        new(_target.Id, name, FailureModeStatus.Question, loss, FailureModeText.NotInFiles) { Fix = _answerCommand };

    private FailureModeRow? CreateRow(string id)
    {
        var component = _components.GetValueOrDefault(id);
        var finding = FindFailure(id);
        if (finding?.Level == FindingLevel.None || FindLoss(id, finding) is not { } loss)
        {
            return null;
        }

        if (component is null && finding is null)
        {
            var isLocal = _unresolvedByName[id]
                .All(u =>
                    u.Key is null && HostClassifier.Classify(u.Text, HostClassifierOptions.Empty).Class == HostClass.Loopback
                );
            return isLocal ? null : CreateQuestion(ShortenKey(id), loss) with { UnknownIds = [id] };
        }

        // A development setup shows what the programs require, but not how production runs it.
        if (
            _target.IsDevelopmentSetup
            && finding is null or { Class: not FailureClass.ThirdParty, Level: FindingLevel.Note, IsAccepted: false }
        )
        {
            return component is { CanFail: true }
                ? CreateQuestion(GetName(component), loss) with
                {
                    NodeId = id,
                    Finding = finding,
                }
                : null;
        }

        return finding is null ? CreateSafeRow(component!, loss) : CreateFindingRow(finding, component, loss);
    }

    private FailureModeRow? CreateSafeRow(Component component, Loss loss)
    {
        var hasOtherProblem =
            IsInOneNamedDomain(component)
            || _findingsByNode[component.Id].Any(f => f.Level >= FindingLevel.Warning)
            || component.ScaleOutBlockers.Any(blocker => _unsharedStateNames.Contains(blocker.Name))
            || FailsWithDomain(component);
        if (
            component is not { CanFail: true, Instances.Min: > 1 }
            || hasOtherProblem
            || !(_target.Kind.HasManifests || component.IsRedundancyStated)
        )
        {
            return null;
        }

        return new(
            _target.Id,
            GetName(component),
            FailureModeStatus.Safe,
            loss,
            FailureModeText.DescribeRedundancy(component, finding: null)
        )
        {
            NodeId = component.Id,
        };
    }

    private bool FailsWithDomain(Component component) =>
        component
            .Placements.Where(placement => placement.Kind <= FailureDomainKind.Zone)
            .SelectMany(placement => placement.Shares)
            .Any(share =>
                _findingsByNode[share.DomainId]
                    .Any(finding =>
                        finding.Witness.FirstOrDefault() == component.Id
                        || component.Instances.Min - share.Instances < component.Required.Min
                    )
            );

    private FailureModeRow CreateFindingRow(Finding finding, Component? component, Loss loss)
    {
        var status = GetStatus(finding, component);
        var isAnswerable = status == FailureModeStatus.Question && HasUnknownRedundancy(component);
        var name = component is null ? GetDomainName(finding) : GetName(component);
        return new(_target.Id, name, status, loss, FailureModeText.DescribeRedundancy(component, finding))
        {
            NodeId = finding.NodeId,
            UnknownIds = isAnswerable ? [finding.NodeId] : [],
            Finding = finding,
            Fix = status switch
            {
                FailureModeStatus.Accepted => "accepted",
                FailureModeStatus.Question when isAnswerable => _answerCommand,
                FailureModeStatus.Question => $"spof explain {finding.Fingerprint[..8]}",
                _ => FailureModeText.DescribeFix(finding, _advice.FirstOrDefault(advice => advice.Id == finding.Advice)),
            },
            RankFactor = status switch
            {
                FailureModeStatus.Accepted => RareRankFactor,
                FailureModeStatus.Note when IsRare(finding, component) => RareRankFactor,
                FailureModeStatus.Note when component is not { IsRedundancyStated: true } => MinorRankFactor,

                _ => finding.Class == FailureClass.Zone ? ZoneRankFactor : 1,
            },
        };
    }

    private Loss? FindLoss(string id, Finding? finding)
    {
        var uses = _function.Uses.GetValueOrDefault(id);
        if (
            finding is not null
            && (
                uses is null
                || finding is { Level: >= FindingLevel.Warning, Modes: not [OperationMode.Read, ..] } or { Class: null }
            )
        )
        {
            var kind = finding switch
            {
                { Modes: [OperationMode.Start] } => DependencyKind.Startup,
                { Verdict: OutageCertainty.Possible } => DependencyKind.Possible,
                _ => DependencyKind.Required,
            };
            uses = finding.Services.SelectMany(_function.GetRoutes).Distinct().ToDictionary(route => route, _ => kind);
        }

        if (uses is not { Count: > 0 })
        {
            return null;
        }

        var loss = _losses.Calculate(uses, IsSecondaryDatabase(id) ? null : FindKind(id));
        return finding is { Modes: [OperationMode.Write, ..] } ? loss with { Text = loss.Text + " (writes)" } : loss;
    }

    private ComponentKind? FindKind(string id)
    {
        if (_components.TryGetValue(id, out var component))
        {
            return component.Technology is "identity" or ProductImages.TokenIssuer
                ? ComponentKind.IdentityProvider
                : component.BackingStore ?? component.Kind;
        }

        var endpoint = _unresolvedByName[id].FirstOrDefault();
        return Server.FindByName(endpoint?.Technology ?? "") == Server.OpenId ? ComponentKind.IdentityProvider : endpoint?.Kind;
    }

    /// <summary>Returns true for a database outside the files that fewer routes require than another database.</summary>
    private bool IsSecondaryDatabase(string id)
    {
        var isOutside =
            FindKind(id) == ComponentKind.Database && _components.GetValueOrDefault(id) is null or { Instances.Min: null };
        return isOutside
            && _function.Uses.Keys.Any(other =>
                FindKind(other) == ComponentKind.Database && CountRoutes(other) > CountRoutes(id)
            );

        int CountRoutes(string key) =>
            _function.Uses.GetValueOrDefault(key)?.Count(use => use.Value == DependencyKind.Required) ?? 0;
    }

    /// <summary>Removes the part of a long name that only says that its key holds a connection string.</summary>
    private static string ShortenKey(string name) =>
        name.Length <= MaxNameLength ? name : name.Replace("(ConnectionStrings:", "(").Replace(":ConnectionString)", ")");

    /// <summary>Returns the name of a component, with the product of a store if the name does not show it.</summary>
    private static string GetName(Component component)
    {
        const int ComparedLetters = 3;

        if (
            !component.Kind.IsStore()
            || component.Technology is not { Length: >= ComparedLetters } product
            || component.Name.Contains(product[..ComparedLetters], StringComparison.OrdinalIgnoreCase)
        )
        {
            return ShortenKey(component.Name);
        }

        var name = $"{component.Name} ({product})";
        return name.Length <= MaxNameLength ? name : component.Name;
    }

    private string GetDomainName(Finding finding)
    {
        if (!finding.Nodes.IsEmpty)
        {
            var names = finding.Nodes.Select(id => _components[id].Name).ToList();
            return Phrases.FormatToFit(MaxHostNameLength, names.Count, count => "host of " + Phrases.FormatList(names, count));
        }

        var name = finding.Class is { } kind ? $"{DisplayText.Describe(kind)} {finding.NodeName}" : finding.NodeName;
        return finding is { Class: FailureClass.Zone or FailureClass.Host, Witness: [var causeId, ..] }
            ? $"{name} ({_components[causeId].Name})"
            : name;
    }
}
