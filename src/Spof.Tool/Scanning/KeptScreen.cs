using System.Text;
using Spof.Analysis;
using Spof.Code;
using Spof.Code.Caching;
using Spof.Linking;
using Spof.Manifests;

namespace Spof.Tool.Scanning;

/// <summary>What a scan wrote to the standard streams and how it ended, kept for the next one that asks the same of the same files.</summary>
internal sealed class KeptScreen
{
    /// <summary>An answer that is longer is no screen: it costs less to write it anew than to keep it.</summary>
    private const int MaxLength = 4 * 1024 * 1024;

    private readonly AnswerCache _cache;
    private readonly CancellationToken _cancellationToken;

    /// <param name="cacheFolder">Where it is kept.</param>
    /// <param name="place">What is scanned.</param>
    /// <param name="question">The command line, and whatever else decides what is written.</param>
    /// <param name="cancellationToken">Stops looking.</param>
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

    /// <summary>Writes what an earlier scan wrote.</summary>
    /// <returns>Its exit code; null when there was none, and nothing is written.</returns>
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

    /// <summary>Writes the answer of a scan, and keeps it.</summary>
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

    /// <summary>Each part of the tool that has a say in the answer, as it was built.</summary>
    private static IEnumerable<string> Parts() =>
        new[] { typeof(KeptScreen), typeof(ManifestReader), typeof(Linker), typeof(SystemAnalyzer), typeof(TextReport) }.Select(
            t => t.Assembly.ManifestModule.ModuleVersionId.ToString()
        );
}
