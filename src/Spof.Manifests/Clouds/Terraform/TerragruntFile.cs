using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>
/// Evaluates a Terragrunt file for one unit, which is a folder with a <c>terragrunt.hcl</c>. Absolute paths start at the
/// scanned folder.
/// </summary>
internal sealed class TerragruntFile : TerraformModuleEvaluator
{
    public const string FileName = "terragrunt.hcl";

    private static readonly string[] ReservedInputNames = ["source", "count", "for_each", "providers"];

    private readonly CloudDeployment _deployment;
    private readonly TerraformSources _sources;
    private readonly HclBlock _body;
    private readonly string _folder;

    /// <summary>The folder that functions and relative paths start at. An included file uses that of the including file.</summary>
    private readonly string _unitFolder;

    public TerragruntFile(CloudDeployment deployment, TerraformSources sources, string path, string unitFolder)
        : this(deployment, sources, sources.ParseConfiguration(path, deployment), RepositoryPath.GetFolder(path), unitFolder) { }

    private TerragruntFile(CloudDeployment deployment, TerraformSources sources, HclBlock body, string folder, string unitFolder)
        : base(deployment, sources, new(body, folder, new(deployment.Evaluation))) =>
        (_deployment, _sources, _body, _folder, _unitFolder) = (deployment, sources, body, folder, unitFolder);

    /// <summary>Gets the included files. As in Terragrunt, an included file cannot include others.</summary>
    private List<(string Name, TerragruntFile File)> Includes =>
        field ??= [
            .. from include in _body.GetBlocks("include")
            where _folder == _unitFolder
            select (include.Name, new TerragruntFile(_deployment, _sources, Resolve(Read(include, "path")), _unitFolder)),
        ];

    private IEnumerable<TerragruntFile> Layers => Includes.Select(include => include.File).Append(this);

    public static bool IsUnitFile(string path) => RepositoryPath.GetFileName(path) == FileName;

    /// <summary>Returns the source of the unit's module, in the form of a module call in the scanned folder.</summary>
    public Value FindSource()
    {
        var source = Layers
            .SelectMany(file => file._body.GetBlocks("terraform"), (file, block) => file.Read(block, "source"))
            .LastOrDefault(value => !value.IsNull)
            ?? ".";
        var text = source.AsString switch
        {
            ['.' or '/', ..] => "./" + Resolve(source),
            ['t', 'f', 'r', ':', .. var address] => address.TrimStart('/').Split('?')[0],
            var address => address,
        };
        return source with { Data = text };
    }

    /// <summary>Returns the inputs by increasing precedence: the <c>inputs</c> attributes, then generated variable files.</summary>
    public IEnumerable<(string Name, ObjectPropertySyntax Assignment)> ReadInputs()
    {
        var declared = Layers
            .SelectMany(file => file.Read(file._body, "inputs").Entries)
            .Select(e => (e.Key, new ObjectPropertySyntax(null, new LiteralExpression(e.Value), e.Value.At)));
        return declared
            .Concat(Layers.SelectMany(file => file.ReadGeneratedVariables()))
            .Where(input => !ReservedInputNames.Contains(input.Item1));
    }

    protected override Value? ResolveName(string name) =>
        name switch
        {
            "dependency" => new(new LazyObject(Context) { FallbackResolver = ReadDependency }),
            "include" when Includes is [("", var only)] => only.ToValue(),
            "include" => Value.CreateMap(Includes.Select(include => (include.Name, include.File.ToValue()))),
            _ => base.ResolveName(name),
        };

