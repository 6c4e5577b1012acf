using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Compose;

/// <summary>Loads and merges the files of one Compose project, following <c>include</c> and <c>extends</c>.</summary>
internal sealed class ComposeLoader(ManifestScanContext scanContext, ComposeVariables variables, Action<Gap> reportGap)
{
    private const int MaxDepth = 32;
    private const int MaxIncludes = 200;

    private readonly List<string> _files = [];
    private readonly Dictionary<string, List<SourcePosition>> _definitions = new(StringComparer.Ordinal);
    private int _includeCount;

    /// <summary>The files that were loaded through <c>include</c> or <c>extends</c>.</summary>
    public HashSet<string> ReferencedFiles { get; } = new(StringComparer.Ordinal);

    public ComposeDocument Load(IReadOnlyList<string> paths)
    {
        variables.LoadProjectVariables(RepositoryPath.GetFolder(paths[0]));
        var root = LoadAndMerge(paths, []) ?? ComposeMerger.CreateMapping(new SourcePosition(paths[0], 1), []);
        return new ComposeDocument(root, _files, _definitions);
    }

    private YamlNode? LoadAndMerge(IReadOnlyList<string> paths, HashSet<string> includeChain)
    {
        YamlNode? merged = null;
        foreach (var path in paths)
        {
            if (LoadFile(path, includeChain) is { } root)
            {
                merged = merged is null ? root : ComposeMerger.MergeDocuments(merged, root);
            }
        }

        return merged;
    }

    private YamlNode? LoadFile(string path, HashSet<string> includeChain)
    {
        if (ReadDocument(path) is not { } root)
        {
            return null;
        }

        if (!_files.Contains(path))
        {
            _files.Add(path);
        }

        foreach (var (name, at, _) in root["services"]?.Entries ?? [])
        {
            var locations = _definitions.GetOrAddNew(name);
            if (!locations.Contains(at))
            {
                locations.Add(at);
            }
        }

        root = ResolveExtends(root, path);
        foreach (var include in root["include"]?.Items ?? [])
        {
            if (LoadInclude(include, path, [.. includeChain, path]) is { } included)
            {
                root = ComposeMerger.MergeDocuments(included, root);
            }
        }

        return root;
    }

    private YamlNode? ReadDocument(string path)
    {
        if (scanContext.Files.Open(path) is not { } file)
        {
            return null;
        }

        scanContext.AddInput(path, ComposeFormat.FormatName);
        foreach (var error in file.Yaml.Errors)
        {
            reportGap(error.ToGap());
        }

        return file.Yaml.Documents.FirstOrDefault(d => d is YamlMapping);
    }

    private YamlNode? LoadInclude(YamlNode include, string includingPath, HashSet<string> includeChain)
    {
        var folder = RepositoryPath.GetFolder(includingPath);
        var pathNodes = include.Text is not null ? [include] : ComposeContext.GetItemsOrSelf(include["path"]).ToList();
        var paths = new List<string>();
        foreach (var node in pathNodes)
        {
            if (ResolveFilePath(node, folder, "included file") is not { } path)
            {
                continue;
            }

            if (includeChain.Contains(path))
            {
                reportGap(new Gap(node.At, "Compose: include is circular", GapKind.Error));
            }
            else if (includeChain.Count > MaxDepth)
            {
                reportGap(
                    new Gap(node.At, $"Compose: includes nested deeper than {MaxDepth} levels are not read", GapKind.Error)
                );
            }
            else if (++_includeCount > MaxIncludes)
            {
                reportGap(
                    new Gap(node.At, $"Compose: more than {MaxIncludes} includes in one project are not read", GapKind.Error)
                );
            }
            else
            {
                paths.Add(path);
            }
        }

        if (paths.Count == 0)
        {
            return null;
        }

        var includedFolder = RepositoryPath.GetFolder(paths[0]);
        if (
            include["project_directory"] is { } directory
            && scanContext.Files.Resolve(folder, Expand(directory).Text) != includedFolder
        )
        {
            reportGap(
                new Gap(
                    directory.At,
                    "Compose: project_directory is not applied; paths are relative to the included file's folder"
                )
            );
        }

        if (include["env_file"] is { } envFiles)
        {
            variables.SetEnvFiles(
                includedFolder,
                [.. ComposeContext.GetItemsOrSelf(envFiles).Select(n => ResolveFilePath(n, folder, "env file")).OfType<string>()]
            );
        }

        ReferencedFiles.UnionWith(paths);
        return LoadAndMerge(paths, includeChain);
    }

    private YamlNode ResolveExtends(YamlNode root, string path)
    {
        if (root["services"] is not YamlMapping services || !services.Entries.Any(s => s.Value["extends"] is not null))
        {
            return root;
        }

        var resolved = services.Entries.Select(s => s with { Value = ResolveServiceExtends(s.Key, s.Value, path, []) });
        var section = ComposeMerger.CreateMapping(services.At, resolved);
        return ComposeMerger.CreateMapping(
            root.At,
            root.Entries.Select(e => e.Key == "services" ? e with { Value = section } : e)
        );
    }

    private YamlNode ResolveServiceExtends(string name, YamlNode service, string path, HashSet<(string, string)> visited)
    {
        if (service["extends"] is not { } extends)
        {
            return service;
        }

        var baseName = extends.Text ?? extends["service"]?.Text;
        var basePath = extends["file"] is { } file
            ? ResolveFilePath(file, RepositoryPath.GetFolder(path), "extended file")
            : path;
        if (baseName is null || basePath is null)
        {
            return service;
        }

        if (visited.Count >= MaxDepth)
        {
            reportGap(new Gap(extends.At, $"Compose: extends nested deeper than {MaxDepth} levels is not read", GapKind.Error));
            return service;
        }

        if (!visited.Add((path, name)))
        {
            reportGap(new Gap(extends.At, "Compose: extends is circular", GapKind.Error));
            return service;
        }

        if (basePath != path)
        {
            ReferencedFiles.Add(basePath);
            if (!_files.Contains(basePath))
            {
                _files.Add(basePath);
            }
        }

        if (ReadDocument(basePath)?["services"]?[baseName] is not { } baseService)
        {
            reportGap(new Gap(extends.At, $"Compose: the extended service '{baseName}' is not defined", GapKind.Error));
            return service;
        }

        return ComposeMerger.MergeServices(ResolveServiceExtends(baseName, baseService, basePath, visited), service);
    }

    /// <summary>Resolves a path to a scanned file. Reports a gap and returns null if there is no such file.</summary>
    private string? ResolveFilePath(YamlNode node, string folder, string description)
    {
        var text = Expand(node);
        if (!text.IsKnown)
        {
            reportGap(new Gap(node.At, $"Compose: {description} is unknown: {text.UnknownReason}"));
        }
        else if (scanContext.Files.Resolve(folder, text.Text, node.At) is not { } path)
        {
            reportGap(new Gap(node.At, $"Compose: {description} is outside the scanned folder"));
        }
        else if (!scanContext.Files.Contains(path))
        {
            reportGap(new Gap(node.At, $"Compose: {description} '{path}' is not in the scanned folder"));
        }
        else
        {
            return path;
        }

        return null;
    }

    private InterpolatedText Expand(YamlNode node) =>
        VariableInterpolator.Expand(node.Text ?? "", name => variables.Find(name, RepositoryPath.GetFolder(node.At.Path)));
}
