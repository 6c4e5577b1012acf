namespace Spof.Linking;

/// <summary>
/// Applies configuration to programs: removes dependencies of code that a setting disables, and selects the effective key
/// when several keys can supply an address.
/// </summary>
public static class ConfiguredPrograms
{
    private static readonly string[] SettingsServers = [Libraries.Server.AppConfiguration.Name, Libraries.Server.KeyVault.Name];

    /// <summary>The variables that the .NET images, Kubernetes, App Service and AWS set without a manifest.</summary>
    private static readonly string[] PlatformVariables =
    [
        "DOTNET_RUNNING_IN_CONTAINER",
        "KUBERNETES_SERVICE_HOST",
        "WEBSITE_SITE_NAME",
        "AWS_EXECUTION_ENV",
    ];

    /// <summary>Returns the program with its conditional entries and dependencies resolved for one configuration.</summary>
    /// <param name="program">The program, whose dependencies may be conditional on settings.</param>
    /// <param name="programProjects">The program and the projects that it references.</param>
    /// <param name="configuration">The effective configuration of one deployment.</param>
    internal static CodeProject ApplyConfiguration(
        CodeProject program,
        IEnumerable<CodeProject> programProjects,
        EffectiveConfiguration configuration
    )
    {
        var providers = new ProviderChoices(programProjects.SelectMany(project => project.Dependencies), configuration);
        var fallbacks = new SameServerFallbackDetector(
            programProjects.SelectMany(project => project.Dependencies),
            configuration
        );
        var hasUnreadSettings = HasUnreadSettings(program, programProjects, configuration);
        return program with
        {
            SupersededDependencies = program.SupersededDependencies.AddRange(
                program.ConditionalDependencies.Where(d => !CanAnyConditionHold(d.When, configuration)).Select(d => d.Id)
            ),
            Entries =
            [
                .. program
                    .Entries.Select(e => ApplyCondition(e, configuration, hasUnreadSettings))
                    .OfType<ProgramEntry>()
                    .Select(fallbacks.MarkSharedServerFallbacks)
                    .Select(providers.Apply)
                    .Select(e => ResolveConditionalDependencies(e, configuration, hasUnreadSettings)),
            ],
            ReachedCode = EvaluateConditions(program.ReachedCode, configuration, hasUnreadSettings),
            Messages = [.. program.Messages.Select(message => ApplyConfiguredDestinationName(message, configuration))],
        };
    }

    /// <summary>Returns true if a condition is false, but only because of values that any source of settings can override.</summary>
    internal static bool IsFalseOnlyByDefault(SettingCondition? condition, EffectiveConfiguration configuration)
    {
        var falseTerms = (condition?.GetTerms() ?? []).Where(term => EvaluateCondition(term, configuration) == false).ToList();
        return falseTerms.Count > 0 && falseTerms.TrueForAll(term => configuration.HasOnlyDefault(term.Key));
    }

    /// <summary>Returns true if a Secret, a ConfigMap or a server that the scan cannot read supplies settings.</summary>
    internal static bool HasUnreadSettings(
        CodeProject program,
        IEnumerable<CodeProject> programProjects,
        EffectiveConfiguration configuration
    )
    {
        var providerIds = programProjects
            .SelectMany(project => project.Dependencies)
            .Where(dependency => SettingsServers.Contains(dependency.Technology, StringComparer.OrdinalIgnoreCase))
            .Select(dependency => dependency.Id)
            .ToHashSet();
        var providerUses = program.Entries.SelectMany(entry => entry.Needs).Where(need => providerIds.Contains(need.Dependency));
        return configuration.HasUnknownSources
            || providerUses.Any(need => !need.IsDisabled && FindUnsatisfiedCondition(need.When, configuration) is not (_, false));
    }

    private static ReachedCode EvaluateConditions(ReachedCode code, EffectiveConfiguration configuration, bool hasUnreadSettings)
    {
        return code with
        {
            RangesByPath = code.RangesByPath.ToDictionary(file => file.Key, file => ImmutableArray.CreateRange(file.Value, Mark)),
        };

        CodeRange Mark(CodeRange range) =>
            range.When is { } when
                ? range with
                {
                    IsDead = !CanAnyConditionHold(when, configuration),
                    IsSelected = when.Any(IsKnownToHold),
                }
                : range;

        bool IsKnownToHold(SettingCondition condition) =>
            FindUnsatisfiedCondition(condition, configuration) is null
            && !(hasUnreadSettings && condition.GetTerms().Any(term => configuration.HasOnlyDefault(term.Key)));
    }

