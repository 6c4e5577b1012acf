using Spof.Analysis.Findings;
using Spof.Analysis.Premises;
using Spof.Fixing.Code;
using Spof.Reporting;
using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Specifies which edits may be made.</summary>
internal sealed record FixOptions
{
    /// <summary>True to also make the edits that have a <see cref="ProposedEdit.UnsafeReason"/>.</summary>
    public bool AllowsUnsafe { get; init; }

    /// <summary>True if <see cref="AllowsUnsafe"/> also applies to notes, such as the one that a second instance reveals about zones.</summary>
    public bool AllowsUnsafeNotes { get; init; }

    /// <summary>False to leave C# files and their settings files alone. Checking such an edit analyzes its program again.</summary>
    public bool AllowsCodeFixes { get; init; } = true;

    /// <summary>True to refuse an edit whose patch would show a secret.</summary>
    public bool IsForPatch { get; init; }

    /// <summary>True to also prepare the possible steps of a second instance that a manual step blocks.</summary>
    public bool PreparesBlockedSteps { get; init; }

    /// <summary>True to give up an edit that needs consent without a scan, because its reason is not shown.</summary>
    public bool SkipsUnsafe { get; init; }

    /// <summary>The runs of <c>spof prove</c> that the present code passed with a second instance and a restart.</summary>
    public IReadOnlyList<InstanceRun> PassedRuns { get; init; } = [];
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

    /// <summary>Scans an edit together with those of other findings; null to scan each edit alone.</summary>
    public SharedScan? SharedScan { get; init; }

    public async Task<FixAttempt> FixAsync() =>
        await FixConnectionStringAsync() ?? await FixCodeAsync() ?? await FixManifestsAsync() ?? new(_failure);

    private async Task<FixAttempt?> FixConnectionStringAsync() =>
        await TryEachAsync(
            new(start, []),
            start.ProposeConnectionOptions(finding).Where(edit => options.AllowsCodeFixes || !edit.ChangesCode)
        );

    /// <summary>Applies the code fix at all locations of the finding, at once if possible.</summary>
    private async Task<FixAttempt?> FixCodeAsync()
    {
        var keys = start.Selector.GetCodeFindings(finding).Select(CreateKey).ToList();
        if (keys.Count == 0 || !options.AllowsCodeFixes)
        {
            return null;
        }

        var progress = await start.ProposeCodeFixAsync(keys, earlier: [], cancellationToken) is { } edit
            ? await ApplyAsync(new(start, []), edit, isLast: true)
            : await FixLocationsInTurnAsync(keys.Count);
        return progress is null ? null : Confirm(progress);
    }

    /// <summary>Scans after each edit, because it can move or fix the other locations.</summary>
    private async Task<FixProgress?> FixLocationsInTurnAsync(int count)
    {
        FixProgress? progress = new(start, []);
        while (
            progress?.Steps.Length < count
            && progress.System.FindSame(finding) is { } current
            && progress.System.Selector.GetCodeFindings(current).FirstOrDefault() is { } code
        )
        {
            progress = await ApplyCodeFixAsync(progress, CreateKey(code));
        }

        return progress;
    }

    private static CodeFindingKey CreateKey(CodeFinding code) =>
        new(code.RuleId, code.Evidence[0].At, code.Properties.ClientName);

    private async Task<FixAttempt?> FixManifestsAsync()
    {
        if (start.Selector.GetManifestEdit(finding) is not var (component, kind))
        {
            return null;
        }

        var edits = await start.ProposeAsync(finding.TargetId!, component, kind);
        return kind switch
        {
            EditKind.AddInstance => await AddInstanceAsync(component, edits),
            EditKind.IsolateLiveness => await AddLivenessEndpointAsync(component) ?? await TryEachAsync(new(start, []), edits),
            _ => await TryEachAsync(new(start, []), edits),
        };
    }

