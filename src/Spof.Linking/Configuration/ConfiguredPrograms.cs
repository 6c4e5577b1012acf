namespace Spof.Linking;

/// <summary>
/// Applies configuration to programs: removes dependencies of code that a setting disables, and selects the effective key
/// when several keys can supply an address.
/// </summary>
public static class ConfiguredPrograms
{
    /// <summary>Returns the program with its conditional entries and dependencies resolved for one configuration.</summary>
    /// <param name="program">The program, whose dependencies may be conditional on settings.</param>
    /// <param name="closure">The program and the projects that it references.</param>
    /// <param name="configuration">The effective configuration of one deployment.</param>
    internal static CodeProject ApplyConfiguration(
        CodeProject program,
        IEnumerable<CodeProject> closure,
        EffectiveConfiguration configuration
    )
    {
        var fallbacks = new SameServerFallbackDetector(closure.SelectMany(project => project.Dependencies), configuration);
        return program with
        {
            SupersededDependencies = program.SupersededDependencies.AddRange(
                program.ConditionalDependencies.Where(d => !CanAnyConditionHold(d.When, configuration)).Select(d => d.Id)
            ),
            Entries =
            [
                .. program
                    .Entries.Where(e => e.When.IsEmpty || CanAnyConditionHold(e.When, configuration))
                    .Select(fallbacks.Apply)
                    .Select(e => ResolveConditionalDependencies(e, configuration)),
            ],
            Messages =
            [
                .. program.Messages.Select(m =>
                    m.Key is { } key && configuration.Find(key)?.NonSecretValue is { Length: > 0 } name
                        ? m with
                        {
                            Names = [name],
                        }
                        : m
                ),
            ],
        };
    }

    private static ProgramEntry ResolveConditionalDependencies(ProgramEntry entry, EffectiveConfiguration configuration) =>
        entry.Needs.All(n => n.When is null)
            ? entry
            : entry with
            {
                Needs = [.. entry.Needs.Select(n => ApplyConfiguration(n, configuration))],
            };

    /// <summary>Returns the programs of a system as the analyzed targets configure them, once for each workload.</summary>
    /// <returns>
    /// Programs that include the dependencies of the projects that they reference. A project that no analyzed target runs uses
    /// the settings of its configuration files.
    /// </returns>
    public static ImmutableArray<CodeProject> GetAll(SystemModel system)
    {
        var deployed = system.AnalyzedTargets.SelectMany(target => target.Programs).ToLookup(program => program.Id);
        return
        [
            .. ApplyConfigurationFiles(system.Projects, system.Environment)
                .SelectMany(project => deployed[project.Id].DefaultIfEmpty(project)),
        ];
    }

    /// <summary>
    /// Applies each project's configuration files and adds the dependencies of the projects that it references.
    /// </summary>
    /// <param name="projects">All projects of a system.</param>
    /// <param name="environment">The environment whose files apply, or null for Production.</param>
    public static ImmutableArray<CodeProject> ApplyConfigurationFiles(ImmutableArray<CodeProject> projects, string? environment)
    {
        var closure = new ProjectReferenceGraph(projects);
        return
        [
            .. from project in projects
            let programProjects = closure.GetProjectAndReferences(project).ToArray()
            let configuration = new EffectiveConfiguration(
                programProjects.Reverse().SelectMany(r => r.Configuration),
                null,
                environment
            )
            select IncludeDependencies(
                ApplyConfiguration(project, programProjects, configuration),
                programProjects,
                configuration
            ),
        ];
    }

    /// <summary>Adds the dependencies of all of a program's projects, each with the address that is configured for it.</summary>
    internal static CodeProject IncludeDependencies(
        CodeProject program,
        IEnumerable<CodeProject> closure,
        EffectiveConfiguration configuration
    ) =>
        program with
        {
            Dependencies =
            [
                .. closure
                    .SelectMany(project => project.Dependencies)
                    .Where(dependency => !program.SupersededDependencies.Contains(dependency.Id))
                    .Select(dependency =>
                        dependency with
                        {
                            Address = configuration.SelectConfiguredAddress(dependency.Address),
                        }
                    ),
            ],
        };

