namespace Spof.Tool.Tests;

/// <summary>A temporary folder for a single test.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    public string Root { get; } = Directory.CreateTempSubdirectory("spof-test-").FullName;

    public string this[string relative] => Path.Combine(Root, relative);

    public TemporaryFolder WithFile(string relative, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[relative])!);
        File.WriteAllText(this[relative], text);
        return this;
    }

    /// <summary>Returns every entry with its last write time.</summary>
    public string[] TakeSnapshot() =>
        [
            .. Directory
                .EnumerateFileSystemEntries(Root, "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(p => $"{p} {File.GetLastWriteTimeUtc(p):O}"),
        ];

    public void Dispose() => Directory.Delete(Root, recursive: true);
}
