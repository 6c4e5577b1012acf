using System.Net;
using System.Numerics;

namespace Spof.Manifests.Clouds;

/// <summary>Calculates host addresses and subnets from CIDR prefixes.</summary>
internal static class Networks
{
    /// <summary>Returns the address with the specified host number. A negative number counts from the end.</summary>
    public static string Host(string prefix, int number)
    {
        var hostBits = Parse(prefix).HostBits;
        return Address(prefix, hostBits, number < 0 ? (BigInteger.One << hostBits) + number : number);
    }

    public static string Subnet(string prefix, int bits, BigInteger number) =>
        $"{Address(prefix, bits, number)}/{IPNetwork.Parse(prefix).PrefixLength + bits}";

    /// <summary>Allocates consecutive subnets, each aligned to a multiple of its own size.</summary>
    public static IEnumerable<string> Subnets(string prefix, IEnumerable<int> lengths)
    {
        var used = BigInteger.Zero;
        foreach (var bits in lengths)
        {
            var size = BigInteger.One << checked((byte)(Parse(prefix).HostBits - bits));
            var number = (used + size - 1) / size;
            used = (number + 1) * size;
            yield return Subnet(prefix, bits, number);
        }
    }

    private static (byte[] BaseAddress, int HostBits) Parse(string prefix)
    {
        var network = IPNetwork.Parse(prefix);
        var start = network.BaseAddress.GetAddressBytes();
        return (start, (start.Length * 8) - network.PrefixLength);
    }

    private static string Address(string prefix, int bits, BigInteger number)
    {
        var (start, hostBits) = Parse(prefix);
        if (number < 0 || number.GetBitLength() > bits)
        {
            throw new OverflowException();
        }

        var offset = number << checked((byte)(hostBits - bits));
        return new IPAddress([
            .. start.Select((part, i) => (byte)(part | (byte)((offset >> (8 * (start.Length - 1 - i))) & byte.MaxValue))),
        ]).ToString();
    }
}
