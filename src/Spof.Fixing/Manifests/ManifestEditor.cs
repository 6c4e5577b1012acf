using System.Text.RegularExpressions;
using Spof.Manifests.Clouds;
using Spof.Manifests.Scanning;

namespace Spof.Fixing.Manifests;

/// <summary>
/// Proposes edits to the manifests that one scan has read. It writes no files, and does not check the effect of an edit: the
/// caller scans the edited text for that. This type is not thread-safe.
/// </summary>
internal sealed partial class ManifestEditor(ManifestSources sources)
{
    /// <summary>Gets the objects that all charts, overlays and cloud templates deploy, in all environments.</summary>
    public ImmutableHashSet<RenderedObject> RenderedObjects =>
        field ??= [
            .. sources.ChartsAndOverlays.SelectMany(deployment =>
                Renderings.Enumerate(deployment, sources.ScanContext!.Environment)
            ),
            .. CloudDeployments.SelectMany(Renderings.Enumerate),
        ];

    private IEnumerable<CloudDeployment> CloudDeployments =>
        sources.ScanContext!.Clouds.Analyzed.Concat(sources.ScanContext.Clouds.Variants);

    /// <summary>Gets the charts, overlays and root modules that read each file.</summary>
    private ILookup<string, string> SourcesByPath =>
        field ??= sources
            .ChartsAndOverlays.Select(deployment =>
                (Source: Renderings.GetSource(deployment), Paths: deployment.Context.OpenedPaths.AsEnumerable())
            )
            .Concat(
                CloudDeployments.Select(deployment =>
                    (
                        Source: Renderings.GetSource(deployment),
                        Paths: deployment
                            .Evaluation.OpenedPaths.Union(deployment.Evaluation.ModulePaths)
                            .Union(deployment.Root.SourcePaths)
                    )
                )
            )
            .SelectMany(reader => reader.Paths, (reader, path) => (Path: path, reader.Source))
            .ToLookup(pair => pair.Path, pair => pair.Source);

    private SecretLineFinder SecretLines => field ??= new(sources);

    /// <summary>Returns the ways to make a change, in order of preference; none if the format has no such edit.</summary>
    /// <param name="targetId">The deployment target. It selects among workloads with the same ID.</param>
    /// <param name="ids">The IDs of a component, of which one is its <see cref="WorkloadDeclaration.Id"/>.</param>
    /// <param name="kind">The change.</param>
    /// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
    /// <param name="livenessPath">A health endpoint of the program that checks no other system; null if it has none.</param>
    public IEnumerable<ProposedEdit> Propose(
        string targetId,
        IReadOnlyList<string> ids,
        EditKind kind,
        Func<string, string?> readText,
        string? livenessPath = null
    ) =>
        sources
            .Workloads.Where(entry => ids.Contains(entry.WorkloadId))
            .OrderBy(entry => entry.TargetId != targetId)
            .Take(1)
            .Select(entry => CreateEditor(entry, livenessPath).Propose(kind, readText))
            .OfType<EditAlternatives>()
            .SelectMany(edit => CreateEdits(edit, readText));

    /// <summary>Returns the edit that sets an option in a connection string; none if the line holds no such string.</summary>
    /// <param name="setting">The position of the setting or environment variable.</param>
    /// <param name="option">The option, as <c>name=value</c>.</param>
    /// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
    public IEnumerable<ProposedEdit> ProposeConnectionOption(
        SourcePosition setting,
        string option,
        Func<string, string?> readText
    )
    {
        var at = setting.ValuePosition ?? setting;
        var description = new ProposedEdit($"set {option} in the connection string")
        {
            ChangesCode = ManifestFileExtensions.IsJson(at.Path),
        };
        return CreateEdits(
            new(
                description,
                [
                    [new(at, text => SetOption(new(text), at.Line, option))],
                ]
            ),
            readText
        );
    }

