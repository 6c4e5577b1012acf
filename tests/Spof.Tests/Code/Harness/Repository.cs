using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Files;
using Spof.Model;

namespace Spof.Code.Tests.Harness;

/// <summary>
/// A repository in a temporary folder. Its package folder is empty unless a test fills it, so tests do not depend on the machine.
/// </summary>
internal sealed class Repository : IDisposable
{
    /// <summary>Assemblies of the framework and of the packages that tests compile against.</summary>
    private static readonly string[] Bag = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "refs.txt"));

    private static readonly ImmutableArray<MetadataReference> Framework =
    [
        .. Bag.Where(p =>
                p.Contains("Microsoft.NETCore.App.Ref", StringComparison.Ordinal)
                || p.EndsWith("Microsoft.Extensions.DependencyInjection.Abstractions.dll", StringComparison.Ordinal)
            )
            .Select(p => MetadataReference.CreateFromFile(p)),
    ];

    private readonly string _base = Directory.CreateTempSubdirectory("spof-code-").FullName;

    public Repository() => Directory.CreateDirectory(Root);

    public string Root => Path.Combine(_base, "repo");

    /// <summary>A sibling folder of the root that is not scanned.</summary>
    public string Outside => Path.Combine(_base, "outside");

    public string Packages => Path.Combine(_base, "packages");

    public string this[string path] => Path.Combine(Root, path.Replace('/', Path.DirectorySeparatorChar));

    public Repository AddFile(string path, string text)
    {
        Write(this[path], text);
        return this;
    }

    public Repository AddFileOutsideRoot(string path, string text)
    {
        Write(Path.Combine(Outside, path), text);
        return this;
    }

    /// <summary>Adds a file of a restored package by its path below the package folder: <c>id/version/…</c>.</summary>
    public Repository AddPackageFile(string path, string text)
    {
        Write(Path.Combine(Packages, path.Replace('/', Path.DirectorySeparatorChar)), text);
        return this;
    }

    /// <summary>Adds a restored package with one assembly compiled from the source.</summary>
    public Repository AddPackage(
        string id,
        string version,
        string source,
        string folder = "lib/netstandard2.0",
        string dependencies = ""
    )
    {
        var package = Path.Combine(Packages, id.ToLowerInvariant(), version);
        Write(
            Path.Combine(package, id.ToLowerInvariant() + ".nuspec"),
            $"<package><metadata><id>{id}</id><version>{version}</version><dependencies>{dependencies}</dependencies></metadata></package>"
        );
        var assembly = Path.Combine(package, folder.Replace('/', Path.DirectorySeparatorChar), id + ".dll");
        Directory.CreateDirectory(Path.GetDirectoryName(assembly)!);
        var emitted = CSharpCompilation
            .Create(id, [CSharpSyntaxTree.ParseText(source)], Framework, new(OutputKind.DynamicallyLinkedLibrary))
            .Emit(assembly);
        Assert.True(emitted.Success, string.Join("\n", emitted.Diagnostics));
        return this;
    }

    /// <summary>Adds real packages that are restored on this machine. Adds all of them if no IDs are given.</summary>
    public Repository AddRestoredPackages(params string[] ids)
    {
        var library = Bag.First(p => p.EndsWith("StackExchange.Redis.dll", StringComparison.Ordinal));
        var folder = library[..library.IndexOf("stackexchange.redis", StringComparison.Ordinal)];
        Directory.CreateDirectory(Packages);
        foreach (
            var package in ids.Length > 0
                ? ids.Select(id => Path.Combine(folder, id.ToLowerInvariant()))
                : Directory.GetDirectories(folder)
        )
        {
            SymbolicLinks.CreateToFolder(Path.Combine(Packages, Path.GetFileName(package)), package);
        }

        return this;
    }

    public Task<CodeModel> ReadAsync(
        string? target = null,
        string[]? exclude = null,
        int parallelism = 0,
        string? folder = null,
        bool isExact = false,
        string? binaryLog = null,
        string? cache = null,
        bool restores = false,
        Files.ScanBudget? budget = null,
        CancellationToken cancellationToken = default
    )
    {
        Restore();
        return new CodeReader().ReadAsync(
            new CodeReaderOptions
            {
                RootPath = Root,
                FolderPath = folder,
                TargetPath = target,
                Exclude = [.. exclude ?? []],
                MaxParallelism = parallelism,
                UseDesignTimeBuild = isExact,
                BinaryLogPath = binaryLog,
                CacheFolder = cache,
                ShouldRestorePackages = restores,
                Budget = budget,
            },
            progress: null,
            cancellationToken
        );
    }

    /// <summary>Restores the projects from <see cref="Packages"/>, if the test has added any.</summary>
    public void Restore()
    {
        if (Directory.Exists(Packages))
        {
            FakeRestore.Run(Root, Packages);
        }
    }

    public ProjectFile ReadProject(string path) =>
        new ProjectFileReader(new ScanRoot(Root), _ => false).Read(this[path], solution: null);

    /// <summary>Compiles one project that has no project references.</summary>
    public CSharpCompilation Compile(string path) => Compile(path, []);

    public CSharpCompilation Compile(string path, IReadOnlyList<ProjectFile> referenced)
    {
        var root = new ScanRoot(Root);
        var reading = new ProjectAnalysisState(ReadProject(path));
        Restore();
        var resolver = new ReferenceResolver(root, new FrameworkAssemblyLocator(SdkLocation.GetDotnetFolders()), new(root));
        reading.References = resolver.Resolve(reading.File, referenced);
        reading.Sources = new ProjectSourceParser(root, new(), new()).Parse(reading.File, CancellationToken.None);
        reading.CreateCompilation([], new());
        return reading.Compilation!;
    }

    public void Dispose() => Directory.Delete(_base, recursive: true);

    private static void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}

internal static class CompilationTestExtensions
{
    public static ImmutableArray<string> GetErrors(this Compilation compilation) =>
        [.. compilation.GetDiagnostics().Where(d => d.Severity == DiagnosticSeverity.Error).Select(d => d.ToString())];

    /// <summary>
    /// Returns the method that a call with this name binds to, as "Type.Method", or null if the call does not bind.
    /// </summary>
    public static string? GetBoundMethod(this Compilation compilation, string method)
    {
        foreach (var tree in compilation.SyntaxTrees)
        {
            var call = tree.GetRoot()
                .DescendantNodes()
                .OfType<InvocationExpressionSyntax>()
                .FirstOrDefault(i =>
                    i.Expression switch
                    {
                        MemberAccessExpressionSyntax m => m.Name.Identifier.ValueText == method,
                        IdentifierNameSyntax n => n.Identifier.ValueText == method,
                        _ => false,
                    }
                );
            if (call is not null)
            {
                return compilation.GetSemanticModel(tree).GetSymbolInfo(call).Symbol is { } symbol
                    ? symbol.ContainingType.ToDisplayString() + "." + symbol.Name
                    : null;
            }
        }

        return null;
    }
}