    /// <summary>Returns false if the configuration turns a route, consumer or job off.</summary>
    internal static bool MayExist(ProgramEntry entry, EffectiveConfiguration configuration) =>
        entry.When.IsEmpty || CanAnyConditionHold(entry.When, configuration);

    /// <summary>Returns null for an entry that is turned off. One that unread settings may turn on has no certain dependency.</summary>
    private static ProgramEntry? ApplyCondition(ProgramEntry entry, EffectiveConfiguration configuration, bool hasUnreadSettings)
    {
        if (MayExist(entry, configuration))
        {
            return entry;
        }

        var when = entry.When.FirstOrDefault(condition => hasUnreadSettings && IsFalseOnlyByDefault(condition, configuration));
        return when is null
            ? null
            : entry with
            {
                Needs = [.. entry.Needs.Select(need => need with { When = when, IsAlternative = false })],
            };
    }

    /// <summary>If the name of a message's queue or topic comes from a setting, fills in the value of that setting.</summary>
    private static MessageUse ApplyConfiguredDestinationName(MessageUse message, EffectiveConfiguration configuration) =>
        message.Key is { } key && configuration.Find(key)?.NonSecretValue is { Length: > 0 } name
            ? message with
            {
                Names = [name],
            }
            : message;

    private static ProgramEntry ResolveConditionalDependencies(
        ProgramEntry entry,
        EffectiveConfiguration configuration,
        bool hasUnreadSettings
    )
    {
        if (entry.Needs.All(dependency => dependency.When is null))
        {
            return entry;
        }

        return entry with
        {
            Needs =
            [
                .. entry.Needs.Select(dependency => WeakenUnlessConditionHolds(dependency, configuration, hasUnreadSettings)),
            ],
        };
    }

    /// <summary>Returns the programs of a system as the analyzed deployments configure them, once for each workload.</summary>
    /// <returns>
    /// Programs that include the dependencies of the projects that they reference. A project that no analyzed deployment runs
    /// uses the settings of its configuration files.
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
        var referenceGraph = new ProjectReferenceGraph(projects);
        return [.. projects.Select(Configure)];

