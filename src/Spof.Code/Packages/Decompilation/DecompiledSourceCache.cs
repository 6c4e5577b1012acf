using System.Security.Cryptography;
using System.Text;
using Spof.Code.Caching;

namespace Spof.Code.Packages;

/// <summary>
/// Caches decompiled source by the content of its assembly. The source can contain secrets, so it is encrypted with a key that
/// only someone who has the assembly can compute.
/// </summary>
internal static class DecompiledSourceCache
{
    private const int VectorLength = 16;

    /// <summary>Returns the cached source files of an assembly, or decompiles and stores them.</summary>
    /// <param name="cache">The cache.</param>
    /// <param name="path">The full path of the assembly.</param>
    /// <param name="inputs">Everything else that the source depends on.</param>
    /// <param name="decompile">Creates the source files.</param>
    public static string[] GetOrDecompile(
        this AnalysisCache cache,
        string path,
        IEnumerable<string> inputs,
        Func<string[]> decompile
    )
    {
        using var assembly = RegularFile.OpenRead(path);
        using var cipher = Aes.Create();
        cipher.Key = SHA256.HashData(assembly);
        var files = cache.GetOrAnalyze(
            () => [Convert.ToHexString(cipher.Key), .. inputs],
            () => new EncryptedSources([.. decompile().Select(Encrypt)])
        );
        return Array.ConvertAll(files.Files, Decrypt);

        byte[] Encrypt(string source)
        {
            var vector = RandomNumberGenerator.GetBytes(VectorLength);
            return [.. vector, .. cipher.EncryptCbc(Encoding.UTF8.GetBytes(source), vector)];
        }

        string Decrypt(byte[] file) =>
            Encoding.UTF8.GetString(cipher.DecryptCbc(file.AsSpan(VectorLength), file.AsSpan(0, VectorLength)));
    }
}
