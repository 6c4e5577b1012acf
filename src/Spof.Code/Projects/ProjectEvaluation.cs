using System.Xml.Linq;
using Spof.Shared;

namespace Spof.Code.Projects;

/// <summary>Represents an MSBuild item whose evaluation is deferred until all properties are known.</summary>
/// <param name="Element">The item element.</param>
/// <param name="File">The full path of the file that declares the item.</param>
/// <param name="Conditions">The conditions of the enclosing groups and of the item, outermost first.</param>
internal sealed record UnevaluatedProjectItem(XElement Element, string File, IReadOnlyList<string> Conditions);

/// <summary>
/// Evaluates a project file and its imports for one target framework, setting properties in order and collecting items.
/// Targets and tasks are not run.
/// </summary>
internal sealed partial class ProjectEvaluation
{
    private const int MaxDepth = 24;

    /// <summary>Properties that affect compilation. An unsupported expression in one of them is reported as a gap.</summary>
    private static readonly HashSet<string> CompilationPropertyNames = new(StringComparer.OrdinalIgnoreCase)
    {
        "TargetFramework",
        "TargetFrameworks",
        "AssemblyName",
        "RootNamespace",
        "OutputType",
        "DefineConstants",
        "LangVersion",
        "ImplicitUsings",
        "EnableDefaultItems",
        "EnableDefaultCompileItems",
        "DefaultItemExcludes",
        "IsTestProject",
        "ManagePackageVersionsCentrally",
    };

    private readonly ScanRoot _root;
    private readonly string _projectPath;
    private readonly string _directory;
    private readonly XDocument _document;
    private readonly List<Gap> _gaps = [];
    private readonly List<UnevaluatedProjectItem> _items = [];
    private readonly List<string> _sdks = [];

    private ProjectEvaluation(ScanRoot root, string project, XDocument document, string? solution, string? targetFramework)
    {
        _root = root;
        _projectPath = project;
        _document = document;
        _directory = Path.GetDirectoryName(project)!;
        Expander = new MSBuildPropertyExpander(Properties, root);
        Properties.SetGlobalProperty("Configuration", "Release");
        Properties.SetGlobalProperty("Platform", "AnyCPU");
        Properties.SetGlobalProperty("OS", "Unix");
        Properties.SetGlobalProperty("MSBuildProjectDirectory", _directory);
        Properties.SetGlobalProperty("MSBuildProjectFullPath", project);
        Properties.SetGlobalProperty("MSBuildProjectFile", Path.GetFileName(project));
        Properties.SetGlobalProperty("MSBuildProjectName", Path.GetFileNameWithoutExtension(project));
        Properties.SetGlobalProperty("MSBuildProjectExtension", Path.GetExtension(project));
        Properties.SetGlobalProperty("MSBuildRuntimeType", "Core");
        if (solution is not null)
        {
            Properties.SetGlobalProperty("SolutionDir", Path.GetDirectoryName(solution)! + Path.DirectorySeparatorChar);
            Properties.SetGlobalProperty("SolutionName", Path.GetFileNameWithoutExtension(solution));
        }

        if (targetFramework is not null)
        {
            Properties.SetGlobalProperty("TargetFramework", targetFramework);
        }
    }

    public MSBuildPropertyTable Properties { get; } = new();

    public MSBuildPropertyExpander Expander { get; }

    public IReadOnlyList<UnevaluatedProjectItem> Items => _items;

    /// <summary>The names of the project SDKs, without versions. Empty for a non-SDK-style project.</summary>
    public IReadOnlyList<string> Sdks => _sdks;

    public IReadOnlyList<Gap> Gaps => _gaps;

    public string Directory => _directory;

    /// <summary>Evaluates the properties of a project and collects its items.</summary>
    /// <param name="root">The scan root.</param>
    /// <param name="project">The full path of the project file.</param>
    /// <param name="document">The parsed project file.</param>
    /// <param name="solution">The full path of the solution that lists the project, or null.</param>
    /// <param name="targetFramework">The framework to evaluate for, or null to use the one that the project specifies.</param>
    public static ProjectEvaluation Evaluate(
        ScanRoot root,
        string project,
        XDocument document,
        string? solution,
        string? targetFramework
    )
    {
        var evaluation = new ProjectEvaluation(root, project, document, solution, targetFramework);
        evaluation.Evaluate();
        return evaluation;
    }

