using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using NuGet.Frameworks;

namespace Spof.Code.Projects;

/// <summary>Represents a NuGet package reference of a project.</summary>
/// <param name="Id">The package ID as written.</param>
/// <param name="Version">The version or version range as written, or null if none is specified.</param>
/// <param name="IsPrivate">Whether the reference is hidden from projects that reference this one.</param>
internal sealed record PackageReference(string Id, string? Version, bool IsPrivate)
{
    /// <summary>Whether central package management is enabled but lists no version for this package.</summary>
    public bool IsMissingCentralVersion { get; init; }
}

/// <summary>Represents an MSBuild <c>Using</c> item.</summary>
internal sealed record GlobalUsing(string Name, string? Alias, bool IsStatic);

/// <summary>Represents a source file outside the repository that the build compiles into a project.</summary>
internal sealed record GeneratedSource(string Name, SourceText Text);

/// <summary>Represents an evaluated project file, including its imports, for one target framework.</summary>
internal sealed record ProjectFile
{
    /// <summary>The full path of the project file. A decompiled assembly has a path below <see cref="PathOnDisk"/>.</summary>
    public required string Path { get; init; }

    public required string AssemblyName { get; init; }

    /// <summary>The name used in IDs: the assembly name, or the relative path if several projects share that name.</summary>
    public string LogicalName
    {
        get => field ?? AssemblyName;
        init;
    }

    /// <summary>The ID of the package that the project builds. Defaults to the assembly name.</summary>
    public string PackageId
    {
        get => field ?? AssemblyName;
        init;
    }

    public required string RootNamespace { get; init; }

    public ProjectKind Kind { get; init; }

    public required NuGetFramework Framework { get; init; }

    /// <summary>The moniker of the analyzed framework of a multi-targeted project, or null for a single-targeted one.</summary>
    public string? ChosenFramework { get; init; }

    /// <summary>The frameworks of a multi-targeted project that are not analyzed.</summary>
    public ImmutableArray<UnselectedTargetFramework> UnselectedFrameworks { get; init; } = [];

    /// <summary>
    /// How the project was read: <c>source</c> (by parsing its project file), <c>exact</c> (from a design-time build),
    /// <c>binlog</c> (from an MSBuild binary log) or <c>package</c> (by decompiling an assembly).
    /// </summary>
    public string Loader { get; init; } = "source";

    public bool IsDecompiled => Loader == LoadQuality.PackageLoader;

    /// <summary>The public key of a decompiled assembly, by which other packages reference it; empty if it has none.</summary>
    public ImmutableArray<byte> PublicKey { get; init; } = [];

    /// <summary>Why the project file was only parsed although build results were requested, or null.</summary>
    public string? SourceFallbackReason { get; init; }

    public OutputKind OutputKind { get; init; } = OutputKind.DynamicallyLinkedLibrary;

    public LanguageVersion LanguageVersion { get; init; } = LanguageVersion.Latest;

    public bool IsNullable { get; init; }

    public bool AllowsUnsafe { get; init; }

    /// <summary>The IDs of the diagnostics that are disabled for the whole project.</summary>
    public ImmutableArray<string> NoWarn { get; init; } = [];

    public ImmutableArray<string> PreprocessorSymbols { get; init; } = [];

    /// <summary>The full paths of the C# source files, in a deterministic order.</summary>
    public ImmutableArray<string> Sources { get; init; } = [];

    /// <summary>The full paths of the Razor components, views and import files, in a deterministic order.</summary>
    public ImmutableArray<string> RazorFilePaths { get; init; } = [];

    public ImmutableArray<GeneratedSource> GeneratedSources { get; init; } = [];

    /// <summary>The full path of the intermediate output folder, usually <c>obj</c>.</summary>
    public required string IntermediateFolder { get; init; }

    /// <summary>The full paths of sources in the repository that a previous build generated, in order of preference.</summary>
    public ImmutableArray<string> PreviouslyGeneratedSources { get; init; } = [];

    public ImmutableArray<GlobalUsing> Usings { get; init; } = [];

    /// <summary>The assembly names from the project's <c>InternalsVisibleTo</c> items.</summary>
    public ImmutableArray<string> FriendAssemblyNames { get; init; } = [];

    /// <summary>The full paths of the referenced C# projects inside the scan root.</summary>
    public ImmutableArray<string> ProjectReferences { get; init; } = [];

    public ImmutableArray<PackageReference> Packages { get; init; } = [];

    /// <summary>The IDs of the missing packages that were replaced with the scanned projects that build them.</summary>
    public ImmutableArray<string> SubstitutedPackageIds { get; init; } = [];

    /// <summary>The full paths of referenced assemblies that are stored in the repository.</summary>
    public ImmutableArray<string> AssemblyReferences { get; init; } = [];

    /// <summary>
    /// The full paths of all references that the build passes to the compiler, including project outputs. Null if the
    /// references must be resolved without a build.
    /// </summary>
    public ImmutableArray<string>? CompilerReferences { get; init; }

    /// <summary>
    /// The full paths of the catalog files that the build passes to the analyzers, including files outside the scan root.
    /// Empty if no build was requested.
    /// </summary>
    public ImmutableArray<string> BuildCatalogPaths { get; init; } = [];

    /// <summary>Whether the project compiles against ASP.NET Core.</summary>
    public bool UsesAspNetCore { get; init; }

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The project file. For a decompiled assembly, it is that of a project that references the package.</summary>
    public string PathOnDisk => IsDecompiled ? Directory : Path;

    public string Directory => System.IO.Path.GetDirectoryName(Path)!;
}
