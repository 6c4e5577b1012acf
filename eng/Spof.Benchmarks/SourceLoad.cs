using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.Code;

namespace Spof.Benchmarks;

/// <summary>
/// Runs only the loading phase of a scan: projects, references, syntax trees, and the index of words that selects the files to
/// analyze.
/// </summary>
internal static class SourceLoad
{
    /// <returns>The numbers of parsed files and lines.</returns>
    public static async Task<(int Files, long Lines)> OpenAsync(string folder, CancellationToken cancellation)
    {
        var reading = new CodeAnalysisRun(
            new ScanRoot(folder, null),
            new CodeReaderOptions { RootPath = folder },
            null,
            cancellation
        );
        await reading.LoadAsync();
        var trees = reading.LoadedProjects.Values.SelectMany(r => r.Sources.HandwrittenTrees).Distinct().ToArray();
        Parallel.ForEach(trees, tree => FileWordFilter.Get(tree, cancellation));
        return (trees.Length, trees.Sum(t => (long)t.GetText(cancellation).Lines.Count));
    }

    /// <summary>
    /// Runs only the parser on the sources of a generated solution. The trees stay in memory, as in a compilation.
    /// </summary>
    /// <returns>The number of files.</returns>
    public static int Parse(string folder)
    {
        var options = new CSharpParseOptions(documentationMode: DocumentationMode.None);
        var files = Directory
            .EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            .Where(f => Path.GetFileName(Path.GetDirectoryName(f)) != "Migrations")
            .ToArray();
        var trees = new SyntaxTree[files.Length];
        Parallel.For(0, files.Length, i => trees[i] = CSharpSyntaxTree.ParseText(File.ReadAllText(files[i]), options));
        return trees.Length;
    }
}
