namespace Spof.Reporting;

/// <summary>What a scan found, read, skipped and could not link, part by part in the order in which it works.</summary>
public sealed class SystemChecks
{
    private readonly SystemModel _system;
    private readonly NextCommands _commands;
    private readonly LoadSummary _load;
    private readonly DeploymentTarget[] _judged;

    private SystemChecks(SystemModel system, NextCommands commands)
    {
        _system = system;
        _commands = commands;
        _load = LoadSummary.FromProjects(system.Projects);
        _judged = [.. system.JudgedTargets];
    }

    /// <param name="system">The system as it was read and linked.</param>
    /// <param name="commands">The scan that it came from.</param>
    public static ImmutableArray<SystemCheck> CheckSystem(SystemModel system, NextCommands commands)
    {
        var checks = new SystemChecks(system, commands);
        return
        [
            checks.Code(),
            .. checks.ProjectStatements(),
            .. checks.Packages(),
            .. checks.Calls(),
            checks.Manifests(),
            .. checks.Deployments(),
            .. checks.Inputs(),
            .. checks.EntryPoints(),
            .. checks.Endpoints(),
            .. checks.Values(),
            .. checks.Statements(),
        ];
    }

    private SystemCheck Code()
    {
        if (_system.Projects.IsEmpty)
        {
            return new("C#", CheckState.Warning, "no project was found: only manifests say what needs what");
        }

        var isAsWished = _load.ReadFromSourceBecause.IsEmpty;
        return new(
            "C#",
            isAsWished ? CheckState.Ok : CheckState.Warning,
            $"{Words.Projects(_load)}, {Words.Count(_load.Files, "file", "files")}"
        )
        {
            Details = [.. _load.ReadFromSourceBecause.Select(r => $"{r.Value} from source because {r.Key}")],
        };
    }

    /// <summary>Statements of project files that take a build to evaluate.</summary>
    private IEnumerable<SystemCheck> ProjectStatements()
    {
        var statements = Unread(g => g.Subject == GapSubject.ProjectStatement);
        if (statements.Length > 0)
        {
            yield return new(
                "project files",
                CheckState.Warning,
                $"{Words.Count(statements.Length, "statement", "statements")} that only MSBuild can evaluate"
            )
            {
                Details = statements,
                Repair = _commands.Scan("--exact"),
            };
        }
    }

    private IEnumerable<SystemCheck> Packages()
    {
        var missing = Names(l => l.PackagesMissing);
        if (missing.Length > 0)
        {
            yield return new(
                "packages",
                CheckState.Warning,
                $"{missing.Length} not found: calls into them are told by their names at most"
            )
            {
                Details = missing,
                Repair = _commands.Scan("--restore"),
            };
        }
        else if (!_system.Projects.IsEmpty)
        {
            var stubbed = Names(l => l.PackagesStubbed).Length;
            yield return new(
                "packages",
                CheckState.Ok,
                stubbed == 0 ? "all at hand" : $"{stubbed} not restored, read by assemblies that spof brings"
            );
        }

        ImmutableArray<string> Names(Func<LoadQuality, ImmutableArray<string>> packages) =>
            [
                .. _system
                    .Projects.SelectMany(p => packages(p.Load))
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Order(StringComparer.OrdinalIgnoreCase),
            ];
    }

    private IEnumerable<SystemCheck> Calls()
    {
        var unknown = _load.Calls - _load.CallsBound - _load.CallsMatchedByName;
        if (_load.Calls > 0)
        {
            yield return new(
                "calls",
                unknown > 0 ? CheckState.Warning : CheckState.Ok,
                $"{_load.Calls} that may reach another service: {_load.CallsBound} bound, {_load.CallsMatchedByName} told by name, {unknown} not understood"
            );
        }
    }

    private SystemCheck Manifests() =>
        _system.Manifests.Any()
            ? new("manifests", CheckState.Ok, Words.Formats(_system))
            : new(
                "manifests",
                CheckState.Error,
                $"{(_system.Gaps.Any(g => g.Deploys is not null) ? "none of those found is read" : "none was found")}: nothing shows what runs, and how often"
            );

    /// <summary>What deploys the system, or a part of it, and is not read: each format with its own cure.</summary>
    private IEnumerable<SystemCheck> Deployments() =>
        from unread in _system.Gaps.Where(g => g.Deploys is not null)
        group unread by unread.Deploys into format
        select new SystemCheck(
            "infrastructure",
            CheckState.Warning,
            $"{format.Key} deploys the system or a part of it, and {Words.Count(format.Sum(g => g.Files), "file is", "files are")} not read"
        )
        {
            Details = [.. format.Select(Text)],
            Repair = DeploymentCures.CureForFormat(format.Key!),
        };

