using System.Text;
using Spof.Analysis;
using Spof.Code;
using Spof.Code.Caching;
using Spof.Linking;
using Spof.Manifests;

namespace Spof.Tool.Scanning;

/// <summary>Caches the console output and exit code of a scan for later scans with the same command line and files.</summary>
internal sealed class ConsoleOutputCache
{
    /// <summary>The maximum number of characters to cache. Longer output is cheaper to regenerate than to store.</summary>
    private const int MaxCachedLength = 4 * 1024 * 1024;

    private readonly ScanResultCache _cache;
    private readonly CancellationToken _cancellationToken;

    /// <summary>Opens the cache entry for one combination of paths, command line and tool build.</summary>
    /// <param name="cacheFolder">The folder of the cache.</param>
    /// <param name="paths">The scanned paths.</param>
    /// <param name="keyParts">The command line and all other values that affect the output.</param>
    /// <param name="cancellationToken">Cancels cache lookups and writes.</param>
    public ConsoleOutputCache(
        string cacheFolder,
        (string Folder, string? ProjectFile, string Root) paths,
        IEnumerable<string> keyParts,
        CancellationToken cancellationToken
    )
    {
        var options = new CodeReaderOptions
        {
            RootPath = paths.Root,
            FolderPath = paths.Folder,
            TargetPath = paths.ProjectFile,
            CacheFolder = cacheFolder,
        };
        _cache = new ScanResultCache(options, string.Join('\0', keyParts.Concat(GetAssemblyVersionIds()).Prepend(paths.Root)));
        _cancellationToken = cancellationToken;
    }

    /// <summary>Writes the cached output of an earlier scan.</summary>
    /// <returns>The cached exit code, or null on a cache miss, in which case nothing is written.</returns>
    public int? TryReplay(TextWriter stdout, TextWriter stderr)
    {
        if (_cache.Find(_cancellationToken) is not { } cachedBytes)
        {
            return null;
        }

        using var reader = new BinaryReader(new MemoryStream(cachedBytes), Encoding.UTF8);
        var exitCode = reader.ReadInt32();
        stdout.Write(reader.ReadString());
        stderr.Write(reader.ReadString());
        return exitCode;
    }

    /// <summary>Writes the output of a scan and caches it.</summary>
    public void WriteAndStore(int exitCode, TextWriter stdout, TextWriter stderr, Action<TextWriter, TextWriter> write)
    {
        using var toOutput = new StringWriter { NewLine = stdout.NewLine };
        using var toError = new StringWriter { NewLine = stderr.NewLine };
        write(toOutput, toError);
        var (output, error) = (toOutput.ToString(), toError.ToString());
        stdout.Write(output);
        stderr.Write(error);
        if (output.Length + error.Length <= MaxCachedLength)
        {
            Store(exitCode, output, error);
        }
    }

    private void Store(int exitCode, string output, string error)
    {
        using var buffer = new MemoryStream();
        using (var writer = new BinaryWriter(buffer, Encoding.UTF8, leaveOpen: true))
        {
            writer.Write(exitCode);
            writer.Write(output);
            writer.Write(error);
        }

        _cache.Store(buffer.GetBuffer().AsSpan(0, (int)buffer.Length), _cancellationToken);
    }

    /// <summary>Returns the module version IDs of the assemblies that affect the output.</summary>
    private static IEnumerable<string> GetAssemblyVersionIds() =>
        new[]
        {
            typeof(ConsoleOutputCache),
            typeof(ManifestReader),
            typeof(Linker),
            typeof(SystemAnalyzer),
            typeof(TextReport),
        }.Select(t => t.Assembly.ManifestModule.ModuleVersionId.ToString());
}
