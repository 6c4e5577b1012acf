using System.Globalization;

namespace Spof.Manifests.Compose;

/// <summary>Reads a service's CPU and memory reservations and limits from <c>deploy.resources</c> or the legacy keys.</summary>
internal static class ComposeResourceReader
{
    /// <summary>Returns the reservations and limits, or null if the service declares none.</summary>
    public static InstanceResources? ReadResources(YamlNode service, ComposeContext context)
    {
        var evidence = ImmutableArray.CreateBuilder<Evidence>();
        var resources = service.Find("deploy", "resources");
        var amounts = new InstanceResources
        {
            CpuRequest = ReadAmount(resources?.Find("reservations", "cpus"), "reservations.cpus", ParsePositiveNumber),
            CpuLimit = ReadAmount(resources?.Find("limits", "cpus") ?? service["cpus"], "limits.cpus", ParsePositiveNumber),
            MemoryRequest = ReadAmount(
                resources?.Find("reservations", "memory") ?? service["mem_reservation"],
                "reservations.memory",
                ParseByteSize
            ),
            MemoryLimit = ReadAmount(resources?.Find("limits", "memory") ?? service["mem_limit"], "limits.memory", ParseByteSize),
        };
        return evidence.Count == 0 ? null : amounts with { Evidence = evidence.ToImmutable() };

        decimal? ReadAmount(YamlNode? node, string name, Func<string, decimal?> parse)
        {
            if (node is null || parse(context.Expand(node).Text) is not { } amount)
            {
                return null;
            }

            evidence.Add(ComposeContext.CreateEvidence(node.At, $"{name}: {context.Expand(node).Text}"));
            return amount;
        }
    }

    private static decimal? ParsePositiveNumber(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
        && number is > 0 and < 1_000_000_000_000_000
            ? number
            : null;

    /// <summary>Parses a size such as "512", "50m" or "1gb" into bytes. Units are powers of 1024.</summary>
    private static decimal? ParseByteSize(string text)
    {
        var number = text.TrimEnd('b', 'B');
        var power = number.Length == 0 ? 0 : "kmg".IndexOf(char.ToLowerInvariant(number[^1]), StringComparison.Ordinal) + 1;
        var factor = power switch
        {
            0 => 1m,
            1 => 1024m,
            2 => 1024m * 1024,
            _ => 1024m * 1024 * 1024,
        };
        var digits = power == 0 ? number : number[..^1];
        return ParsePositiveNumber(digits) * factor;
    }
}
