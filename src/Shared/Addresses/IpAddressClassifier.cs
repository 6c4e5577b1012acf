using System.Net;
using System.Net.Sockets;

namespace Spof.Shared;

/// <summary>Classifies IP addresses by their reserved ranges.</summary>
internal static class IpAddressClassifier
{
    public static HostClass Classify(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6)
        {
            address = address.MapToIPv4();
        }

        if (IPAddress.IsLoopback(address))
        {
            return HostClass.Loopback;
        }

        if (address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any))
        {
            return HostClass.BindAny;
        }

        var bytes = address.GetAddressBytes();
        return address.AddressFamily == AddressFamily.InterNetwork ? ClassifyIPv4(bytes) : ClassifyIPv6(address, bytes);
    }

    private static HostClass ClassifyIPv4(byte[] bytes) =>
        (bytes[0], bytes[1], bytes[2]) switch
        {
            (169, 254, _) => HostClass.LinkLocal,
            (192, 0, 2) or (198, 51, 100) or (203, 0, 113) => HostClass.Documentation,
            (>= 224 and <= 239, _, _) => HostClass.Multicast,
            (10, _, _) or (192, 168, _) => HostClass.PrivateIp,
            (172, >= 16 and <= 31, _) => HostClass.PrivateIp,
            (100, >= 64 and <= 127, _) => HostClass.PrivateIp,
            _ => HostClass.PublicIp,
        };

    private static HostClass ClassifyIPv6(IPAddress address, byte[] bytes)
    {
        if (address.IsIPv6LinkLocal)
        {
            return HostClass.LinkLocal;
        }

        var isDocumentationRange = bytes[0] == 0x20 && bytes[1] == 0x01 && bytes[2] == 0x0d && bytes[3] == 0xb8; // 2001:db8::/32
        if (isDocumentationRange)
        {
            return HostClass.Documentation;
        }

        if (address.IsIPv6Multicast)
        {
            return HostClass.Multicast;
        }

        var isUniqueLocalRange = (bytes[0] & 0xfe) == 0xfc; // fc00::/7
        return isUniqueLocalRange ? HostClass.PrivateIp : HostClass.PublicIp;
    }
}
