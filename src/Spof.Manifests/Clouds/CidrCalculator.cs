using System.Net;
using System.Numerics;

namespace Spof.Manifests.Clouds;

/// <summary>Calculates host addresses and subnets from CIDR prefixes.</summary>
internal static class CidrCalculator
{
    /// <summary>Returns the address with the specified host number. A negative number counts from the end.</summary>
    public static string GetHostAddress(string prefix, int number)
    {
        var hostBits = ParsePrefix(prefix).HostBits;
        return GetAddress(prefix, hostBits, number < 0 ? (BigInteger.One << hostBits) + number : number);
    }

    public static string GetSubnet(string prefix, int additionalBits, BigInteger number) =>
        $"{GetAddress(prefix, additionalBits, number)}/{IPNetwork.Parse(prefix).PrefixLength + additionalBits}";

    /// <summary>Allocates consecutive subnets, each aligned to a multiple of its own size.</summary>
    public static IEnumerable<string> GetConsecutiveSubnets(string prefix, IEnumerable<int> additionalBits)
    {
        var used = BigInteger.Zero;
        foreach (var bits in additionalBits)
        {
            var size = BigInteger.One << checked((byte)(ParsePrefix(prefix).HostBits - bits));
            var number = (used + size - 1) / size;
            used = (number + 1) * size;
            yield return GetSubnet(prefix, bits, number);
        }
    }

    private static (byte[] BaseAddress, int HostBits) ParsePrefix(string prefix)
    {
        var network = IPNetwork.Parse(prefix);
        var start = network.BaseAddress.GetAddressBytes();
        return (start, (start.Length * 8) - network.PrefixLength);
    }

    private static string GetAddress(string prefix, int bits, BigInteger number)
    {
        var (baseAddress, hostBits) = ParsePrefix(prefix);
        if (number < 0 || number.GetBitLength() > bits)
        {
            throw new OverflowException();
        }

        var offset = number << checked((byte)(hostBits - bits));
        return new IPAddress([.. baseAddress.Select(AddOffsetBits)]).ToString();

        // The address is big-endian, so its first byte takes the highest bits of the offset.
        byte AddOffsetBits(byte addressByte, int index)
        {
            var shift = 8 * (baseAddress.Length - 1 - index);
            var offsetByte = (byte)((offset >> shift) & byte.MaxValue);
            return (byte)(addressByte | offsetByte);
        }
    }
}
