using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Model.Json;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Caching;

/// <summary>
/// Computes the hexadecimal hashes of which cache keys consist. They depend on no full paths and no timestamps, so they are the
/// same for two checkouts.
/// </summary>
internal static class Fingerprints
{
    /// <summary>The hash of each compilation, so that a library is hashed once for all programs that use it.</summary>
    private static readonly ConditionalWeakTable<Compilation, string> CompilationHashes = [];

    private static readonly ConditionalWeakTable<PortableExecutableReference, string> ReferenceIds = [];

    public static string HashTexts(IEnumerable<string> texts)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var text in texts)
        {
            hash.AppendData(BitConverter.GetBytes(text.Length));
            hash.AppendData(MemoryMarshal.AsBytes(text.AsSpan()));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Hashes a value that <see cref="CodeModelJson"/> supports.</summary>
    public static string HashModel<T>(T value) => Convert.ToHexStringLower(SHA256.HashData(CodeModelJson.ToBytes(value)));

    /// <remarks>The text of a record omits the items of its lists and the content of classes, so they are added.</remarks>
    public static string HashDependency(RemoteDependency dependency) =>
        HashTexts([
            dependency.ToString(),
            dependency.Library?.Definition ?? "",
            HashTexts(dependency.TypeNames),
            HashTexts(dependency.Addresses),
            HashTexts(dependency.Calls.Select(call => call.ToString())),
            HashTexts(dependency.ExceptionTypeNames),
        ]);

    /// <summary>Hashes the sources and references of a compilation and of the projects that it references, without binding.</summary>
    public static string HashCompilation(Compilation compilation) => CompilationHashes.GetValue(compilation, HashContent);

    private static string HashContent(Compilation compilation)
    {
        var options = (CSharpCompilationOptions)compilation.Options;
        var parseOptions = compilation.SyntaxTrees.Select(tree => (CSharpParseOptions)tree.Options).Distinct();
        return HashTexts([
            $"{compilation.AssemblyName} {options.OutputKind} {options.AllowUnsafe} {options.NullableContextOptions}",
            .. parseOptions.Select(o => $"{o.LanguageVersion} {string.Join(' ', o.PreprocessorSymbolNames)}"),
            .. compilation.ExternalReferences.Select(GetReferenceId),
            .. compilation.SyntaxTrees.SelectMany(tree => new[] { tree.FilePath, tree.GetText().ToString() }),
        ]);
    }

    public static string GetReferenceId(MetadataReference reference) =>
        reference is CompilationReference project
            ? HashCompilation(project.Compilation)
            : ReferenceIds.GetValue((PortableExecutableReference)reference, ReadBuildId);

    /// <summary>Returns the file name of an assembly and the ID that the compiler has given to its build.</summary>
    private static string ReadBuildId(PortableExecutableReference reference)
    {
        var name = Path.GetFileName(reference.FilePath) ?? "";
        try
        {
            using var metadata = (AssemblyMetadata)reference.GetMetadata();
            return $"{name} {metadata.GetModules()[0].GetModuleVersionId()}";
        }
        catch (Exception e) when (e is BadImageFormatException or IOException)
        {
            return name;
        }
    }
}
