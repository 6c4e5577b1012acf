namespace Spof.Reporting;

/// <summary>
/// Builds the checks of <c>spof doctor</c>, which list the inputs that a scan read or skipped, and the addresses that it could
/// not resolve.
/// </summary>
public sealed class DoctorChecks
{
    private readonly SystemModel _system;
    private readonly FollowUpCommands _commands;
    private readonly LoadSummary _load;
    private readonly DeploymentTarget[] _analyzedTargets;

    private DoctorChecks(SystemModel system, FollowUpCommands commands)
    {
        _system = system;
        _commands = commands;
        _load = LoadSummary.FromProjects(system.Projects);
        _analyzedTargets = [.. system.AnalyzedTargets];
    }

    /// <summary>Returns all checks, in the order of the stages of a scan.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="commands">The builder of the follow-up commands that the checks suggest.</param>
    public static ImmutableArray<SystemCheck> CheckSystem(Assessment assessment, FollowUpCommands commands)
    {
        var checks = new DoctorChecks(assessment.System, commands);
        return
        [
            checks.CheckCode(),
            .. checks.CheckProjectFiles(),
            .. checks.CheckPackages(),
            .. checks.CheckModels(),
            .. checks.CheckRemoteCalls(assessment.FailureModes.UnresolvedCalls),
            checks.CheckManifests(),
            .. checks.CheckUnreadDeployments(),
            .. checks.CheckOtherInputs(),
            .. checks.CheckEntryPoints(),
            .. checks.CheckOtherTargets(),
            .. checks.CheckEndpoints(),
            .. checks.CheckUnusedSettings(),
            .. checks.CheckUnknownValues(),
            .. checks.CheckIneffectiveSettings(),
        ];
    }

    private SystemCheck CheckCode()
    {
        if (_system.Projects.IsEmpty)
        {
            return new("C#", CheckState.Warning, "No project was found. Dependencies come only from manifests.");
        }

        var isLoadedAsRequested = _load.SourceFallbacksByReason.IsEmpty;
        return new(
            "C#",
            isLoadedAsRequested ? CheckState.Ok : CheckState.Warning,
            $"{DisplayText.FormatProjectCounts(_load)}, {Phrases.FormatCount(_load.Files, "file", "files")}"
        )
        {
            Details = [.. _load.SourceFallbacksByReason.Select(r => $"{r.Value} from source because {r.Key}")],
        };
    }

    /// <summary>Reports the names in the library models of catalog files that their packages do not have.</summary>
    private IEnumerable<SystemCheck> CheckModels()
    {
        var names = _system.Gaps.Where(g => g.Subject == GapSubject.Model).Select(DescribeGap).ToImmutableArray();
        if (!names.IsEmpty)
        {
            yield return new(
                "models",
                CheckState.Warning,
                $"{Phrases.FormatCount(names.Length, "name matches", "names match")} nothing"
            )
            {
                Details = names,
                Repair = "Correct each name, unless it belongs to another version or package of the library.",
            };
        }
    }

    /// <summary>Reports project file statements that only MSBuild can evaluate.</summary>
    private IEnumerable<SystemCheck> CheckProjectFiles()
    {
        var statements = DescribeUnreadGaps(g => g.Subject == GapSubject.ProjectStatement);
        if (statements.Length > 0)
        {
            yield return new(
                "project files",
                CheckState.Warning,
                $"{Phrases.FormatCount(statements.Length, "statement", "statements")} can only be evaluated by MSBuild"
            )
            {
                Details = statements,
                Repair = _commands.FormatScanCommand("--exact"),
            };
        }
    }

    private IEnumerable<SystemCheck> CheckPackages()
    {
        var missing = GetPackageNames(l => l.PackagesMissing);
        if (missing.Length > 0)
        {
            yield return new(
                "packages",
                CheckState.Warning,
                $"{missing.Length} not found. Calls into them can only be matched by name."
            )
            {
                Details = missing,
                Repair = _commands.FormatScanCommand("--restore"),
            };
        }
        else if (!_system.Projects.IsEmpty)
        {
            var stubbed = GetPackageNames(l => l.PackagesStubbed).Length;
            yield return new(
                "packages",
                CheckState.Ok,
                stubbed == 0 ? "all resolved" : $"{stubbed} not restored. Bundled reference assemblies were used instead."
            );
        }

        ImmutableArray<string> GetPackageNames(Func<LoadQuality, ImmutableArray<string>> selectPackages) =>
            [
                .. _system
                    .Projects.SelectMany(p => selectPackages(p.Load))
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Order(StringComparer.OrdinalIgnoreCase),
            ];
    }

