using System.Reflection.Metadata.Ecma335;
using ICSharpCode.Decompiler;
using ICSharpCode.Decompiler.CSharp;
using ICSharpCode.Decompiler.CSharp.Transforms;
using ICSharpCode.Decompiler.Metadata;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Decompiles types to C#. It keeps the referenced assemblies open until it is disposed. Not thread-safe.</summary>
internal sealed class PackageDecompiler : IDisposable
{
    private readonly Dictionary<string, PEFile?> _filesByPath = [];

    /// <summary>Returns the source of each type, in the same order.</summary>
    /// <param name="path">The full path of the assembly.</param>
    /// <param name="typeRows">The row numbers of top-level types in its metadata.</param>
    /// <param name="references">The full paths of the only other assemblies that may be opened.</param>
    /// <param name="cancellationToken">Cancels the decompilation.</param>
    /// <exception cref="InvalidDataException">A member cannot be decompiled.</exception>
    public string[] Decompile(
        string path,
        IEnumerable<int> typeRows,
        IEnumerable<string> references,
        CancellationToken cancellationToken
    )
    {
        var settings = new DecompilerSettings
        {
            ThrowOnAssemblyResolveErrors = false,
            ShowXmlDocumentation = false,
            UseDebugSymbols = false,
        };
        var file = Open(path) ?? throw new InvalidDataException(AssemblyHeader.DamagedReason);
        var decompiler = new CSharpDecompiler(file, new ReferenceResolver(this, references), settings)
        {
            CancellationToken = cancellationToken,
        };
        decompiler.AstTransforms.Add(new EscapeInvalidIdentifiers());
        return [.. typeRows.Select(DecompileType)];

        string DecompileType(int row)
        {
            var source = decompiler.DecompileTypesAsString([MetadataTokens.TypeDefinitionHandle(row)]);
            return decompiler.Errors.Count == 0
                ? LoweredCodeRewriter.Rewrite(source)
                : throw new InvalidDataException(AssemblyHeader.DamagedReason);
        }
    }

    public void Dispose()
    {
        foreach (var file in _filesByPath.Values)
        {
            file?.Dispose();
        }
    }

    private PEFile? Open(string path) => _filesByPath.GetOrAdd(path, _ =>
        {
            try
            {
                return new PEFile(path, RegularFile.OpenRead(path));
            }
            catch (Exception e) when (PackageAssembly.IsReadError(e))
            {
                return null;
            }
        });

    private sealed class ReferenceResolver(PackageDecompiler owner, IEnumerable<string> paths) : IAssemblyResolver
    {
        private readonly ILookup<string, string> _pathsByName = paths.ToLookup(path => Path.GetFileNameWithoutExtension(path));

        public MetadataFile? Resolve(IAssemblyReference reference) =>
            _pathsByName[reference.Name].Select(owner.Open).FirstOrDefault();

        public Task<MetadataFile?> ResolveAsync(IAssemblyReference reference) => Task.FromResult(Resolve(reference));

        public MetadataFile? ResolveModule(MetadataFile mainModule, string moduleName) => null;

        public Task<MetadataFile?> ResolveModuleAsync(MetadataFile mainModule, string moduleName) =>
            Task.FromResult<MetadataFile?>(null);

        public IDisposable? BeginSnapshot() => null;
    }
}