        CodeProject Configure(CodeProject project)
        {
            var programProjects = referenceGraph.GetProjectAndReferences(project).ToArray();
            var configurationFiles = programProjects.Reverse().SelectMany(r => r.Configuration);
            var configuration = new EffectiveConfiguration(configurationFiles, container: null, environment)
            {
                OrdinalComparisons = project.OrdinalComparisons,
            };
            var configuredProject = ApplyConfiguration(project, programProjects, configuration);
            return IncludeDependencies(configuredProject, programProjects, configuration);
        }
    }

    /// <summary>Adds the dependencies of all of a program's projects, each with the address that is configured for it.</summary>
    internal static CodeProject IncludeDependencies(
        CodeProject program,
        IEnumerable<CodeProject> programProjects,
        EffectiveConfiguration configuration
    )
    {
        var dependencies = programProjects
            .SelectMany(project => project.Dependencies)
            .Where(dependency => !program.SupersededDependencies.Contains(dependency.Id))
            .Select(dependency => dependency with { Address = configuration.SelectConfiguredAddress(dependency.Address) });
        return program with { Dependencies = [.. dependencies] };
    }

    private static bool CanAnyConditionHold(
        ImmutableArray<SettingCondition> alternatives,
        EffectiveConfiguration configuration
    ) => alternatives.Any(when => FindUnsatisfiedCondition(when, configuration) is not (_, false));

    /// <summary>
    /// Evaluates the condition of a dependency and removes it. If the condition is false, the dependency becomes at most soft.
    /// If it cannot be evaluated, a hard dependency becomes unknown.
    /// </summary>
    private static ProgramEntryDependency WeakenUnlessConditionHolds(
        ProgramEntryDependency dependency,
        EffectiveConfiguration configuration,
        bool hasUnreadSettings
    )
    {
        if (FindUnsatisfiedCondition(dependency.When, configuration) is not var (when, holds))
        {
            return dependency with { When = null };
        }

        var setting = configuration.Find(when.Key);

        // An alternative that is off is no all-clear, because the selected one is required in its place.
        if (hasUnreadSettings && !dependency.IsAlternative && IsFalseOnlyByDefault(dependency.When, configuration))
        {
            return dependency with
            {
                When = null,
                Level = GetWeakerImpact(dependency.Level, DependencyStrength.Unknown),
                Reason = $"settings that are not in the scanned files may override the default of '{when.Key}'",
            };
        }

        if (holds == false)
        {
            return dependency with
            {
                When = null,
                IsDisabled = true,
                Level = dependency.IsLibraryUse
                    ? DependencyStrength.Soft
                    : GetWeakerImpact(dependency.Level, DependencyStrength.Soft),
                Reason = $"the setting '{when.Key}' selects another branch",
            };
        }

        var unknownValueReason = setting is null or { NonSecretValue.Length: 0 }
            ? "no file or variable sets it"
            : setting.UnknownReason ?? "its value cannot be compared";
        return dependency with
        {
            When = null,
            Level = GetWeakerImpact(dependency.Level, DependencyStrength.Unknown),
            Reason = $"it depends on the setting '{when.Key}', and " + unknownValueReason,
        };
    }

    /// <summary>
    /// Checks the terms of a condition, which are joined by "and". Returns the first false term, else the first term that
    /// cannot be evaluated, or null if all terms are true.
    /// </summary>
    private static (SettingCondition Part, bool? Holds)? FindUnsatisfiedCondition(
        SettingCondition? condition,
        EffectiveConfiguration configuration
    )
    {
        (SettingCondition, bool?)? firstUnknownTerm = null;
        foreach (var term in condition?.GetTerms() ?? [])
        {
            var holds = EvaluateCondition(term, configuration);
            if (holds == false)
            {
                return (term, false);
            }

            firstUnknownTerm ??= holds is null ? (term, null) : null;
        }

        return firstUnknownTerm;
    }

    /// <summary>
    /// Evaluates a condition on a setting. Returns null if the value is unknown or empty, because an empty value is usually a
    /// placeholder for a secret that is supplied at deployment.
    /// </summary>
    internal static bool? EvaluateCondition(SettingCondition condition, EffectiveConfiguration configuration)
    {
        if (condition.Key == EffectiveConfiguration.EnvironmentKey)
        {
            return condition.Values.Contains(configuration.Environment, StringComparer.OrdinalIgnoreCase) == condition.IsOneOf;
        }

        var setting = configuration.Find(condition.Key);
        if (setting is null)
        {
            return PlatformVariables.Contains(condition.Key, StringComparer.OrdinalIgnoreCase)
                ? null
                : EvaluateConditionOnMissingKey(condition, configuration);
        }

        // Only some hosts, such as that of Azure Functions, copy a settings file to the environment.
        var isOnlyInFile = condition.IsEnvironmentVariable && !configuration.IsSetByDeployment(setting);
        if (isOnlyInFile || setting is { UnknownReason: not null } or { NonSecretValue.Length: 0 })
        {
            return null;
        }

        if (setting.NonSecretValue is { } value)
        {
            var holds = condition.Values.Contains(value.ToLowerInvariant(), StringComparer.Ordinal) == condition.IsOneOf;
            return configuration.HasOtherCaseInCode(condition.Key, value) ? null : holds;
        }

        // The value may be a secret and was not stored, so only a test for an empty value can be decided.
        return condition.Values.All(v => v.Length == 0) ? !condition.IsOneOf : null;
    }

    /// <summary>
    /// Evaluates a condition on a key that has no value. A feature switch is then off, but a key that only has to be present,
    /// such as a connection string, can still come from a secret store.
    /// </summary>
    private static bool? EvaluateConditionOnMissingKey(SettingCondition condition, EffectiveConfiguration configuration)
    {
        var testsPresence = condition.Values.All(value => value.Length == 0);
        if (configuration.GetChildSettings(condition.Key).Any())
        {
            return testsPresence ? !condition.IsOneOf : null;
        }

        if (condition.Values.Contains("") == condition.IsOneOf)
        {
            return configuration.HasUnknownSources ? null : true;
        }

        var mayBeInSecretStore = !configuration.IsComplete || Shared.Redaction.IsSecretKey(condition.Key);
        var mayBeSetElsewhere = configuration.HasUnknownSources || (testsPresence && mayBeInSecretStore);
        return mayBeSetElsewhere ? null : false;
    }

    private static DependencyStrength GetWeakerImpact(DependencyStrength a, DependencyStrength b) => a < b ? a : b;
}
