using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.References;

namespace Spof.Code.Tests;

/// <summary>The libraries that the tool brings along say the same as the packages that they are made of.</summary>
public sealed class ShippedLibraryTests
{
    private static readonly SymbolDisplayFormat Signature = new(
        typeQualificationStyle: SymbolDisplayTypeQualificationStyle.NameAndContainingTypesAndNamespaces,
        genericsOptions: SymbolDisplayGenericsOptions.IncludeTypeParameters,
        memberOptions: SymbolDisplayMemberOptions.IncludeParameters
            | SymbolDisplayMemberOptions.IncludeType
            | SymbolDisplayMemberOptions.IncludeRef
            | SymbolDisplayMemberOptions.IncludeContainingType
            | SymbolDisplayMemberOptions.IncludeAccessibility,
        parameterOptions: SymbolDisplayParameterOptions.IncludeType
            | SymbolDisplayParameterOptions.IncludeName
            | SymbolDisplayParameterOptions.IncludeParamsRefOut
            | SymbolDisplayParameterOptions.IncludeExtensionThis
            | SymbolDisplayParameterOptions.IncludeOptionalBrackets
    );

    /// <summary>The framework and the packages, as tests compile against them.</summary>
    private static readonly string[] Bag = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "refs.txt"));

    /// <summary>Id, version, assemblies and what comes with them, of each package.</summary>
    private static readonly string[][] Index = [.. File.ReadLines(ShippedLibraries.Index).Select(l => l.Split('\t'))];

    [Fact]
    public void Everything_public_of_a_package_is_there_and_nothing_else()
    {
        var real = Assemblies(Bag);
        var shipped = Assemblies(
            Bag.Where(p => p.Contains(".App.Ref", StringComparison.Ordinal))
                .Concat(
                    Index
                        .SelectMany(l => l[2].Split(',', StringSplitOptions.RemoveEmptyEntries))
                        .Distinct()
                        .Where(a => Path.GetFileName(a) == a) // A second version lies in a folder of its own.
                        .Select(a => Path.Join(ShippedLibraries.Folder, a))
                )
        );
        var compared = 0;
        foreach (var assembly in shipped.Where(a => real.ContainsKey(a.Key)))
        {
            var differences = Surface(real[assembly.Key]);
            differences.SymmetricExceptWith(Surface(assembly.Value));
            Assert.True(differences.Count == 0, $"{assembly.Key}: {string.Join('\n', differences.Take(20))}");
            compared++;
        }

        Assert.InRange(compared, 80, int.MaxValue);
    }

    [Fact]
    public void Of_two_versions_the_one_with_the_wanted_API_is_taken()
    {
        Assert.Equal("6.8.1", Version("5.2.0"));
        Assert.Equal("6.8.1", Version("6.4.0"));
        Assert.Equal("7.2.2", Version("7.0.0"));
        Assert.Equal("7.2.2", Version("8.0.0"));
        Assert.Equal("7.2.2", Version(""));

        static string Version(string wanted)
        {
            var request = new PackageRequest("rabbitmq.client", PackageVersions.ParseRange(wanted), IsDirect: true);
            return Assert.Single(ShippedLibraries.For([request], _ => false)).Version!.ToNormalizedString();
        }
    }

    [Fact]
    public void Each_library_is_named_with_its_licence()
    {
        var notices = File.ReadAllText(Path.Join(ShippedLibraries.Folder, "THIRD-PARTY-NOTICES.txt"));
        Assert.All(Index.Where(l => l[1].Length > 1), l =>
            Assert.Contains($"\n{l[0]} {l[1]}: ", notices, StringComparison.Ordinal)
        );
        Assert.Contains("Permission is hereby granted, free of charge", notices, StringComparison.Ordinal);
    }

    private static Dictionary<string, IAssemblySymbol> Assemblies(IEnumerable<string> paths)
    {
        var compilation = CSharpCompilation.Create("All", references: paths.Select(p => MetadataReference.CreateFromFile(p)));
        return compilation
            .References.Select(compilation.GetAssemblyOrModuleSymbol)
            .OfType<IAssemblySymbol>()
            .Where(a => !a.Name.StartsWith("System.", StringComparison.Ordinal))
            .ToDictionary(a => a.Name);
    }

    private static HashSet<string> Surface(IAssemblySymbol assembly) =>
        [.. Public(assembly.GlobalNamespace).Select(m => m.ToDisplayString(Signature))];

    private static IEnumerable<ISymbol> Public(INamespaceOrTypeSymbol space) =>
        space
            .GetMembers()
            .SelectMany(m =>
                m switch
                {
                    INamespaceSymbol inner => Public(inner),
                    {
                        DeclaredAccessibility: not (
                            Accessibility.Public
                            or Accessibility.Protected
                            or Accessibility.ProtectedOrInternal
                        )
                    } => [],
                    INamedTypeSymbol type => Public(type).Prepend(type),
                    _ => [m],
                }
            );
}