    protected override Value InvokeFunction(CallExpression call, BindingScope? scope) =>
        call.Name switch
        {
            "get_terragrunt_dir" => "/" + _unitFolder,
            "get_original_terragrunt_dir" => "/" + _deployment.Root.Name,
            "get_parent_terragrunt_dir" => "/" + GetParentFolder(),
            "get_repo_root" => "/",
            "get_path_from_repo_root" => _unitFolder,
            "get_path_to_repo_root" => GetWayUp(_unitFolder),
            "path_relative_to_include" => GetPathBelowParent(),
            "path_relative_from_include" => GetWayUp(GetPathBelowParent()),
            "find_in_parent_folders" => FindInParentFolders(EvaluateAll(call.Arguments, scope).Items),
            "read_terragrunt_config" => ReadConfiguration(EvaluateAll(call.Arguments, scope).Items),
            "get_env" when EvaluateAll(call.Arguments, scope).Items is [var name, .. var defaults] =>
                _deployment.ReadEnvironmentVariable(name, defaults.FirstOrDefault()),
            _ => base.InvokeFunction(call, scope),
        };

    private static string GetWayUp(string folder) =>
        string.Join('/', folder.Split('/', StringSplitOptions.RemoveEmptyEntries).Select(_ => "..").DefaultIfEmpty("."));

    private Value Read(HclBlock block, string name) =>
        block.Attributes.GetValueOrDefault(name) is { } attribute
            ? Context.EvaluateOrUnknown(attribute.At, () => EvaluateProperty(attribute, null))
            : Value.Null;

    private string Resolve(Value path) =>
        Context.Files.Resolve(path.AsString.StartsWith('/') ? "" : _unitFolder, path.AsString.TrimStart('/'), path.At)
        ?? "../" + RepositoryPath.GetFileName(path.AsString);

    private Value ToValue() =>
        new(
            new LazyObject(Context)
                .DeclareMember("locals", null, () => ResolveName("local") ?? new ValueMap())
                .DeclareMember("inputs", null, () => Read(_body, "inputs"))
        );

    private string GetParentFolder() => Includes is [var first, ..] ? first.File._folder : _folder;

    private string GetPathBelowParent() => Path.GetRelativePath("/" + GetParentFolder(), "/" + _unitFolder).Replace('\\', '/');

    private Value FindInParentFolders(List<Value> arguments)
    {
        var name = arguments.FirstOrDefault()?.AsString ?? FileName;
        var paths = RepositoryPath
            .GetAncestorFolders(_unitFolder)
            .Reverse()
            .Select(folder => Context.Files.Resolve(folder, name));
        if (
            paths.FirstOrDefault(path =>
                path is not null && (Context.Files.Contains(path) || Context.Files.GetPathsInFolder(path).Any())
            ) is
            { } found
        )
        {
            return "/" + found;
        }

        return arguments.ElementAtOrDefault(1) ?? throw ValueOperations.CreateTypeError("a scanned file");
    }

    private Value ReadConfiguration(List<Value> arguments)
    {
        var path = Resolve(arguments.FirstOrDefault(Value.Null));
        return arguments is [_, var fallback] && !Context.Files.Contains(path)
            ? fallback
            : new TerragruntFile(_deployment, _sources, path, RepositoryPath.GetFolder(path)).ToValue();
    }

    private Value ReadDependency(string name)
    {
        var paths = Layers.SelectMany(
            file => file._body.GetBlocks("dependency").Where(block => block.Name == name),
            (file, block) => file.Read(block, "config_path")
        );
        var folder = Resolve(paths.LastOrDefault(Value.Null));
        var outputs = _deployment.ResolveImport(TerraformSources.GetLocalStatePath(folder))
            ?? Symbols.GetOrCreateUnknown($"unit {folder}", "it is an output of a unit that is not analyzed");
        return Value.CreateMap(("outputs", outputs));
    }

    private IEnumerable<(string, ObjectPropertySyntax)> ReadGeneratedVariables() =>
        from block in _body.GetBlocks("generate")
        where block.GetConstantText("path")?.EndsWith(".tfvars", StringComparison.Ordinal) == true
        let contents = Read(block, "contents")
        from attribute in new HclParser(contents.Text ?? "", contents.At).ReadFile().Attributes
        let value = Context.Budget.SpendOnTraversal(
            Context.EvaluateOrNull(() => Evaluate(attribute.Value.Value, null)) ?? Value.Null
        )
        select (
            attribute.Key,
            attribute.Value with
            {
                Value = new LiteralExpression(value.Copy(Symbols.InferUnknownFromPlaceholders)),
            }
        );
}
