using System.IO.Compression;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Projects;

/// <summary>A C# file that a PDB contains.</summary>
/// <param name="Name">The path, after the compiler's path map.</param>
/// <param name="Checksum">The hash of the text.</param>
/// <param name="Blob">The size of the text, or 0 if it is not compressed, followed by the text.</param>
internal sealed record EmbeddedSource(string Name, string Checksum, byte[] Blob)
{
    /// <summary>The kind of the custom debug information, from the Portable PDB specification.</summary>
    private static readonly Guid Kind = new("0E8A571B-6926-466E-B4AD-8AB04611F5FE");

    private static readonly FileCache<EmbeddedSource[]> Cache = new();

    /// <summary>
    /// Returns the files in the portable PDB of a project; none if it has no readable one. The compiler embeds all output of source
    /// generators, without which the other files do not bind.
    /// </summary>
    public static EmbeddedSource[] ReadAll(ProjectManifest project) =>
        Cache.Get(project.PdbPath, ReadFromPdb) ?? Cache.Get(project.OutputPath, ReadFromAssembly) ?? [];

    /// <exception cref="InvalidDataException">The compressed text is damaged.</exception>
    public SourceText ReadText()
    {
        var content = new MemoryStream(Blob, sizeof(int), Blob.Length - sizeof(int));
        var isCompressed = BitConverter.ToInt32(Blob, 0) > 0;
        using var reader = new StreamReader(isCompressed ? new DeflateStream(content, CompressionMode.Decompress) : content);
        return SourceText.From(reader.ReadToEnd());
    }

    private static EmbeddedSource[] ReadFromPdb(string path) =>
        Read(MetadataReaderProvider.FromPortablePdbStream(BuildFiles.OpenShared(path), MetadataStreamOptions.PrefetchMetadata));

    private static EmbeddedSource[] ReadFromAssembly(string path)
    {
        using var assembly = new PEReader(BuildFiles.OpenShared(path), PEStreamOptions.PrefetchEntireImage);
        var entries = assembly.ReadDebugDirectory().Where(entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
        return [.. entries.Select(assembly.ReadEmbeddedPortablePdbDebugDirectoryData).SelectMany(Read)];
    }

    private static EmbeddedSource[] Read(MetadataReaderProvider pdb)
    {
        using (pdb)
        {
            var reader = pdb.GetMetadataReader();
            var sources =
                from handle in reader.Documents
                from information in reader.GetCustomDebugInformation(handle).Select(reader.GetCustomDebugInformation)
                where reader.GetGuid(information.Kind) == Kind
                let document = reader.GetDocument(handle)
                let name = reader.GetString(document.Name)
                where name.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
                select new EmbeddedSource(
                    name,
                    Convert.ToBase64String(reader.GetBlobBytes(document.Hash)),
                    reader.GetBlobBytes(information.Value)
                );
            return [.. sources];
        }
    }
}
