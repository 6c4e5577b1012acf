using System.Net;
using System.Numerics;

namespace Spof.Manifests.Clouds;

/// <summary>Arithmetic on prefixes of IP addresses.</summary>
internal static class Networks
{
    /// <summary>A negative number counts from the end.</summary>
    public static string Host(string prefix, int number) =>
        Address(prefix, Parse(prefix).Free, number < 0 ? (BigInteger.One << Parse(prefix).Free) + number : number);

    public static string Subnet(string prefix, int bits, BigInteger number) =>
        $"{Address(prefix, bits, number)}/{IPNetwork.Parse(prefix).PrefixLength + bits}";

    /// <summary>One after the other, each at the next multiple of its size.</summary>
    public static IEnumerable<string> Subnets(string prefix, IEnumerable<int> lengths)
    {
        var used = BigInteger.Zero;
        foreach (var bits in lengths)
        {
            var size = BigInteger.One << checked((byte)(Parse(prefix).Free - bits));
            var number = (used + size - 1) / size;
            used = (number + 1) * size;
            yield return Subnet(prefix, bits, number);
        }
    }

    private static (byte[] Start, int Free) Parse(string prefix)
    {
        var network = IPNetwork.Parse(prefix);
        var start = network.BaseAddress.GetAddressBytes();
        return (start, (start.Length * 8) - network.PrefixLength);
    }

    private static string Address(string prefix, int bits, BigInteger number)
    {
        var (start, free) = Parse(prefix);
        var offset =
            number >= 0 && number.GetBitLength() <= bits ? number << checked((byte)(free - bits)) : throw new OverflowException();
        return new IPAddress([
            .. start.Select((part, i) => (byte)(part | (byte)((offset >> (8 * (start.Length - 1 - i))) & byte.MaxValue))),
        ]).ToString();
    }
}
