namespace Spof.Code.References;

/// <summary>
/// Lets the scans of one process share referenced assemblies and the symbols that the compiler has created for them.
/// The references are weak, so a finished scan keeps no memory.
/// </summary>
internal static class MetadataReferenceCache
{
    private static readonly Dictionary<(string Path, DateTime Written), WeakReference<MetadataReference>> ReferencesByFile = [];

    /// <summary>Returns the reference to the assembly at a full path.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static MetadataReference Load(string path)
    {
        DeferredFile.EnsureContent(path);
        var key = (path, File.GetLastWriteTimeUtc(path));

        // Cached compilations are found by the identity of their references, so each file must be loaded only once.
        lock (ReferencesByFile)
        {
            if (!ReferencesByFile.TryGetValue(key, out var cached) || !cached.TryGetTarget(out var reference))
            {
                reference = MetadataReference.CreateFromFile(path);
                ReferencesByFile[key] = new(reference);
            }

            return reference;
        }
    }
}
