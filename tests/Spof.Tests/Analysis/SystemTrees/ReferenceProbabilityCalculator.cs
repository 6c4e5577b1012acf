using System.Numerics;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.SystemTrees;

/// <summary>
/// Computes the probability that an entry point is down by enumerating all states of all domains and instances, in exact
/// multiples of a power of 1/16. A failed domain takes down the instances of the worse layout, and the other instances fail
/// independently.
/// </summary>
internal sealed class ReferenceProbabilityCalculator(ReferenceFailureModel definition, Func<string, int> sixteenths)
{
    private const int Unit = 16;

    public double ComputeProbability(EntryPoint entryPoint, OperationMode mode, bool favourable)
    {
        var domains = definition.Target.Domains;
        var sum = BigInteger.Zero;
        for (var state = 0; state < 1 << domains.Length; state++)
        {
            FailureEvent[] gone =
            [
                .. domains.Where((_, d) => (state >> d & 1) != 0).Select(d => new FailureEvent(FailureClass.Host, d.Id)),
            ];
            var weight = domains
                .Select((d, i) => (BigInteger)((state >> i & 1) != 0 ? sixteenths(d.Id) : Unit - sixteenths(d.Id)))
                .Aggregate(BigInteger.Multiply);
            sum += weight * Components(0, [], gone);
        }

        return (double)sum / Math.Pow(Unit, domains.Length + definition.Target.Components.Sum(GetInstanceCount));

        BigInteger Components(int next, HashSet<(string, bool)> down, FailureEvent[] gone)
        {
            if (next == definition.Target.Components.Length)
            {
                return definition.IsDown(entryPoint, mode, [.. down], favourable) ? 1 : 0;
            }

            var component = definition.Target.Components[next];
            var total = BigInteger.Zero;
            foreach (var state in EnumerateStates(component, gone, favourable).GroupBy(s => (s.AnyCopy, s.Primary)))
            {
                HashSet<(string, bool)> then = [.. down];
                if (state.Key.AnyCopy)
                {
                    then.Add((component.Id, false));
                }

                if (state.Key.Primary)
                {
                    then.Add((component.Id, true));
                }

                total += state.Aggregate(BigInteger.Zero, (all, s) => all + s.Weight) * Components(next + 1, then, gone);
            }

            return total;
        }
    }

    private int GetInstanceCount(Component component) =>
        !component.CanFail ? 0
        : component.Kind == ComponentKind.ThirdParty ? 1
        : (int)ReferenceFailureModel.GetInstanceCounts(component, true).N;

    private IEnumerable<(bool AnyCopy, bool Primary, BigInteger Weight)> EnumerateStates(
        Component component,
        FailureEvent[] gone,
        bool favourable
    )
    {
        var n = GetInstanceCount(component);
        var q = sixteenths(component.Id);
        var (_, k) =
            component.Kind == ComponentKind.ThirdParty ? (1, 1) : ReferenceFailureModel.GetInstanceCounts(component, favourable);
        var hasPrimary = ReferenceFailureModel.HasPrimary(component);
        var primaryDecides = hasPrimary && (component.Failover.Kind != FailoverKind.Unknown || !favourable);
        var taken = (int)Math.Min(n, definition.CountFailedInDomains(component, gone, favourable));
        var primaryGone = gone.Length > 0 && n > 0 && definition.HasPrimaryFailed(component, gone, favourable);

        // Instance 0 is the primary. Domains take down the highest-numbered instances first, so the primary fails last.
        for (var state = 0; state < 1 << n; state++)
        {
            var lost = state | (((1 << taken) - 1) << (n - taken));
            var anyCopy = n > 0 && k > 0 && n - BitOperations.PopCount((uint)lost) < k;
            var primary = primaryDecides ? (state & 1) != 0 || primaryGone : anyCopy;
            var down = BitOperations.PopCount((uint)state);
            yield return (anyCopy, primary, BigInteger.Pow(q, down) * BigInteger.Pow(Unit - q, n - down));
        }
    }
}
