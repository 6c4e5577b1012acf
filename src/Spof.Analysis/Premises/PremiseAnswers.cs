namespace Spof.Analysis.Premises;

/// <summary>Applies the entries under <c>premises</c> in <c>spof.yml</c>, and records which of them have an effect.</summary>
internal sealed class PremiseAnswers(ImmutableArray<PremiseSetting> settings)
{
    private const string Section = "premises";
    private const int MaxIdLength = 500;

    private readonly ILookup<string, PremiseSetting> _settingsById = settings.ToLookup(s => Normalize(s.Id));
    private readonly HashSet<PremiseSetting> _applied = [];

    /// <summary>The entries that have had no effect so far.</summary>
    public ImmutableArray<PremiseSetting> Unused => settings.RemoveAll(_applied.Contains);

    /// <summary>Adds the entries of this section to a premise that no other section sets.</summary>
    public static Premise AddEntries(Premise premise) =>
        premise is { Id: { } id, Confirmation: null, Denial: null }
            ? premise with
            {
                Confirmation = new(Section, $"{{ confirm: {SettingEntry.Quote(Normalize(id))} }}"),
                Denial = new(Section, $"{{ deny: {SettingEntry.Quote(Normalize(id))} }}"),
            }
            : premise;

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
            var text = Normalize(setting.Id);
            var nearest = candidates
                .Select(premise =>
                    (Premise: premise, Distance: EditDistance.Compute(Normalize(premise.Id ?? premise.Statement), text))
                )
                .Where(candidate => candidate.Distance <= text.Length / 4)
                .OrderBy(candidate => candidate.Distance)
                .FirstOrDefault()
                .Premise;
            if (setting.IsTrue && nearest is { IsOpen: false } && Normalize(nearest.Id ?? nearest.Statement) == text)
            {
                yield return new(
                    setting.At,
                    $"'{Section}' has no effect: it is already known that {Normalize(nearest.Statement)}",
                    IsError: false
                );
                continue;
            }

            var entry = setting.IsTrue ? nearest?.Confirmation : nearest?.Denial;
            var suggestion = entry is null ? "; 'spof explain' prints the entries" : $"; the nearest entry is {entry}";
            yield return new(setting.At, $"'{Section}': this entry matches nothing{suggestion}");
        }
    }

    private static string Normalize(string text) =>
        SafeText.MakeSafe(text.Replace("'", "", StringComparison.Ordinal), MaxIdLength);

    private bool TryApply(Premise premise, bool isTrue, string? repository = null)
    {
        if (premise.Id is not { } id)
        {
            return false;
        }

        // A merge prefixes the name of each component with that of its repository.
        var ownId = repository is null ? id : id.Replace($"({repository}/", "(").Replace($" {repository}/", " ");
        var setting = _settingsById[Normalize(ownId)]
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
