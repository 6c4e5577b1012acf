using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.References;

namespace Spof.Code.Tests;

/// <summary>
/// Tests that the libraries bundled with the tool have the same API as the packages that they are generated from.
/// </summary>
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

    /// <summary>The framework and package assemblies that tests compile against.</summary>
    private static readonly string[] Bag = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "refs.txt"));

    /// <summary>The ID, version, assemblies and dependencies of each package.</summary>
    private static readonly string[][] Index = [.. File.ReadLines(BundledLibraries.IndexPath).Select(l => l.Split('\t'))];

    [LongFact]
    public void A_bundled_library_has_exactly_the_public_API_of_its_package()
    {
        var real = LoadAssemblies(Bag);
        var shipped = LoadAssemblies(
            Bag.Where(p => p.Contains(".App.Ref", StringComparison.Ordinal))
                .Concat(
                    Index
                        .SelectMany(l => l[2].Split(',', StringSplitOptions.RemoveEmptyEntries))
                        .Distinct()
                        .Where(a => Path.GetFileName(a) == a) // A second version lies in a folder of its own.
                        .Select(a => Path.Join(BundledLibraries.Folder, a))
                )
        );
        var compared = 0;
        foreach (
            var assembly in shipped.Where(a =>
                real.ContainsKey(a.Key) && File.Exists(Path.Join(BundledLibraries.Folder, a.Key + ".dll"))
            )
        )
        {
            var differences = GetPublicApi(real[assembly.Key]);
            differences.SymmetricExceptWith(GetPublicApi(assembly.Value));
            Assert.True(differences.Count == 0, $"{assembly.Key}: {string.Join('\n', differences.Take(20))}");
            compared++;
        }

        Assert.InRange(compared, 80, int.MaxValue);
    }

    [Theory]
    [InlineData("Microsoft.AspNetCore.Authentication.JwtBearer", "System.IdentityModel.Tokens.Jwt.dll")]
    [InlineData("Microsoft.AspNetCore.Authentication.OpenIdConnect", "Microsoft.IdentityModel.Protocols.dll")]
    [InlineData("MailKit", "MimeKit.Core.dll")]
    [InlineData("MimeKit", "MimeKit.Core.dll")]
    [InlineData("Npgsql.DependencyInjection", "Npgsql.dll")]
    public void A_missing_package_brings_the_assemblies_that_its_users_call(string package, string assembly)
    {
        var libraries = BundledLibraries.FindFallbacks([new(package, PackageVersions.ParseRange(""), IsDirect: true)], _ =>
            false
        );

        Assert.Contains(assembly, libraries.SelectMany(library => library.Assemblies).Select(Path.GetFileName));
    }

    [Fact]
    public void The_bundled_version_with_the_requested_API_is_selected()
    {
        Assert.Equal("6.8.1", Version("5.2.0"));
        Assert.Equal("6.8.1", Version("6.4.0"));
        Assert.Equal("7.3.1", Version("7.0.0"));
        Assert.Equal("7.3.1", Version("8.0.0"));
        Assert.Equal("7.3.1", Version(""));

        static string Version(string wanted)
        {
            var request = new PackageRequest("rabbitmq.client", PackageVersions.ParseRange(wanted), IsDirect: true);
            return Assert.Single(BundledLibraries.FindFallbacks([request], _ => false)).Version!.ToNormalizedString();
        }
    }

    [Fact]
    public void Each_library_is_listed_with_its_license()
    {
        var notices = File.ReadAllText(Path.Join(BundledLibraries.Folder, "THIRD-PARTY-NOTICES.txt"));
        Assert.All(Index.Where(l => l[1].Length > 1), l =>
            Assert.Contains($"\n{l[0]} {l[1]}: ", notices, StringComparison.Ordinal)
        );
        Assert.Contains("Permission is hereby granted, free of charge", notices, StringComparison.Ordinal);
    }

    private static Dictionary<string, IAssemblySymbol> LoadAssemblies(IEnumerable<string> paths)
    {
        var compilation = CSharpCompilation.Create("All", references: paths.Select(p => MetadataReference.CreateFromFile(p)));
        return compilation
            .References.Select(compilation.GetAssemblyOrModuleSymbol)
            .OfType<IAssemblySymbol>()
            .Where(a => !a.Name.StartsWith("System.", StringComparison.Ordinal))
            .ToDictionary(a => a.Name);
    }

    private static HashSet<string> GetPublicApi(IAssemblySymbol assembly) =>
        [.. GetPublicSymbols(assembly.GlobalNamespace).Select(m => m.ToDisplayString(Signature))];

    private static IEnumerable<ISymbol> GetPublicSymbols(INamespaceOrTypeSymbol space) =>
        space
            .GetMembers()
            .SelectMany(m =>
                m switch
                {
                    INamespaceSymbol inner => GetPublicSymbols(inner),
                    {
                        DeclaredAccessibility: not (
                            Accessibility.Public
                            or Accessibility.Protected
                            or Accessibility.ProtectedOrInternal
                        )
                    } => [],
                    INamedTypeSymbol type => GetPublicSymbols(type).Prepend(type),
                    _ => [m],
                }
            );
}
