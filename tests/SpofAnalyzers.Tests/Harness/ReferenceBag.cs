using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>Loads the reference assemblies of the framework, ASP.NET Core, and the supported libraries once.</summary>
internal static class ReferenceBag
{
    public static ImmutableArray<MetadataReference> All { get; } =
    [
        .. File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "refs.txt"))
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    /// <summary>A compilation without sources. Compilations that derive from it share its bound references and their symbols.</summary>
    public static CSharpCompilation EmptyCompilation { get; } = CSharpCompilation.Create("Shop", references: All);

    /// <summary>The framework assemblies only, without any supported library outside the base class library.</summary>
    public static ImmutableArray<MetadataReference> FrameworkOnly { get; } =
    [.. All.Where(r => r.Display!.Contains("Microsoft.NETCore.App.Ref", StringComparison.Ordinal))];
}
