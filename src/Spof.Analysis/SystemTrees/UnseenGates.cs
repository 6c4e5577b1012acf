namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Finds gates whose probability is negligible, such as the joint failure of 24 independent switches. Such gates make a tree
/// large, and removing one changes the probability of a top event by at most the probability of that gate.
/// </summary>
internal sealed class UnseenGates
{
    /// <summary>Even a million gates with this probability do not change the last reported digit of an availability.</summary>
    private const double Unseen = 1e-18;

    private readonly GateTable _gates;
    private readonly Dictionary<int, double> _most = [];

    private UnseenGates(GateTable gates) => _gates = gates;

    /// <param name="gates">The tree.</param>
    /// <param name="tops">The top nodes to examine.</param>
    /// <param name="most">Returns an upper bound for the probability of an event. Events must be independent.</param>
    public static HashSet<int> GatesNotSeen(GateTable gates, IEnumerable<int> tops, Func<SystemEvent, double> most)
    {
        var bounds = new UnseenGates(gates);
        var unseen = new HashSet<int>();
        foreach (var node in gates.Below(tops))
        {
            var bound = gates[node].Event is { } e ? most(e) : bounds.OfGate(node);
            bounds._most.Add(node, bound);
            if (bound < Unseen)
            {
                unseen.Add(node);
            }
        }

        return unseen;
    }

    /// <summary>
    /// Returns an upper bound for the probability of a gate. By Markov's inequality, the probability that at least t children
    /// fail is at most the sum of their probabilities divided by t, even if they are dependent.
    /// </summary>
    private double OfGate(int node)
    {
        var (threshold, children, _) = _gates[node];
        var sum = children.Sum(c => _most[c]);
        var bound = Math.Min(1, sum / threshold);

        // The tighter bound is never below this cheap estimate, so it is computed only if it can be negligible.
        return threshold > 1 && AtLeast(threshold, sum) < Unseen ? Math.Min(bound, Apart(node)) : bound;
    }

    /// <summary>
    /// Returns a tighter bound. Each distinct event directly below the children is independent of the others, and the
    /// probabilities of all remaining causes are added.
    /// </summary>
    private double Apart(int node)
    {
        var seen = new HashSet<int>();
        var (own, rest) = (0.0, 0.0);
        foreach (var child in _gates[node].Children)
        {
            foreach (var part in _gates[child] is { Event: null, Threshold: 1 } or ? or.Children : [child])
            {
                if (_gates[part].Event is not null && seen.Add(part))
                {
                    own += _most[part];
                }
                else
                {
                    rest += _most[part];
                }
            }
        }

        return AtLeast(_gates[node].Threshold, own) + rest;
    }

    /// <summary>Returns sum^t / t!, an upper bound for the probability that at least t independent events occur.</summary>
    private static double AtLeast(int threshold, double sum)
    {
        var bound = 1.0;
        for (var i = 1; i <= threshold && bound > 0; i++)
        {
            bound *= sum / i;
        }

        return bound;
    }
}
