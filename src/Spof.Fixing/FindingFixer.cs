using Spof.Analysis.Premises;
using Spof.Fixing.Code;
using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>Specifies which edits may be made.</summary>
internal sealed record FixOptions
{
    /// <summary>True to also make the edits that have a <see cref="ProposedEdit.UnsafeReason"/>.</summary>
    public bool AllowsUnsafe { get; init; }

    /// <summary>False to leave C# files and their settings files alone. Checking such an edit analyzes its program again.</summary>
    public bool AllowsCodeFixes { get; init; } = true;

    /// <summary>True to refuse an edit whose patch would show a secret.</summary>
    public bool IsForPatch { get; init; }
}

/// <summary>The result of an attempt to fix a finding.</summary>
/// <param name="Fix">The edits, or the reason why there are none.</param>
/// <param name="After">The system after the edits; null unless the finding is fixable.</param>
internal sealed record FixAttempt(FindingFix Fix, EditedSystem? After = null);

/// <summary>Tries the edits that may resolve one finding, and returns the first one that a scan of the edited text confirms.</summary>
/// <param name="start">The system that has the finding.</param>
/// <param name="finding">The finding.</param>
/// <param name="options">The edits that may be made.</param>
/// <param name="cancellationToken">Cancels the scans.</param>
internal sealed class FindingFixer(EditedSystem start, Finding finding, FixOptions options, CancellationToken cancellationToken)
{
    private FindingFix _failure = new(finding, FixStatus.Manual);

    public async Task<FixAttempt> FixAsync() =>
        await FixConnectionStringAsync() ?? await FixCodeAsync() ?? await FixManifestsAsync() ?? new(_failure);

    private async Task<FixAttempt?> FixConnectionStringAsync() =>
        await TryEachAsync(
            new(start, []),
            start.ProposeConnectionOptions(finding).Where(edit => options.AllowsCodeFixes || !edit.ChangesCode)
        );

    /// <summary>Applies the code fix at each location of the finding. One edit can move or fix the other locations.</summary>
    private async Task<FixAttempt?> FixCodeAsync()
    {
        var progress = new Progress(start, []);
        for (var remaining = start.Selector.GetCodeFindings(finding).Count(); remaining > 0; remaining--)
        {
            if (
                EditProof.FindSame(finding, progress.System.Assessment) is not { } current
                || progress.System.Selector.GetCodeFindings(current).FirstOrDefault() is not { } code
            )
            {
                break;
            }

            if (
                await ApplyCodeFixAsync(progress, new(code.RuleId, code.Evidence[0].At, code.Properties.ClientName))
                is not { } next
            )
            {
                return null;
            }

            progress = next;
        }

        return progress.Steps.IsEmpty ? null : Confirm(progress);
    }

    private async Task<FixAttempt?> FixManifestsAsync()
    {
        if (start.Selector.GetManifestEdit(finding) is not var (component, kind))
        {
            return null;
        }

        var edits = await start.ProposeAsync(finding.TargetId!, component, kind);
        return kind == EditKind.AddInstance
            ? await AddInstanceAsync(component, edits)
            : await TryEachAsync(new(start, []), edits);
    }

    /// <summary>Moves state out of the process where a code fix can, adds the instance, and spreads the instances over hosts.</summary>
    private async Task<FixAttempt?> AddInstanceAsync(Component component, List<ProposedEdit> edits)
    {
        if (edits.Count == 0 || await RemoveObstaclesAsync(component) is not { } prepared)
        {
            return null;
        }

        var currentEdits = prepared.Steps.IsEmpty
            ? edits
            : await prepared.System.ProposeAsync(finding.TargetId!, component, EditKind.AddInstance);
        var attempt = await TryEachAsync(prepared, currentEdits.Select(edit => ScaleOutCheck.AddUnknownRisks(edit, component)));
        if (
            attempt?.After is not { } scaledOut
            || scaledOut.Selector.FindHostFinding(finding.TargetId!, component) is not { } sharedHost
        )
        {
            return attempt;
        }

        var spread = await new FindingFixer(scaledOut, sharedHost, options, cancellationToken).FixAsync();
        return spread.After is { } result
            ? Confirm(new(result, attempt.Fix.Steps.AddRange(spread.Fix.Steps))) ?? attempt
            : attempt;
    }

