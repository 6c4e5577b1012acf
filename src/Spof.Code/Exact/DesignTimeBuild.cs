using System.Xml.Linq;

namespace Spof.Code.Exact;

/// <summary>Identifies a project to evaluate.</summary>
/// <param name="Path">The full path of the project file.</param>
/// <param name="TargetFramework">The target framework to evaluate; null if the project has only one.</param>
internal readonly record struct ProjectToEvaluate(string Path, string? TargetFramework);

/// <summary>Represents the result of a design-time build.</summary>
/// <param name="Invocations">The compiler invocations, by full project path.</param>
/// <param name="ErrorCodes">The error codes, by full project path.</param>
/// <param name="IsSdkMissing">True if the required SDK is not installed, so that nothing was evaluated.</param>
internal sealed record DesignTimeResult(
    IReadOnlyDictionary<string, CompilerInvocation> Invocations,
    IReadOnlyDictionary<string, IReadOnlyList<string>> ErrorCodes,
    bool IsSdkMissing
);

/// <summary>
/// Gets the compiler arguments of all projects from one <c>dotnet msbuild</c> process. Like an IDE, it evaluates project files
/// and runs their targets, but it does not compile or restore. Its output goes to a temporary folder.
/// </summary>
internal sealed class DesignTimeBuild
{
    private const string PropsFile = "before.props";
    private const string TargetsFile = "after.targets";
    private const string ProjectFile = "evaluate.proj";
    private const string OutputFolder = "arguments";

    private readonly string _tempFolder;

    private DesignTimeBuild(string tempFolder) => _tempFolder = tempFolder;

    /// <summary>Runs a design-time build of the projects and passes its result to a callback.</summary>
    /// <param name="projects">The projects to evaluate.</param>
    /// <param name="workingFolder">The working directory. A <c>global.json</c> in or above it selects the SDK.</param>
    /// <param name="processResult">Processes the result before the temporary folder is deleted.</param>
    /// <param name="cancellationToken">Terminates the process and its children.</param>
    /// <exception cref="System.ComponentModel.Win32Exception">The SDK could not be started.</exception>
    public static async Task<T> RunAsync<T>(
        IReadOnlyCollection<ProjectToEvaluate> projects,
        string workingFolder,
        Func<DesignTimeResult, T> processResult,
        CancellationToken cancellationToken
    )
    {
        using var scratch = new ScratchFolder("spof-exact-");
        var build = new DesignTimeBuild(scratch.Path);
        build.WriteBuildFiles(projects);
        var output = await SdkProcess.RunAsync(workingFolder, build.GetMSBuildArguments(), cancellationToken);
        return processResult(build.ReadResult(output));
    }

    private void WriteBuildFiles(IEnumerable<ProjectToEvaluate> projects)
    {
        Directory.CreateDirectory(Path.Join(_tempFolder, OutputFolder));
        // BaseIntermediateOutputPath must not change, because the restored packages are found through it.
        WriteTempFile(
            PropsFile,
            $"""
            <Project>
              <PropertyGroup>
                <_SpofFolder>{MSBuildEscaping.Escape(
                _tempFolder
            )}/$(MSBuildProjectName)-$([MSBuild]::StableStringHash('$(MSBuildProjectFullPath)'))/</_SpofFolder>
                <IntermediateOutputPath>$(_SpofFolder)obj/</IntermediateOutputPath>
                <OutDir>$(_SpofFolder)bin/</OutDir>
              </PropertyGroup>
            </Project>
            """
        );
        WriteTempFile(
            TargetsFile,
            $"""
            <Project>
              <Target Name="SpofWriteCompilerArguments" DependsOnTargets="Compile">
                <ItemGroup>
                  <_SpofLine Include="project=$(MSBuildProjectFullPath)" />
                  <_SpofLine Include="assets=$(ProjectAssetsFile)" />
                  <_SpofReference Include="@(ProjectReference)" Condition="'%(ProjectReference.ReferenceOutputAssembly)' != 'false'" />
                  <_SpofLine Include="@(_SpofReference->'reference=%(FullPath)')" />
                </ItemGroup>
                <WriteLinesToFile File="{MSBuildEscaping.Escape(
                _tempFolder
            )}/{OutputFolder}/$([System.Guid]::NewGuid()).txt" Lines="@(_SpofLine);@(CscCommandLineArgs)" Overwrite="true" />
              </Target>
            </Project>
            """
        );
        var items = projects.Select(p => new XElement(
            "ToEvaluate",
            new XAttribute("Include", MSBuildEscaping.Escape(p.Path)),
            p.TargetFramework is { } framework
                ? new XAttribute("AdditionalProperties", "TargetFramework=" + MSBuildEscaping.Escape(framework))
                : null
        ));
        WriteTempFile(
            ProjectFile,
            new XElement(
                "Project",
                new XElement("ItemGroup", items),
                new XElement(
                    "Target",
                    new XAttribute("Name", "Evaluate"),
                    new XElement(
                        "MSBuild",
                        new XAttribute("Projects", "@(ToEvaluate)"),
                        new XAttribute("Targets", "SpofWriteCompilerArguments"),
                        new XAttribute("BuildInParallel", "true"),
                        new XAttribute("ContinueOnError", "true")
                    )
                )
            ).ToString()
        );
    }

    private void WriteTempFile(string name, string content) => File.WriteAllText(Path.Join(_tempFolder, name), content);

    private IEnumerable<string> GetMSBuildArguments() =>
        [
            "msbuild",
            Path.Join(_tempFolder, ProjectFile),
            "-t:Evaluate",
            "-nologo",
            "-nodeReuse:false",
            "-v:q",
            "-clp:ErrorsOnly;NoSummary",
            "-p:Configuration=Release",
            "-p:DesignTimeBuild=true",
            "-p:BuildProjectReferences=false",
            "-p:BuildingProject=false",
            "-p:SkipCompilerExecution=true",
            "-p:ProvideCommandLineArgs=true",
            "-p:SkipCopyBuildProduct=true",
            "-p:ContinueOnError=ErrorAndContinue",
            // Without this, the compile target of a project that is already built would be skipped as up to date.
            "-p:NonExistentFile=__NonExistentSubDir__/__NonExistentFile__",
            "-p:CustomBeforeMicrosoftCommonProps=" + Path.Join(_tempFolder, PropsFile),
            "-p:CustomAfterMicrosoftCommonTargets=" + Path.Join(_tempFolder, TargetsFile),
        ];

    private DesignTimeResult ReadResult(SdkOutput output)
    {
        var invocations = new Dictionary<string, CompilerInvocation>(ScanRoot.PathComparer);
        foreach (var file in Directory.EnumerateFiles(Path.Join(_tempFolder, OutputFolder)))
        {
            if (CompilerInvocation.Parse(File.ReadAllLines(file)) is { } invocation)
            {
                invocations[invocation.Project] = invocation;
            }
        }

        return new DesignTimeResult(invocations, output.ParseErrorCodes(), output.IsSdkMissing);
    }
}
