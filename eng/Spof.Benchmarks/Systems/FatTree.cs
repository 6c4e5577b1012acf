using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>
/// A fat-tree of p-port switches: p pods with p/2 top-of-rack and p/2 aggregation switches each, (p/2)² core switches, p/2 servers in a
/// rack. A server reaches the outside over its rack's switch, any aggregation switch of the pod and any core switch behind that one.
/// Two neighbouring racks share a power distribution unit.
/// </summary>
internal sealed class FatTree
{
    private readonly int _half;
    private readonly GeneratedSystemBuilder _parts;

    public FatTree(int ports, GeneratedSystemBuilder parts)
    {
        _half = ports / 2;
        _parts = parts;
        Racks = ports * _half;
        for (var core = 0; core < _half * _half; core++)
        {
            parts.AddDevice($"core-{core}", ComponentKind.Network);
        }

        for (var pod = 0; pod < ports; pod++)
        {
            AddPod(pod);
        }
    }

    public int Racks { get; }

    public int ServersInRack => _half;

    public string GetServerId(int rack, int slot) => $"server-{(rack * _half) + slot}";

    private void AddPod(int pod)
    {
        var switches = new string[_half];
        for (var a = 0; a < _half; a++)
        {
            switches[a] = $"aggregation-{(pod * _half) + a}";
            _parts.AddDevice(switches[a], ComponentKind.Network);
            _parts.AddDependency(switches[a], [.. Enumerable.Range(a * _half, _half).Select(core => $"core-{core}")]);
        }

        for (var rack = pod * _half; rack < (pod + 1) * _half; rack++)
        {
            var power = $"power-{rack / 2}";
            if (rack % 2 == 0)
            {
                _parts.AddDevice(power, ComponentKind.Node);
            }

            _parts.AddDevice($"rack-{rack}", ComponentKind.Network);
            _parts.AddDependency($"rack-{rack}", [.. switches]);
            _parts.AddDependency($"rack-{rack}", [power]);
            for (var slot = 0; slot < _half; slot++)
            {
                _parts.AddDevice(GetServerId(rack, slot), ComponentKind.Node);
                _parts.AddDependency(GetServerId(rack, slot), [$"rack-{rack}"]);
            }
        }
    }
}