    /// <summary>Returns the system in which nothing prevents a second instance; null if an obstacle remains.</summary>
    private async Task<Progress?> RemoveObstaclesAsync(Component component)
    {
        var progress = new Progress(start, []);
        var obstacles = FindObstacles(start);
        while (obstacles.Count > 0)
        {
            // An obstacle without a fix is reported first, because it makes the other fixes pointless.
            var obstacle = obstacles.Find(other => !CodeFixer.HasFix(other.RuleId)) ?? obstacles[0];
            var next =
                CodeFixer.HasFix(obstacle.RuleId) && obstacle.Refusal.At is { } at
                    ? await ApplyCodeFixAsync(progress, new(obstacle.RuleId!, at))
                    : null;
            var remaining = next is null ? obstacles : FindObstacles(next.System);
            if (remaining.Count >= obstacles.Count)
            {
                _failure = _failure with { Status = FixStatus.Blocked, Refusal = obstacle.Refusal };
                return null;
            }

            (progress, obstacles) = (next!, remaining);
        }

        return progress;

        List<ScaleOutObstacle> FindObstacles(EditedSystem system) =>
            [
                .. system
                    .Selector.FindTarget(finding)!
                    .Components.Where(other => other.Id == component.Id)
                    .SelectMany(new ScaleOutCheck(system.Assessment.System).FindObstacles),
            ];
    }

    private async Task<Progress?> ApplyCodeFixAsync(Progress progress, CodeFindingKey key) =>
        options.AllowsCodeFixes && await progress.System.ProposeCodeFixAsync(key, cancellationToken) is { } edit
            ? await ApplyAsync(progress, edit)
            : null;

    private async Task<FixAttempt?> TryEachAsync(Progress progress, IEnumerable<ProposedEdit> alternatives)
    {
        foreach (var edit in alternatives)
        {
            if (await ApplyAsync(progress, edit) is { } next && Confirm(next) is { } attempt)
            {
                return attempt;
            }
        }

        return null;
    }

    /// <summary>Scans the system with one more edit. Returns null if the edit is refused or changes more than it should.</summary>
    private async Task<Progress?> ApplyAsync(Progress progress, ProposedEdit edit)
    {
        if (
            (
                edit.Refusal
                ?? edit.Changes.Select(change => start.Files.FindRefusal(change, options.IsForPatch))
                    .FirstOrDefault(found => found is not null)
            ) is
            { } refusal
        )
        {
            return Block(refusal, []);
        }

        var after = await progress.System.ApplyAsync(edit, cancellationToken);
        var next = new Progress(after, progress.Steps.Add(edit));
        if (await progress.System.FindSideEffectAsync(edit, after) is not { } sideEffect)
        {
            return next;
        }

        // An edit in the wrong place, which does not even resolve the finding, explains nothing.
        var isEffective = new EditProof(start.Assessment, after.Assessment).IsResolved(finding);
        return isEffective ? Block(sideEffect with { At = FindFirstChangedLine(edit) }, next.Steps) : null;
    }

    /// <summary>Returns the fix if its steps resolve the finding without harm; otherwise null.</summary>
    private FixAttempt? Confirm(Progress progress)
    {
        var proof = new EditProof(start.Assessment, progress.System.Assessment);
        if (!proof.IsResolved(finding))
        {
            return null;
        }

        var others = start.Selector.ListFindings().Where(other => other != finding && proof.IsResolved(other));
        var fix = new FindingFix(finding, FixStatus.Fixable) { Steps = progress.Steps, Resolves = [finding, .. others] };
        if (
            (proof.FindHarm(finding, progress.Steps.Any(step => !step.ChangesCode)) ?? FindMissingConsent(fix)) is not { } refusal
        )
        {
            return new(fix, progress.System);
        }

        Block(refusal, progress.Steps);
        return null;
    }

    private Refusal? FindMissingConsent(FindingFix fix)
    {
        if (!options.AllowsUnsafe && fix.Steps.FirstOrDefault(step => step.UnsafeReason is not null) is { } edit)
        {
            return new($"{edit.UnsafeReason} To {edit.Summary} anyway, add --unsafe.", FindFirstChangedLine(edit));
        }

        if (!options.AllowsUnsafe && PremisePolicy.FindRiskOfFix(finding) is { } premise)
        {
            return new(
                $"The edit assumes that {premise.Statement}. Confirm that in spof.yml (see 'spof explain'), or add --unsafe.",
                premise.At
            );
        }

        return options.IsForPatch && GitPatch.FindSecret(fix.Changes) is { } secret
            ? new("The patch would show a line that may hold a secret. Use --write instead.", secret)
            : null;
    }

    private static SourcePosition FindFirstChangedLine(ProposedEdit edit) =>
        new(edit.Changes[0].Path, TextHunk.FromChange(edit.Changes[0])[0].Line);

    /// <summary>Records the first reason why the finding is not fixed, which is that of the preferred edit. Returns null.</summary>
    private Progress? Block(Refusal refusal, ImmutableArray<ProposedEdit> steps)
    {
        if (_failure.Refusal is null)
        {
            _failure = new(finding, FixStatus.Blocked) { Refusal = refusal, Steps = steps };
        }

        return null;
    }

    /// <summary>The edits that were made so far for this finding, and the system after them.</summary>
    private sealed record Progress(EditedSystem System, ImmutableArray<ProposedEdit> Steps);
}
