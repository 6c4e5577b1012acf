using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Entries;
using Spof.Model.Json;

namespace Spof.Code.Caching;

/// <summary>
/// Caches the latest entry point analysis of each program, so that a change reanalyzes only the programs that include it. Errors
/// are treated as cache misses.
/// </summary>
internal static class EntryPointAnalysisCache
{
    /// <summary>The name of the cache subfolder that holds these entries.</summary>
    public const string SubfolderName = "programs";

    /// <summary>Returns the cached analysis of a program, or runs the analysis and caches its result.</summary>
    /// <param name="cacheFolder">The cache folder; null to disable caching.</param>
    /// <param name="project">The full path of the project file.</param>
    /// <param name="source">The input of the analysis, from which the cache key is computed.</param>
    /// <param name="analyze">Runs the analysis on a cache miss.</param>
    public static ProgramAnalysisResult GetOrAnalyze(
        string? cacheFolder,
        string project,
        ProgramSource source,
        Func<ProgramAnalysisResult> analyze
    )
    {
        if (cacheFolder is null)
        {
            return analyze();
        }

        var path = Path.Join(cacheFolder, SubfolderName, ComputeHash([project], []) + ".json");
        var key = ComputeHash(GetKeyParts(source), source.Trees);
        if (Find(path, key) is { } cachedResult)
        {
            return cachedResult;
        }

        var result = analyze();
        if (result.Gaps.Any(gap => gap.IsOverLimit))
        {
            return result;
        }

        try
        {
            CacheFolder.Create(cacheFolder);
            CacheFolder.Create(Path.Join(cacheFolder, SubfolderName));
            CacheEntry.Write(path, key, CodeModelJson.ToBytes(result));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }

        return result;
    }

    private static ProgramAnalysisResult? Find(string path, string key)
    {
        try
        {
            using var stream = File.Exists(path) ? CacheEntry.Open(path, key) : null;
            return stream is null ? null : CodeModelJson.Read<ProgramAnalysisResult>(stream);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the strings that form the cache key. A record's ToString omits list items, so they are added.</summary>
    private static IEnumerable<string> GetKeyParts(ProgramSource source)
    {
        var compilations = source.Compilations.Select(compilation =>
            $"{compilation.AssemblyName} {compilation.Options.OutputKind} {compilation.SyntaxTrees.Count()}"
        );
        var references = source.Compilations.SelectMany(compilation =>
            compilation.References.OfType<PortableExecutableReference>()
        );
        var referencePaths = references.Select(reference => reference.FilePath ?? "").Distinct();
        var customLibraries = source.Models.Custom.Select(library => library.Definition);
        var dependencies = source.Dependencies.SelectMany(d =>
            new[]
            {
                d.ToString(),
                string.Join(' ', d.TypeNames),
                string.Join(' ', d.Addresses),
                string.Join(' ', d.Calls),
                string.Join(' ', d.ExceptionTypeNames),
            }
        );
        return
        [
            InputFingerprint.GetToolBuildId(),
            source.Name,
            .. compilations,
            .. referencePaths,
            .. customLibraries,
            .. source.Trees.Select(DescribeTree),
            .. dependencies,
        ];

        // The parse options are included only where they differ from those of the previous file.
        string DescribeTree(SyntaxTree tree, int index) =>
            index > 0 && tree.Options == source.Trees[index - 1].Options
                ? tree.FilePath
                : $"{tree.FilePath}\0{((CSharpParseOptions)tree.Options).LanguageVersion} {string.Join(' ', tree.Options.PreprocessorSymbolNames)}";
    }

    private static string ComputeHash(IEnumerable<string> texts, SyntaxTree[] files)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var text in texts)
        {
            hash.AppendData(BitConverter.GetBytes(text.Length));
            hash.AppendData(MemoryMarshal.AsBytes(text.AsSpan()));
        }

        foreach (var file in files)
        {
            hash.AppendData(file.GetText().GetContentHash().AsSpan());
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
