using Spof.Files;

namespace Spof.Fixing;

/// <summary>The edits that were made so far for one finding, and the system after them.</summary>
/// <param name="System">The system. If it <see cref="EditedSystem.IsShared"/>, it has the edits of other findings too.</param>
/// <param name="Steps">The edits, which apply without those of other findings.</param>
internal sealed record FixProgress(EditedSystem System, ImmutableArray<ProposedEdit> Steps);

/// <summary>Returns the progress after one more edit, with a scan that other findings may share.</summary>
internal delegate Task<FixProgress> SharedScan(FixProgress progress, ProposedEdit edit);

/// <summary>Finds a fix for each of many findings with few scans.</summary>
/// <remarks>
/// The fixer of each finding runs until it needs a scan. Edits of the same kind for different objects then get one scan together.
/// If they shared a value, they would change the same line, so each has only the effect that shows at its own node. A scan
/// with any other effect is divided, until an edit that causes it is alone. Fixers that make the same edit stay together.
/// </remarks>
/// <param name="start">The system that has the findings.</param>
/// <param name="options">The edits that may be made.</param>
/// <param name="cancellationToken">Cancels the scans.</param>
internal sealed class FixBatch(EditedSystem start, FixOptions options, CancellationToken cancellationToken)
{
    private static readonly EqualityComparer<ImmutableArray<FileChange>> SameChanges = EqualityComparer<
        ImmutableArray<FileChange>
    >.Create((first, second) => first.SequenceEqual(second), changes => changes.Aggregate(0, HashCode.Combine));

    /// <summary>Returns the result for each finding, in the same order. Each fix works without the others.</summary>
    public async Task<List<FindingFix>> FixEachAsync(IEnumerable<Finding> findings)
    {
        var members = findings.Select(finding => new Member(finding)).ToList();
        foreach (var member in members)
        {
            await member.StartAsync(
                new(start, member.Finding, options, cancellationToken) { SharedScan = member.WaitForScanAsync }
            );
        }

        while (members.FindAll(member => member.Result is null) is [_, ..] waiting)
        {
            // All code fixes are of one kind, because each of their scans analyzes the programs again.
            foreach (var sameKind in waiting.GroupBy(member => member.Edit.ChangesCode ? null : member.Edit.Summary).ToList())
            {
                var requests = sameKind.GroupBy(member => member.Changes, SameChanges).Select(same => new Request([.. same]));
                var byCanShare = requests.ToLookup(request => request.CanShare);
                foreach (var request in byCanShare[false])
                {
                    await ScanAloneAsync(request);
                }

                if (byCanShare.Contains(true))
                {
                    await ScanAsync(EditSequence.PutLibrariesFirst([.. byCanShare[true]], request => request.First.Steps));
                }
            }
        }

        return members.ConvertAll(member => member.Result!);
    }

    /// <summary>Answers the first request and those that are independent of it. The others keep waiting.</summary>
    private async Task ScanAsync(List<Request> candidates)
    {
        var (sequence, footprint) = (new EditSequence(start, cancellationToken), new Footprint());
        var requests = new List<(Request Request, ImmutableArray<ProposedEdit> Steps)>();
        foreach (var request in candidates.Where(request => !footprint.Overlaps(request.Findings, request.First.Steps)))
        {
            if (
                await new EditSequence(start, cancellationToken).RebaseAsync(request.First.Steps) is { } steps
                && await sequence.RebaseAsync(steps) is { } later
            )
            {
                sequence.Add(later);
                footprint.Add(request.Findings, steps);
                requests.Add((request, steps));
            }
        }

        if (requests is [] or [{ Steps.Length: 1 }])
        {
            await ScanAloneAsync(candidates[0]);
            return;
        }

        var after = await start.ApplyAsync(sequence.Edits, cancellationToken);
        var (proof, findings) = (after.CompareWith(start), requests.SelectMany(item => item.Request.Findings).ToList());
        after.SharedEffects = await LargeStackThread.Start(() =>
            proof.IsLimitedTo(findings, sequence.Edits) && proof.IsHarmless(findings, sequence.Edits)
                ? SharedEffects.Attribute(proof, requests.ConvertAll(item => item.Request.Findings))
                : null
        );
        if (!after.IsShared)
        {
            await DivideAsync([.. requests.Select(item => item.Request)]);
            return;
        }

        foreach (var (request, steps) in requests)
        {
            var sideEffect = after
                .CompareWith(request.First.Progress.System)
                .FindSideEffect(request.First.Edit, isOneOfSeveral: true);
            await (sideEffect is null ? request.ContinueAsync(after, steps) : ScanAloneAsync(request));
        }
    }

