using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>Puts edits that were made for different versions of the files into one order, so that each applies after the last.</summary>
/// <param name="start">The system to which the first edit applies.</param>
internal sealed class EditSequence(EditedSystem start)
{
    private ImmutableDictionary<string, string> _textsByPath = [];

    /// <summary>The edits so far.</summary>
    public List<ProposedEdit> Edits { get; } = [];

    /// <summary>Adds the steps of the first fix, which were made for the system itself.</summary>
    public void AddFirst(ImmutableArray<ProposedEdit> steps)
    {
        _textsByPath = _textsByPath.SetItems(
            steps.SelectMany(step => step.Changes).Select(change => KeyValuePair.Create(change.Path, change.After))
        );
        Edits.AddRange(steps);
    }

    /// <summary>Adds all steps of a fix, or none if one of them conflicts with an earlier edit.</summary>
    /// <returns>The steps as they apply now; null for a conflict.</returns>
    public ImmutableArray<ProposedEdit>? TryAdd(IEnumerable<ProposedEdit> steps)
    {
        var (texts, added) = (_textsByPath, new List<ProposedEdit>());
        foreach (var step in steps)
        {
            var changes = step
                .Changes.Select(change =>
                    TextHunk.Rebase(change, texts.GetValueOrDefault(change.Path) ?? start.ReadText(change.Path))
                )
                .ToList();
            if (changes.Contains(null))
            {
                return null;
            }

            texts = texts.SetItems(changes.Select(change => KeyValuePair.Create(change!.Path, change.After)));
            added.Add(step with { Changes = [.. changes!] });
        }

        _textsByPath = texts;
        Edits.AddRange(added);
        return [.. added];
    }
}
