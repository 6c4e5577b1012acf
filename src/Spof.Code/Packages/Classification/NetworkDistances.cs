using Mono.Cecil;

namespace Spof.Code.Packages;

/// <summary>
/// Computes the distance of methods from the network: the number of branches that must go one particular way before a server is
/// contacted. It is 0 if every normal path contacts one. Reachability alone cannot tell a client from a document library that
/// downloads an image if the document links to one.
/// </summary>
internal sealed class NetworkDistances
{
    /// <summary>The distance of a method that cannot reach the network.</summary>
    public const int Unreachable = int.MaxValue;

    /// <summary>The largest distance of a method that can. It is also the distance of a deferred call.</summary>
    private const int MaxDistance = 10;

    private readonly Dictionary<MethodDefinition, int> _distances = [];

    /// <summary>Computes the distances by propagating them from the remote calls to their callers.</summary>
    /// <param name="methods">Some methods, and all that they can call.</param>
    public NetworkDistances(List<PackageMethod> methods)
    {
        var pending = new Queue<PackageMethod>(methods.Where(method => method.Calls.Any(call => call.IsRemote)));
        if (pending.Count == 0)
        {
            return;
        }

        var callers = methods
            .SelectMany(caller => caller.Calls.SelectMany(call => call.Targets).Distinct(), (caller, callee) => (caller, callee))
            .ToLookup(edge => edge.callee, edge => edge.caller);
        var queued = pending.ToHashSet();
        while (pending.TryDequeue(out var method))
        {
            queued.Remove(method);
            if (Compute(method) is var distance && distance < Get(method.Definition))
            {
                _distances[method.Definition] = distance;
                foreach (var caller in callers[method.Definition].Where(queued.Add))
                {
                    pending.Enqueue(caller);
                }
            }
        }
    }

    public int Get(MethodDefinition method) => _distances.GetValueOrDefault(method, Unreachable);

    /// <summary>Returns the distance of a call that runs one of several methods. A local alternative counts as two branches.</summary>
    public int Get(IReadOnlyList<MethodDefinition> alternatives)
    {
        var distances = alternatives.Select(Get).DefaultIfEmpty(Unreachable).ToList();
        var farthest = distances.Max();
        return Math.Min(farthest, Add(distances.Min(), farthest == Unreachable ? 2 : 1));
    }

    public int Get(PackageCall call)
    {
        var distance = call.IsRemote ? 0 : Get(call.Targets);
        return distance != Unreachable && MethodFlow.IsDeferred(call.Instruction) ? MaxDistance : distance;
    }

    private static int Add(int distance, int branches) =>
        distance == Unreachable ? distance : Math.Min(distance + branches, MaxDistance);

    private int Compute(PackageMethod method)
    {
        var nearest = method.Calls.GroupBy(Get, call => call.Instruction).MinBy(calls => calls.Key)!;
        return nearest.Key < MaxDistance && method.Flow.CanAvoid(nearest.ToHashSet()) ? nearest.Key + 1 : nearest.Key;
    }
}
