using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>
/// Finds and caches the Bicep and ARM JSON templates, and matches the deployed ones with their parameter files.
/// </summary>
internal sealed partial class ArmSources(IReadOnlyList<ManifestFile> files, ManifestReading reading)
{
    private readonly Dictionary<string, ArmTemplate> _parsed = [];

    /// <summary>The template paths, excluding JSON that was compiled from a Bicep file in the same folder.</summary>
    private readonly List<string> _templates =
    [
        .. files.Where(f => !IsParameters(f) && !IsCompiled(f, reading.Files)).Select(f => f.Path),
    ];

    public static bool IsBicep(string path) =>
        path.EndsWith(".bicep", StringComparison.Ordinal) || path.EndsWith(".bicepparam", StringComparison.Ordinal);

    /// <summary>Returns whether a file is an ARM JSON template or parameter file. The latter may omit <c>$schema</c>.</summary>
    public static bool IsJson(ManifestFile file) =>
        Schema().IsMatch(file.Text)
        || (file.Name.Contains("param", StringComparison.OrdinalIgnoreCase) && BareParameters().IsMatch(file.Text));

    /// <summary>Returns the parsed template at a path, or null if the file is not in the scanned tree.</summary>
    public ArmTemplate? Open(string? path, Evaluation evaluation) => evaluation.Open(path) is null ? null : Parse(path!);

    public string? Locate(string url, string from) => CloudRoot.Locate(url, from, _templates);

