using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>The templates of Bicep and ARM JSON in a tree, each parsed once, and which of them are deployed with which parameters.</summary>
internal sealed partial class ArmSources(IReadOnlyList<ManifestFile> files, ManifestReading reading)
{
    private readonly Dictionary<string, ArmTemplate> _parsed = [];

    /// <summary>JSON that was compiled from the Bicep file beside it says nothing new.</summary>
    private readonly List<string> _templates =
    [
        .. files.Where(f => !IsParameters(f) && !IsCompiled(f, reading.Files)).Select(f => f.Path),
    ];

    public static bool IsBicep(string path) =>
        path.EndsWith(".bicep", StringComparison.Ordinal) || path.EndsWith(".bicepparam", StringComparison.Ordinal);

    /// <summary>Parameters need not name their schema.</summary>
    public static bool IsJson(ManifestFile file) =>
        Schema().IsMatch(file.Text)
        || (file.Name.Contains("param", StringComparison.OrdinalIgnoreCase) && BareParameters().IsMatch(file.Text));

    /// <summary>Null where the file is not in the tree.</summary>
    public ArmTemplate? Open(string? path, Evaluation evaluation) => evaluation.Open(path) is null ? null : Parse(path!);

    public string? Locate(string url, string from) => CloudRoot.Locate(url, from, _templates);

    /// <summary>What no other one calls. Below the folder of a main template lies a library, of which not all is used.</summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var called = (
            from path in _templates
            from source in Parse(path).Resources.Select(r => r.Source).OfType<string>()
            let module = RootedPath.Resolve(RootedPath.Folder(path), source)
            where module is not null && module != path && SideFolders.PurposeOf(path) <= SideFolders.PurposeOf(module)
            select module
        ).ToHashSet();
        var tops = _templates.FindAll(path => !called.Contains(path)) is [_, ..] uncalled ? uncalled : _templates;
        var parameters = files.Where(IsParameters).Select(f => f.Path).ToLookup(path => TemplateOf(path, tops));
        var mains = tops.Where(IsMain).Select(RootedPath.Folder).ToHashSet();
        var hasDeployment = tops.Exists(path => !IsInModulesFolder(path));
        foreach (var path in tops.Union(_templates.Where(t => parameters[t].Any(IsBicep))))
        {
            var isBelowMain =
                !(IsMain(path) && !path.Split('/').Contains("modules"))
                && RootedPath.FoldersAround(path).SkipLast(1).Any(mains.Contains);
            if (!parameters.Contains(path) && (isBelowMain || (hasDeployment && IsInModulesFolder(path))))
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

            yield return new(
                TargetKind.Arm,
                IsBicep(path) ? "Bicep" : "ARM",
                path,
                IsMain(path) ? RootedPath.Folder(path) : Path.ChangeExtension(path, null),
                Evaluate
            )
            {
                Parameters = [.. parameters[path].Select(file => ParameterSet.OfFile(file, path))],
                Stated = reading.Stated.Parameters.Intersect(parameters[path]).ToList() is [_, ..] stated ? stated : null,
            };
        }
    }

    /// <summary>Returns true for <c>modules/db.bicep</c> and <c>modules/db/main.bicep</c>, but not for a deeper folder, which may be a service.</summary>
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

    /// <summary>The template that a file of parameters names; else, of those that declare the most of them, the nearest with its name, else the nearest main one.</summary>
    private string? TemplateOf(string path, List<string> templates)
    {
        var text = reading.Files.Open(path)!.Text;
        var fitting = templates
            .GroupBy(t => Parse(t).Parameters.Count(p => text.Contains($"\"{p.Name}\"", StringComparison.OrdinalIgnoreCase)))
            .MaxBy(same => same.Key)
            ?? Enumerable.Empty<string>();
        return IsBicep(path)
            ? RootedPath.Resolve(RootedPath.Folder(path), Parse(path).Head.Using ?? "")
            : CloudRoot
                .Nearest(fitting, t => t, path)
                .MaxBy(t =>
                    (
                        Path.GetFileNameWithoutExtension(t) is var stem
                        && RootedPath.FileName(path).Contains(stem, StringComparison.Ordinal)
                            ? stem.Length
                            : 0,
                        IsMain(t)
                    )
                );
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
