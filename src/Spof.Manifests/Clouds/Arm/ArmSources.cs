using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>
/// Finds and caches the Bicep and ARM JSON templates, and matches the deployed ones with their parameter files.
/// </summary>
internal sealed partial class ArmSources(IReadOnlyList<ManifestFile> files, ManifestScanContext scanContext)
{
    private readonly Dictionary<string, ArmTemplate> _parsedTemplates = [];

    /// <summary>The template paths, excluding JSON that was compiled from a Bicep file in the same folder.</summary>
    private readonly List<string> _templatePaths =
    [
        .. files
            .Where(f => !IsParameterFile(f) && !IsLinterTest(f, files) && !IsCompiledFromBicep(f, scanContext.Files))
            .Select(f => f.Path),
    ];

    public static bool IsBicep(string path) =>
        path.EndsWith(".bicep", StringComparison.Ordinal) || path.EndsWith(".bicepparam", StringComparison.Ordinal);

    /// <summary>Returns whether a path has an extension of ARM JSON, which may contain comments.</summary>
    public static bool HasJsonExtension(string path) =>
        ManifestFileExtensions.IsJson(path) || path.EndsWith(".jsonc", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns whether a file is an ARM JSON template or parameter file. The latter may omit <c>$schema</c>.</summary>
    public static bool IsArmJson(ManifestFile file) =>
        GetSchemaRegex().IsMatch(file.Text)
        || (
            file.Name.Contains("param", StringComparison.OrdinalIgnoreCase)
            && GetSchemalessParametersRegex().IsMatch(Proxies.Yarp.JsonComments.ReplaceWithSpaces(file.Text))
        );

    /// <summary>Returns the parsed template at a path, or null if the file is not in the scanned tree.</summary>
    public ArmTemplate? OpenTemplate(string? path, EvaluationContext evaluation) =>
        evaluation.OpenFile(path) is null ? null : GetOrParseTemplate(path!);

    public string? FindTemplatePath(string url, string referencingPath) =>
        CloudRootModule.FindTemplatePath(url, referencingPath, _templatePaths);

    /// <summary>
    /// Returns the templates that no other template references. Subfolders of a main template are treated as a module library,
    /// whose unreferenced templates are not deployed.
    /// </summary>
    public IEnumerable<CloudRootModule> FindRoots()
    {
        var topLevel = FindTopLevelTemplates();
        var parameterFiles = files
            .Where(IsParameterFile)
            .Select(f => f.Path)
            .ToLookup(path => IsBicep(path) ? FindUsedTemplate(path) : FindTemplateForJsonParameters(path, topLevel));
        var mainFolders = topLevel.Where(IsMainTemplate).Select(RepositoryPath.GetFolder).ToHashSet();
        var hasDeployment = topLevel.Exists(path => !IsInModulesFolder(path));
        var templatesWithBicepParameters = _templatePaths.Where(t => parameterFiles[t].Any(IsBicep));
        foreach (var path in topLevel.Union(templatesWithBicepParameters))
        {
            var isEntryPoint = IsMainTemplate(path) && !path.Split('/').Contains("modules");
            var isBelowMain = !isEntryPoint && RepositoryPath.GetAncestorFolders(path).SkipLast(1).Any(mainFolders.Contains);
            var isLibraryModule = isBelowMain || (hasDeployment && IsInModulesFolder(path));
            if (isLibraryModule && !parameterFiles.Contains(path))
            {
                scanContext.AddGap(
                    new Gap(
                        new SourcePosition(path, 1),
                        "not deployed, because no template references it and it has no parameter file",
                        GapKind.Note
                    )
                );
                continue;
            }

            yield return CreateRoot(path, parameterFiles[path]);
        }
    }

    /// <summary>Returns the templates that are not used as modules, or all templates if every one is.</summary>
    private List<string> FindTopLevelTemplates()
    {
        var modulePaths = (
            from path in _templatePaths
            from resource in GetOrParseTemplate(path).Resources
            where resource.ModuleSource is not null
            let module = scanContext.Files.Resolve(RepositoryPath.GetFolder(path), resource.ModuleSource!, resource.At)
            where
                module is not null && module != path && NonProductFolders.GetPurpose(path) <= NonProductFolders.GetPurpose(module)
            select module
        ).ToHashSet();
        var unreferenced = _templatePaths.FindAll(path => !modulePaths.Contains(path));
        return unreferenced.Count > 0 ? unreferenced : _templatePaths;
    }

    private CloudRootModule CreateRoot(string path, IEnumerable<string> parameterFiles)
    {
        var format = IsBicep(path) ? "Bicep" : "ARM";
        var name = IsMainTemplate(path) ? RepositoryPath.GetFolder(path) : Path.ChangeExtension(path, null);
        return new(TargetKind.Arm, format, path, name, EvaluateDeployment)
        {
            DiscoveredParameterSets = [.. parameterFiles.Select(file => ParameterSet.FromFile(file, path))],
            ExplicitParameterFiles = scanContext.ConfiguredDeployments.Parameters.Intersect(parameterFiles).ToList()
                is [_, ..] explicitFiles
                ? explicitFiles
                : null,
        };
    }

    /// <summary>
    /// Returns true for <c>modules/db.bicep</c> and <c>modules/db/main.bicep</c>, but not for a deeper folder, which may be a
    /// service.
    /// </summary>
    private static bool IsInModulesFolder(string path) => path.Split('/').SkipLast(1).TakeLast(2).Contains("modules");

    private static bool IsMainTemplate(string path) => Path.GetFileNameWithoutExtension(path) is "main" or "azuredeploy";

    /// <summary>
    /// Returns true for a file such as <c>main.test.bicep</c>, which gives PSRule values for a template that has a parameter
    /// file.
    /// </summary>
    private static bool IsLinterTest(ManifestFile file, IReadOnlyList<ManifestFile> all) =>
        file.Name.Split('.') is [var name, "test" or "tests", "bicep"]
        && file.Text.Contains(name + ".bicep'", StringComparison.Ordinal)
        && all.Any(other => other.Folder == file.Folder && IsParameterFile(other));

    private static bool IsParameterFile(ManifestFile file)
    {
        if (IsBicep(file.Name))
        {
            // ".bicepparam" ends with 'm'; ".bicep" does not.
            return file.Name.EndsWith('m');
        }

        // Only a parameter file may omit $schema. Group 1 matches the schema of a parameter file.
        var schema = GetSchemaRegex().Match(file.Text);
        return !schema.Success || schema.Groups[1].Success;
    }

    private static bool IsCompiledFromBicep(ManifestFile file, ScannedFiles tree) =>
        !IsBicep(file.Name)
        && file.Text.Contains("\"_generator\"", StringComparison.Ordinal)
        && (
            tree.Contains(Path.ChangeExtension(file.Path, ".bicep"))
            || tree.Contains(RepositoryPath.Join(file.Folder, "main.bicep"))
        );

    [GeneratedRegex("""\$schema"\s*:\s*"[^"]*[dD]eployment(?:Template|(Parameters))\.json""")]
    private static partial Regex GetSchemaRegex();

    [GeneratedRegex("""parameters"\s*:\s*\{\s*"\w+"\s*:\s*\{\s*"(value|reference)""")]
    private static partial Regex GetSchemalessParametersRegex();

    /// <summary>Returns the template that a Bicep parameter file names. If it is not found, reports a gap and returns null.</summary>
    private string? FindUsedTemplate(string path)
    {
        var (source, at) = GetOrParseTemplate(path).Using ?? ("", null);
        if (source == "none")
        {
            return null;
        }

        var template = scanContext.Files.Resolve(RepositoryPath.GetFolder(path), source, at);
        if (template is not null && _templatePaths.Contains(template))
        {
            return template;
        }

        scanContext.AddGap(
            new Gap(
                at ?? new(path, 1),
                "Bicep: the parameter file is not used, because no 'using' line names a template that was read."
            )
        );
        return null;
    }

    /// <summary>
    /// Takes the nearest templates that declare the most of the file's parameters, and prefers one whose name is part of the
    /// file's name, then a main template.
    /// </summary>
    private string? FindTemplateForJsonParameters(string path, List<string> templates)
    {
        var text = scanContext.Files.Open(path)!.Text;
        var candidates = templates
            .GroupBy(t =>
                GetOrParseTemplate(t).Parameters.Count(p => text.Contains($"\"{p.Name}\"", StringComparison.OrdinalIgnoreCase))
            )
            .MaxBy(group => group.Key)
            ?? Enumerable.Empty<string>();
        return CloudRootModule.FindNearest(candidates, t => t, path).MaxBy(t => (GetNameMatchLength(t), IsMainTemplate(t)));

        int GetNameMatchLength(string template)
        {
            var name = Path.GetFileNameWithoutExtension(template);
            return RepositoryPath.GetFileName(path).Contains(name, StringComparison.Ordinal) ? name.Length : 0;
        }
    }

    private ArmTemplate GetOrParseTemplate(string path) => _parsedTemplates.GetOrAdd(path, _ =>
        {
            scanContext.Cancellation.ThrowIfCancellationRequested();
            var file = scanContext.Files.Open(path)!;
            try
            {
                return IsBicep(path)
                    ? new BicepParser(file.Text, file.Start).ReadFile()
                    : ArmJsonParser.ReadTemplate(CloudDeployment.ParseDocument(file));
            }
            catch (EvaluationException broken)
            {
                return new(path) { Errors = [broken] };
            }
            catch (Exception exception) when (!InternalErrors.IsCancellation(exception))
            {
                scanContext.AddGap(InternalErrors.ToGap(exception, file.Start, "parsing a Bicep or ARM file"));
                return new(path);
            }
        });

    private void EvaluateDeployment(CloudDeployment deployment)
    {
        var assigned = Value.CreateMap(deployment.Inputs.Assignments.Select(a => (a.Name, DecodeOrKeepText(a.Text))));
        var inputs = deployment.MergeInputs([
            .. deployment.Parameters.Paths.Select(path => ReadParameterValues(path, deployment)),
            assigned,
        ]);
        var group = deployment.Evaluation.Symbols.GetOrCreateUnknown("group", "the resource group is chosen at deployment time");
        var rootCall = new ArmModuleCall(GetOrParseTemplate(deployment.Root.Path), inputs, group);
        var rootModule = new ArmModuleEvaluator(deployment, this, rootCall);
        deployment.Outputs = rootModule.Outputs;
        deployment.DeclareResources = rootModule.DeclareResources;

        Value DecodeOrKeepText(Value text) =>
            text.Unknown is not null
                ? text
                : deployment.Evaluation.EvaluateOrNull(() => deployment.Evaluation.Decode(text))?.DefaultIfNull(text) ?? text;
    }

    private Value ReadParameterValues(string path, CloudDeployment deployment) =>
        deployment.Evaluation.EvaluateWithDepthLimit(() =>
        {
            var evaluation = deployment.Evaluation;
            if (!IsBicep(path))
            {
                return ArmModuleEvaluator.UnwrapJsonParameters(
                    deployment.ReadParameterFile(path)["parameters"],
                    evaluation.Symbols
                );
            }

            var file = OpenTemplate(path, evaluation) ?? throw new EvaluationException($"'{path}' is not in the scanned files");
            var inherited = file.Extends is var (basePath, at)
                ? ReadParameterValues(
                    scanContext.Files.Resolve(RepositoryPath.GetFolder(path), basePath, at) ?? basePath,
                    deployment
                )
                : Value.Null;
            var call = new ArmModuleCall(file, Inputs: Value.Null, ResourceGroupName: Value.Null) { Base = inherited };
            var declared = new Value(new ArmModuleEvaluator(deployment, this, call).Parameters);
            return deployment.MergeInputs([inherited, declared]).Copy(deployment.Inputs.ReplaceTokens);
        });
}