    /// <summary>Adds an endpoint with only the local checks if the program has none, and points the probe at it.</summary>
    private async Task<FixAttempt?> AddLivenessEndpointAsync(Component component)
    {
        if (
            start.Selector.FindLivenessPath(component) is not null
            || start.Selector.FindHealthMapping(component) is not { } mapping
            || await ApplyCodeFixAsync(new(start, []), new(RuleIds.RemoteLivenessCheck, mapping)) is not { } prepared
        )
        {
            return null;
        }

        var probeEdits = prepared.System.Selector.FindLivenessPath(component) is null
            ? []
            : await prepared.System.ProposeAsync(finding.TargetId!, component, EditKind.IsolateLiveness);
        return Confirm(prepared) ?? await TryEachAsync(prepared, probeEdits);
    }

    /// <summary>Removes the obstacles in the code, enables affinity, adds the instance, and spreads the instances over hosts.</summary>
    private async Task<FixAttempt?> AddInstanceAsync(Component component, List<ProposedEdit> edits)
    {
        if (edits.Count == 0 || await RemoveObstaclesAsync(component) is not { } prepared)
        {
            return null;
        }

        if (prepared.Steps.Any(step => MustBeDeployedFirst(step.RemovedBlocker)))
        {
            return Confirm(prepared, isPreparation: true);
        }

        // Only a run makes the second instance of a program safe.
        if (
            options is { SkipsUnsafe: true, PassedRuns: [] }
            && component is { Kind: ComponentKind.Workload } or { Projects.IsEmpty: false }
        )
        {
            return null;
        }

        prepared = await EnableAffinityAsync(prepared, component);
        var currentEdits = prepared.Steps.IsEmpty
            ? edits
            : await prepared.System.ProposeAsync(finding.TargetId!, component, EditKind.AddInstance);
        foreach (var edit in currentEdits)
        {
            if (
                await ApplyAsync(prepared, edit) is { } scaledOut
                && (Confirm(await SpreadAsync(scaledOut, component)) ?? Confirm(scaledOut)) is { } attempt
            )
            {
                return attempt;
            }
        }

        return null;
    }

    /// <summary>The old code has no pending migration, so it can run twice until the lock is deployed.</summary>
    private static bool MustBeDeployedFirst(ScaleOutBlocker? blocker) => blocker is { Kind: not ScaleOutBlockerKind.Migration };

    /// <summary>Returns why a second instance must wait for the release of code that other edits change; null if it need not.</summary>
    private Refusal? FindUnreleasedCode(EditedSystem after)
    {
        var ids = FindScaledOut(start, after).ConvertAll(component => component.Id);
        var released = start.Unedited.System;
        return
            released
                .AnalyzedTargets.SelectMany(target => target.Components)
                .IntersectBy(ids, component => component.Id)
                .FirstOrDefault(component =>
                    new ScaleOutCheck(released).FindObstacles(component).Any(obstacle => MustBeDeployedFirst(obstacle.Blocker))
                )
                is { } waiting
            ? new(
                $"Deploy the changed code with one instance first. Then run 'spof prove {waiting.Name}' and 'spof fix {waiting.Name}' to raise the count."
            )
            : null;
    }

    private async Task<FixProgress> SpreadAsync(FixProgress progress, Component component)
    {
        if (progress.System.Selector.FindHostFinding(finding.TargetId!, component) is not { } sharedHost)
        {
            return progress;
        }

        var fixer = new FindingFixer(progress.System, sharedHost, options, cancellationToken)
        {
            SharedScan = progress.System.IsShared ? ScanAfterEarlierStepsAsync : null,
        };
        var spread = await fixer.FixAsync();
        return spread.After is { } result ? new(result, progress.Steps.AddRange(spread.Fix.Steps)) : progress;

        async Task<FixProgress> ScanAfterEarlierStepsAsync(FixProgress later, ProposedEdit edit)
        {
            var all = await SharedScan!(later with { Steps = progress.Steps.AddRange(later.Steps) }, edit);
            return all with { Steps = all.Steps[progress.Steps.Length..] };
        }
    }

    private async Task<FixProgress> EnableAffinityAsync(FixProgress progress, Component component)
    {
        if (new ScaleOutCheck(start.Assessment.System).FindAffinityEndpoint(component) is null)
        {
            return progress;
        }

        foreach (var edit in await progress.System.ProposeAsync(finding.TargetId!, component, EditKind.EnableAffinity))
        {
            if (await ApplyAsync(progress, edit) is { } next)
            {
                return next;
            }
        }

        return progress;
    }