    /// <summary>All other inputs, of code and manifests, that the answer lacks.</summary>
    private IEnumerable<SystemCheck> Inputs()
    {
        var broken = _system.Gaps.Where(g => g.IsError).Select(Text).ToImmutableArray();
        if (!broken.IsEmpty)
        {
            yield return new("broken inputs", CheckState.Warning, $"{broken.Length}, not or not wholly read")
            {
                Details = broken,
                Repair =
                    $"mend them, or leave them out {(_system.Gaps.Any(g => g.Subject == GapSubject.Repository) ? "of the list of repositories, or " : "")}under 'exclude' in spof.yml",
            };
        }

        var skipped = Unread(g =>
            g.Deploys is null
            && g.Subject is GapSubject.Input or GapSubject.Rendering or GapSubject.Repository or GapSubject.ScaleTarget
        );
        if (!skipped.IsEmpty)
        {
            yield return new("other inputs", CheckState.Warning, $"{skipped.Length}, not or not wholly understood")
            {
                Details = skipped,
            };
        }
    }

    private IEnumerable<SystemCheck> EntryPoints()
    {
        foreach (var target in _judged)
        {
            if (target.EntryPoints.IsEmpty)
            {
                yield return new("target", CheckState.Error, $"{target.Id}: no entry point was found, so nothing is judged")
                {
                    Repair = "name what must not stop under 'entryPoints' in spof.yml",
                };
                continue;
            }

            var names = target.Components.ToDictionary(c => c.Id, c => c.Name, StringComparer.Ordinal);
            var text =
                $"{target.Id}: {Words.Count(target.EntryPoints.Length, "entry point", "entry points")}, {Words.Count(target.Components.Length, "component", "components")}";
            yield return target.Unreached.IsEmpty
                ? new("target", CheckState.Ok, text)
                : new(
                    "target",
                    CheckState.Warning,
                    $"{text}, of which {target.Unreached.Length} are out of the verdict: what leads to them was not found"
                )
                {
                    Details = [.. target.Unreached.Select(id => names.GetValueOrDefault(id, id))],
                    Repair = "say what needs them under 'links' in spof.yml",
                };
        }
    }

    private IEnumerable<SystemCheck> Endpoints()
    {
        var unlinked = _judged.SelectMany(t => t.Unlinked).ToLookup(u => u.IsProject);
        if (unlinked[false].Any())
        {
            yield return new(
                "endpoints",
                CheckState.Warning,
                $"{Words.Count(unlinked[false].Count(), "leads", "lead")} to nothing that is known"
            )
            {
                Details = [.. unlinked[false].Select(Words.Describe)],
                Repair = _system.Repositories.IsEmpty
                    ? "say where they lead under 'links' in spof.yml"
                    : "add the repositories that provide them, or say in org.yml which are meant",
            };
        }
        else if (_system.Coverage.Endpoints > 0)
        {
            yield return new(
                "endpoints",
                CheckState.Ok,
                $"{_system.Coverage.EndpointsResolved} of {_system.Coverage.Endpoints} linked"
            );
        }

        if (unlinked[true].Any())
        {
            yield return new(
                "deployment",
                CheckState.Warning,
                $"{Words.Count(unlinked[true].Count(), "project", "projects")} that no manifest runs"
            )
            {
                Details = [.. unlinked[true].Select(Words.Describe)],
            };
        }
    }

    private IEnumerable<SystemCheck> Values()
    {
        var unknown = _judged
            .SelectMany(t => t.Unknowns.Concat(DecidingValues.Of(t.Components, t.Dependencies).OfType<Unknown>()))
            .Select(Words.Describe)
            .ToImmutableArray();
        if (!unknown.IsEmpty)
        {
            yield return new("values", CheckState.Warning, $"{unknown.Length} that decide something are unknown")
            {
                Details = unknown,
                Repair = "state them under 'nodes' in spof.yml; a need under 'links', from the whole program",
            };
        }
    }

    /// <summary>What the user states and does not apply.</summary>
    private IEnumerable<SystemCheck> Statements()
    {
        if (!_system.Remarks.IsEmpty)
        {
            yield return new(
                "settings",
                CheckState.Warning,
                $"{Words.Count(_system.Remarks.Length, "statement does", "statements do")} not apply"
            )
            {
                Details = [.. _system.Remarks.Select(r => $"{r.At}: {r.Text}")],
            };
        }
    }

    private ImmutableArray<string> Unread(Func<Gap, bool> isMeant) =>
        [.. _system.Gaps.Where(g => g.Kind == GapKind.Unread && isMeant(g)).Select(Text)];

    private static string Text(Gap gap) => $"{gap.At}: {gap.Reason}";
}
