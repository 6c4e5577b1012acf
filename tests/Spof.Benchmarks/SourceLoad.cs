using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.Code;

namespace Spof.Benchmarks;

/// <summary>Only the loading of a scan: projects, references, parsed files, and the words of each file by which facts are looked for.</summary>
internal static class SourceLoad
{
    /// <returns>Files and lines that were parsed.</returns>
    public static async Task<(int Files, long Lines)> OpenAsync(string folder, CancellationToken cancellation)
    {
        var reading = new CodeReading(
            new ScanRoot(folder, null),
            new CodeReaderOptions { RootPath = folder },
            null,
            cancellation
        );
        await reading.LoadAsync();
        var trees = reading.Readings.Values.SelectMany(r => r.Sources.Written).Distinct().ToArray();
        Parallel.ForEach(trees, tree => TreeSummary.SummaryOfFile(tree, cancellation));
        return (trees.Length, trees.Sum(t => (long)t.GetText(cancellation).Lines.Count));
    }

    /// <summary>The parser alone on the sources of a generated solution; trees are kept, as a compilation keeps them.</summary>
    /// <returns>Number of files.</returns>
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
