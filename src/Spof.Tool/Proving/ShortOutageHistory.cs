using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace Spof.Tool.Proving;

/// <summary>Keeps in the user's cache which routes failed during a short outage, so that the next run can show the effect of a fix.</summary>
internal static class ShortOutageHistory
{
    /// <summary>Stores the outcomes of a run.</summary>
    /// <param name="cache">The cache folder; null if the cache is off.</param>
    /// <param name="folder">The scanned folder.</param>
    /// <param name="result">The run.</param>
    /// <returns>By dependency, the number of the tested routes that failed the last time; empty without a usable cache.</returns>
    public static ImmutableDictionary<string, int> Update(string? cache, string folder, ProofResult result)
    {
        var tested = result
            .Claims.Where(claim => claim is { Phase: ProofPhase.ShortOutage, Verdict: not ClaimVerdict.NotTested })
            .ToList();
        if (tested.Count == 0 || cache is null)
        {
            return [];
        }

        try
        {
            var path = Path.Join(Directory.CreateDirectory(cache).FullName, $"prove-{Hash(folder)}");
            var earlier = File.Exists(path) ? File.ReadAllLines(path) : [];
            var failed = tested.Where(claim => !claim.Outcome!.IsSuccess);
            File.WriteAllLines(path, earlier.Except(tested.Select(GetKey)).Union(failed.Select(GetKey)));
            return tested.IntersectBy(earlier, GetKey).CountBy(claim => claim.Dependency).ToImmutableDictionary();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static string GetKey(Claim claim) => Hash($"{claim.Dependency}\n{claim.Program}\n{claim.Subject}");

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];
}