    /// <summary>Returns the system in which nothing prevents a second instance; null if an obstacle remains.</summary>
    private async Task<FixProgress?> RemoveObstaclesAsync(Component component)
    {
        var progress = new FixProgress(start, []);
        var obstacles = FindObstacles(start);
        var refusals = new List<Refusal?>();
        var shouldTry =
            options.AllowsCodeFixes
            && (options.PreparesBlockedSteps || obstacles.TrueForAll(obstacle => CodeFixer.HasFix(obstacle.RuleId)));

        // The obstacles that were tried without success stay at the start of the list.
        while (shouldTry && refusals.Count < obstacles.Count)
        {
            var edit = await ProposeRemovalAsync(progress.System, obstacles[refusals.Count]);
            if (
                edit is { Refusal: null }
                && await ApplyAsync(progress, edit) is { } next
                && FindObstacles(next.System) is var remaining
                && remaining.Count < obstacles.Count
            )
            {
                (progress, obstacles) = (next, remaining);
            }
            else
            {
                refusals.Add(edit?.Refusal);
            }
        }

        if (obstacles.Count == 0)
        {
            return progress;
        }

        ImmutableArray<Refusal> manualSteps =
        [
            .. obstacles.Select((obstacle, index) => obstacle.Describe(refusals.ElementAtOrDefault(index))),
        ];
        _failure = new(finding, FixStatus.Blocked)
        {
            Refusal = manualSteps[0],
            FurtherObstacles = manualSteps[1..],
            Steps = progress.Steps,
        };
        return null;

        // Manual steps come first, and then the migration, because the other steps may need its database.
        List<ScaleOutObstacle> FindObstacles(EditedSystem system) =>
            [
                .. system
                    .Selector.FindTarget(finding)!
                    .Components.Where(other => other.Id == component.Id)
                    .SelectMany(new ScaleOutCheck(system.Assessment.System).FindObstacles)
                    .OrderBy(obstacle => (CodeFixer.HasFix(obstacle.RuleId), obstacle.RuleId != RuleIds.UnlockedMigration)),
            ];
    }

    private async Task<ProposedEdit?> ProposeRemovalAsync(EditedSystem system, ScaleOutObstacle obstacle)
    {
        if (
            obstacle is not { RuleId: { } ruleId, Blocker.At: { } at }
            || await system.ProposeCodeFixAsync([new(ruleId, at)], earlier: [], cancellationToken) is not { } edit
        )
        {
            return null;
        }

        return edit with
        {
            RemovedBlocker = obstacle.Blocker,
        };
    }

    private async Task<FixProgress?> ApplyCodeFixAsync(FixProgress progress, CodeFindingKey key) =>
        options.AllowsCodeFixes && await progress.System.ProposeCodeFixAsync([key], earlier: [], cancellationToken) is { } edit
            ? await ApplyAsync(progress, edit)
            : null;

    private async Task<FixAttempt?> TryEachAsync(FixProgress progress, IEnumerable<ProposedEdit> alternatives)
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
    /// <param name="progress">The earlier edits.</param>
    /// <param name="edit">The edit.</param>
    /// <param name="isLast">True if no edit follows. A later code fix must not see the packages and helpers of other findings.</param>
    private async Task<FixProgress?> ApplyAsync(FixProgress progress, ProposedEdit edit, bool isLast = false)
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

        if (options.SkipsUnsafe && edit.UnsafeReason is not null)
        {
            return null;
        }

        var canShare = progress.System.IsShared || (progress.System == start && (isLast || !edit.ChangesCode));
        var next =
            canShare && SharedScan is not null
                ? await SharedScan(progress, edit)
                : new(await progress.System.ApplyAsync([edit], cancellationToken), progress.Steps.Add(edit));
        var after = next.System;
        if (FindScaledOut(progress.System, after) is [_, ..] scaledOut)
        {
            var remarked = ScaleOutRemarks.Add(
                next.Steps[^1],
                new(after.Assessment.System),
                scaledOut,
                progress.Steps,
                options.PassedRuns
            );
            next = next with { Steps = progress.Steps.Add(remarked) };
        }

