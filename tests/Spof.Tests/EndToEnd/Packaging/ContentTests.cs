using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Xml.Linq;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>
/// Verifies the exact contents of the package and the assemblies that its two assemblies require from their host.
/// </summary>
[EndToEnd]
public sealed class ContentTests(PackedPackage package) : PackageTestBase(package)
{
    [Theory]
    [InlineData(
        "SpofAnalyzers",
        """
            README.md
            SpofAnalyzers.nuspec
            analyzers/dotnet/cs/SpofAnalyzers.CodeFixes.dll
            analyzers/dotnet/cs/SpofAnalyzers.dll
            build/SpofAnalyzers.Applications.targets
            build/SpofAnalyzers.props
            build/SpofAnalyzers.targets
            build/dirs.proj
            build/presets/default.globalconfig
            build/presets/minimal.globalconfig
            build/presets/none.globalconfig
            build/presets/recommended.globalconfig
            build/presets/strict-errors.globalconfig
            build/presets/strict.globalconfig
            buildMultiTargeting/SpofAnalyzers.targets
            buildTransitive/SpofAnalyzers.props
            buildTransitive/SpofAnalyzers.targets
            icon.png
            tasks/SpofAnalyzers.Tasks.dll
            """
    )]
    [InlineData(
        "SpofAnalyzers.Annotations",
        """
            README.md
            SpofAnalyzers.Annotations.nuspec
            build/SpofAnalyzers.Annotations.targets
            icon.png
            src/AcceptSpofAttribute.cs
            """
    )]
    public void A_package_contains_exactly_the_expected_files(string id, string expected)
    {
        var files = Directory
            .GetFiles(Package.GetContentFolder(id), "*", SearchOption.AllDirectories)
            .Select(f => Path.GetRelativePath(Package.GetContentFolder(id), f).Replace('\\', '/'))
            .Where(f =>
                !f.StartsWith("_rels/", StringComparison.Ordinal)
                && !f.StartsWith("package/", StringComparison.Ordinal)
                && f != "[Content_Types].xml"
            )
            .Order(StringComparer.Ordinal);
        Assert.Equal(expected.ReplaceLineEndings("\n"), string.Join("\n", files));
    }

    [Theory]
    [InlineData("SpofAnalyzers")]
    [InlineData("SpofAnalyzers.Annotations")]
    public void The_package_is_a_development_dependency_without_dependencies(string id)
    {
        var metadata = XDocument.Load(Path.Combine(Package.GetContentFolder(id), id + ".nuspec")).Root!.Elements().Single();
        Assert.Equal("true", Value("developmentDependency"));
        Assert.Equal(id, Value("id"));
        Assert.Null(Value("dependencies"));

        string? Value(string name) => metadata.Elements().SingleOrDefault(e => e.Name.LocalName == name)?.Value;
    }

    /// <summary>
    /// Roslyn 4.8 itself requires these versions of System.Memory and System.Threading.Tasks.Extensions.
    /// The code fixes load the analyzers from the same folder.
    /// </summary>
    [Theory]
    [InlineData(
        "SpofAnalyzers.dll",
        "Microsoft.CodeAnalysis 4.8.0.0, Microsoft.CodeAnalysis.CSharp 4.8.0.0, System.Collections.Immutable 7.0.0.0, System.Memory 4.0.1.2, netstandard 2.0.0.0, System.Reflection.Metadata 7.0.0.0"
    )]
    [InlineData(
        "SpofAnalyzers.CodeFixes.dll",
        "Microsoft.CodeAnalysis 4.8.0.0, Microsoft.CodeAnalysis.CSharp 4.8.0.0, Microsoft.CodeAnalysis.Workspaces 4.8.0.0, System.Threading.Tasks.Extensions 4.2.0.1, System.Collections.Immutable 7.0.0.0, System.Memory 4.0.1.2, netstandard 2.0.0.0"
    )]
    public void An_assembly_needs_nothing_that_the_oldest_host_lacks(string name, string allowed)
    {
        using var file = new PEReader(
            File.OpenRead(Path.Combine(Package.GetContentFolder("SpofAnalyzers"), "analyzers", "dotnet", "cs", name))
        );
        var metadata = file.GetMetadataReader();
        var references = metadata
            .AssemblyReferences.Select(metadata.GetAssemblyReference)
            .Select(r => metadata.GetString(r.Name) + " " + r.Version)
            .Where(r => !r.StartsWith("SpofAnalyzers ", StringComparison.Ordinal))
            .ToArray();
        Assert.NotEmpty(references);
        Assert.Empty(references.Except(allowed.Split(", ")));
    }

    /// <summary>
    /// A rule can read a property with <c>BuildProperty</c> or <c>IsTrue</c> only if the package makes it visible to the
    /// compiler.
    /// </summary>
    [Fact]
    public void Every_build_property_that_a_rule_reads_is_visible_to_the_compiler()
    {
        var visible = XDocument
            .Load(Path.Combine(Package.GetContentFolder("SpofAnalyzers"), "build", "SpofAnalyzers.props"))
            .Descendants("CompilerVisibleProperty")
            .Select(p => p.Attribute("Include")!.Value)
            .ToHashSet(StringComparer.Ordinal);
        var sources = Directory
            .GetFiles(Checkout.GetPath("src", "SpofAnalyzers", "Rules"), "*.cs", SearchOption.AllDirectories)
            .Select(File.ReadAllText);
        var asked = sources
            .SelectMany(s =>
                System.Text.RegularExpressions.Regex.Matches(
                    s,
                    "ptions\\.(?:GetBuildProperty|IsBuildPropertyTrue)\\(\"(\\w+)\"\\)"
                )
            )
            .Select(m => m.Groups[1].Value)
            .Concat(["RepositoryUrl", "PackageProjectUrl"])
            .ToHashSet(StringComparer.Ordinal);
        Assert.Superset(new HashSet<string> { "IsTestProject", "OutputType", "RootNamespace" }, asked);
        Assert.Empty(asked.Except(visible));
    }
}
