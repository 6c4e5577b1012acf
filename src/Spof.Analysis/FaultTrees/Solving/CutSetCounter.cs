using System.Numerics;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Counts cut sets by order without enumerating them. Each diagram node gets a polynomial whose coefficient i is the number of
/// sets of order i. A set that contains a module counts once for each cut set of that module.
/// </summary>
internal static class CutSetCounter
{
    public static ImmutableArray<BigInteger> CountByOrder(IReadOnlyList<SolvedModule> modules, int? maxOrder)
    {
        try
        {
            return [.. ComputeCounts<ulong>(modules, maxOrder).Select(c => (BigInteger)c)];
        }
        catch (OverflowException)
        {
            return [.. ComputeCounts<BigInteger>(modules, maxOrder)];
        }
    }

    private static T[] ComputeCounts<T>(IReadOnlyList<SolvedModule> modules, int? maxOrder)
        where T : IBinaryInteger<T>
    {
        T[] singleEventCounts = [T.Zero, T.One];
        var countsByModuleRoot = new Dictionary<int, T[]>();

        // A polynomial has one coefficient per order. Release those that are no longer needed, because a long chain of gates
        // would otherwise use quadratic memory.
        var moduleUses = modules.SelectMany(m => m.CutSets!.Order).CountBy(n => n).ToDictionary();
        foreach (var module in modules)
        {
            var (order, diagram) = module.CutSets!;
            var variables = Array.ConvertAll(order, n => countsByModuleRoot.GetValueOrDefault(n, singleEventCounts));
            foreach (var used in order.Where(countsByModuleRoot.ContainsKey))
            {
                if (--moduleUses[used] == 0)
                {
                    countsByModuleRoot.Remove(used);
                }
            }

            var uses = new int[diagram.NodeCount];
            uses[diagram.Root]++;
            for (var node = 2; node < uses.Length; node++)
            {
                uses[diagram.LowChildren[node]]++;
                uses[diagram.HighChildren[node]]++;
            }

            var counts = new T[diagram.NodeCount][];
            (counts[0], counts[1]) = ([], [T.One]);
            for (var node = 2; node < counts.Length; node++)
            {
                counts[node] = MultiplyAndAdd(
                    counts[diagram.LowChildren[node]],
                    counts[diagram.HighChildren[node]],
                    variables[diagram.Levels[node]],
                    maxOrder ?? int.MaxValue
                );
                foreach (var used in (ReadOnlySpan<int>)[diagram.LowChildren[node], diagram.HighChildren[node]])
                {
                    if (--uses[used] == 0)
                    {
                        counts[used] = [];
                    }
                }
            }

            countsByModuleRoot[module.Root] = counts[diagram.Root];
        }

        return countsByModuleRoot[modules[^1].Root];
    }

    // Returns the polynomial low + high * variable, truncated at maxOrder.
    private static T[] MultiplyAndAdd<T>(T[] low, T[] high, T[] variable, int maxOrder)
        where T : IBinaryInteger<T>
    {
        var length = high.Length == 0 || variable.Length == 0 ? 0 : high.Length + variable.Length - 1;
        var sum = new T[(int)Math.Min(Math.Max(low.Length, length), maxOrder + 1L)];
        low.AsSpan(0, Math.Min(low.Length, sum.Length)).CopyTo(sum);
        for (var i = 0; i < variable.Length; i++)
        {
            if (T.IsZero(variable[i]))
            {
                continue;
            }

            for (var j = 0; j < high.Length && i + j < sum.Length; j++)
            {
                sum[i + j] = checked(sum[i + j] + (variable[i] * high[j]));
            }
        }

        return sum;
    }
}
