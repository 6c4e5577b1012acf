namespace Spof.Linking;

/// <summary>
/// Handles stores of which a program uses exactly one, such as the database providers that a setting selects. If it is unknown
/// which one, they are linked to one component, which is then required.
/// </summary>
internal sealed class ProviderChoices(IEnumerable<CodeDependency> dependencies, EffectiveConfiguration configuration)
{
    private readonly Dictionary<string, ComponentKind?> _kindsById = dependencies
        .DistinctBy(d => d.Id)
        .ToDictionary(d => d.Id, d => ComponentClassifier.GetExpectedKind(d.Technology));

    /// <summary>Returns the IDs of the clients among which the configuration of a program does not decide.</summary>
    public static HashSet<string> GetUndecidedIds(CodeProject? program) =>
        [
            .. (program?.Entries ?? [])
                .SelectMany(entry => entry.Needs)
                .Where(use => use.IsUndecided)
                .Select(use => use.Dependency),
        ];

    public static ComponentKind GetStoreKind(Component server) => server.BackingStore ?? server.Kind;

    /// <summary>
    /// Keeps <see cref="ProgramEntryDependency.IsAlternative"/> only where one of the alternatives is certainly used.
    /// </summary>
    public ProgramEntry Apply(ProgramEntry entry)
    {
        if (!entry.Needs.Any(use => use.IsAlternative))
        {
            return entry;
        }

        var choices = entry.Needs.Where(use => use.IsAlternative).ToLookup(GetKind);
        return entry with
        {
            Needs = [.. entry.Needs.Select(use => use.IsAlternative ? Apply(use, [.. choices[GetKind(use)]]) : use)],
        };
    }

    private static IEnumerable<SettingCondition> GetTerms(ProgramEntryDependency use) => use.When?.GetTerms() ?? [];

    private static bool HasTerm(ProgramEntryDependency use, SettingCondition term) =>
        GetTerms(use)
            .Any(other => other.Key == term.Key && other.IsOneOf == term.IsOneOf && other.Values.SequenceEqual(term.Values));

    private ComponentKind? GetKind(ProgramEntryDependency use) => _kindsById.GetValueOrDefault(use.Dependency);

    private ProgramEntryDependency Apply(ProgramEntryDependency use, List<ProgramEntryDependency> choice)
    {
        // A condition that all alternatives share turns the whole feature on or off.
        var sharedTerms = GetTerms(use).Where(term => choice.TrueForAll(other => HasTerm(other, term)));
        if (sharedTerms.Any(term => ConfiguredPrograms.EvaluateCondition(term, configuration) != true))
        {
            return use with { IsAlternative = false };
        }

        // A settings file that selects none of the database servers, but SQLite for example, is as local as localhost.
        if (
            GetKind(use) == ComponentKind.Database
            && configuration.MayBeOverridden
            && choice.TrueForAll(other => ConfiguredPrograms.IsFalseOnlyByDefault(other.When, configuration))
        )
        {
            return use with { When = null, Level = DependencyStrength.Unknown, Reason = "the deployment selects the provider" };
        }

        return use;
    }
}