    private async Task DivideAsync(List<Request> requests)
    {
        if (requests is [var only])
        {
            await ScanAloneAsync(only);
            return;
        }

        await ScanAsync(requests[..(requests.Count / 2)]);
        await ScanAsync(requests[(requests.Count / 2)..]);
    }

    /// <summary>Gives an edit a scan of its own. A fixer starts again if its earlier steps rely on shared scans.</summary>
    private async Task ScanAloneAsync(Request request)
    {
        EditedSystem? after = null;
        foreach (var member in request.Members)
        {
            await (
                member.Progress.System == start
                    ? member.ContinueAsync(new(after ??= await start.ApplyAsync([member.Edit], cancellationToken), [member.Edit]))
                    : member.StartAsync(new(start, member.Finding, options, cancellationToken))
            );
        }
    }

    /// <summary>The fixers that wait for a scan of the same text.</summary>
    private sealed record Request(List<Member> Members)
    {
        public Member First => Members[0];

        public List<Finding> Findings => Members.ConvertAll(member => member.Finding);

        /// <summary>False if the fixers expect different objects to change, because a shared scan would allow all of these.</summary>
        public bool CanShare =>
            Members.TrueForAll(member =>
                member.Steps.Length == First.Steps.Length && member.Edit.ObjectNames.SequenceEqual(First.Edit.ObjectNames)
            );

        public async Task ContinueAsync(EditedSystem after, ImmutableArray<ProposedEdit> rebased)
        {
            foreach (var member in Members)
            {
                await member.ContinueAsync(
                    new(after, [.. member.Steps.Zip(rebased, (own, step) => own with { Changes = step.Changes })])
                );
            }
        }
    }

    /// <summary>A fixer that has a result or waits for a scan. Only one of them runs at a time.</summary>
    private sealed class Member(Finding finding)
    {
        private TaskCompletionSource _isWaiting = new();
        private TaskCompletionSource<FixProgress> _scan = new();
        private Task<FindingFix>? _fix;

        public Finding Finding => finding;

        public FindingFix? Result { get; private set; }

        /// <summary>The state to which <see cref="Edit"/> applies.</summary>
        public FixProgress Progress { get; private set; } = null!;

        /// <summary>The edit for whose scan the fixer waits.</summary>
        public ProposedEdit Edit { get; private set; } = null!;

        public ImmutableArray<ProposedEdit> Steps => Progress.Steps.Add(Edit);

        public ImmutableArray<FileChange> Changes => [.. Steps.SelectMany(step => step.Changes)];

        public Task StartAsync(FindingFixer fixer) => RunAsync(() => _fix = FixAsync(fixer));

        public Task ContinueAsync(FixProgress next) => RunAsync(() => _scan.SetResult(next));

        public Task<FixProgress> WaitForScanAsync(FixProgress progress, ProposedEdit edit)
        {
            var scan = _scan = new(TaskCreationOptions.RunContinuationsAsynchronously);
            (Progress, Edit) = (progress, edit);
            _isWaiting.SetResult();
            return scan.Task;
        }

        private static async Task<FindingFix> FixAsync(FindingFixer fixer) => (await fixer.FixAsync()).Fix;

        private async Task RunAsync(Action resume)
        {
            var isWaiting = _isWaiting = new(TaskCreationOptions.RunContinuationsAsynchronously);
            resume();
            if (await Task.WhenAny(_fix!, isWaiting.Task) == _fix)
            {
                // The scans are no longer needed, and can be large.
                (Result, Progress, _scan) = (await _fix!, null!, new());
            }
        }
    }
}
