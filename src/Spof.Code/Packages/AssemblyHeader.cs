using System.Globalization;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Spof.Code.Packages;

/// <summary>Holds the identity and the references of an assembly. They are much cheaper to read than its types.</summary>
internal sealed record AssemblyHeader
{
    public const string DamagedReason = "it is damaged or not a .NET assembly";

    private const long MaxMegabytes = 64;

    private static readonly string[] HostingAssemblies =
    [
        "Microsoft.AspNetCore",
        "Microsoft.Extensions.DependencyInjection",
        "Microsoft.Extensions.Hosting",
    ];

    /// <summary>Why the IL cannot be analyzed, as a clause; null if it can.</summary>
    public string? UnreadableReason { get; init; }

    /// <summary>The module version ID, which the compiler derives from the content.</summary>
    public Guid BuildId { get; init; }

    /// <summary>The size of the file in bytes; 0 if it was not read.</summary>
    public long Length { get; init; }

    public Version Version { get; init; } = new();

    public string[] ReferencedAssemblies { get; init; } = [];

    /// <summary>The full metadata names of the types that it uses from other assemblies.</summary>
    public HashSet<string> ReferencedTypes { get; init; } = [];

    /// <summary>The names of the native libraries that it imports functions from.</summary>
    public string[] NativeLibraries { get; init; } = [];

    /// <summary>False if its references show that it cannot add services, middleware or routes.</summary>
    public bool MayExtendHost =>
        Length == 0 || ReferencedAssemblies.Any(name => KnownAssemblies.HasPrefix(name, HostingAssemblies));

    /// <summary>Reads a file. Invalid input sets <see cref="UnreadableReason"/> and throws no exception.</summary>
    public static AssemblyHeader Read(string path)
    {
        try
        {
            using var stream = RegularFile.OpenRead(path);
            if (stream.Length > MaxMegabytes * 1024 * 1024)
            {
                return new() { UnreadableReason = $"it is larger than {MaxMegabytes} MB" };
            }

            using var image = new PEReader(stream);
            var header = image.HasMetadata ? Read(image.GetMetadataReader()) : new() { UnreadableReason = DamagedReason };
            return header with { Length = stream.Length };
        }
        catch (Exception e) when (PackageAssembly.IsReadError(e))
        {
            return new() { UnreadableReason = DamagedReason };
        }
    }

    private static AssemblyHeader Read(MetadataReader reader)
    {
        var types = reader.TypeReferences.Select(reader.GetTypeReference).Select(GetFullName).ToHashSet();
        var modules = Enumerable
            .Range(1, reader.GetTableRowCount(TableIndex.ModuleRef))
            .Select(MetadataTokens.ModuleReferenceHandle);
        return new()
        {
            UnreadableReason = FindUnreadableReason(reader, types),
            BuildId = reader.GetGuid(reader.GetModuleDefinition().Mvid),
            Version = reader.GetAssemblyDefinition().Version,
            ReferencedAssemblies =
            [
                .. reader.AssemblyReferences.Select(other => reader.GetString(reader.GetAssemblyReference(other).Name)),
            ],
            ReferencedTypes = types,
            NativeLibraries = [.. modules.Select(module => reader.GetString(reader.GetModuleReference(module).Name))],
        };

        string GetFullName(TypeReference type) =>
            $"{reader.GetString(type.Namespace)}.{reader.GetString(type.Name)}".TrimStart('.');
    }

    private static string? FindUnreadableReason(MetadataReader reader, HashSet<string> referencedTypes)
    {
        if (referencedTypes.Contains("System.Runtime.CompilerServices.ReferenceAssemblyAttribute"))
        {
            return "it is only a reference assembly";
        }

        // Obfuscators that only shorten names leave the calls intact. Those that use invisible names can also hide calls.
        var names = reader.TypeDefinitions.Select(type => reader.GetString(reader.GetTypeDefinition(type).Name));
        var isObfuscated =
            referencedTypes.Contains("System.Runtime.CompilerServices.SuppressIldasmAttribute")
            || names.Any(name => name is [var first, ..] && IsInvisible(first));
        return isObfuscated ? "it is obfuscated" : null;
    }

    private static bool IsInvisible(char character) =>
        char.GetUnicodeCategory(character) is UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.PrivateUse;
}
