using Spof.Code.References;

namespace Spof.Code.Exact;

/// <summary>Describes how the build invokes the compiler for one project.</summary>
/// <param name="Project">The full path of the project.</param>
/// <param name="IsRestored">True if the project's packages were restored, so that its references are complete.</param>
/// <param name="References">The full paths of the referenced projects; null if they are unknown.</param>
/// <param name="Arguments">The compiler arguments.</param>
internal sealed record CompilerInvocation(
    string Project,
    bool IsRestored,
    IReadOnlyList<string>? References,
    IReadOnlyList<string> Arguments
)
{
    private const string ProjectLinePrefix = "project=";
    private const string AssetsLinePrefix = "assets=";
    private const string ReferenceLinePrefix = "reference=";

    /// <summary>
    /// The NuGet error codes of the project's last restore, such as NU1101. Empty if it succeeded or never ran.
    /// </summary>
    public IReadOnlyList<string> RestoreErrors { get; init; } = [];

    /// <summary>Parses the file that the design-time build wrote for one project.</summary>
    /// <param name="lines">The lines that the MSBuild target of <see cref="DesignTimeBuild"/> wrote.</param>
    /// <returns>The invocation, or null if the lines name no project.</returns>
    public static CompilerInvocation? Parse(IReadOnlyList<string> lines)
    {
        string? project = null;
        string? assets = null;
        var references = new List<string>();
        var arguments = new List<string>(lines.Count);
        foreach (var line in lines)
        {
            if (line.StartsWith(ProjectLinePrefix, StringComparison.Ordinal))
            {
                project = line[ProjectLinePrefix.Length..];
            }
            else if (line.StartsWith(AssetsLinePrefix, StringComparison.Ordinal))
            {
                assets = line[AssetsLinePrefix.Length..];
            }
            else if (line.StartsWith(ReferenceLinePrefix, StringComparison.Ordinal))
            {
                references.Add(Path.GetFullPath(line[ReferenceLinePrefix.Length..]));
            }
            else if (line.Length > 0)
            {
                arguments.Add(line);
            }
        }

        if (project is null)
        {
            return null;
        }

        // A failed restore also writes the assets file, but without the packages that it did not find.
        var hasAssets = File.Exists(assets);
        var errors = hasAssets ? ProjectAssets.ReadRestoreErrors(assets!) : [];
        return new CompilerInvocation(Path.GetFullPath(project), hasAssets && errors.Count == 0, references, arguments)
        {
            RestoreErrors = errors,
        };
    }
}
