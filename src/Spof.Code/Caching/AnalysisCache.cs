using System.Text.Json;
using Spof.Model.Json;

namespace Spof.Code.Caching;

/// <summary>
/// Caches the result of each analysis step for each project, in memory and on disk. Errors are treated as misses. This type is
/// thread-safe.
/// </summary>
internal sealed class AnalysisCache(CodeReaderOptions options)
{
    /// <summary>Identifies the assemblies that affect a result.</summary>
    private static readonly string ToolBuildId = string.Join(
        ' ',
        new[] { typeof(CodeReader), typeof(SpofAnalyzers.Facts.CompilationFacts), typeof(Model.CodeModel) }.Select(type =>
            type.Assembly.ManifestModule.ModuleVersionId
        )
    );

    private volatile bool _hasNewEntries;

    /// <summary>Returns the cached result of a step, or runs the step and caches its result.</summary>
    /// <typeparam name="T">A type that <see cref="CodeModelJson"/> supports. It identifies the step.</typeparam>
    /// <param name="getInputs">Returns everything that the result depends on. It is not called if caching is off.</param>
    /// <param name="analyze">Runs the step. If it throws, nothing is stored.</param>
    public T GetOrAnalyze<T>(Func<IEnumerable<string>> getInputs, Func<T> analyze)
        where T : class
    {
        if (options is { CacheFolder: null, Compilations.IsEnabled: false })
        {
            return analyze();
        }

        var key = $"{Fingerprints.HashTexts([ToolBuildId, .. getInputs()])}.{typeof(T).Name}";
        return options.Compilations.GetOrAdd([key], () =>
            options.CacheFolder is { } folder ? ReadOrAnalyze(folder, key, analyze) : analyze()
        );
    }

    /// <summary>Applies the limits of the cache folder, if this instance has added to it.</summary>
    public void DeleteExpiredEntries()
    {
        if (_hasNewEntries)
        {
            CacheFolder.DeleteExpiredEntries(options.CacheFolder!);
        }
    }

    private T ReadOrAnalyze<T>(string folder, string key, Func<T> analyze)
        where T : class
    {
        var path = Path.Join(folder, key + ".json");
        if (Find<T>(path, key) is { } cached)
        {
            CacheFolder.MarkUsed(path);
            return cached;
        }

        var result = analyze();
        try
        {
            CacheFolder.Create(folder);
            CacheEntry.Write(path, key, CodeModelJson.ToBytes(result));
            _hasNewEntries = true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }

        return result;
    }

    private static T? Find<T>(string path, string key)
        where T : class
    {
        try
        {
            using var stream = File.Exists(path) ? CacheEntry.Open(path, key) : null;
            return stream is null ? null : CodeModelJson.Read<T>(stream);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }
}
