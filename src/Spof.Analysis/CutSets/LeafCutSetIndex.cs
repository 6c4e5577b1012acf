namespace Spof.Analysis.CutSets;

/// <summary>Maps each event to the functions that it takes down directly, alone or together with one other event.</summary>
internal sealed class LeafCutSetIndex
{
    private readonly CutSetFamilyTable _leaves;
    private readonly int[] _firstIndexByEvent;
    private readonly int[] _functions;

    public LeafCutSetIndex(CutSetFamilyTable leaves, int eventCount)
    {
        _leaves = leaves;
        var uses = new List<(int Event, int Function)>();
        for (var f = 0; f < leaves.Count; f++)
        {
            foreach (var e in leaves.GetSingles(f))
            {
                uses.Add((e, f));
            }

            foreach (var pair in leaves.GetPairs(f))
            {
                uses.Add((CutSetFamily.GetFirstEvent(pair), f));
                uses.Add((CutSetFamily.GetSecondEvent(pair), f));
            }
        }

        uses.Sort();
        _firstIndexByEvent = new int[eventCount + 1];
        foreach (var (e, _) in uses)
        {
            _firstIndexByEvent[e + 1]++;
        }

        for (var e = 0; e < eventCount; e++)
        {
            _firstIndexByEvent[e + 1] += _firstIndexByEvent[e];
        }

        _functions = [.. uses.Select(u => u.Function)];
    }

    /// <summary>Returns the functions that the failure takes down directly. A function may be returned twice.</summary>
    public IEnumerable<int> FindDirectlyFailedFunctions(FailureCombination failure) =>
        GetFunctionsUsingEvent(failure.FirstEvent)
            .Concat(failure.IsSingle ? [] : GetFunctionsUsingEvent(failure.SecondEvent))
            .Where(f => _leaves.IsTakenDownBy(f, failure));

    private IEnumerable<int> GetFunctionsUsingEvent(int e) =>
        new ArraySegment<int>(_functions, _firstIndexByEvent[e], _firstIndexByEvent[e + 1] - _firstIndexByEvent[e]);
}
