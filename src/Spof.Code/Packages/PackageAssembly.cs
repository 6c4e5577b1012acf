using Mono.Cecil;

namespace Spof.Code.Packages;

/// <summary>Reads an assembly of a package as data, on demand. The assembly is never loaded for execution.</summary>
internal sealed class PackageAssembly(PackageFile file)
{
    public PackageFile File { get; } = file;

    public string Name => File.AssemblyName;

    public AssemblyHeader Header =>
        field ??= File.IsOutsidePackage
            ? new() { UnreadableReason = "it is a link that leads outside its package" }
            : AssemblyHeader.Read(File.Path);

    /// <summary>True if it may contain glue code, but could not be decompiled. It is set before any program is analyzed.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>The types and their IL. Any access to them can throw an exception that <see cref="IsReadError"/> accepts.</summary>
    public ModuleDefinition Module => LazyInitializer.EnsureInitialized(ref field, ReadModule);

    /// <summary>The types of this assembly by the full name of each direct base type and interface.</summary>
    public ILookup<string, TypeDefinition> TypesByBaseType =>
        field ??= Module
            .GetTypes()
            .SelectMany(type => type.GetDirectBaseTypes(), (type, baseType) => (Type: type, baseType.GetElementType().FullName))
            .ToLookup(pair => pair.FullName, pair => pair.Type);

    /// <summary>Returns true for an exception that invalid metadata can cause. The readers have no common type for these.</summary>
    public static bool IsReadError(Exception exception) => !InternalErrors.IsCancellation(exception);

    private ModuleDefinition ReadModule()
    {
        using var stream = RegularFile.OpenRead(File.Path);
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return ModuleDefinition.ReadModule(new MemoryStream(content), new() { AssemblyResolver = new EmptyResolver() });
    }

    /// <summary>Keeps Cecil from opening the files that an assembly names. <see cref="PackageSet"/> resolves references.</summary>
    private sealed class EmptyResolver : IAssemblyResolver
    {
        public AssemblyDefinition? Resolve(AssemblyNameReference name) => null;

        public AssemblyDefinition? Resolve(AssemblyNameReference name, ReaderParameters parameters) => null;

        public void Dispose() { }
    }
}
