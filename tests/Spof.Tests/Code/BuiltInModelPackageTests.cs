using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using NuGet.Frameworks;
using Spof.Code.ModelChecks;
using Spof.Code.Packages;
using Spof.Code.References;
using Spof.Libraries;

namespace Spof.Code.Tests;

/// <summary>Checks the built-in models against the bundled libraries. <c>eng/check-models</c> adds more packages.</summary>
public sealed class BuiltInModelPackageTests(ITestOutputHelper output)
{
    private static readonly string? AssetsPath = Environment.GetEnvironmentVariable("SPOF_MODEL_ASSETS");

    /// <summary>The methods that sign a URL, or create an object whose own calls count as remote.</summary>
    private static readonly string[] DeliberatelyLocalMethods =
    [
        "GetPreSignedURL",
        "GetPreSignedURLAsync",
        "Clone",
        "GetServer",
        "OpenSession",
        "LightweightSession",
        "QuerySession",
        "GetItemQueryIterator",
        "GetItemLinqQueryable",
    ];

    [Fact]
    public void Every_name_exists_in_its_package_or_is_listed_with_a_reason()
    {
        var types = new PublicTypes(LoadAssemblies());
        var libraries = LibraryModels.BuiltIn.Libraries;

        var results = libraries
            .Select(library => (Library: library, Names: ModelChecker.Check(library, types)))
            .Where(result => result.Names is not null)
            .ToList();

        output.WriteLine($"Checked {results.Count} of {libraries.Count} models.");
        var unmatched = results
            .SelectMany(result => result.Names!, (result, name) => (Key: $"{GetLabel(result.Library)} {name.Name}", Name: name))
            .DistinctBy(item => item.Key)
            .ToList();
        var listed = ReadListedNames();
        var problems = unmatched
            .Where(item => !listed.Contains(item.Key))
            .Select(item => $"{item.Key}: no such {item.Name.Kind}; nearest: {item.Name.FindNearest()}")
            .ToList();
        if (AssetsPath is not null)
        {
            problems.AddRange(listed.Except(unmatched.Select(item => item.Key)).Select(key => $"{key}: listed needlessly"));
        }

        Assert.NotEmpty(results);
        Assert.True(problems.Count == 0, "Correct the models or UnmatchedModelNames.txt:\n" + string.Join('\n', problems));
    }

    [LongFact]
    public void No_model_hides_a_remote_method()
    {
        var files = ListRestoredAssemblies()
            .Concat(File.ReadLines(Path.Combine(AppContext.BaseDirectory, "refs.txt")))
            .Select(path => new PackageFile(Path.GetFileNameWithoutExtension(path), path))
            .Where(file => !KnownAssemblies.IsFramework(file.AssemblyName))
            .DistinctBy(file => file.AssemblyName);
        var packages = new PackageSet(files.Select(file => new PackageAssembly(file)), []);
        var classifier = new PackageCallClassifier(
            packages,
            LibraryModels.BuiltIn,
            new(new() { RootPath = AppContext.BaseDirectory })
        );
        var types = new PublicTypes(LoadAssemblies());

        var hidden = LibraryModels
            .BuiltIn.Libraries.SelectMany(library => new ModelCoverage(library, types, classifier).FindHiddenMethods())
            .Where(method => !DeliberatelyLocalMethods.Contains(method.Name))
            .Select(method => $"{method.ContainingType}.{method.Name}")
            .ToHashSet();

        Assert.True(hidden.Count == 0, "Add these to the models:\n" + string.Join('\n', hidden));
    }

    private static string GetLabel(Library library) => library.Packages.FirstOrDefault() ?? library.Server!.Name;

    private static HashSet<string> ReadListedNames()
    {
        var lines = File.ReadLines(Checkout.GetPath("tests", "Spof.Tests", "Code", "UnmatchedModelNames.txt"))
            .TakeWhile(line => AssetsPath is null || !line.Contains("eng/checks/models", StringComparison.Ordinal));
        return
        [
            .. from line in lines
            where !line.StartsWith('#')
            let words = line.Split([':', ' '], StringSplitOptions.RemoveEmptyEntries)
            from name in words.Skip(1)
            select $"{words[0]} {name}",
        ];
    }

    /// <summary>A compilation holds one version of an assembly, so each further version has a compilation of its own.</summary>
    private static IEnumerable<IAssemblySymbol> LoadAssemblies()
    {
        var framework = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "refs.txt"))
            .Where(path => path.Contains(".App.Ref", StringComparison.OrdinalIgnoreCase));
        var bundled = Directory
            .GetFiles(BundledLibraries.Folder, "*.dll", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal);
        var versions = framework
            .Concat(bundled)
            .Concat(ListRestoredAssemblies())
            .GroupBy(Path.GetFileName, path => MetadataReference.CreateFromFile(path))
            .ToList();
        return from index in Enumerable.Range(0, versions.Max(files => files.Count()))
            let compilation = CSharpCompilation.Create(
                "Models",
                references: versions.Select(files => files.Take(index + 1).Last())
            )
            from reference in versions.SelectMany(files => files.Skip(index).Take(1))
            let assembly = compilation.GetAssemblyOrModuleSymbol(reference) as IAssemblySymbol
            where assembly is not null
            select assembly;
    }

    private static IEnumerable<string> ListRestoredAssemblies() =>
        AssetsPath is null
            ? []
            : ProjectAssets
                .Read(AssetsPath, NuGetFramework.Parse("net11.0"))!
                .Packages.Values.SelectMany(package => package.Assemblies);
}
