using System.Security.Cryptography;
using System.Text;

namespace Spof.Proving.Observations;

/// <summary>Identifies the code that a run has tested. Users store the value, so its computation must not change.</summary>
internal static class SourceFingerprint
{
    /// <summary>Returns 16 hexadecimal digits for the texts of files in a fixed order. Line endings do not count.</summary>
    public static string Compute(IEnumerable<string?> texts)
    {
        var bytes = Encoding.UTF8.GetBytes(string.Join('\0', texts).ReplaceLineEndings("\n"));
        return Convert.ToHexStringLower(SHA256.HashData(bytes))[..16];
    }
}
