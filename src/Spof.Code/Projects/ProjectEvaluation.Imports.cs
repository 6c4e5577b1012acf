using System.Xml.Linq;

namespace Spof.Code.Projects;

/// <content>Follows explicit imports and the imports that the SDK adds implicitly.</content>
internal sealed partial class ProjectEvaluation
{
    private const int MaxImports = 200;

    /// <summary>
    /// Properties that point to MSBuild's own files. Imports that use them are skipped; their effect is built in.
    /// </summary>
    private static readonly string[] BuildSystemPathMarkers =
    [
        "$(MSBuildToolsPath)",
        "$(MSBuildBinPath)",
        "$(MSBuildExtensionsPath",
        "$(VSToolsPath)",
        "$(NuGetPackageRoot)",
    ];

    private readonly HashSet<string> _importedPaths = new(ScanRoot.PathComparer);

    private void ImportNearestFileAbove(string file)
    {
        SetCurrentFile(_projectPath);
        var path = Expander.Expand($"$([MSBuild]::GetPathOfFileAbove('{file}', '$(MSBuildProjectDirectory)'))");
        if (path is { Text.Length: > 0 })
        {
            ImportFile(path.Text, import: null, _projectPath, conditions: [], depth: 0);
        }
    }

    private void VisitImport(XElement import, string file, IReadOnlyList<string> conditions, int depth)
    {
        var unexpandedPath = import.GetAttributeValue("Project") ?? "";

        if (BuildSystemPathMarkers.Any(p => unexpandedPath.Contains(p, StringComparison.OrdinalIgnoreCase)))
        {
            return;
        }

        var conditionResult = EvaluateCondition(import.GetAttributeValue("Condition"));
        if (conditionResult == false)
        {
            return;
        }

        var path = Expander.Expand(unexpandedPath);
        if (conditionResult is null || !path.IsFullyExpanded || path.Escaped.AsSpan().IndexOfAny('*', '?') >= 0)
        {
            ReportGap(import, file, $"Import '{TruncateAndRedact(unexpandedPath)}' cannot be evaluated and is not read.");
            return;
        }

        if (path.Text.Length == 0)
        {
            return;
        }

        var position = _root.CreatePosition(file, SafeXml.GetLineNumber(import), SafeXml.GetColumnNumber(import));
        var imported = _root.MatchCase(ScanRoot.Combine(Path.GetDirectoryName(file)!, path.Text), position, _gaps);
        ImportFile(imported, import, file, conditions, depth + 1);
        SetCurrentFile(file);
    }

    private void ImportFile(string path, XElement? import, string importingFile, IReadOnlyList<string> conditions, int depth)
    {
        if (!_root.Contains(path))
        {
            ReportGap(import, importingFile, $"Import of '{Path.GetFileName(path)}' is outside the scanned root; not followed.");
            return;
        }

        if (!_importedPaths.Add(path))
        {
            return;
        }

        if (_importedPaths.Count > MaxImports)
        {
            ReportGap(
                import,
                importingFile,
                $"More than {MaxImports} files are imported; '{Path.GetFileName(path)}' is not read."
            );
            return;
        }

        if (!File.Exists(path))
        {
            // The file often exists only after a restore or in another checkout. Imports guarded by Exists never get here.
            ReportGap(import, importingFile, $"Imported file '{Path.GetFileName(path)}' does not exist.");
            return;
        }

        if (SafeXml.LoadOrReport(_root, path, _gaps)?.Root is { } rootElement)
        {
            Visit(rootElement, path, conditions, depth);
        }
    }
}
