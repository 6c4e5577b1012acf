using System.Collections.Concurrent;
using System.ComponentModel;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Projects;
using Spof.Code.Sources;
using SpofAnalyzers.Rules;

namespace Spof.Code.Exact;

/// <summary>
/// Updates projects with the compiler arguments from a design-time build or a binary log. A project without such arguments keeps
/// the values that were read from its project file.
/// </summary>
internal sealed class BuildBasedProjectLoader(
    ScanRoot root,
    ConcurrentBag<Gap> gaps,
    IReadOnlyDictionary<string, ProjectFile> projects
)
{
    /// <summary>Returns the projects, updated from a design-time build.</summary>
    public async Task<IReadOnlyDictionary<string, ProjectFile>> EvaluateAsync(CancellationToken cancellationToken)
    {
        var toEvaluate = projects
            .Values.Where(ShouldEvaluate)
            .Select(p => new ProjectToEvaluate(p.Path, p.ChosenFramework))
            .ToArray();
        if (toEvaluate.Length == 0)
        {
            return projects;
        }

        try
        {
            return await DesignTimeBuild.RunAsync(toEvaluate, root.Folder, ApplyBuildResult, cancellationToken);
        }
        catch (Win32Exception)
        {
            return FallBackToSource(toEvaluate[0].Path, "the .NET SDK cannot be started");
        }
    }

    /// <summary>Returns the projects, updated from a binary log.</summary>
    /// <exception cref="InvalidDataException">The log cannot be read or contains none of the projects.</exception>
    public IReadOnlyDictionary<string, ProjectFile> LoadFromBinaryLog(string path, CancellationToken cancellationToken)
    {
        var frameworks = projects
            .Values.Where(p => p.ChosenFramework is not null)
            .ToDictionary(p => p.Path, p => p.ChosenFramework!, ScanRoot.PathComparer);
        var invocations = BinaryLogReader.Read(path, frameworks, cancellationToken);
        return invocations.Keys.Any(projects.ContainsKey)
            ? ApplyBuildResult(invocations, "binlog", GapKind.Note, _ => "the log contains no compiler call for the project")
            : throw new InvalidDataException(
                "the binary log contains none of the scanned projects; create it from a build of this folder"
            );
    }

    private IReadOnlyDictionary<string, ProjectFile> ApplyBuildResult(DesignTimeResult result)
    {
        if (result.IsSdkMissing)
        {
            return FallBackToSource(
                root.FindFileAbove("global.json", root.Folder) ?? root.Folder,
                "the required .NET SDK is not installed"
            );
        }

        return ApplyBuildResult(result.Invocations, "exact", GapKind.Error, DescribeFailure);

        string DescribeFailure(string projectPath)
        {
            var errorCodeSuffix = result.ErrorCodes.TryGetValue(projectPath, out var codes) ? $" ({codes[0]})" : "";
            return $"the SDK cannot evaluate the project{errorCodeSuffix}";
        }
    }

    /// <summary>Tests are not analyzed, and MSBuild cannot load a file-based app.</summary>
    private static bool ShouldEvaluate(ProjectFile project) =>
        project.Kind != ProjectKind.Test && !FileBasedApp.IsSourcePath(project.Path);

    /// <summary>Reports a gap and returns all projects as they were read from source, with the reason.</summary>
    private Dictionary<string, ProjectFile> FallBackToSource(string path, string reason)
    {
        gaps.Add(new Gap(root.CreatePosition(path), $"--exact: {reason}; all projects are read from source.", GapKind.Error));
        return projects.Values.ToDictionary(p => p.Path, p => p with { SourceFallbackReason = reason }, ScanRoot.PathComparer);
    }

    /// <summary>Updates each project from its compiler invocation, and reports a gap for each project that has none.</summary>
    /// <param name="invocations">The compiler invocations, by project path.</param>
    /// <param name="loader">The command-line option that supplied them: "exact" or "binlog".</param>
    /// <param name="kind">The kind of gap to report for a project without an invocation.</param>
    /// <param name="getReason">Returns the reason why the project at a path has no invocation.</param>
    private Dictionary<string, ProjectFile> ApplyBuildResult(
        IReadOnlyDictionary<string, CompilerInvocation> invocations,
        string loader,
        GapKind kind,
        Func<string, string> getReason
    )
    {
        var updatedProjects = new Dictionary<string, ProjectFile>(projects, ScanRoot.PathComparer);
        foreach (var project in projects.Values.Where(ShouldEvaluate))
        {
            if (invocations.TryGetValue(project.Path, out var invocation) && invocation.Arguments.Count > 0)
            {
                updatedProjects[project.Path] = ApplyBuildResult(project, invocation, loader);
            }
            else
            {
                var reasonText = getReason(project.Path);
                gaps.Add(new Gap(root.CreatePosition(project.Path), $"--{loader}: {reasonText}; it is read from source.", kind));
                updatedProjects[project.Path] = project with { SourceFallbackReason = reasonText };
            }
        }

        return updatedProjects;
    }

    /// <summary>Returns the project as the compiler sees it. This replaces the gaps from reading the project file.</summary>
    private ProjectFile ApplyBuildResult(ProjectFile project, CompilerInvocation invocation, string loader)
    {
        var arguments = CSharpCommandLineParser.Default.Parse(invocation.Arguments, project.Directory, sdkDirectory: null);
        var files = arguments.SourceFiles.Select(f => f.Path).Distinct(ScanRoot.PathComparer).ToArray();
        var projectGaps = new List<Gap>();
        if (invocation.RestoreErrors.Count > 0)
        {
            var codes = string.Join(", ", invocation.RestoreErrors);
            projectGaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    $"--{loader}: the last restore of the project failed ({codes}). Run 'dotnet restore' and fix its errors.",
                    GapKind.Error
                )
            );
        }

        // A binary log already lists the sources that its build generated.
        var generatedBefore = loader == "binlog" ? [] : project.PreviouslyGeneratedSources;
        var projectReferences = invocation.References is { } references
            ?
            [
                .. references
                    .Where(r => projects.ContainsKey(r) && !ScanRoot.PathComparer.Equals(r, project.Path))
                    .Distinct(ScanRoot.PathComparer)
                    .Order(StringComparer.Ordinal),
            ]
            : project.ProjectReferences;
        return project with
        {
            Loader = loader,
            AssemblyName = arguments.CompilationName ?? project.AssemblyName,
            OutputKind = arguments.CompilationOptions.OutputKind,
            LanguageVersion = arguments.ParseOptions.LanguageVersion,
            IsNullable = arguments.CompilationOptions.NullableContextOptions != NullableContextOptions.Disable,
            AllowsUnsafe = arguments.CompilationOptions.AllowUnsafe,
            NoWarn =
            [
                .. arguments
                    .CompilationOptions.SpecificDiagnosticOptions.Where(o => o.Value == ReportDiagnostic.Suppress)
                    .Select(o => o.Key)
                    .Order(StringComparer.Ordinal),
            ],
            PreprocessorSymbols = [.. arguments.ParseOptions.PreprocessorSymbolNames.Order(StringComparer.Ordinal)],
            Sources = [.. files.Where(root.Contains).Order(StringComparer.Ordinal)],
            GeneratedSources =
            [
                .. files
                    .Where(f => !root.Contains(f))
                    .Select(f => ReadGeneratedSource(f, project, loader, projectGaps))
                    .OfType<GeneratedSource>()
                    .OrderBy(g => g.Name, StringComparer.Ordinal),
            ],
            PreviouslyGeneratedSources = generatedBefore,
            // The generated sources now contain the global usings and the InternalsVisibleTo attributes.
            Usings = [],
            FriendAssemblyNames = [],
            ProjectReferences = projectReferences,
            CompilerReferences = invocation.IsRestored
                ?
                [
                    .. arguments
                        .MetadataReferences.Select(r => Path.GetFullPath(r.Reference, project.Directory))
                        .Distinct(ScanRoot.PathComparer),
                ]
                : null,
            BuildCatalogPaths =
            [
                .. arguments
                    .AdditionalFiles.Select(f => Path.GetFullPath(f.Path, project.Directory))
                    .Where(ParsedCatalog.IsCatalogPath),
            ],
            Gaps = [.. projectGaps],
        };
    }

    /// <summary>Reads a source file from the build or from a package. It is compiled, but not analyzed.</summary>
    private GeneratedSource? ReadGeneratedSource(string path, ProjectFile project, string loader, List<Gap> projectGaps)
    {
        try
        {
            return new GeneratedSource(Path.GetFileName(path), SourceFileReader.Read(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            projectGaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    $"--{loader}: generated source '{Path.GetFileName(path)}' cannot be read: {FileReadErrors.Describe(e)}."
                )
            );
            return null;
        }
    }
}
