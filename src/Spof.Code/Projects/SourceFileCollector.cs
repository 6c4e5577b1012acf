namespace Spof.Code.Projects;

/// <summary>Collects the source files of a project from the default items of its SDK and its <c>Compile</c> items.</summary>
internal sealed class SourceFileCollector(
    ScanRoot root,
    ProjectEvaluation evaluation,
    ProjectItemReader itemReader,
    Func<string, bool> isExcluded,
    ICollection<Gap> gaps
)
{
    private readonly HashSet<string> _paths = new(ScanRoot.PathComparer);
    private readonly List<string> _razorFilePaths = [];

    /// <summary>The full paths of the C# source files, in ordinal order.</summary>
    public ImmutableArray<string> Paths => [.. _paths.Order(StringComparer.Ordinal)];

    /// <summary>The full paths of the Razor components, views and import files, in ordinal order.</summary>
    public ImmutableArray<string> RazorFilePaths => [.. _razorFilePaths.Order(StringComparer.Ordinal)];

    /// <summary>Adds the files that the SDK includes implicitly.</summary>
    public void AddDefaultItems()
    {
        var properties = evaluation.Properties;
        var includesSources = !IsFalse(properties["EnableDefaultCompileItems"]);
        var includesRazorFiles =
            includesSources || evaluation.Sdks.Contains("Microsoft.NET.Sdk.Web", StringComparer.OrdinalIgnoreCase);
        if (evaluation.Sdks.Count == 0 || IsFalse(properties["EnableDefaultItems"]) || !includesRazorFiles)
        {
            return;
        }

        string[] outputFolders = [Path.Join(evaluation.Directory, "bin"), Path.Join(evaluation.Directory, "obj")];
        var excludes = properties["DefaultItemExcludes"]
            .SplitEscaped()
            .Select(p => MSBuildGlob.Parse(evaluation.Directory, p))
            .ToArray();
        var walker = new FolderWalker(root, gaps)
        {
            ShouldSkipFolder = f => outputFolders.Contains(f, ScanRoot.PathComparer) || isExcluded(f),
        };
        foreach (var file in walker.EnumerateFiles(evaluation.Directory).Concat(UnsavedFiles.ListNewFiles(evaluation.Directory)))
        {
            var extension = Path.GetExtension(file.AsSpan());
            if (extension.Equals(".cs", StringComparison.OrdinalIgnoreCase))
            {
                if (includesSources && !excludes.Any(e => e.Matches(file)))
                {
                    AddSource(file);
                }
            }
            else if (IsRazorExtension(extension) && !isExcluded(file) && !excludes.Any(e => e.Matches(file)))
            {
                _razorFilePaths.Add(file);
            }
        }
    }

    private static bool IsRazorExtension(ReadOnlySpan<char> extension) =>
        extension.Equals(".razor", StringComparison.OrdinalIgnoreCase)
        || extension.Equals(".cshtml", StringComparison.OrdinalIgnoreCase);

    /// <summary>Applies the <c>Remove</c>, <c>Include</c> and <c>Exclude</c> attributes of a <c>Compile</c> item.</summary>
    public void ApplyCompileItem(UnevaluatedProjectItem item)
    {
        foreach (var remove in itemReader.ReadPatterns(item, "Remove"))
        {
            _paths.RemoveWhere(remove.Matches);
        }

        var excludes = itemReader.ReadPatterns(item, "Exclude").ToArray();
        foreach (var pattern in itemReader.ReadIncludes(item))
        {
            if (pattern.IsLiteral && excludes.Any(e => e.Matches(pattern.Folder)))
            {
                continue;
            }

            if (!root.Contains(pattern.Folder))
            {
                itemReader.ReportGap(item, $"Compile item '{pattern.FileName}' is outside the scanned root; not followed.");
            }
            else if (pattern.IsLiteral)
            {
                if (File.Exists(pattern.Folder))
                {
                    AddSource(pattern.Folder);
                }
                else if (Path.GetExtension(pattern.Folder) == ".cs")
                {
                    itemReader.ReportGap(item, $"Source file '{root.GetRelativePath(pattern.Folder)}' does not exist.");
                }
            }
            else
            {
                var walker = new FolderWalker(root, gaps) { ShouldSkipFolder = isExcluded };
                foreach (var file in walker.EnumerateFiles(pattern.Folder))
                {
                    if (
                        file.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
                        && pattern.Matches(file)
                        && !excludes.Any(e => e.Matches(file))
                    )
                    {
                        AddSource(file);
                    }
                }
            }
        }
    }

    private static bool IsFalse(ExpandedText value) => value.Text.Trim().Equals("false", StringComparison.OrdinalIgnoreCase);

    private void AddSource(string file)
    {
        if (!isExcluded(file))
        {
            _paths.Add(file);
        }
    }
}