    private IWorkloadEditor CreateEditor(WorkloadSource source, string? livenessPath) =>
        source switch
        {
            AspireProjectSource project => new AspireProjectEditor(project.At, project.Replicas),
            CloudResourceSource cloud => new CloudResourceEditor(cloud.Resource, cloud.Deployments, livenessPath),
            KubernetesWorkloadSource(var cluster, var workload, var objects) => new KubernetesWorkloadEditor(
                workload,
                objects,
                new(cluster.Rendered, sources.ChartsAndOverlays),
                livenessPath
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(source)),
        };

    private static string? SetOption(SourceLines lines, int line, string option)
    {
        if (lines[line + 1].TrimStart().StartsWith("value:", StringComparison.Ordinal))
        {
            line++;
        }

        var existing = Regex.Match(lines[line], $@"\b{Regex.Escape(option.Split('=')[0])} *= *\w+", RegexOptions.IgnoreCase);
        if (existing.Success)
        {
            return lines.Replace(line, existing.Index, existing.Length, option).ToString();
        }

        if (GetSettingRegex().Match(lines[line]).Groups["value"] is not { Success: true } value || !value.Value.Contains('='))
        {
            return null;
        }

        var added = value.Value.EndsWith(';') ? option : ';' + option;
        return lines.Replace(line, value.Index + value.Length, 0, added).ToString();
    }

    /// <summary>Matches a line of YAML, JSON, HCL or an environment file that assigns one string.</summary>
    [GeneratedRegex(
        """^[^#]*?[:=]\s*(?:"(?<value>(?:[^"\\]|\\.)+)"|'(?<value>[^']+)'|(?<value>[^"'\s|>].*?)["']?),?\s*(?:\s(?:#|//).*)?$""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex GetSettingRegex();

    private static ImmutableArray<FileChange> Apply(TextEdit[] edits, Func<string, string?> readText)
    {
        var changes = new List<FileChange>();
        foreach (var edit in edits.OrderByDescending(edit => edit.At))
        {
            var path = edit.At.Path;
            var text = changes.FindLast(earlier => earlier.Path == path)?.After ?? readText(path);
            if (FileChange.Create(path, text, edit.Apply) is not { } change)
            {
                return [];
            }

            changes.Add(change with { Redo = edit.Redo });
        }

        return FileChange.Combine(changes);
    }

    private IEnumerable<ProposedEdit> CreateEdits(EditAlternatives edit, Func<string, string?> readText)
    {
        if (edit.Description.Refusal is not null)
        {
            yield return edit.Description;
        }

        foreach (var edits in edit.Alternatives)
        {
            if (Array.Find(edits, IsInPipeline) is { } command)
            {
                yield return ProposedEdit.Refuse("A pipeline or script sets the value. Change it there.", command.At);
            }
            else if (Array.Find(edits, candidate => IsOnAnchoredLine(candidate, readText)) is { } anchored)
            {
                yield return ProposedEdit.Refuse("The value has a YAML anchor, so other values may refer to it.", anchored.At);
            }
            else if (Apply(edits, readText) is { IsEmpty: false } changes)
            {
                yield return edit.Description with
                {
                    Changes = [.. changes.Select(SecretLines.Mark)],
                    Sources = changes.All(change => SourcesByPath.Contains(change.Path))
                        ? [.. changes.SelectMany(change => SourcesByPath[change.Path])]
                        : [],
                };
            }
        }
    }

    private static bool IsOnAnchoredLine(TextEdit edit, Func<string, string?> readText) =>
        GetAnchoredScalarRegex().IsMatch(new SourceLines(readText(edit.At.Path) ?? "")[edit.At.Line]);

    [GeneratedRegex(@": +&[\w-]+ +[^\s#]")]
    private static partial Regex GetAnchoredScalarRegex();

    private bool IsInPipeline(TextEdit edit) => sources.ScanContext!.Pipelines.Steps.Any(step => step.At.Path == edit.At.Path);
}
