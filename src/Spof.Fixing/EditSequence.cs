using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>Puts edits that were made for different versions of the files into one order, so that each applies after the last.</summary>
/// <param name="start">The system to which the first edit applies.</param>
/// <param name="cancellationToken">Cancels the code fixes.</param>
internal sealed class EditSequence(EditedSystem start, CancellationToken cancellationToken)
{
    private readonly List<CodeFindingKey> _bulkFixes = [];
    private ImmutableDictionary<string, string> _textsByPath = [];

    /// <summary>The edits so far.</summary>
    public List<ProposedEdit> Edits { get; } = [];

    /// <summary>Returns true if a fix is one edit of the code, which can be combined with other such edits.</summary>
    public static bool IsBulk(ImmutableArray<ProposedEdit> steps) => steps is [{ BulkFixOf.IsEmpty: false }];

    /// <summary>Sorts the code fixes among themselves, so that a program reuses the helper classes of its libraries.</summary>
    public static List<T> PutLibrariesFirst<T>(List<T> fixes, Func<T, ImmutableArray<ProposedEdit>> getSteps)
    {
        // An edit of a library affects more projects than one of any project that references it.
        var sorted = new Queue<T>(fixes.Where(MayShareHelpers).OrderByDescending(fix => getSteps(fix)[0].ObjectNames.Length));
        return fixes.ConvertAll(fix => MayShareHelpers(fix) ? sorted.Dequeue() : fix);

        bool MayShareHelpers(T fix) => getSteps(fix).All(step => !step.BulkFixOf.IsEmpty);
    }

    /// <summary>Adds the steps of a fix that were made for the present end of the sequence.</summary>
    public void Add(ImmutableArray<ProposedEdit> steps)
    {
        _textsByPath = Apply(_textsByPath, steps.SelectMany(step => step.Changes));
        Edits.AddRange(steps);
        if (IsBulk(steps))
        {
            _bulkFixes.AddRange(steps[0].BulkFixOf);
        }
    }

    /// <summary>Returns the steps of a fix as they apply at the end of the sequence; null if one conflicts with an earlier edit.</summary>
    public async Task<ImmutableArray<ProposedEdit>?> RebaseAsync(ImmutableArray<ProposedEdit> steps)
    {
        if (!IsBulk(steps) || _bulkFixes.Count == 0)
        {
            return RebaseLines(steps);
        }

        // The code fix runs again, so that it reuses the helper classes and settings of the earlier ones.
        var later = await start.ProposeCodeFixAsync(steps[0].BulkFixOf, _bulkFixes, cancellationToken);
        return later is { BulkFixOf.IsEmpty: false } && later.UnsafeReason == steps[0].UnsafeReason ? RebaseLines([later]) : null;
    }

    private static ImmutableDictionary<string, string> Apply(
        ImmutableDictionary<string, string> texts,
        IEnumerable<FileChange> changes
    ) => texts.SetItems(changes.Select(change => KeyValuePair.Create(change.Path, change.After)));

    private ImmutableArray<ProposedEdit>? RebaseLines(ImmutableArray<ProposedEdit> steps)
    {
        var (texts, rebased) = (_textsByPath, new List<ProposedEdit>());
        foreach (var step in steps)
        {
            var changes = step
                .Changes.Select(change =>
                    TextHunk.Rebase(change, texts.GetValueOrDefault(change.Path) ?? start.ReadText(change.Path))
                )
                .ToList();
            changes.RemoveAll(change => change is { IsNewFile: false } && change.Before == change.After);
            if (changes.Count == 0 || changes.Contains(null))
            {
                return null;
            }

            texts = Apply(texts, changes!);
            rebased.Add(step with { Changes = [.. changes!] });
        }

        return [.. rebased];
    }
}
