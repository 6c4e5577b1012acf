namespace Spof.Analysis.Premises;

/// <summary>Applies the entries under <c>premises</c> in <c>spof.yml</c>, and records which of them have an effect.</summary>
internal sealed class PremiseAnswers(ImmutableArray<PremiseSetting> settings)
{
    private const string Section = "premises";
    private const int MaxStatementLength = 500;

    private readonly ILookup<string, PremiseSetting> _settingsByStatement = settings.ToLookup(s => Normalize(s.Statement));
    private readonly HashSet<PremiseSetting> _applied = [];

    /// <summary>The entries that have had no effect so far.</summary>
    public ImmutableArray<PremiseSetting> Unused => settings.RemoveAll(_applied.Contains);

    /// <summary>Adds the entries of this section to a premise that no other section sets.</summary>
    public static Premise AddEntries(Premise premise)
    {
        var text = SettingEntry.Quote(Normalize(premise.Statement));
        return premise is { Confirmation: null, Denial: null }
            ? premise with
            {
                Confirmation = new(Section, $"{{ confirm: {text} }}"),
                Denial = new(Section, $"{{ deny: {text} }}"),
            }
            : premise;
    }

    public bool IsDenied(Premise premise) => TryApply(premise, isTrue: false);

    /// <summary>Also applies the entries of the repository that the premise is about, in a merged system.</summary>
    public bool IsDenied(Premise premise, string? repository) => TryApply(premise, isTrue: false, repository);

    /// <summary>Returns an open premise as confirmed if the user confirms it; otherwise, unchanged.</summary>
    public Premise Confirm(Premise premise) => Confirm(premise, repository: null);

    /// <inheritdoc cref="IsDenied(Premise, string)"/>
    public Premise Confirm(Premise premise, string? repository) =>
        premise.IsOpen && TryApply(premise, isTrue: true, repository) ? premise with { Basis = PremiseBasis.Confirmed } : premise;

    /// <summary>Returns a remark for each unused entry, with the line that sets a similar premise. The text of an entry may hold a secret.</summary>
    public IEnumerable<SettingRemark> DescribeUnused(IEnumerable<Premise> premises)
    {
        List<Premise> candidates = Unused.IsEmpty
            ? []
            : [.. premises.DistinctBy(premise => premise.Statement).Select(AddEntries)];
        foreach (var setting in Unused)
        {
            var text = Normalize(setting.Statement);
            var nearest = candidates
                .Select(premise => (Premise: premise, Distance: EditDistance.Compute(Normalize(premise.Statement), text)))
                .Where(candidate => candidate.Distance <= text.Length / 4)
                .OrderBy(candidate => candidate.Distance)
                .FirstOrDefault()
                .Premise;
            if (setting.IsTrue && nearest is { IsOpen: false } && Normalize(nearest.Statement) == text)
            {
                yield return new(setting.At, $"'{Section}' has no effect: it is already known that {text}", IsError: false);
                continue;
            }

            var entry = setting.IsTrue ? nearest?.Confirmation : nearest?.Denial;
            var suggestion = entry is null ? "; 'spof explain' prints the entries" : $"; the nearest entry is {entry}";
            yield return new(setting.At, $"'{Section}': this entry matches nothing{suggestion}");
        }
    }

    private static string Normalize(string statement) =>
        SafeText.MakeSafe(statement.Replace("'", "", StringComparison.Ordinal), MaxStatementLength);

    private bool TryApply(Premise premise, bool isTrue, string? repository = null)
    {
        // A merge prefixes the name of each component with that of its repository.
        var statement = repository is null
            ? premise.Statement
            : premise.Statement.Replace($"'{repository}/", "'", StringComparison.Ordinal);
        var setting = _settingsByStatement[Normalize(statement)]
            .FirstOrDefault(s =>
                s.IsTrue == isTrue && ((isTrue && repository is null) || s.Repository is null || s.Repository == repository)
            );
        if (setting is null)
        {
            return false;
        }

        _applied.Add(setting);
        return true;
    }
}
