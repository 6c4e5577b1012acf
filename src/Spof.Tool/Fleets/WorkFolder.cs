using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Files;
using Spof.Model.Json;
using Spof.Tool.Output;

namespace Spof.Tool.Fleets;

/// <summary>How the last scan of a repository ended.</summary>
/// <param name="Key">What it was made of; null where it failed.</param>
/// <param name="Seconds">How long it took, by the clock.</param>
/// <param name="Error">Why it failed; null where it did not.</param>
internal sealed record ScanStatus(string? Key, double Seconds, string? Error);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ScanStatus))]
internal sealed partial class FleetJson : JsonSerializerContext;

/// <summary>
/// The folder that the workers of a fleet share: the names of all repositories, and for each a folder with its fragment, its log and its status. Each file is whole or
/// absent, and the status is written last, so that a worker may die at any time.
/// </summary>
internal sealed class WorkFolder(string path)
{
    private string NamesFile => Path.Join(path, "repositories.txt");

    public string FragmentOf(string name) => Path.Join(path, name, "fragment" + FragmentFile.Extension);

    /// <summary>Null for a folder that is none of a fleet.</summary>
    /// <exception cref="UserError">The list is not what <see cref="WriteNames"/> wrote.</exception>
    public string[]? Names() =>
        !File.Exists(NamesFile) ? null
        : File.ReadAllLines(NamedPath.Check(NamesFile)) is var names && Array.TrueForAll(names, FragmentHead.IsRepositoryName)
            ? names
        : throw new UserError($"'{NamesFile}' is corrupt. Run 'spof fleet scan' to recreate it.");

    /// <summary>Every worker writes the same.</summary>
    public void WriteNames(IEnumerable<string> names)
    {
        var text = string.Concat(names.Order(StringComparer.Ordinal).Select(name => name + "\n"));
        if (!File.Exists(NamesFile) || File.ReadAllText(NamesFile) != text)
        {
            Write(NamesFile, Encoding.UTF8.GetBytes(text));
        }
    }

    /// <summary>Null where no scan has ended, or what it left is lost.</summary>
    public ScanStatus? StatusOf(string name)
    {
        try
        {
            using var fragment = File.OpenRead(FragmentOf(name));
            return FragmentFile.Read(fragment) is [_]
                ? JsonSerializer.Deserialize(File.ReadAllBytes(StatusFile(name)), FleetJson.Default.ScanStatus)
                : null;
        }
        catch (Exception problem)
            when (problem is IOException or UnauthorizedAccessException or JsonException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Before a new scan: if that never ends, a merge must not take the old answer for it.</summary>
    public void Clear(string name)
    {
        if (Directory.Exists(NamedPath.Check(Path.Join(path, name))))
        {
            Array.ForEach(
                [StatusFile(name), FragmentOf(name), .. Directory.GetFiles(Path.Join(path, name), "*" + PendingFile.Extension)],
                File.Delete
            );
        }
    }

    /// <exception cref="IOException">The disk is full or gone.</exception>
    public void Keep(string name, byte[] fragment, string log, ScanStatus status)
    {
        Write(Path.Join(path, name, "log"), Encoding.UTF8.GetBytes(log));
        Write(FragmentOf(name), fragment);
        Write(StatusFile(name), JsonSerializer.SerializeToUtf8Bytes(status, FleetJson.Default.ScanStatus));
    }

    private static void Write(string file, byte[] content) => OutputFile.Write(file, stream => stream.Write(content));

    private string StatusFile(string name) => Path.Join(path, name, "status.json");
}
