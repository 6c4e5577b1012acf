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
/// with any other effect is divided, until a fixer that causes it runs alone.
/// </remarks>
/// <param name="start">The system that has the findings.</param>
/// <param name="options">The edits that may be made.</param>
/// <param name="cancellationToken">Cancels the scans.</param>
internal sealed class FixBatch(EditedSystem start, FixOptions options, CancellationToken cancellationToken)
{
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
            foreach (var sameKind in waiting.GroupBy(member => member.Edit.Summary).ToList())
            {
                await ScanAsync([.. sameKind]);
            }
        }

        return members.ConvertAll(member => member.Result!);
    }

    /// <summary>Continues the first member and those that are independent of it. The others keep waiting.</summary>
    private async Task ScanAsync(List<Member> candidates)
    {
        var (sequence, footprint) = (new EditSequence(start), new Footprint());
        var members = new List<(Member Member, ImmutableArray<ProposedEdit> Steps)>();
        foreach (var member in candidates.Where(member => !footprint.Overlaps(member.Finding, member.Steps)))
        {
            if (new EditSequence(start).TryAdd(member.Steps) is { } steps && sequence.TryAdd(steps) is not null)
            {
                footprint.Add(member.Finding, steps);
                members.Add((member, steps));
            }
        }

        if (members is [] or [{ Steps.Length: 1 }])
        {
            await FixAloneAsync(candidates[0]);
            return;
        }

        var after = await start.ApplyAsync(sequence.Edits, cancellationToken);
        after.IsShared = true;
        var (proof, findings) = (after.CompareWith(start), members.ConvertAll(item => item.Member.Finding));
        if (
            !await LargeStackThread.Start(() =>
                proof.IsLimitedTo(findings, sequence.Edits) && proof.IsHarmless(findings, sequence.Edits)
            )
        )
        {
            await DivideAsync([.. members.Select(item => item.Member)]);
            return;
        }

        foreach (var (member, steps) in members)
        {
            var hasSideEffect =
                after.CompareWith(member.Progress.System).FindSideEffect(member.Edit, isOneOfSeveral: true) is not null;
            await (hasSideEffect ? FixAloneAsync(member) : member.ContinueAsync(new(after, steps)));
        }
    }

    private async Task DivideAsync(List<Member> members)
    {
        if (members is [var only])
        {
            await FixAloneAsync(only);
            return;
        }

        await ScanAsync(members[..(members.Count / 2)]);
        await ScanAsync(members[(members.Count / 2)..]);
    }

    /// <summary>Gives a fixer a scan of its own. It starts again if its earlier steps rely on shared scans.</summary>
    private async Task FixAloneAsync(Member member) =>
        await (
            member.Progress.System == start
                ? member.ContinueAsync(new(await start.ApplyAsync([member.Edit], cancellationToken), [member.Edit]))
                : member.StartAsync(new(start, member.Finding, options, cancellationToken))
        );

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

        public IEnumerable<ProposedEdit> Steps => Progress.Steps.Append(Edit);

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