        if (after.IsShared || await progress.System.FindSideEffectAsync(edit, after) is not { } sideEffect)
        {
            return next;
        }

        // An edit in the wrong place, which does not even resolve the finding, explains nothing.
        var isEffective = after.CompareWith(start).IsResolved(finding);
        return isEffective ? Block(sideEffect with { At = FindFirstChangedLine(edit) }, next.Steps) : null;
    }

    /// <summary>Returns the fix if its steps resolve the finding without harm; otherwise null.</summary>
    /// <param name="progress">The steps.</param>
    /// <param name="isPreparation">True if they only remove obstacles, and a later run resolves the finding.</param>
    private FixAttempt? Confirm(FixProgress progress, bool isPreparation = false)
    {
        var proof = progress.System.CompareWith(start);
        if (!isPreparation && !proof.IsResolved(finding))
        {
            return null;
        }

        var others = proof.Resolved.Where(other => IsOwn(other.NodeId, progress.System) && other != finding);
        var fix = new FindingFix(finding, FixStatus.Fixable)
        {
            Steps = progress.Steps,
            Resolves = isPreparation ? [.. others] : [finding, .. others],
            Assumption = PremisePolicy.FindRiskOfFix(finding) is { } premise
                ? $"The edit assumes that {premise.Statement}."
                : null,
        };
        var harm = progress.System.IsShared ? null : proof.FindHarm([finding]);
        if ((harm ?? FindUnreleasedCode(progress.System) ?? FindMissingConsent(fix) ?? FindSecretInPatch(fix)) is not { } refusal)
        {
            return new(fix, progress.System);
        }

        Block(refusal, progress.Steps);
        return null;
    }

    private List<Component> FindScaledOut(EditedSystem before, EditedSystem after) =>
        after.CompareWith(before).ScaledOut.FindAll(component => IsOwn(component.Id, after));

    /// <summary>Returns false for a node that the edit of another finding has changed.</summary>
    private bool IsOwn(string nodeId, EditedSystem after) => after.SharedEffects?.IsCausedBy(nodeId, finding) ?? true;

    private Refusal? FindMissingConsent(FindingFix fix)
    {
        var needsNotesOption = finding.Level == FindingLevel.Note && !options.AllowsUnsafeNotes;
        if (!fix.NeedsConsent || (options.AllowsUnsafe && !needsNotesOption))
        {
            return null;
        }

        var consent = (needsNotesOption, options.AllowsUnsafe) switch
        {
            (true, true) => "--notes",
            (true, false) => "--unsafe, and --notes because this is a note",
            _ => "--unsafe",
        };
        var unsafeSteps = fix.Steps.Where(step => step.UnsafeReason is not null).DistinctBy(step => step.Summary).ToList();
        return unsafeSteps switch
        {
            [] => new(
                $"{fix.Assumption} Confirm that in spof.yml (see 'spof explain'), or add {consent}.",
                PremisePolicy.FindRiskOfFix(finding)!.At
            ),
            [var edit] => new(
                $"{fix.Assumption} {edit.UnsafeReason} To {edit.Summary} anyway, add {consent}.".TrimStart(),
                FindFirstChangedLine(edit)
            ),
            _ => new($"{unsafeSteps.Count} of its {fix.Steps.Length} steps are unsafe. To allow them, add {consent}."),
        };
    }

    private Refusal? FindSecretInPatch(FindingFix fix) =>
        options.IsForPatch && GitPatch.FindSecret(fix.Changes) is { } secret
            ? new("The patch would show a line that may hold a secret. Use --write instead.", secret)
            : null;

    private static SourcePosition FindFirstChangedLine(ProposedEdit edit) =>
        new(edit.Changes[0].Path, TextHunk.FromChange(edit.Changes[0])[0].Line);

    /// <summary>Records the first reason why the finding is not fixed, which is that of the preferred edit. Returns null.</summary>
    private FixProgress? Block(Refusal refusal, ImmutableArray<ProposedEdit> steps)
    {
        if (_failure.Refusal is null)
        {
            _failure = new(finding, FixStatus.Blocked) { Refusal = refusal, Steps = steps };
        }

        return null;
    }
}