    private IEnumerable<SystemCheck> CheckRemoteCalls(UnresolvedCallCount? unresolved)
    {
        var unknown = _load.Calls - _load.CallsBound - _load.CallsMatchedByName;
        if (_load.Calls > 0)
        {
            yield return new(
                "calls",
                unknown > 0 ? CheckState.Warning : CheckState.Ok,
                $"{_load.Calls} possibly remote: {_load.CallsBound} resolved, {_load.CallsMatchedByName} matched by name, {unknown} without a symbol"
            );
        }

        if (unresolved is not null)
        {
            yield return new(
                "call graph",
                CheckState.Warning,
                $"{Phrases.FormatCount(unresolved.Calls, "call", "calls")} not resolved"
            )
            {
                Details = [.. unresolved.Sites.Select(site => $"{site.At}: {site.Reason}")],
            };
        }
    }

    private SystemCheck CheckManifests()
    {
        if (_system.Manifests.Any())
        {
            return new("manifests", CheckState.Ok, DisplayText.FormatManifestCounts(_system));
        }

        var cause = _system.Gaps.Any(g => g.Deploys is not null) ? "None could be read" : "None was found";
        return new("manifests", CheckState.Error, $"{cause}. Deployed services and replica counts are unknown.");
    }

    /// <summary>Reports each deployment format that could not be read, with advice for that format.</summary>
    private IEnumerable<SystemCheck> CheckUnreadDeployments() =>
        from unread in _system.Gaps.Where(g => g.Deploys is not null)
        group unread by unread.Deploys into format
        let fileCount = format.GroupBy(g => g.At.Path).Sum(sameFile => sameFile.Max(g => g.Files))
        select new SystemCheck(
            "infrastructure",
            CheckState.Warning,
            $"{format.Key} deploys all or part of the system. {Phrases.FormatCount(fileCount, "file was", "files were")} not read."
        )
        {
            Details = [.. format.Select(DescribeGap).Distinct()],
            Repair = UnreadFormatAdvice.GetAdvice(
                format.Key!,
                format.Select(g => g.FetchCommand).OfType<string>().Distinct().ToList()
            ),
        };

    /// <summary>Reports the remaining code and manifest inputs that are invalid or were skipped.</summary>
    private IEnumerable<SystemCheck> CheckOtherInputs()
    {
        var broken = _system.Gaps.Where(g => g.IsError).Select(DescribeGap).ToImmutableArray();
        if (!broken.IsEmpty)
        {
            var hasUnreadRepository = _system.Gaps.Any(g => g.Subject == GapSubject.Repository);
            var fetchCommand = _system.Gaps.FirstOrDefault(g => g.IsMissingInput)?.FetchCommand;
            var repositoryAdvice = hasUnreadRepository ? "remove them from the repository list, " : "";
            yield return new("broken inputs", CheckState.Warning, $"{broken.Length} could not be fully read")
            {
                Details = broken,
                Repair =
                    $"{(fetchCommand is null ? "Fix them" : $"Run '{fetchCommand}'")}, {repositoryAdvice}or add them to 'inputs.manifests.exclude' in spof.yml.",
            };
        }

        var skipped = DescribeUnreadGaps(g =>
            g.Deploys is null
            && g.Subject is GapSubject.Input or GapSubject.Rendering or GapSubject.Repository or GapSubject.ScaleTarget
        );
        if (!skipped.IsEmpty)
        {
            yield return new("other inputs", CheckState.Warning, $"{skipped.Length} not fully analyzed") { Details = skipped };
        }
    }

    private IEnumerable<SystemCheck> CheckEntryPoints()
    {
        foreach (var target in _analyzedTargets)
        {
            if (target.EntryPoints.IsEmpty)
            {
                yield return new("target", CheckState.Error, $"{target.Id}: no entry point was found, so nothing was analyzed")
                {
                    Repair = "Add the services that users reach under 'entryPoints' in spof.yml.",
                };
                continue;
            }

            var services = new ServiceLookup(target);
            var text = $"{target.Id}: {FormatComponentCounts(target)}";
            yield return target.Unreached.IsEmpty
                ? new("target", CheckState.Ok, text)
                : new(
                    "target",
                    CheckState.Warning,
                    $"{text}. {target.Unreached.Length} not analyzed, because no caller was found:"
                )
                {
                    Details = [.. target.Unreached.Select(services.GetServiceName)],
                    Repair = "Add their callers under 'links' in spof.yml.",
                };
        }
    }

