using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Spof.Fuzzer;

/// <summary>An input that caused an internal error.</summary>
/// <param name="Index">Its number in the run.</param>
/// <param name="Fault">One line that is the same for failures with the same cause.</param>
/// <param name="Exception">What was thrown.</param>
/// <param name="Files">The input.</param>
internal sealed record Failure(int Index, string Fault, Exception Exception, Dictionary<string, byte[]> Files);

/// <summary>Feeds one reader with the inputs of one seed number, in a temporary folder that <see cref="Dispose"/> deletes.</summary>
internal sealed class FuzzRun(FuzzedReader reader, int seed) : IDisposable
{
    private readonly DirectoryInfo _work = Directory.CreateTempSubdirectory("spof-fuzz-");
    private InputGenerator? _generator;

    /// <summary>The folder with the current input. Its name is fixed, because it becomes the name of the system.</summary>
    public string Folder => Path.Join(_work.FullName, "shop");

    /// <summary>The number of inputs so far that were accepted and yielded components.</summary>
    public int Productive { get; private set; }

    /// <summary>Loads the seed trees. Call it before <see cref="RunInputAsync"/>.</summary>
    /// <param name="corpus">More trees. Those with a file of this reader are used.</param>
    public async Task LoadSeedsAsync(IEnumerable<FileTree> corpus)
    {
        var trees = new List<FileTree>();
        var extra = corpus.Where(tree => reader is { Prepare: null, Files: not "" } && tree.Keys.Any(reader.Pattern.IsMatch));
        foreach (var tree in Seeds.ReadEmbedded(reader.SeedFile).Concat(extra))
        {
            if (reader.Prepare is null)
            {
                trees.Add(tree);
            }
            else
            {
                WriteFiles(Folder, Archives.EncodeFiles(tree));
                trees.Add(await reader.Prepare(tree, Folder));
            }
        }

        _generator = new(reader, trees);
    }

    /// <summary>Generates and runs the input with this number. Returns null if it caused no internal error.</summary>
    public async Task<Failure?> RunInputAsync(int index, CancellationToken cancellation)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{reader.Name} {seed} {index}"));
        var random = new Random(BinaryPrimitives.ReadInt32LittleEndian(hash));
        var files = _generator!.Generate(random);
        WriteFiles(Folder, files);
        try
        {
            Productive += await reader.Run(Folder, random, cancellation) ? 1 : 0;
            return null;
        }
        catch (Exception exception) when (Pipeline.IsRejection(exception))
        {
            return null;
        }
        catch (Exception exception)
        {
            var fault = exception is InternalErrorGapException ? exception.Message : InternalErrors.Describe(exception);
            return new(index, fault, exception, files);
        }
    }

    /// <summary>Replaces the content of a folder.</summary>
    public static void WriteFiles(string folder, Dictionary<string, byte[]> files)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        Directory.CreateDirectory(folder);
        foreach (var (path, content) in files)
        {
            var file = Path.Join(folder, path);
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllBytes(file, content);
        }
    }

    public void Dispose() => _work.Delete(recursive: true);
}