    /// <summary>Evaluates an MSBuild condition. Returns null if its value is unknown.</summary>
    public bool? EvaluateCondition(string? condition) =>
        MSBuildConditionEvaluator.Evaluate(condition, Expander, _root, _directory);

    /// <summary>
    /// Returns false if any condition is false. Otherwise returns null if any is unknown, and true if all are true.
    /// </summary>
    public bool? EvaluateAllConditions(IReadOnlyList<string> conditions)
    {
        bool? combined = true;
        foreach (var condition in conditions)
        {
            var result = EvaluateCondition(condition);
            if (result == false)
            {
                return false;
            }

            combined = result is null ? null : combined;
        }

        return combined;
    }

    /// <summary>Sets the <c>MSBuildThisFile*</c> properties, which change with every import.</summary>
    public void SetCurrentFile(string file)
    {
        Properties.Set("MSBuildThisFileFullPath", file);
        Properties.Set("MSBuildThisFile", Path.GetFileName(file));
        Properties.Set("MSBuildThisFileName", Path.GetFileNameWithoutExtension(file));
        Properties.Set("MSBuildThisFileDirectory", Path.GetDirectoryName(file)! + Path.DirectorySeparatorChar);
    }

    private void Evaluate()
    {
        var rootElement = _document.Root;
        if (rootElement is null || !rootElement.Name.LocalName.Equals("Project", StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidDataException("the root element is not 'Project'.");
        }

        AddSdks(rootElement, rootElement.GetAttributeValue("Sdk"));
        foreach (var element in rootElement.Descendants().Where(e => e.Name.LocalName is "Sdk" or "Import"))
        {
            AddSdks(element, element.GetAttributeValue(element.Name.LocalName == "Sdk" ? "Name" : "Sdk"));
        }

        if (_sdks.Count > 0)
        {
            // Globs are built on these properties. If they were empty, "$(OutDir)**" would match every file.
            Properties.Set("BaseOutputPath", "bin/");
            Properties.Set("OutputPath", "bin/Release/");
            Properties.Set("OutDir", "bin/Release/");
            Properties.Set("BaseIntermediateOutputPath", "obj/");
            Properties.Set("IntermediateOutputPath", "obj/Release/");
            Properties.Set("MSBuildProjectExtensionsPath", "obj/");
            ImportNearestFileAbove("Directory.Build.props");
            ImportNearestFileAbove("Directory.Packages.props");
        }

        Visit(rootElement, _projectPath, conditions: [], depth: 0);
        if (_sdks.Count > 0)
        {
            Properties.SetDefault(
                "TargetFrameworkIdentifier",
                Expander.Expand("$([MSBuild]::GetTargetFrameworkIdentifier('$(TargetFramework)'))").Text
            );
            ImportNearestFileAbove("Directory.Build.targets");
        }
    }

    private void AddSdks(XElement element, string? names)
    {
        foreach (var name in (names ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            var slash = name.IndexOf('/');
            var sdkName = slash < 0 ? name : name[..slash];
            if (!_sdks.Contains(sdkName, StringComparer.OrdinalIgnoreCase))
            {
                _sdks.Add(sdkName);
                if (!KnownProjectSdks.IsKnown(sdkName))
                {
                    ReportGap(
                        element,
                        _projectPath,
                        $"SDK '{TruncateAndRedact(sdkName)}' is not a .NET SDK; its additions to the project are not read."
                    );
                }
            }
        }
    }

    private void Visit(XElement parent, string file, IReadOnlyList<string> conditions, int depth)
    {
        if (depth > MaxDepth)
        {
            ReportGap(parent, file, "Elements are nested too deeply; the inner ones are not read.");
            return;
        }

        SetCurrentFile(file);
        foreach (var element in parent.Elements())
        {
            switch (element.Name.LocalName.ToUpperInvariant())
            {
                case "PROPERTYGROUP":
                    SetProperties(element, file);
                    break;
                case "ITEMGROUP":
                    AddItems(element, file, conditions);
                    break;
                case "IMPORT" when element.GetAttributeValue("Sdk") is null:
                    VisitImport(element, file, conditions, depth);
                    break;
                case "IMPORTGROUP":
                    if (EvaluateConditionOrReportGap(element, file) == true)
                    {
                        Visit(element, file, conditions, depth + 1);
                    }

                    break;
                case "CHOOSE":
                    VisitChoose(element, file, conditions, depth);
                    break;
                case "TARGET":
                    ReportGeneratedSources(element, file);
                    break;
            }
        }
    }

    private void SetProperties(XElement group, string file)
    {
        var groupCondition = EvaluateCondition(group.GetAttributeValue("Condition"));
        if (groupCondition == false)
        {
            return;
        }

        foreach (var property in group.Elements())
        {
            var name = property.Name.LocalName;
            var propertyCondition = EvaluateCondition(property.GetAttributeValue("Condition"));
            if (propertyCondition == false)
            {
                continue;
            }

            if (groupCondition is null || propertyCondition is null)
            {
                if (CompilationPropertyNames.Contains(name))
                {
                    ReportGap(property, file, $"Condition of property '{name}' cannot be evaluated; the property is unchanged.");
                }

                continue;
            }

            var value = Expander.Expand(property.Value.Trim());
            if (!value.IsFullyExpanded && CompilationPropertyNames.Contains(name))
            {
                ReportGap(
                    property,
                    file,
                    $"Property '{name}' uses '{TruncateAndRedact(value.UnsupportedExpression!)}', which cannot be evaluated."
                );
            }

            Properties.Set(name, value);
        }
    }

    private void AddItems(XElement group, string file, IReadOnlyList<string> outer)
    {
        var conditions = AppendCondition(outer, group);
        foreach (var item in group.Elements())
        {
            _items.Add(new UnevaluatedProjectItem(item, file, AppendCondition(conditions, item)));
        }
    }

    private static IReadOnlyList<string> AppendCondition(IReadOnlyList<string> conditions, XElement element) =>
        element.GetAttributeValue("Condition") is { Length: > 0 } elementCondition
            ? [.. conditions, elementCondition]
            : conditions;

    private void VisitChoose(XElement choose, string file, IReadOnlyList<string> conditions, int depth)
    {
        foreach (var branch in choose.Elements())
        {
            var conditionResult = branch.Name.LocalName.Equals("Otherwise", StringComparison.OrdinalIgnoreCase)
                ? true
                : EvaluateConditionOrReportGap(branch, file);
            if (conditionResult != false)
            {
                if (conditionResult == true)
                {
                    Visit(branch, file, conditions, depth + 1);
                }

                return;
            }
        }
    }

    /// <summary>Reports a gap if a target adds source files, because those files do not exist before a build.</summary>
    private void ReportGeneratedSources(XElement target, string file)
    {
        var compileItem = target
            .Descendants()
            .FirstOrDefault(e => e.Name.LocalName == "Compile" && e.GetAttributeValue("Include") is not null);
        if (compileItem is not null)
        {
            ReportGap(
                compileItem,
                file,
                $"Target '{target.GetAttributeValue("Name")}' adds sources during the build; targets are not run."
            );
        }
    }

    private bool? EvaluateConditionOrReportGap(XElement element, string file)
    {
        var conditionResult = EvaluateCondition(element.GetAttributeValue("Condition"));
        if (conditionResult is null)
        {
            ReportGap(element, file, $"Condition of '{element.Name.LocalName}' cannot be evaluated; its content is not read.");
        }

        return conditionResult;
    }

    private void ReportGap(XObject? node, string file, string reason)
    {
        var position = node is null
            ? _root.CreatePosition(file)
            : _root.CreatePosition(file, SafeXml.GetLineNumber(node), SafeXml.GetColumnNumber(node));
        _gaps.Add(new Gap(position, reason) { Subject = GapSubject.ProjectStatement });
    }

    /// <summary>Truncates an expression to 80 characters and masks possible secrets, for use in a message.</summary>
    internal static string TruncateAndRedact(string text) =>
        LiteralRedactor.RedactMSBuildExpression(text.Length <= 80 ? text : text[..77] + "...");
}
