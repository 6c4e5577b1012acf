namespace Spof.Code.Projects;

/// <summary>Evaluates the items of a project in declaration order, after all properties are known.</summary>
internal sealed class ProjectItems
{
    private readonly ScanRoot _root;
    private readonly ProjectEvaluation _evaluation;
    private readonly ExistingBuildOutput _buildOutput;
    private readonly Func<string, bool> _isExcluded;
    private readonly List<Gap> _gaps = [];
    private readonly ProjectItemReader _itemReader;
    private readonly SourceFileCollector _sources;
    private readonly Dictionary<string, PackageReference> _packages = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, UnevaluatedProjectItem> _itemsWithoutVersion = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string?> _centralVersions = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _projectReferences = new(ScanRoot.PathComparer);
    private readonly HashSet<string> _assemblies = new(ScanRoot.PathComparer);
    private readonly HashSet<string> _frameworkReferences = new(StringComparer.OrdinalIgnoreCase);
    private readonly SortedSet<string> _friendAssemblyNames = new(StringComparer.Ordinal);
    private readonly List<GlobalUsing> _usings = [];

    private ProjectItems(
        ScanRoot root,
        ProjectEvaluation evaluation,
        ExistingBuildOutput buildOutput,
        Func<string, bool> isExcluded
    )
    {
        _root = root;
        _evaluation = evaluation;
        _buildOutput = buildOutput;
        _isExcluded = isExcluded;
        _itemReader = new ProjectItemReader(root, evaluation, _gaps);
        _sources = new SourceFileCollector(root, evaluation, _itemReader, isExcluded, _gaps);
    }

    public ImmutableArray<string> Sources => _sources.Paths;

    public ImmutableArray<string> RazorFilePaths => _sources.RazorFilePaths;

    public ImmutableArray<string> ProjectReferences => [.. _projectReferences.Order(StringComparer.Ordinal)];

    public ImmutableArray<string> Assemblies => [.. _assemblies.Order(StringComparer.Ordinal)];

    public IReadOnlySet<string> FrameworkReferences => _frameworkReferences;

    public ImmutableArray<string> FriendAssemblyNames => [.. _friendAssemblyNames];

    public IReadOnlyList<GlobalUsing> Usings => _usings;

    public IReadOnlyList<Gap> Gaps => _gaps;

    public ImmutableArray<PackageReference> Packages =>
        [.. _packages.Values.Select(ApplyCentralVersion).OrderBy(p => p.Id, StringComparer.OrdinalIgnoreCase)];

    private bool HasCentralVersions => _evaluation.Properties.IsTrue("ManagePackageVersionsCentrally");

    /// <summary>Evaluates all items of a project.</summary>
    /// <param name="root">The scan root.</param>
    /// <param name="evaluation">The evaluated properties and the unevaluated items.</param>
    /// <param name="usings">The implicit usings of the project SDKs.</param>
    /// <param name="buildOutput">The output of a previous build.</param>
    /// <param name="isExcluded">Returns true for a full path that the user excluded.</param>
    public static ProjectItems Evaluate(
        ScanRoot root,
        ProjectEvaluation evaluation,
        IEnumerable<GlobalUsing> usings,
        ExistingBuildOutput buildOutput,
        Func<string, bool> isExcluded
    )
    {
        var items = new ProjectItems(root, evaluation, buildOutput, isExcluded);
        items._usings.AddRange(usings);
        items._sources.AddDefaultItems();
        foreach (var item in evaluation.Items)
        {
            items.ApplyItem(item);
        }

        items.AddLegacyPackages();
        items.ReportMissingCentralVersions();
        return items;
    }

    private PackageReference ApplyCentralVersion(PackageReference package)
    {
        if (package.Version is not null)
        {
            return package;
        }

        if (_centralVersions.TryGetValue(package.Id, out var version))
        {
            return package with { Version = version };
        }

        return package with
        {
            IsMissingCentralVersion = HasCentralVersions && _itemsWithoutVersion.ContainsKey(package.Id),
        };
    }

    /// <summary>Reports each package that has no centrally managed version, which would fail a real build.</summary>
    private void ReportMissingCentralVersions()
    {
        foreach (var package in Packages.Where(p => p.IsMissingCentralVersion))
        {
            _itemReader.ReportGap(
                _itemsWithoutVersion[package.Id],
                $"Package '{package.Id}' has no version: versions are managed centrally, and it has no PackageVersion item."
            );
        }
    }

