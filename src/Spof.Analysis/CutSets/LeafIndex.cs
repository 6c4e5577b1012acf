namespace Spof.Analysis.CutSets;

/// <summary>Maps each event to the functions that it takes down directly, alone or together with one other event.</summary>
internal sealed class LeafIndex
{
    private readonly FamilyTable _leaves;
    private readonly int[] _start;
    private readonly int[] _functions;

    public LeafIndex(FamilyTable leaves, int eventCount)
    {
        _leaves = leaves;
        var uses = new List<(int Event, int Function)>();
        for (var f = 0; f < leaves.Count; f++)
        {
            foreach (var e in leaves.Singles(f))
            {
                uses.Add((e, f));
            }

            foreach (var pair in leaves.Pairs(f))
            {
                uses.Add((CutFamily.First(pair), f));
                uses.Add((CutFamily.Second(pair), f));
            }
        }

        uses.Sort();
        _start = new int[eventCount + 1];
        foreach (var (e, _) in uses)
        {
            _start[e + 1]++;
        }

        for (var e = 0; e < eventCount; e++)
        {
            _start[e + 1] += _start[e];
        }

        _functions = [.. uses.Select(u => u.Function)];
    }

    /// <summary>Returns the functions that the failure takes down directly. A function may be returned twice.</summary>
    public IEnumerable<int> DownBy(Loss loss) =>
        Using(loss.First).Concat(loss.IsSingle ? [] : Using(loss.Second)).Where(f => _leaves.IsCutBy(f, loss));

    private IEnumerable<int> Using(int e) => new ArraySegment<int>(_functions, _start[e], _start[e + 1] - _start[e]);
}
