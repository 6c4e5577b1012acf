using System.Text;
using Spof.Analysis;
using Spof.Code;
using Spof.Code.Caching;
using Spof.Linking;
using Spof.Manifests;

namespace Spof.Tool.Scanning;

/// <summary>Caches the console output and exit code of a scan for later scans with the same command line and files.</summary>
internal sealed class KeptScreen
{
    /// <summary>The maximum number of characters to cache. Longer output is cheaper to regenerate than to store.</summary>
    private const int MaxLength = 4 * 1024 * 1024;

    private readonly AnswerCache _cache;
    private readonly CancellationToken _cancellationToken;

    /// <param name="cacheFolder">The folder of the cache.</param>
    /// <param name="place">The scanned paths.</param>
    /// <param name="question">The command line and all other values that affect the output.</param>
    /// <param name="cancellationToken">Cancels cache lookups and writes.</param>
    public KeptScreen(
        string cacheFolder,
        (string Folder, string? ProjectFile, string Root) place,
        IEnumerable<string> question,
        CancellationToken cancellationToken
    )
    {
        var options = new CodeReaderOptions
        {
            RootPath = place.Root,
            FolderPath = place.Folder,
            TargetPath = place.ProjectFile,
            CacheFolder = cacheFolder,
        };
        _cache = new AnswerCache(options, string.Join('\0', question.Concat(Parts()).Prepend(place.Root)));
        _cancellationToken = cancellationToken;
    }

    /// <summary>Writes the cached output of an earlier scan.</summary>
    /// <returns>The cached exit code, or null on a cache miss, in which case nothing is written.</returns>
    public int? Show(TextWriter stdout, TextWriter stderr)
    {
        if (_cache.Find(_cancellationToken) is not { } kept)
        {
            return null;
        }

        using var answer = new BinaryReader(new MemoryStream(kept), Encoding.UTF8);
        var exitCode = answer.ReadInt32();
        stdout.Write(answer.ReadString());
        stderr.Write(answer.ReadString());
        return exitCode;
    }

    /// <summary>Writes the output of a scan and caches it.</summary>
    public void Write(int exitCode, TextWriter stdout, TextWriter stderr, Action<TextWriter, TextWriter> write)
    {
        using var toOutput = new StringWriter { NewLine = stdout.NewLine };
        using var toError = new StringWriter { NewLine = stderr.NewLine };
        write(toOutput, toError);
        var (output, error) = (toOutput.ToString(), toError.ToString());
        stdout.Write(output);
        stderr.Write(error);
        if (output.Length + error.Length <= MaxLength)
        {
            Keep(exitCode, output, error);
        }
    }

    private void Keep(int exitCode, string output, string error)
    {
        using var answer = new MemoryStream();
        using (var writer = new BinaryWriter(answer, Encoding.UTF8, leaveOpen: true))
        {
            writer.Write(exitCode);
            writer.Write(output);
            writer.Write(error);
        }

        _cache.Store(answer.GetBuffer().AsSpan(0, (int)answer.Length), _cancellationToken);
    }

    /// <summary>Returns the module version IDs of the assemblies that affect the output.</summary>
    private static IEnumerable<string> Parts() =>
        new[] { typeof(KeptScreen), typeof(ManifestReader), typeof(Linker), typeof(SystemAnalyzer), typeof(TextReport) }.Select(
            t => t.Assembly.ManifestModule.ModuleVersionId.ToString()
        );
}
