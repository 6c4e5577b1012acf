using Spof.Shared;

namespace Spof.Linking;

/// <summary>Collects the facts about deployed programs on which the findings of code rules depend.</summary>
internal static class ProgramDeployments
{
    public static IEnumerable<ProgramDeployment> Describe(
        IEnumerable<RunningProgram> programs,
        IEnumerable<DeferredFinding> deferredFindings
    )
    {
        var findingsByProjectId = deferredFindings.ToLookup(deferred => deferred.Finding.ProjectId, StringComparer.Ordinal);
        foreach (var programsOfGraph in programs.GroupBy(program => program.Graph))
        {
            var graph = programsOfGraph.Key;
            var workloads = ListWorkloads(graph).ToImmutableArray();
            var dependenciesByTarget = IndexByTarget(graph);
            foreach (var program in programsOfGraph)
            {
                var component = graph.FindComponent(program.Workload.Id);
                var incoming = component is null ? [] : dependenciesByTarget[component.Id];
                yield return new()
                {
                    Target = graph.Declaration,
                    Workload = program.Workload,
                    Component = component,
                    Projects = program.Projects,
                    AllWorkloads = workloads,
                    IsInDevelopment = program.Configuration.IsDevelopment,
                    Alternatives =
                    [
                        .. incoming
                            .SelectMany(dependency => dependency.Targets)
                            .Distinct()
                            .Select(graph.FindComponent)
                            .OfType<Component>(),
                    ],
                    Findings =
                    [
                        .. program
                            .Projects.SelectMany(project => findingsByProjectId[project.Id])
                            .Select(deferred => Configure(ResolveSharedPath(deferred, program.Configuration), program)),
                    ],
                };
            }
        }
    }

    private static IEnumerable<(WorkloadDeclaration Workload, Component Component)> ListWorkloads(TargetGraph graph) =>
        from workload in graph.Declaration.Workloads
        let component = graph.FindComponent(workload.Id)
        where component is not null
        select (workload, component);

    private static ILookup<string, Dependency> IndexByTarget(TargetGraph graph)
    {
        var pairs = from dependency in graph.Dependencies from id in dependency.Targets select (id, dependency);
        return pairs.ToLookup(pair => pair.id, pair => pair.dependency, StringComparer.Ordinal);
    }

    /// <summary>Replaces each <c>{key}</c> in the path of a finding with the folder that the setting names.</summary>
    private static DeferredFinding ResolveSharedPath(DeferredFinding deferred, EffectiveConfiguration configuration)
    {
        if (deferred.SharedPath is not { } template || !template.Contains('{'))
        {
            return deferred;
        }

        var path = "";
        foreach (var segment in template.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            var folder = segment is ['{', .. var key, '}'] ? FindFolder(ConfigurationKey.Normalize(key)) : segment;
            if (folder is null)
            {
                return deferred with { SharedPath = path.Length == 0 ? "" : path + DeferredFinding.UnknownSubfolder };
            }

            // As in Path.Combine, an absolute folder replaces what precedes it.
            path = path.Length == 0 || folder.StartsWith('/') ? folder : $"{path}/{folder}";
        }

        return deferred with
        {
            SharedPath = path,
        };

        string? FindFolder(string key) =>
            configuration.HasUnknownSources && configuration.HasOnlyDefault(key) ? null : configuration.Find(key)?.NonSecretValue;
    }

    private static ConfiguredFinding Configure(DeferredFinding deferred, RunningProgram program)
    {
        var setting = FindUnseenConnectionSetting(deferred, program);
        if (
            program.Projects.Select(project => project.AssemblyName).FirstOrDefault(deferred.CasesByProgram.ContainsKey)
            is not { } name
        )
        {
            return new(deferred, IsActive: true, setting) { IsInUnknownBranch = deferred.IsInBranch };
        }

        var results = deferred.CasesByProgram[name].Select(alternative => EvaluateCase(alternative, deferred, program));
        return new(deferred, results.Aggregate((bool?)false, (any, result) => any | result), setting);
    }

    /// <summary>Returns null if the result is unknown, as for a default that unread settings may override.</summary>
    private static bool? EvaluateCase(ConditionCase alternative, DeferredFinding deferred, RunningProgram program)
    {
        var hasUnreadSettings = ConfiguredPrograms.HasUnreadSettings(
            program.Projects[0],
            program.Projects,
            program.Configuration
        );
        bool? holdsOtherwise = alternative.IsCertain ? true : null;
        return (alternative.When?.GetTerms() ?? []).Aggregate(holdsOtherwise, (all, term) => all & EvaluateTerm(term));

        bool? EvaluateTerm(SettingCondition term)
        {
            if (hasUnreadSettings && program.Configuration.HasOnlyDefault(term.Key))
            {
                return null;
            }

            // An empty value can be a placeholder for a secret, so it never clears a finding.
            var staysEmpty =
                program.Configuration.Find(term.Key) is { NonSecretValue.Length: 0, UnknownReason: null }
                && program.Workload.Unknowns.IsEmpty;
            var holdsIfEmpty = term.Values.Contains("") == term.IsOneOf;
            return staysEmpty && holdsIfEmpty != deferred.IsPreventedByCode
                ? holdsIfEmpty
                : ConfiguredPrograms.EvaluateCondition(term, program.Configuration);
        }
    }

    private static Setting? FindUnseenConnectionSetting(DeferredFinding deferred, RunningProgram program)
    {
        if (deferred.Connection is not { } connection)
        {
            return null;
        }

        var setting = program.Configuration.FindAddressSetting(program.Configuration.SelectConfiguredAddress(connection.Address));
        if (setting is not null && IsReplacedLocalDefault(setting, program))
        {
            return SettingFactory.CreateUnknown(
                setting.Key,
                "a secret or a vault outside the scanned files sets it",
                setting.Evidence
            );
        }

        return setting is not null && IsSettingUnseenByRule(deferred.Finding, setting, program) ? setting : null;
    }

    /// <summary>Returns true for a default on the developer's machine, in a program with settings that were not read.</summary>
    private static bool IsReplacedLocalDefault(Setting setting, RunningProgram program)
    {
        return !program.Configuration.IsSetByDeployment(setting)
            && setting.Endpoints is [_, ..] endpoints
            && endpoints.All(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host))
            && ConfiguredPrograms.HasUnreadSettings(program.Projects[0], program.Projects, program.Configuration);
    }

    /// <summary>
    /// Returns true if the code rule could not see the value of a setting when it analyzed the project. That is the case if the
    /// deployment supplies the value. It is also the case for a finding in a library, if the program that references the library
    /// configures a host other than localhost or a placeholder.
    /// </summary>
    private static bool IsSettingUnseenByRule(CodeFinding finding, Setting setting, RunningProgram program) =>
        program.Configuration.IsSetByDeployment(setting)
        || (
            finding.ProjectId != program.Projects[0].Id
            && setting.Endpoints.Any(e => !SingleHostChecks.IsLocalOrPlaceholder(e.Host))
        );
}