    /// <summary>
    /// Returns the templates that no other template references. Subfolders of a main template are treated as a module library,
    /// whose unreferenced templates are not deployed.
    /// </summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var topLevel = FindTopLevelTemplates();
        var parameterFiles = files.Where(IsParameters).Select(f => f.Path).ToLookup(path => TemplateOf(path, topLevel));
        var mainFolders = topLevel.Where(IsMain).Select(RootedPath.Folder).ToHashSet();
        var hasDeployment = topLevel.Exists(path => !IsInModulesFolder(path));
        foreach (var path in topLevel.Union(_templates.Where(t => parameterFiles[t].Any(IsBicep))))
        {
            var isEntryPoint = IsMain(path) && !path.Split('/').Contains("modules");
            var isBelowMain = !isEntryPoint && RootedPath.FoldersAround(path).SkipLast(1).Any(mainFolders.Contains);
            var isLibraryModule = isBelowMain || (hasDeployment && IsInModulesFolder(path));
            if (isLibraryModule && !parameterFiles.Contains(path))
            {
                reading.AddGap(
                    new(
                        new(path, 1),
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
            from path in _templates
            from source in Parse(path).Resources.Select(r => r.Source).OfType<string>()
            let module = RootedPath.Resolve(RootedPath.Folder(path), source)
            where module is not null && module != path && SideFolders.PurposeOf(path) <= SideFolders.PurposeOf(module)
            select module
        ).ToHashSet();
        var unreferenced = _templates.FindAll(path => !modulePaths.Contains(path));
        return unreferenced.Count > 0 ? unreferenced : _templates;
    }

    private CloudRoot CreateRoot(string path, IEnumerable<string> parameterFiles)
    {
        var format = IsBicep(path) ? "Bicep" : "ARM";
        var name = IsMain(path) ? RootedPath.Folder(path) : Path.ChangeExtension(path, null);
        return new(TargetKind.Arm, format, path, name, Evaluate)
        {
            Parameters = [.. parameterFiles.Select(file => ParameterSet.OfFile(file, path))],
            Stated = reading.Stated.Parameters.Intersect(parameterFiles).ToList() is [_, ..] explicitFiles ? explicitFiles : null,
        };
    }

    /// <summary>
    /// Returns true for <c>modules/db.bicep</c> and <c>modules/db/main.bicep</c>, but not for a deeper folder, which may be a
    /// service.
    /// </summary>
    private static bool IsInModulesFolder(string path) => path.Split('/').SkipLast(1).TakeLast(2).Contains("modules");

    private static bool IsMain(string path) => Path.GetFileNameWithoutExtension(path) is "main" or "azuredeploy";

    private static bool IsParameters(ManifestFile file) =>
        IsBicep(file.Name)
            ? file.Name.EndsWith('m')
            : Schema().Match(file.Text) is var schema && (!schema.Success || schema.Groups[1].Success);

    private static bool IsCompiled(ManifestFile file, FileSet tree) =>
        !IsBicep(file.Name)
        && file.Text.Contains("\"_generator\"", StringComparison.Ordinal)
        && (
            tree.Contains(Path.ChangeExtension(file.Path, ".bicep")) || tree.Contains(RootedPath.Join(file.Folder, "main.bicep"))
        );

    [GeneratedRegex("""\$schema"\s*:\s*"[^"]*[dD]eployment(?:Template|(Parameters))\.json""")]
    private static partial Regex Schema();

    [GeneratedRegex("""parameters"\s*:\s*\{\s*"\w+"\s*:\s*\{\s*"(value|reference)""")]
    private static partial Regex BareParameters();

    /// <summary>
    /// Returns the template that a Bicep parameter file names. For JSON, takes the nearest templates that declare the most of the
    /// file's parameters, and prefers one whose name is part of the file's name, then a main template.
    /// </summary>
    private string? TemplateOf(string path, List<string> templates)
    {
        var text = reading.Files.Open(path)!.Text;
        var candidates = templates
            .GroupBy(t => Parse(t).Parameters.Count(p => text.Contains($"\"{p.Name}\"", StringComparison.OrdinalIgnoreCase)))
            .MaxBy(group => group.Key)
            ?? Enumerable.Empty<string>();
        if (IsBicep(path))
        {
            return RootedPath.Resolve(RootedPath.Folder(path), Parse(path).Head.Using ?? "");
        }

        return CloudRoot.Nearest(candidates, t => t, path).MaxBy(t => (GetNameMatchLength(t), IsMain(t)));

        int GetNameMatchLength(string template)
        {
            var name = Path.GetFileNameWithoutExtension(template);
            return RootedPath.FileName(path).Contains(name, StringComparison.Ordinal) ? name.Length : 0;
        }
    }

    private ArmTemplate Parse(string path) => _parsed.GetOrAdd(path, _ =>
        {
            reading.Cancellation.ThrowIfCancellationRequested();
            var file = reading.Files.Open(path)!;
            try
            {
                return IsBicep(path)
                    ? new BicepParser(file.Text, file.Start).ReadFile()
                    : ArmJson.ReadTemplate(CloudDeployment.DocumentOf(file));
            }
            catch (EvaluationException broken)
            {
                return new(path) { Errors = [broken] };
            }
            catch (Exception exception) when (!InternalErrors.IsCancellation(exception))
            {
                reading.AddGap(InternalErrors.ToGap(exception, file.Start, "parsing a Bicep or ARM file"));
                return new(path);
            }
        });

    private void Evaluate(CloudDeployment deployment)
    {
        var assigned = Value.MapOf(
            deployment.Assigned.Select(a =>
                (a.Name, deployment.Evaluation.Attempt(() => deployment.Evaluation.Decode(a.Text))?.Or(a.Text) ?? a.Text)
            )
        );
        var inputs = Operands.Merge([.. deployment.Parameters.Paths.Select(path => ValuesIn(path, deployment)), assigned]);
        var group = deployment.Evaluation.Symbols.Unknown("group", "the resource group is chosen at deployment time");
        deployment.Declare = new ArmModule(deployment, this, new(Parse(deployment.Root.Path), inputs, group)).DeclareResources;
    }

    private Value ValuesIn(string path, CloudDeployment deployment) =>
        deployment.Evaluation.Nested(() =>
        {
            var evaluation = deployment.Evaluation;
            if (!IsBicep(path))
            {
                return ArmModule.Unwrap(deployment.ParametersIn(path)["parameters"], evaluation.Symbols);
            }

            var file = Open(path, evaluation) ?? throw new EvaluationException($"'{path}' is not in the scanned files");
            var below = file.Head.Extends is { } other
                ? ValuesIn(RootedPath.Resolve(RootedPath.Folder(path), other) ?? other, deployment)
                : Value.Null;
            return Operands.Merge([below, new(new ArmModule(deployment, this, new(file, Value.Null, Value.Null)).Parameters)]);
        });
}