    private IEnumerable<SystemCheck> CheckOtherTargets()
    {
        if (_system.GetOtherTargetIds() is [_, ..] ids)
        {
            yield return new("other targets", CheckState.Ok, $"{Phrases.FormatList(ids)} (select with --target)");
        }
    }

    private static string FormatComponentCounts(DeploymentTarget target)
    {
        var map = new ServiceMap(target);
        var services = map.Services.Length;
        var others = target.Components.Count(c => c.Kind != ComponentKind.Route && map.FindByComponentId(c.Id) is null);
        return $"{Phrases.FormatCount(services, "service", "services")}, {Phrases.FormatCount(others, "other component", "other components")}";
    }

    private IEnumerable<SystemCheck> CheckEndpoints()
    {
        var undeployedProjects = _system.UnjoinedPrograms.ToArray();
        var hasUnresolvedAddresses = _analyzedTargets.SelectMany(t => t.Unlinked).Any(u => !u.IsProject);
        if (hasUnresolvedAddresses)
        {
            var calls = (
                from target in _analyzedTargets
                let services = new ServiceLookup(target)
                from call in target.Unlinked
                where !call.IsProject
                select DisplayText.Describe(call with { From = services.GetServiceName(call.From) })
            ).ToArray();
            yield return new("endpoints", CheckState.Warning, $"{calls.Length} unresolved")
            {
                Details = [.. calls],
                Repair = _system.Repositories.IsEmpty
                    ? "Run 'spof init', or name their servers under 'addresses' in spof.yml."
                    : "Add the repositories that provide them, or name the providers in org.yml.",
            };
        }
        else if (_system.Coverage.Endpoints > 0)
        {
            yield return new(
                "endpoints",
                CheckState.Ok,
                $"{_system.Coverage.EndpointsResolved} of {_system.Coverage.Endpoints} resolved"
            );
        }

        if (undeployedProjects.Length > 0)
        {
            yield return new(
                "deployment",
                CheckState.Warning,
                $"{Phrases.FormatCount(undeployedProjects.Length, "project", "projects")} not deployed by any manifest"
            )
            {
                Details = [.. undeployedProjects.Select(DisplayText.Describe)],
                Repair = _system.Repositories.IsEmpty
                    ? "Run 'spof init', or state where they run under 'programs' in spof.yml."
                    : "Add the repositories that deploy them, or name their images in org.yml.",
            };
        }
    }

    private IEnumerable<SystemCheck> CheckUnusedSettings()
    {
        var hosts = _analyzedTargets
            .SelectMany(UnusedSettings.FindHosts)
            .Select(host => $"{host.Name} ({host.Evidence.FirstOrDefault()?.At})");
        var settings = UnusedSettings
            .FindInFiles(_system)
            .Select(s => $"{s.Endpoints[0].Host} ({s.Evidence.FirstOrDefault()?.At})");
        if (hosts.Union(settings).ToImmutableArray() is [_, ..] addresses)
        {
            yield return new("addresses", CheckState.Warning, $"{addresses.Length} in settings that no call is known to use")
            {
                Details = addresses,
                Repair = "If a service requires one, add it under 'links' in spof.yml.",
            };
        }
    }

    private IEnumerable<SystemCheck> CheckUnknownValues()
    {
        UnknownValue[] unknown = [.. _analyzedTargets.SelectMany(UnknownValue.FindAll)];
        if (unknown.Length > 0)
        {
            var keys = string.Join(", ", unknown.Select(value => value.Key).OfType<string>().Distinct());
            yield return new("values", CheckState.Warning, $"{unknown.Length} unknown")
            {
                Details = [.. unknown.Select(value => value.Text)],
                Repair = keys.Length > 0 ? $"Set {keys} in spof.yml." : null,
            };
        }
    }

    /// <summary>Reports user-specified settings that have no effect.</summary>
    private IEnumerable<SystemCheck> CheckIneffectiveSettings()
    {
        if (!_system.Remarks.IsEmpty)
        {
            yield return new(
                "settings",
                CheckState.Warning,
                $"{Phrases.FormatCount(_system.Remarks.Length, "entry does", "entries do")} not apply"
            )
            {
                Details = [.. _system.Remarks.Select(r => $"{r.At}: {r.Text}")],
            };
        }
    }

    private ImmutableArray<string> DescribeUnreadGaps(Func<Gap, bool> predicate) =>
        [.. _system.Gaps.Where(g => g.Kind == GapKind.Unread && predicate(g)).Select(DescribeGap)];

    private static string DescribeGap(Gap gap) => $"{gap.At}: {gap.Reason}";
}