    private void ApplyItem(UnevaluatedProjectItem item)
    {
        var kind = item.Element.Name.LocalName.ToUpperInvariant();
        if (
            kind
            is not (
                "COMPILE"
                or "USING"
                or "PROJECTREFERENCE"
                or "PACKAGEREFERENCE"
                or "GLOBALPACKAGEREFERENCE"
                or "PACKAGEVERSION"
                or "FRAMEWORKREFERENCE"
                or "REFERENCE"
                or "INTERNALSVISIBLETO"
                or "PROTOBUF"
            )
        )
        {
            return;
        }

        _evaluation.SetCurrentFile(item.File);
        var conditionResult = _evaluation.EvaluateAllConditions(item.Conditions);
        if (conditionResult == false)
        {
            return;
        }

        if (conditionResult is null)
        {
            // An extra reference is harmless, but an extra source file is not.
            var isSource = kind == "COMPILE";
            _itemReader.ReportGap(
                item,
                $"Condition of '{item.Element.Name.LocalName}' cannot be evaluated; the item is {(isSource ? "excluded" : "included")}."
            );
            if (isSource)
            {
                return;
            }
        }

        switch (kind)
        {
            case "COMPILE":
                _sources.ApplyCompileItem(item);
                break;
            case "USING":
                ApplyUsing(item);
                break;
            case "PROJECTREFERENCE":
                ApplyProjectReference(item);
                break;
            case "PACKAGEREFERENCE" or "GLOBALPACKAGEREFERENCE":
                ApplyPackageReference(item, isGlobal: kind == "GLOBALPACKAGEREFERENCE");
                break;
            case "PACKAGEVERSION":
                ApplyPackageVersion(item);
                break;
            case "FRAMEWORKREFERENCE":
                _frameworkReferences.UnionWith(_itemReader.ReadListAttribute(item, "Include"));
                _frameworkReferences.ExceptWith(_itemReader.ReadListAttribute(item, "Remove"));
                break;
            case "REFERENCE":
                ApplyAssemblyReference(item);
                break;
            case "INTERNALSVISIBLETO":
                _friendAssemblyNames.UnionWith(_itemReader.ReadListAttribute(item, "Include"));
                break;
            case "PROTOBUF"
                when item.Element.GetAttributeValue("Include") is not null
                    && !_itemReader.ReadIncludes(item).All(HasGeneratedSources):
                _itemReader.ReportGap(
                    item,
                    "Code that the build generates from .proto files is not read, so gRPC calls are matched by name.",
                    GapKind.Note
                );
                break;
        }
    }

    private void ApplyPackageVersion(UnevaluatedProjectItem item)
    {
        var packageIds = _itemReader.ReadListAttribute(item, "Include").Concat(_itemReader.ReadListAttribute(item, "Update"));
        foreach (var id in packageIds)
        {
            _centralVersions[id] = _itemReader.GetMetadataValue(item, "Version") ?? _centralVersions.GetValueOrDefault(id);
        }
    }

    /// <summary>Returns true if a previous build generated a source for every file that matches the pattern.</summary>
    private bool HasGeneratedSources(MSBuildGlob pattern)
    {
        if (pattern.IsLiteral || !_root.Contains(pattern.Folder))
        {
            return _buildOutput.HasSourceGeneratedFrom(pattern.FileName);
        }

        string[] files =
        [
            .. new FolderWalker(_root, _gaps) { ShouldSkipFolder = _isExcluded }
                .EnumerateFiles(pattern.Folder)
                .Where(pattern.Matches),
        ];
        return files.Length > 0 && files.All(_buildOutput.HasSourceGeneratedFrom);
    }

    private void ApplyUsing(UnevaluatedProjectItem item)
    {
        foreach (var name in _itemReader.ReadListAttribute(item, "Remove"))
        {
            _usings.RemoveAll(u => u.Name == name);
        }

        var isStatic =
            _itemReader.GetMetadataValue(item, "Static") is { } s && s.Equals("true", StringComparison.OrdinalIgnoreCase);
        foreach (var name in _itemReader.ReadListAttribute(item, "Include"))
        {
            _usings.Add(new GlobalUsing(name, _itemReader.GetMetadataValue(item, "Alias"), isStatic));
        }
    }

