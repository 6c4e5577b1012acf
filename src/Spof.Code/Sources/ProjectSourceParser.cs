using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Caching;
using Spof.Code.Projects;
using SpofAnalyzers.Code;

namespace Spof.Code.Sources;

/// <summary>The parsed sources of a project.</summary>
/// <param name="AllTrees">All syntax trees to compile, including generated code.</param>
/// <param name="HandwrittenTrees">The non-generated syntax trees, which are analyzed.</param>
/// <param name="Gaps">The files that could not be read.</param>
internal sealed record ProjectSources(
    ImmutableArray<SyntaxTree> AllTrees,
    ImmutableArray<SyntaxTree> HandwrittenTrees,
    ImmutableArray<Gap> Gaps
);

/// <summary>Parses the sources of projects. A file that several projects compile with the same options is parsed once.</summary>
internal sealed class ProjectSourceParser(ScanRoot root, ScanBudget budget, CompilationCache cache)
{
    /// <summary>Disables nullable analysis, which no rule uses and which adds a second pass over every bound method.</summary>
    private static readonly KeyValuePair<string, string>[] DisableNullableAnalysisFeatures =
    [
        new("run-nullable-analysis", "never"),
    ];

    private readonly ConcurrentDictionary<(string Path, string Options), Lazy<ParsedSource>> _parsedSources = new();

    public ProjectSources Parse(ProjectFile project, CancellationToken cancellationToken)
    {
        KeyValuePair<string, string>[] features = FileBasedApp.IsSourcePath(project.Path)
            ? [.. DisableNullableAnalysisFeatures, new("FileBasedProgram", "true")]
            : DisableNullableAnalysisFeatures;
        var options = new CSharpParseOptions(
            project.LanguageVersion,
            DocumentationMode.None,
            preprocessorSymbols: project.PreprocessorSymbols
        ).WithFeatures(features);
        var optionsKey = $"{project.LanguageVersion}|{options.Features.Count}|{string.Join('|', project.PreprocessorSymbols)}";
        var allTrees = ImmutableArray.CreateBuilder<SyntaxTree>(project.Sources.Length + 1);
        var handwrittenTrees = ImmutableArray.CreateBuilder<SyntaxTree>(project.Sources.Length);
        var gaps = ImmutableArray.CreateBuilder<Gap>();
        foreach (var path in project.Sources)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var source = GetOrParse(path);
            if (source.Gap is not null)
            {
                gaps.Add(source.Gap);
            }

            if (source.Tree is null)
            {
                continue;
            }

            allTrees.Add(source.Tree);
            if (!source.IsGenerated)
            {
                handwrittenTrees.Add(source.Tree);
            }
        }

        var razorTrees = new RazorFileLoader(root, project, options, gaps, budget, cache).Parse(handwrittenTrees);
        foreach (var tree in razorTrees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (CreateGapIfTooDeep(tree) is { } tooDeep)
            {
                gaps.Add(tooDeep);
                continue;
            }

            allTrees.Add(tree);
            handwrittenTrees.Add(tree);
        }

        gaps.AddRange(UnselectedFrameworkCodeFinder.FindUnanalyzedCode(root, project, handwrittenTrees));
        foreach (var generated in project.GeneratedSources)
        {
            allTrees.Add(cache.Parse(generated.Text, options, generated.Name));
        }

        if (GenerateUsingsAndAttributes(project) is { Length: > 0 } generatedCode)
        {
            allTrees.Add(cache.Parse(SourceText.From(generatedCode), options, project.AssemblyName + ".Items.g.cs"));
        }

        AddPreviouslyGeneratedSources(
            allTrees,
            gaps,
            project.PreviouslyGeneratedSources.Except(project.Sources, ScanRoot.PathComparer),
            GetOrParse
        );
        return new ProjectSources(allTrees.ToImmutable(), handwrittenTrees.ToImmutable(), gaps.ToImmutable());

