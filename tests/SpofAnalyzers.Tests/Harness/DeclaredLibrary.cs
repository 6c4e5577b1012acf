using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>
/// Compiles a few declarations into a stub assembly with a library's name, so that rules treat it like the real library.
/// </summary>
internal static class DeclaredLibrary
{
    private static readonly ConcurrentDictionary<(string, string), MetadataReference> Made = new();

    public static MetadataReference CreateReference(string assembly, string declarations) =>
        Made.GetOrAdd((assembly, declarations), static library =>
        {
            var compilation = CSharpCompilation.Create(
                library.Item1,
                [CSharpSyntaxTree.ParseText(library.Item2)],
                ReferenceBag.All,
                new CSharpCompilationOptions(
                    OutputKind.DynamicallyLinkedLibrary,
                    nullableContextOptions: NullableContextOptions.Annotations
                )
            );
            Assert.DoesNotContain(compilation.GetDiagnostics(), d => d.Severity == DiagnosticSeverity.Error);
            return compilation.ToMetadataReference();
        });
}
