using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// What a list of hosts is worth. Some clients ask the next host only where the first refuses: while it is off or silent, every attempt fails. Which of
/// these a loss is, nothing here shows, so that such a host may be needed although others stand beside it.
/// </summary>
internal static class HostLists
{
    private static readonly Weakness InTurn = new(
        WeaknessKind.NoFailover,
        "Service discovery uses round-robin, and a call to a failed endpoint is not retried.",
        new("Add a retry handler before 'AddServiceDiscovery'.", "Disable retries for methods that are not idempotent.")
    );

    /// <summary>Run with Microsoft.Extensions.ServiceDiscovery 11.0.1: with one of two endpoints dead every second call fails, and under a retry budget every second one of a busy client.</summary>
    public static LinkedDependency InTurnWithoutRetry(LinkedDependency linked) =>
        linked
            is {
                Code:
                {
                    Address.Origin: AddressOrigin.ServiceDiscovery,
                    Technology: Technology.Http,
                    Resilience: { HasRetry: false, HasHedging: not true }
                },
                Edge: { Targets.Length: > 1 } edge
            }
            ? linked with
            {
                Edge = edge with { Needed = edge.Targets.Length, Weakness = InTurn },
            }
            : linked;

    public static IEnumerable<Dependency> HostsNotPassedOver(LinkedDependency linked)
    {
        if (
            linked is
            {
                Code: { Address.Origin: AddressOrigin.ServiceDiscovery, Resilience.RetryRatio: < 0.5 },
                Edge: { Strength: Strength.Hard, Targets.Length: > 1 } budgeted
            }
        )
        {
            var busy = new Unknown(
                Unknown.Strength,
                "only a retry selects another endpoint, and a busy client quickly exhausts its retry budget",
                budgeted.Evidence.FirstOrDefault()?.At
            );
            return budgeted.Targets.Select(t =>
                budgeted with
                {
                    Targets = [t],
                    Needed = 1,
                    Strength = Strength.Unknown,
                    Unknowns = [busy],
                }
            );
        }

        if (
            linked.Edge is not { Strength: Strength.Hard, Targets: { Length: > 1 } targets } edge
            || Server.Named(linked.Code.Technology)?.Driver is not { HostList: HostListWorth.OnlyAfterRefusal } driver
        )
        {
            return [];
        }

        // In any other order than that of the list, each host is the first one now and then.
        var first = linked.Setting?.Options.Contains("loadBalance=failover") == true ? targets[..1] : targets;
        var doubt = new Unknown(
            Unknown.Strength,
            $"the client tries the next host only if this one refuses the connection; if the host is off or does not respond, connecting fails after {driver.Connect?.Seconds} s (measured with {driver.Seen})",
            edge.Evidence.FirstOrDefault()?.At
        );
        return first.Select(t => edge with { Targets = [t], Strength = Strength.Unknown, Unknowns = [doubt] });
    }
}