        ParsedSource GetOrParse(string path) =>
            _parsedSources.GetOrAdd((path, optionsKey), k => new Lazy<ParsedSource>(() => Parse(k.Path, options))).Value;
    }

    /// <summary>Adds the sources of a previous build, except stale ones that redeclare a type of the current sources.</summary>
    private static void AddPreviouslyGeneratedSources(
        ImmutableArray<SyntaxTree>.Builder all,
        ImmutableArray<Gap>.Builder gaps,
        IEnumerable<string> paths,
        Func<string, ParsedSource> parse
    )
    {
        DeclaredTypeNameSet? declared = null;
        foreach (var source in paths.Select(parse))
        {
            declared ??= DeclaredTypeNameSet.FromSyntaxTrees(all);
            if (source.Gap is not null)
            {
                gaps.Add(source.Gap);
            }
            else if (source.Tree is not null && declared.TryAdd(source.Tree))
            {
                all.Add(source.Tree);
            }
        }
    }

    private ParsedSource Parse(string path, CSharpParseOptions options)
    {
        if (!root.Contains(path))
        {
            return new ParsedSource(Tree: null, IsGenerated: false, root.CreateLinkGap(path));
        }

        try
        {
            var relative = root.GetRelativePath(path);
            if (SourceFileReader.IsMigration(path, relative))
            {
                return new ParsedSource(Tree: null, IsGenerated: true, Gap: null);
            }

            var text = SourceFileReader.Read(path);
            budget.AddInput(root.Resolve(path) ?? path, text.Length);

            if (NestingDepthGuard.FindExcessiveNesting(text.Length, text.CopyTo) is { } excessiveNestingOffset)
            {
                return new ParsedSource(
                    Tree: null,
                    IsGenerated: false,
                    new Gap(
                        ToSourcePosition(relative, text.Lines.GetLinePosition(excessiveNestingOffset)),
                        $"Brackets or operators nest deeper than {NestingDepthGuard.MaxDepth} levels; the file is not read.",
                        GapKind.Error
                    )
                );
            }

            var tree = cache.Parse(text, options, relative);
            if (CreateGapIfTooDeep(tree) is { } tooDeep)
            {
                return new ParsedSource(Tree: null, IsGenerated: false, tooDeep);
            }

            return new ParsedSource(tree, GeneratedCode.IsGeneratedFile(relative, text), FindFirstSyntaxError(tree));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return new ParsedSource(
                Tree: null,
                IsGenerated: false,
                new Gap(root.CreatePosition(path), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
            );
        }
    }

    /// <summary>Returns a gap if the tree exceeds the maximum syntax depth; otherwise, null.</summary>
    private Gap? CreateGapIfTooDeep(SyntaxTree tree)
    {
        var pending = new Stack<(SyntaxNode Node, int Depth)>([(tree.GetRoot(), 0)]);
        while (pending.TryPop(out var next))
        {
            if (next.Depth > budget.MaxSyntaxDepth)
            {
                return ScanBudget.CreateGap(new(tree.FilePath, 1), "the depth of syntax");
            }

            // A short node cannot be deep. Skipping it keeps the compiler from creating objects for most nodes of the tree.
            if (next.Depth + next.Node.FullSpan.Length > budget.MaxSyntaxDepth)
            {
                foreach (var child in next.Node.ChildNodes())
                {
                    pending.Push((child, next.Depth + 1));
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Returns a gap for the first syntax error, or null. The rest of the tree is still analyzed. An <c>#error</c> directive
    /// (CS1029) is intentional and is ignored.
    /// </summary>
    private static Gap? FindFirstSyntaxError(SyntaxTree tree)
    {
        var error = tree.GetDiagnostics().FirstOrDefault(d => d is { Severity: DiagnosticSeverity.Error, Id: not "CS1029" });
        if (error is null)
        {
            return null;
        }

        return new Gap(
            ToSourcePosition(tree.FilePath, error.Location.GetLineSpan().StartLinePosition),
            $"Not valid C# ({error.Id}: {error.GetMessage(CultureInfo.InvariantCulture).TrimEnd('.')}); nearby code may be missed.",
            GapKind.Error
        );
    }

    private static SourcePosition ToSourcePosition(string path, LinePosition position) =>
        new(path, position.Line + 1, position.Character + 1);

    /// <summary>
    /// Generates the code that the build emits for <c>Using</c> and <c>InternalsVisibleTo</c> items. Invalid names are skipped.
    /// </summary>
    private static string GenerateUsingsAndAttributes(ProjectFile project)
    {
        var text = new StringBuilder();
        var validUsings = project.Usings.Distinct().Where(u => IsSafeName(u.Name) && (u.Alias is null || IsSafeName(u.Alias)));
        foreach (var u in validUsings)
        {
            var modifier = u.IsStatic ? "static " : "";
            var aliasPrefix = u.Alias is null ? "" : u.Alias + " = ";
            text.Append("global using ").Append(modifier).Append(aliasPrefix).Append("global::").Append(u.Name).Append(";\n");
        }

        foreach (var friend in project.FriendAssemblyNames.Where(IsSafeName))
        {
            text.Append("[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"").Append(friend).Append("\")]\n");
        }

        return text.ToString();
    }

    private static bool IsSafeName(string text) =>
        text.All(c => char.IsLetterOrDigit(c) || c is '.' or '_' or '-' or '<' or '>' or ',' or ' ');

    /// <summary>Represents the result of parsing one source file.</summary>
    /// <param name="Tree">The syntax tree, or null if the file was skipped or could not be read.</param>
    /// <param name="IsGenerated">Whether the file is compiled only to complete partial types, and is not analyzed.</param>
    /// <param name="Gap">The problem that occurred while reading the file, or null.</param>
    private sealed record ParsedSource(SyntaxTree? Tree, bool IsGenerated, Gap? Gap);
}
