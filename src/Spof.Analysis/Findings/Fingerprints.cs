using System.Security.Cryptography;
using System.Text;

namespace Spof.Analysis.Findings;

/// <summary>
/// Computes the stable identity of a finding. It excludes paths, lines and counts, so moving a file or scaling does not change
/// it.
/// </summary>
internal static class Fingerprints
{
    public static string Compute(string ruleId, string nodeId, string discriminator) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{ruleId}|{nodeId}|{discriminator}")).AsSpan(0, 8));
}
