namespace Spof.Code.Projects;

/// <summary>Collects the source files of a project from the default items of its SDK and its <c>Compile</c> items.</summary>
internal sealed class SourceItems(
    ScanRoot root,
    ProjectEvaluation evaluation,
    ItemText text,
    Func<string, bool> isExcluded,
    ICollection<Gap> gaps
)
{
    private readonly HashSet<string> _paths = new(ScanRoot.PathComparer);
    private readonly List<string> _pages = [];

    /// <summary>The full paths of the C# source files, in ordinal order.</summary>
    public ImmutableArray<string> Paths => [.. _paths.Order(StringComparer.Ordinal)];

    /// <summary>The full paths of the Razor components, views and import files, in ordinal order.</summary>
    public ImmutableArray<string> Pages => [.. _pages.Order(StringComparer.Ordinal)];

    /// <summary>Adds the files that the SDK includes implicitly.</summary>
    public void AddDefaults()
    {
        var properties = evaluation.Properties;
        var takesSources = !IsFalse(properties["EnableDefaultCompileItems"]);
        var takesPages = takesSources || evaluation.Sdks.Contains("Microsoft.NET.Sdk.Web", StringComparer.OrdinalIgnoreCase);
        if (evaluation.Sdks.Count == 0 || IsFalse(properties["EnableDefaultItems"]) || !takesPages)
        {
            return;
        }

        string[] output = [Path.Join(evaluation.Directory, "bin"), Path.Join(evaluation.Directory, "obj")];
        var excludes = properties["DefaultItemExcludes"]
            .Text.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(p => PathPattern.Parse(evaluation.Directory, p))
            .ToArray();
        var walk = new FolderWalk(root, gaps) { Skip = f => output.Contains(f, ScanRoot.PathComparer) || isExcluded(f) };
        foreach (var file in walk.Files(evaluation.Directory))
        {
            var extension = Path.GetExtension(file.AsSpan());
            if (extension.Equals(".cs", StringComparison.OrdinalIgnoreCase))
            {
                if (takesSources && !excludes.Any(e => e.Matches(file)))
                {
                    AddSource(file);
                }
            }
            else if (
                (
                    extension.Equals(".razor", StringComparison.OrdinalIgnoreCase)
                    || extension.Equals(".cshtml", StringComparison.OrdinalIgnoreCase)
                ) && !isExcluded(file)
            )
            {
                _pages.Add(file);
            }
        }
    }

    /// <summary>Applies the <c>Remove</c>, <c>Include</c> and <c>Exclude</c> attributes of a <c>Compile</c> item.</summary>
    public void Apply(PendingItem item)
    {
        foreach (var pattern in text.List(item, "Remove"))
        {
            var remove = PathPattern.Parse(evaluation.Directory, pattern);
            _paths.RemoveWhere(remove.Matches);
        }

        var excludes = text.List(item, "Exclude").Select(p => PathPattern.Parse(evaluation.Directory, p)).ToArray();
        foreach (var include in text.List(item, "Include"))
        {
            var pattern = PathPattern.Parse(evaluation.Directory, include);
            if (!root.Contains(pattern.Folder))
            {
                text.Report(
                    item,
                    $"Compile item '{Path.GetFileName(ScanRoot.Native(include))}' is outside the scanned root; not followed."
                );
            }
            else if (pattern.IsLiteral)
            {
                if (File.Exists(pattern.Folder))
                {
                    AddSource(pattern.Folder);
                }
                else if (Path.GetExtension(pattern.Folder) == ".cs")
                {
                    text.Report(item, $"Source file '{root.Relative(pattern.Folder)}' does not exist.");
                }
            }
            else
            {
                foreach (var file in new FolderWalk(root, gaps) { Skip = isExcluded }.Files(pattern.Folder))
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
