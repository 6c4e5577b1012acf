namespace Spof.Code.Projects;

/// <summary>
/// Represents the intermediate output of a previous build or restore, including generated sources (gRPC, OpenAPI, package
/// usings and persisted source generator output). These sources let types bind without running any generator.
/// </summary>
internal sealed class ExistingBuildOutput
{
    /// <summary>The configurations to search, in order. Projects are evaluated for Release but usually built as Debug.</summary>
    private static readonly string[] BuildConfigurationNames = ["Release", "Debug"];

    /// <summary>Suffixes of generated files to skip, because assembly attributes and Razor are read from their origin.</summary>
    private static readonly string[] IgnoredFileSuffixes =
    [
        "AssemblyInfo.cs",
        "AssemblyAttributes.cs",
        "_razor.g.cs",
        ".razor.g.cs",
        "_cshtml.g.cs",
        ".cshtml.g.cs",
    ];

    private ExistingBuildOutput(string folder, ImmutableArray<string> sources)
    {
        Folder = folder;
        Sources = sources;
    }

    /// <summary>The full path of the intermediate output folder, usually <c>obj</c>.</summary>
    public string Folder { get; }

    /// <summary>The full paths of the generated sources for one configuration and framework, framework-specific first.</summary>
    public ImmutableArray<string> Sources { get; }

    /// <summary>Finds the intermediate output folder of a project and the generated sources in it.</summary>
    /// <param name="root">The scan root. Files outside it are ignored.</param>
    /// <param name="evaluation">The project, evaluated for the target framework.</param>
    /// <param name="isExcluded">Returns true for a full path that the user excluded.</param>
    /// <param name="gaps">Receives a gap for each folder that cannot be read.</param>
    public static ExistingBuildOutput ReadOutput(
        ScanRoot root,
        ProjectEvaluation evaluation,
        Func<string, bool> isExcluded,
        ICollection<Gap> gaps
    )
    {
        var properties = evaluation.Properties;
        var moniker = properties["TargetFramework"].Text.Trim();
        var usesArtifactsOutput = properties.IsTrue("UseArtifactsOutput");
        var folder = usesArtifactsOutput
            ? GetArtifactsObjFolder(root, evaluation)
            : ScanRoot.Combine(
                evaluation.Directory,
                Path.TrimEndingDirectorySeparator(GetPropertyOrDefault(properties, "BaseIntermediateOutputPath", "obj"))
            );
        var candidateFolders = usesArtifactsOutput
            ? BuildConfigurationNames
                .SelectMany(c => new[] { $"{c}_{moniker}", c })
                .Select(name => Path.Join(folder, name.ToLowerInvariant()))
            : BuildConfigurationNames.SelectMany(c => new[] { Path.Join(folder, c, moniker), Path.Join(folder, c) });
        var foundFiles = new List<string>();
        foreach (var outputFolder in candidateFolders.Where(f => Directory.Exists(f) && root.Contains(f)))
        {
            // A configuration folder may contain subfolders for other target frameworks, which must be skipped.
            var walker = new FolderWalker(root, gaps)
            {
                ShouldSkipFolder = f => isExcluded(f) || TargetFrameworks.Parse(Path.GetFileName(f)) is not null,
            };
            foundFiles.AddRange(walker.EnumerateFiles(outputFolder));
            if (foundFiles.Count > 0)
            {
                break;
            }
        }

        if (Directory.Exists(folder) && root.Contains(folder))
        {
            foundFiles.AddRange(new FolderWalker(root, gaps) { ShouldSkipFolder = _ => true }.EnumerateFiles(folder));
        }

        if (FindGeneratedFilesFolder(root, evaluation) is { } generated)
        {
            foundFiles.AddRange(new FolderWalker(root, gaps) { ShouldSkipFolder = isExcluded }.EnumerateFiles(generated));
        }

        return new ExistingBuildOutput(
            folder,
            [.. foundFiles.Where(f => IsSource(f) && !isExcluded(f)).Distinct(ScanRoot.PathComparer)]
        );
    }

    /// <summary>Returns the folder that source generators write to, if it exists inside the project folder.</summary>
    private static string? FindGeneratedFilesFolder(ScanRoot root, ProjectEvaluation evaluation)
    {
        var configuredPath = GetPropertyOrDefault(evaluation.Properties, "CompilerGeneratedFilesOutputPath", "");
        if (string.IsNullOrEmpty(configuredPath))
        {
            return null;
        }

        var folder = ScanRoot.Combine(evaluation.Directory, configuredPath);
        if (!folder.StartsWith(evaluation.Directory + Path.DirectorySeparatorChar, StringComparison.Ordinal))
        {
            return null;
        }

        return Directory.Exists(folder) && root.Contains(folder) ? folder : null;
    }

    /// <summary>Returns true if a generated source has the name of the file, ignoring case, punctuation and extension.</summary>
    public bool HasSourceGeneratedFrom(string file)
    {
        var name = GetAlphanumericFileName(file);
        return Sources.Any(s => GetAlphanumericFileName(s).Equals(name, StringComparison.OrdinalIgnoreCase));

        static string GetAlphanumericFileName(string path) =>
            string.Concat(Path.GetFileNameWithoutExtension(ScanRoot.NormalizeSeparators(path)).Where(char.IsLetterOrDigit));
    }

    private static bool IsSource(string file) =>
        file.EndsWith(".cs", StringComparison.OrdinalIgnoreCase)
        && !IgnoredFileSuffixes.Any(a => file.EndsWith(a, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns the project's folder in the artifacts output layout, by default next to the nearest <c>Directory.Build.props</c>.
    /// </summary>
    private static string GetArtifactsObjFolder(ScanRoot root, ProjectEvaluation evaluation)
    {
        var parent = root.FindFileAbove("Directory.Build.props", evaluation.Directory) is { } props
            ? Path.GetDirectoryName(props)!
            : evaluation.Directory;
        var artifacts = ScanRoot.Combine(
            evaluation.Directory,
            GetPropertyOrDefault(evaluation.Properties, "ArtifactsPath", Path.Join(parent, "artifacts"))
        );
        return Path.Join(artifacts, "obj", evaluation.Properties["MSBuildProjectName"].Text);
    }

    private static string GetPropertyOrDefault(MSBuildPropertyTable properties, string name, string defaultValue) =>
        properties[name] is { IsFullyExpanded: true, Text: var text } && text.Trim() is { Length: > 0 } trimmed
            ? trimmed
            : defaultValue;
}
