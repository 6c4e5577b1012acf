using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Files;
using Spof.Model.Json;
using Spof.Tool.Output;

namespace Spof.Tool.Fleets;

/// <summary>The status of the last scan of a repository.</summary>
/// <param name="Key">The cache key of the scanned content; null if the scan failed.</param>
/// <param name="Seconds">The wall-clock duration of the scan.</param>
/// <param name="Error">The error message; null if the scan succeeded.</param>
internal sealed record ScanStatus(string? Key, double Seconds, string? Error);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ScanStatus))]
internal sealed partial class FleetJson : JsonSerializerContext;

/// <summary>
/// The folder shared by the workers that scan a fleet (a list of repositories that are analyzed as one system). It contains the
/// repository names and, for each repository, a folder with its fragment (the mergeable scan result), log and status.
/// </summary>
/// <remarks>Each file is written atomically and the status is written last, so a worker can be killed at any time.</remarks>
internal sealed class FleetWorkFolder(string path)
{
    private string NamesFile => Path.Join(path, "repositories.txt");

    public string GetFragmentPath(string name) => Path.Join(path, name, "fragment" + FragmentFile.Extension);

    /// <summary>Returns the names of the fleet's repositories, or null if this is not the work folder of a fleet.</summary>
    /// <exception cref="UserError">The list of names is corrupt.</exception>
    public string[]? ReadRepositoryNames()
    {
        if (!File.Exists(NamesFile))
        {
            return null;
        }

        var names = File.ReadAllLines(CommandLinePath.Validate(NamesFile));
        return Array.TrueForAll(names, FragmentHeader.IsValidRepositoryName)
            ? names
            : throw new UserError($"'{NamesFile}' is corrupt. Run 'spof fleet scan' to recreate it.");
    }

    /// <summary>Writes the sorted repository names unless the file is up to date. Every worker writes the same list.</summary>
    public void WriteRepositoryNames(IEnumerable<string> names)
    {
        var text = string.Concat(names.Order(StringComparer.Ordinal).Select(name => name + "\n"));
        if (!File.Exists(NamesFile) || File.ReadAllText(NamesFile) != text)
        {
            Write(NamesFile, Encoding.UTF8.GetBytes(text));
        }
    }

    /// <summary>Returns the status of the last scan, or null if no scan has finished or its files are unreadable.</summary>
    public ScanStatus? ReadStatus(string name)
    {
        try
        {
            using var fragment = File.OpenRead(GetFragmentPath(name));
            return FragmentFile.Read(fragment) is [_]
                ? JsonSerializer.Deserialize(File.ReadAllBytes(GetStatusPath(name)), FleetJson.Default.ScanStatus)
                : null;
        }
        catch (Exception problem)
            when (problem is IOException or UnauthorizedAccessException or JsonException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Deletes the previous result, so that a merge does not use it if the next scan never finishes.</summary>
    public void DeleteResult(string name)
    {
        var repositoryFolder = Path.Join(path, name);
        if (Directory.Exists(CommandLinePath.Validate(repositoryFolder)))
        {
            var temporaryFiles = Directory.GetFiles(repositoryFolder, "*" + AtomicFileWriter.TemporaryExtension);
            Array.ForEach([GetStatusPath(name), GetFragmentPath(name), .. temporaryFiles], File.Delete);
        }
    }

    /// <summary>Writes the log, the fragment and, last, the status of a repository's scan.</summary>
    /// <exception cref="IOException">The disk is full or unavailable.</exception>
    public void SaveResult(string name, byte[] fragment, string log, ScanStatus status)
    {
        Write(Path.Join(path, name, "log"), Encoding.UTF8.GetBytes(log));
        Write(GetFragmentPath(name), fragment);
        Write(GetStatusPath(name), JsonSerializer.SerializeToUtf8Bytes(status, FleetJson.Default.ScanStatus));
    }

    private static void Write(string file, byte[] content) => OutputFile.Write(file, stream => stream.Write(content));

    private string GetStatusPath(string name) => Path.Join(path, name, "status.json");
}
