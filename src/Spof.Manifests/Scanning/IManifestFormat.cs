namespace Spof.Manifests.Scanning;

/// <summary>
/// Reads one manifest format. Each file goes to the first of <see cref="ManifestFormats.All"/> that accepts it.
/// </summary>
internal interface IManifestFormat
{
    /// <summary>Gets the name of the format, such as "kubernetes", as shown in the list of inputs.</summary>
    string Name { get; }

    /// <summary>Returns whether a file can have this format, based only on its path. Other files are not opened.</summary>
    bool IsCandidate(string path);

    /// <summary>Returns whether a file has this format. Called concurrently from several threads.</summary>
    bool CanRead(ManifestFile file);

    /// <summary>Reads the declarations of all accepted files, which are passed in ordinal order of their paths.</summary>
    void Read(IReadOnlyList<ManifestFile> manifestFiles, ManifestScanContext scanContext);
}
