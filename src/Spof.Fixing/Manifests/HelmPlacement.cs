using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;
using Spof.Manifests.Yaml;

namespace Spof.Fixing.Manifests;

/// <summary>
/// Finds the places that can decide a field that a Helm release renders. A values file is preferred. The template changes only
/// if it holds a literal or lacks the field.
/// </summary>
/// <param name="release">The release.</param>
/// <param name="all">The charts and overlays of all environments.</param>
/// <param name="readText">Returns the text of a file.</param>
internal sealed partial class HelmPlacement(
    RenderedDeployment release,
    IReadOnlyList<RenderedDeployment> all,
    Func<string, string?> readText
)
{
    private const string DefaultValuesName = "values.yaml";

    private string DefaultValuesFile => RepositoryPath.Join(release.Folder, DefaultValuesName);

    /// <inheritdoc cref="KubernetesPlacement.Place"/>
    public IEnumerable<TextEdit[]> Place(KubernetesObject item, FieldChange change, KubernetesObject workload)
    {
        if (change.ReplacedKey is not null)
        {
            return KubernetesPlacement.PlaceInSource(item, change);
        }

        if (change.FindValue(item.Node) is not { Text: not null } current)
        {
            return FindAnnotationValues(item, change) ?? AddField(item, change, workload);
        }

        var previous = new Value(YamlValueConverter.ResolvePlainScalar(current.Text, isHelm: false));
        var overrides = FindValuePaths(current).SelectMany(path => SetValue(path, change.Value, previous));
        var isChartDefault = current.At.ValuePosition is { } value && IsChartDefault(value.Path);
        return isChartDefault
            ? overrides
            : KubernetesPlacement.PlaceInSource(item, change).Concat(overrides).Concat(IntroduceValue(current, change, previous));
    }

    /// <summary>Returns the values file of a release's environment, or else its last one; null if it has none.</summary>
    private static string? FindOwnValuesFile(RenderedDeployment deployment)
    {
        var files = deployment.Context.ValuesFiles;
        return files.FindLast(file => EnvironmentNames.FindEnvironmentName(file, deployment.Variant ?? "?") is not null)
            ?? files.LastOrDefault();
    }

    /// <summary>Matches a reference to a value, such as <c>.Values.api.replicas</c> or <c>$service.replicas</c>.</summary>
    [GeneratedRegex(@"(?<scope>(?:\$\w*)?(?:\.\w+)*)\.\w+")]
    private static partial Regex GetValueReferenceRegex();

    [GeneratedRegex(@"\.Values\.(?<path>[\w.]+)")]
    private static partial Regex GetValuesPathRegex();

    private bool IsChartDefault(string file) =>
        RepositoryPath.GetFileName(file) == DefaultValuesName
        && readText(HelmChart.GetStart(RepositoryPath.GetFolder(file)).Path) is not null;

    private string ReadLine(SourcePosition at) => new SourceLines(readText(at.Path) ?? "")[at.Line];

    /// <summary>Returns the keys under which the values of the release may set a rendered field.</summary>
    private IEnumerable<string[]> FindValuePaths(YamlNode? field)
    {
        if (field?.At.ValuePosition is { } value)
        {
            return YamlEditor.FindPath(readText(value.Path), value) is { } path ? AddSubchartKeys(value.Path, path) : [];
        }

        // The template has a default for a value that no file sets.
        return field is not null && GetValuesPathRegex().Match(ReadLine(field.At)) is { Success: true } reference
            ? AddSubchartKeys(field.At.Path, reference.Groups["path"].Value.Split('.'))
            : [];
    }

    /// <summary>
    /// If a file belongs to a subchart, returns the path under each name that the parent may give that subchart.
    /// </summary>
    private IEnumerable<string[]> AddSubchartKeys(string file, string[] path)
    {
        var chartFolder = RepositoryPath
            .GetAncestorFolders(file)
            .Where(folder => readText(HelmChart.GetStart(folder).Path) is not null)
            .MaxBy(folder => folder.Length);
        if (chartFolder is null || chartFolder == release.Folder || release.Context.ValuesFiles.Contains(file))
        {
            return [path];
        }

        var name = ReadChart(chartFolder)?["name"]?.Text ?? RepositoryPath.GetFileName(chartFolder);
        var dependencies = ReadChart(release.Folder)?["dependencies"]?.Items ?? [];
        return dependencies
            .Where(dependency => dependency["name"]?.Text == name)
            .Select(dependency => dependency["alias"]?.Text ?? name)
            .DefaultIfEmpty(name)
            .Select(key => path.Prepend(key).ToArray());

        YamlNode? ReadChart(string folder) => YamlEditor.ReadRoot(readText(HelmChart.GetStart(folder).Path));
    }

    /// <summary>
    /// Sets a value for this release. If it has no values file, the default changes, and the environments that would inherit the
    /// new default get the previous value.
    /// </summary>
    private IEnumerable<TextEdit[]> SetValue(string[] path, Value value, Value previous)
    {
        if (FindOwnValuesFile(release) is { } ownFile && ownFile != DefaultValuesFile)
        {
            return
            [
                [YamlEditor.SetInFile(ownFile, path, value)],
            ];
        }

        var inheritingFiles = all.Where(other => other.Folder == release.Folder && other.Variant != release.Variant)
            .Where(other => !other.Context.ValuesFiles.Except([DefaultValuesFile]).Any(SetsValue))
            .Select(FindOwnValuesFile)
            .OfType<string>()
            .Except([DefaultValuesFile]);
        var setDefault = YamlEditor.SetInFile(DefaultValuesFile, path, value);
        return
        [
            [setDefault],
            [setDefault, .. inheritingFiles.Select(file => YamlEditor.SetInFile(file, path, previous))],
        ];

        bool SetsValue(string file) => YamlEditor.ReadRoot(readText(file))?.Find(path) is not null;
    }

    /// <summary>
    /// Replaces a number in a template that several environments share with a new value, which only this release sets.
    /// </summary>
    private IEnumerable<TextEdit[]> IntroduceValue(YamlNode current, FieldChange change, Value previous)
    {
        if (
            current is not { At.ValuePosition: null, IntegerValue: { } number }
            || ReadLine(current.At).Contains("{{", StringComparison.Ordinal)
        )
        {
            return [];
        }

        var name = NewParameter.FormatCamelCase($"{Path.GetFileNameWithoutExtension(current.At.Path)} {change.Key}");
        var reference = TextEdit.ReplaceLiteral(current.At, $"{number}", $"{{{{ $.Values.{name} | default {number} }}}}").First();
        return AddSubchartKeys(current.At.Path, [name])
            .SelectMany(path => SetValue(path, change.Value, previous))
            .Select(edits => edits.Concat(reference).ToArray());
    }

    /// <summary>Returns the edits of the values from which a template copies its annotations; null for any other field or template.</summary>
    private IEnumerable<TextEdit[]>? FindAnnotationValues(KubernetesObject item, FieldChange change)
    {
        var source = GetValuesPathRegex()
            .Matches(readText(item.At.Path) ?? "")
            .Select(match => match.Groups["path"].Value.Split('.'))
            .FirstOrDefault(path => path[^1] == "annotations");
        if (source is null || change.Path is not ["metadata", "annotations", ..])
        {
            return null;
        }

        var (name, value) = change.Path is [_, _, var key] ? new(key, change.Value) : change.Value.Entries.Single();
        return AddSubchartKeys(item.At.Path, [.. source, name]).SelectMany(path => SetValue(path, value, value));
    }

    private IEnumerable<TextEdit[]> AddField(KubernetesObject item, FieldChange change, KubernetesObject workload)
    {
        var siblings = change.FindParent(item.Node)?.Entries ?? [];
        if (siblings.FirstOrDefault(entry => entry.Key == change.NextKey).KeyPosition is not { } next)
        {
            return [];
        }

        // The values of a workload are usually next to its replica count.
        var replicas = workload.Spec?["replicas"];
        var scopes = FindValuePaths(replicas).Select(path => path[..^1]).ToList();
        var rootScopes = AddSubchartKeys(next.Path, []).ToList();
        if ((readText(next.Path) ?? "").Contains(change.Key + ":", StringComparison.Ordinal))
        {
            var empty = change.Value.Map is null ? Value.CreateList(Array.Empty<Value>()) : Value.CreateMap();
            return RemoveReleaseLabels(change.Value) is { } value
                ? scopes.Concat(rootScopes).SelectMany(scope => SetValue([.. scope, change.Key], value, empty))
                : [];
        }

        var template = new TemplateInsertion(item, change, next);
        if (change.HelmSwitch is not { } name)
        {
            return
            [
                [template.Insert(condition: null)],
            ];
        }

        var reference = scopes.Count > 0 ? GetValueReferenceRegex().Match(ReadLine(replicas!.At)) : Match.Empty;
        var (expression, switchScopes) = reference.Success ? (reference.Groups["scope"].Value, scopes) : ("$.Values", rootScopes);
        return switchScopes
            .SelectMany(scope => SetValue([.. scope, name], true, previous: false))
            .Select(edits => edits.Append(template.Insert($"{expression}.{name}")).ToArray());
    }

    /// <summary>
    /// Removes the labels that depend on the name of the release from the selector of a spread constraint, because a values file
    /// cannot refer to that name. Returns null if no label is left.
    /// </summary>
    private Value? RemoveReleaseLabels(Value value)
    {
        var copy = value.Copy();
        if (copy.Items is not [var constraint] || release.Context.ReleaseName is not { } name)
        {
            return copy;
        }

        var labels = constraint[KubernetesWorkloadEditor.SelectorKey]["matchLabels"].Entries;
        foreach (var (key, label) in labels.ToList())
        {
            // By convention, this label is the name of the chart, which is also the assumed name of an unnamed release.
            if (key != "app.kubernetes.io/name" && label.Text?.Contains(name, StringComparison.Ordinal) != false)
            {
                labels.Remove(key);
            }
        }

        return labels.Count > 0 ? copy : null;
    }
}