    private void ApplyProjectReference(UnevaluatedProjectItem item)
    {
        foreach (var remove in _itemReader.ReadPatterns(item, "Remove"))
        {
            _projectReferences.RemoveWhere(remove.Matches);
        }

        // Analyzers and references that only define the build order are not part of the program.
        if (
            _itemReader.GetMetadataValue(item, "ReferenceOutputAssembly") is { } output
            && output.Equals("false", StringComparison.OrdinalIgnoreCase)
        )
        {
            return;
        }

        foreach (var pattern in _itemReader.ReadIncludes(item))
        {
            var path = pattern.Folder;
            if (!pattern.IsLiteral)
            {
                if (_root.Contains(pattern.Folder))
                {
                    var projectFiles = new FolderWalker(_root, _gaps) { ShouldSkipFolder = _isExcluded }
                        .EnumerateFiles(pattern.Folder)
                        .Where(f => f.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) && pattern.Matches(f));
                    _projectReferences.UnionWith(projectFiles);
                }
            }
            else if (!_root.Contains(path))
            {
                _itemReader.ReportGap(
                    item,
                    $"Referenced project '{Path.GetFileName(path)}' is outside the scanned root; not followed."
                );
            }
            else if (!path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase))
            {
                _itemReader.ReportGap(item, $"Referenced project '{_root.GetRelativePath(path)}' is not a C# project; not read.");
            }
            else if (!File.Exists(path))
            {
                _itemReader.ReportGap(item, $"Referenced project '{_root.GetRelativePath(path)}' does not exist.", GapKind.Error);
            }
            else
            {
                _projectReferences.Add(path);
            }
        }
    }

    private void ApplyPackageReference(UnevaluatedProjectItem item, bool isGlobal)
    {
        foreach (var id in _itemReader.ReadListAttribute(item, "Remove"))
        {
            _packages.Remove(id);
        }

        var version = _itemReader.GetMetadataValue(item, "VersionOverride") ?? _itemReader.GetMetadataValue(item, "Version");
        var isPrivate =
            isGlobal
            || (
                _itemReader.GetMetadataValue(item, "PrivateAssets") is { } assets
                && assets.Equals("all", StringComparison.OrdinalIgnoreCase)
            );
        foreach (var id in _itemReader.ReadListAttribute(item, "Include"))
        {
            _packages[id] = new PackageReference(id, version, isPrivate);
            if (item.Element.GetItemMetadata("Version") is null && item.Element.GetItemMetadata("VersionOverride") is null)
            {
                _itemsWithoutVersion[id] = item;
            }
        }

        foreach (var id in _itemReader.ReadListAttribute(item, "Update"))
        {
            if (_packages.TryGetValue(id, out var existing))
            {
                _packages[id] = existing with
                {
                    Version = version ?? existing.Version,
                    IsPrivate = isPrivate || existing.IsPrivate,
                };
            }
        }
    }

    private void ApplyAssemblyReference(UnevaluatedProjectItem item)
    {
        if (_itemReader.GetMetadataValue(item, "HintPath") is { Length: > 0 } hint)
        {
            var path = _root.MatchCase(ScanRoot.Combine(_evaluation.Directory, hint));
            if (_root.Contains(path) && File.Exists(path))
            {
                _assemblies.Add(path);
            }
        }
    }

    /// <summary>Adds the packages from the <c>packages.config</c> file of a non-SDK-style project.</summary>
    private void AddLegacyPackages()
    {
        var path = _root.MatchCase(Path.Join(_evaluation.Directory, "packages.config"));
        if (_evaluation.Sdks.Count > 0 || !File.Exists(path) || !_root.Contains(path))
        {
            return;
        }

        var document = SafeXml.LoadOrReport(_root, path, _gaps);
        var packageElements = document?.Descendants().Where(e => e.Name.LocalName == "package") ?? [];
        foreach (var package in packageElements)
        {
            if (package.GetAttributeValue("id") is { Length: > 0 } id)
            {
                _packages[id] = new PackageReference(id, package.GetAttributeValue("version"), IsPrivate: false);
            }
        }
    }
}
