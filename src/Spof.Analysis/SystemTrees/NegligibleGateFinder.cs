namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Finds gates whose probability is negligible, such as the joint failure of 24 independent switches. Such gates make a tree
/// large, and removing one changes the probability of a top event by at most the probability of that gate.
/// </summary>
internal sealed class NegligibleGateFinder
{
    /// <summary>Even a million gates with this probability do not change the last reported digit of an availability.</summary>
    private const double NegligibleProbability = 1e-18;

    private readonly GateTable _gates;
    private readonly Dictionary<int, double> _upperBounds = [];

    private NegligibleGateFinder(GateTable gates) => _gates = gates;

    /// <summary>Returns the events and gates below the top nodes whose probability is certainly negligible.</summary>
    /// <param name="gates">The tree.</param>
    /// <param name="tops">The top nodes to examine.</param>
    /// <param name="getMaxProbability">Returns an upper bound for the probability of an event. Events must be independent.</param>
    public static HashSet<int> FindNegligibleNodes(
        GateTable gates,
        IEnumerable<int> tops,
        Func<SystemEvent, double> getMaxProbability
    )
    {
        var bounds = new NegligibleGateFinder(gates);
        var negligible = new HashSet<int>();
        foreach (var node in gates.GetDescendantsAndSelf(tops))
        {
            var bound = gates[node].Event is { } e ? getMaxProbability(e) : bounds.ComputeUpperBound(node);
            bounds._upperBounds.Add(node, bound);
            if (bound < NegligibleProbability)
            {
                negligible.Add(node);
            }
        }

        return negligible;
    }

    /// <summary>
    /// Returns an upper bound for the probability of a gate. By Markov's inequality, the probability that at least t children
    /// fail is at most the sum of their probabilities divided by t, even if they are dependent.
    /// </summary>
    private double ComputeUpperBound(int node)
    {
        var (threshold, children, _) = _gates[node];
        var sum = children.Sum(c => _upperBounds[c]);
        var bound = Math.Min(1, sum / threshold);

        // The tighter bound is never below this cheap estimate, so it is computed only if it can be negligible.
        return threshold > 1 && ComputeAtLeastBound(threshold, sum) < NegligibleProbability
            ? Math.Min(bound, ComputeBoundFromIndependentEvents(node))
            : bound;
    }

    /// <summary>
    /// Returns a tighter bound. Each distinct event directly below the children is independent of the others, and the
    /// probabilities of all remaining causes are added.
    /// </summary>
    private double ComputeBoundFromIndependentEvents(int node)
    {
        var seen = new HashSet<int>();
        var (independent, rest) = (0.0, 0.0);
        foreach (var child in _gates[node].Children)
        {
            var causes = _gates[child] is { Event: null, Threshold: 1 } orGate ? orGate.Children : [child];
            foreach (var cause in causes)
            {
                if (_gates[cause].Event is not null && seen.Add(cause))
                {
                    independent += _upperBounds[cause];
                }
                else
                {
                    rest += _upperBounds[cause];
                }
            }
        }

        return ComputeAtLeastBound(_gates[node].Threshold, independent) + rest;
    }

    /// <summary>Returns sum^t / t!, an upper bound for the probability that at least t independent events occur.</summary>
    private static double ComputeAtLeastBound(int threshold, double sum)
    {
        var bound = 1.0;
        for (var i = 1; i <= threshold && bound > 0; i++)
        {
            bound *= sum / i;
        }

        return bound;
    }
}
