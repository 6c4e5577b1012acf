using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Spof.ReferenceAssemblies;

/// <summary>Signatures written by hand, for libraries whose licenses do not let us bring their assemblies along.</summary>
internal static class Declarations
{
    /// <summary>Compiles a source into an assembly of its name.</summary>
    /// <exception cref="InvalidOperationException">It does not compile.</exception>
    public static void Compile(string source, IEnumerable<string> references, string path)
    {
        var emitted = CSharpCompilation
            .Create(
                Path.GetFileNameWithoutExtension(source),
                [CSharpSyntaxTree.ParseText(File.ReadAllText(source))],
                references.Select(r => MetadataReference.CreateFromFile(r)),
                new(OutputKind.DynamicallyLinkedLibrary, deterministic: true)
            )
            .Emit(path);
        if (!emitted.Success)
        {
            throw new InvalidOperationException(source + ": " + string.Join('\n', emitted.Diagnostics));
        }
    }
}