    private static bool CanAnyConditionHold(
        ImmutableArray<SettingCondition> alternatives,
        EffectiveConfiguration configuration
    ) => alternatives.Any(when => FindUnsatisfiedCondition(when, configuration) is not (_, false));

    private static ProgramEntryDependency ApplyConfiguration(ProgramEntryDependency need, EffectiveConfiguration configuration)
    {
        if (FindUnsatisfiedCondition(need.When, configuration) is not var (when, holds))
        {
            return need with { When = null };
        }

        var setting = configuration.Find(when.Key);
        return holds switch
        {
            false => need with
            {
                When = null,
                Level = GetWeakerLevel(need.Level, DependencyImpact.Soft),
                Reason = $"the setting '{when.Key}' selects another branch",
            },
            _ => need with
            {
                When = null,
                Level = GetWeakerLevel(need.Level, DependencyImpact.Unknown),
                Reason =
                    $"it depends on the setting '{when.Key}', and "
                    + (
                        setting is null or { NonSecretValue.Length: 0 }
                            ? "no file or variable sets it"
                            : setting.UnknownReason ?? "its value cannot be compared"
                    ),
            },
        };
    }

    /// <summary>
    /// Returns the first false part of a condition, else the first unknown part, or null if all parts are true.
    /// </summary>
    private static (SettingCondition Part, bool? Holds)? FindUnsatisfiedCondition(
        SettingCondition? condition,
        EffectiveConfiguration configuration
    )
    {
        (SettingCondition, bool?)? unknown = null;
        for (var part = condition; part is not null; part = part.And)
        {
            var holds = EvaluateCondition(part, configuration);
            if (holds == false)
            {
                return (part, false);
            }

            unknown ??= holds is null ? (part, null) : null;
        }

        return unknown;
    }

    /// <summary>
    /// Evaluates a condition on a setting. Returns null if the value is unknown or empty, because an empty value is usually a
    /// placeholder for a secret that is supplied at deployment.
    /// </summary>
    internal static bool? EvaluateCondition(SettingCondition when, EffectiveConfiguration configuration)
    {
        if (when.Key == EffectiveConfiguration.EnvironmentKey)
        {
            return when.Values.Contains(configuration.Environment, StringComparer.OrdinalIgnoreCase) == when.IsOneOf;
        }

        var setting = configuration.Find(when.Key);
        if (setting is null)
        {
            return EvaluateConditionOnMissingKey(when, configuration);
        }

        if (setting is { UnknownReason: not null } or { NonSecretValue.Length: 0 })
        {
            return null;
        }

        if (setting.NonSecretValue is { } value)
        {
            return when.Values.Contains(value.ToLowerInvariant(), StringComparer.Ordinal) == when.IsOneOf;
        }

        // The value was not retained, but it is known to be nonempty.
        return when.Values.All(v => v.Length == 0) ? !when.IsOneOf : null;
    }

    /// <summary>
    /// Evaluates a condition on a key that has no value. A feature switch is then off, but a key that only has to be present,
    /// such as a connection string, can still come from a secret store.
    /// </summary>
    private static bool? EvaluateConditionOnMissingKey(SettingCondition when, EffectiveConfiguration configuration)
    {
        var testsPresence = when.Values.All(value => value.Length == 0);
        if (configuration.GetChildSettings(when.Key).Any())
        {
            return testsPresence ? !when.IsOneOf : null;
        }

        if (when.Values.Contains("") == when.IsOneOf)
        {
            return configuration.HasUnknownSources ? null : true;
        }

        var mayBeSetElsewhere = configuration.HasUnknownSources || (testsPresence && !configuration.IsComplete);
        return mayBeSetElsewhere ? null : false;
    }

    private static DependencyImpact GetWeakerLevel(DependencyImpact a, DependencyImpact b) => a < b ? a : b;
}
