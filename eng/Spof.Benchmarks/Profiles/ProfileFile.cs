using System.IO.Compression;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Spof.Benchmarks.Profiles;

/// <summary>
/// Writes a profile (.mibc) that lists additional methods for the ahead-of-time compiler. A profile is a zipped assembly with one
/// method for each set of assemblies, whose body only references the profiled methods.
/// </summary>
internal sealed class ProfileFile
{
    private const int StackOfNames = 8;

    private readonly MetadataBuilder _metadata = new();
    private readonly MethodBodyStreamEncoder _bodies = new(new BlobBuilder());
    private readonly MethodReferences _references;
    private readonly BlobHandle _signature;

    private ProfileFile()
    {
        _references = new MethodReferences(_metadata);
        var signature = new BlobBuilder();
        new BlobEncoder(signature).MethodSignature().Parameters(0, r => r.Void(), _ => { });
        _signature = _metadata.GetOrAddBlob(signature);
    }

    /// <param name="path">The file to write.</param>
    /// <param name="methods">The fully instantiated generic methods.</param>
    /// <param name="home">The assembly that receives their code. All other assemblies are compiled without them.</param>
    public static void Write(string path, IEnumerable<MethodBase> methods, string home)
    {
        var assembly = new ProfileFile().BuildAssembly(Path.GetFileName(path), methods, home);
        using var file = new ZipArchive(File.Create(path), ZipArchiveMode.Create);
        using var entry = file.CreateEntry(Path.GetFileName(path) + ".dll", CompressionLevel.SmallestSize).Open();
        assembly.WriteContentTo(entry);
    }

    private BlobBuilder BuildAssembly(string name, IEnumerable<MethodBase> methods, string home)
    {
        _metadata.AddModule(0, _metadata.GetOrAddString(name), _metadata.GetOrAddGuid(Guid.Empty), default, default);
        _metadata.AddAssembly(
            _metadata.GetOrAddString(name),
            new Version(0, 0, 0, 0),
            default,
            default,
            default,
            AssemblyHashAlgorithm.None
        );
        var groups = new InstructionEncoder(new BlobBuilder());
        foreach (
            var group in methods
                .GroupBy(m => string.Join(';', [.. GetAssemblies(m), home]))
                .OrderBy(g => g.Key, StringComparer.Ordinal)
        )
        {
            var code = new InstructionEncoder(new BlobBuilder());
            foreach (var method in group.OrderBy(m => $"{m.DeclaringType} {m}", StringComparer.Ordinal))
            {
                EmitReference(code, _references.GetReference(method));
            }

            groups.LoadString(_metadata.GetOrAddUserString(group.Key));
            EmitReference(groups, AddMethod("Methods", code));
        }

        AddMethod("AssemblyDictionary", groups);
        _metadata.AddTypeDefinition(
            default,
            default,
            _metadata.GetOrAddString("<Module>"),
            default,
            MetadataTokens.FieldDefinitionHandle(1),
            MetadataTokens.MethodDefinitionHandle(1)
        );
        var image = new BlobBuilder();
        new ManagedPEBuilder(
            PEHeaderBuilder.CreateLibraryHeader(),
            new MetadataRootBuilder(_metadata),
            _bodies.Builder,
            deterministicIdProvider: _ => new BlobContentId(Guid.Empty, 1)
        ).Serialize(image);
        return image;
    }

    private static void EmitReference(InstructionEncoder code, EntityHandle named)
    {
        code.OpCode(ILOpCode.Ldtoken);
        code.Token(named);
        code.OpCode(ILOpCode.Pop);
    }

    private MethodDefinitionHandle AddMethod(string name, InstructionEncoder code) =>
        _metadata.AddMethodDefinition(
            MethodAttributes.Public | MethodAttributes.Static,
            MethodImplAttributes.IL,
            _metadata.GetOrAddString(name),
            _signature,
            _bodies.AddMethodBody(code, StackOfNames),
            default
        );

    /// <summary>Returns the assembly that defines the method, then the assemblies of its type arguments.</summary>
    private static IEnumerable<string> GetAssemblies(MethodBase method)
    {
        var types = method.IsGenericMethod
            ? method.GetGenericArguments().Prepend(method.DeclaringType!)
            : [method.DeclaringType!];
        return types
            .SelectMany(GetConstituentTypes)
            .Where(t => !t.IsPrimitive && !MethodReferences.IsShared(t))
            .Select(t => t.Assembly.GetName().Name!)
            .Distinct(StringComparer.Ordinal);
    }

    private static IEnumerable<Type> GetConstituentTypes(Type type) =>
        type.HasElementType
            ? GetConstituentTypes(type.GetElementType()!)
            : type.GetGenericArguments().SelectMany(GetConstituentTypes).Prepend(type);
}
