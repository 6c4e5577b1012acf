using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Parses and caches the Terraform modules, and determines the root modules and their variables.</summary>
internal sealed class TerraformSources
{
    private const string Format = "Terraform";
    private static readonly string[] Endings = [".tf", ".tofu", ".tf.json", ".tofu.json"];

    private readonly ManifestReading _reading;
    private readonly Dictionary<string, ModuleSource> _modules;
    private readonly List<string> _plans;
    private readonly Dictionary<(string, string), string?> _workspaces = [];

    public TerraformSources(IReadOnlyList<ManifestFile> files, ManifestReading reading)
    {
        _reading = reading;
        _modules = files.Where(f => IsSource(f.Path)).GroupBy(f => f.Folder).ToDictionary(folder => folder.Key, Parse);
        _plans = [.. files.Select(f => f.Path).Where(path => !IsSource(path))];
    }

    /// <summary>
    /// Returns the custom or built-in model of a module that is not in the scanned files, or null if there is none.
    /// </summary>
    public HclBlock? FindModel(string source) =>
        _reading.Models.TerraformModules.FirstOrDefault(model => model.Matches(source))?.Body
        ?? PublicModules.OfTerraform(source);

    public static bool IsSource(string path) => Array.Exists(Endings, ending => path.EndsWith(ending, StringComparison.Ordinal));

    /// <summary>Returns the workspace, assumed to be named after the variant. Null for the default set or a plan.</summary>
    public string? WorkspaceOf(CloudDeployment deployment) =>
        deployment.Parameters is { Variant: { } variant } set && !set.Paths.Any(_plans.Contains)
            ? Workspace(deployment.Root.Name, variant) ?? variant
            : null;

    /// <summary>Returns the blocks of the module in a folder, or null if there is none. Reports its syntax errors.</summary>
    public HclBlock? Open(string folder, Evaluation evaluation)
    {
        var module = _modules.GetValueOrDefault(folder);
        module?.Errors.ForEach(error => evaluation.AddGap(error.At, error.Message, GapKind.Error));
        return module?.Body;
    }

    /// <summary>Returns the root modules, followed by the plans that belong to none of them.</summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var rootFolders = FindRootFolders();
        var variableFiles = _reading
            .Files.Paths.Where(p => IsVariables(p) && !(IsAutomatic(p) && _modules.ContainsKey(RootedPath.Folder(p))))
            .ToList();
        foreach (var folder in rootFolders)
        {
            yield return CreateRoot(folder, rootFolders, variableFiles);
        }

        var standalonePlans = _plans.Where(path =>
            !rootFolders.Contains(RootedPath.Folder(path)) && _reading.Stated.Modules.All(m => m.Plan != path)
        );
        foreach (var plan in standalonePlans)
        {
            yield return new(TargetKind.Terraform, Format, plan, Path.ChangeExtension(plan, null), deployment =>
                Evaluate(deployment, plan)
            );
        }
    }

    /// <summary>
    /// Returns the folders of the modules that are deployed directly. A module without a provider or backend is excluded if the
    /// tree uses Terragrunt, or if it is in a <c>modules</c> folder and another top-level module has a provider or backend.
    /// </summary>
    private List<string> FindRootFolders()
    {
        var callersByFolder = _modules
            .SelectMany(
                module => module.Value.Body.All("module"),
                (module, call) => (Caller: module.Key, Callee: RootedPath.Resolve(module.Key, call.Constant("source") ?? "/"))
            )
            .ToLookup(call => call.Callee, call => call.Caller);
        var topLevelFolders = _modules.Keys.Where(IsTopLevel).ToList();
        var hasTerragrunt = _reading.Files.Paths.Any(path => RootedPath.FileName(path) == "terragrunt.hcl");
        var userFolders = _reading.Stated.Modules.Select(module => NormalizeFolder(module.Folder));
        return [.. topLevelFolders.Where(folder => IsConfigured(folder) || !IsLibrary(folder)).Union(userFolders)];

        bool IsTopLevel(string folder) =>
            callersByFolder[folder]
                .All(caller => !IsPartOf(folder, caller) || (callersByFolder[caller].Any() && IsBelow(caller, folder)));

        bool IsLibrary(string folder) =>
            hasTerragrunt
            || (folder.Split('/').Contains("modules", StringComparer.OrdinalIgnoreCase) && topLevelFolders.Exists(IsConfigured));
    }

    private CloudRoot CreateRoot(string folder, List<string> rootFolders, List<string> variableFiles)
    {
        var userModule = _reading.Stated.Modules.FirstOrDefault(module => NormalizeFolder(module.Folder) == folder);
        string[] userFiles =
        [
            .. (userModule?.Files ?? []).Select(path => RootedPath.Resolve(folder, path) ?? path),
            .. _reading.Stated.VariableFiles.Where(path =>
                AppliesToRoot(path, folder, rootFolders) || !RootedPath.FoldersAround(path).Any(rootFolders.Contains)
            ),
        ];
        ParameterSet[] sets =
        [
            .. variableFiles
                .Where(path => AppliesToRoot(path, folder, rootFolders))
                .GroupBy(RootedPath.Folder)
                .SelectMany(siblings => SetsOf([.. siblings], folder)),
        ];

        var plans = _plans.FindAll(path => RootedPath.Folder(path) == folder);
        var plan = userModule?.Plan;
        if (plan is null && userFiles.Length + _reading.Stated.Variables.Length == 0)
        {
            plan = plans.Find(path => IsPlanForEnvironment(path, hasVariants: sets.Length > 0));
        }

        ReportUnusedPlans(plans.Where(path => path != plan));
        if (sets.Length == 0 && Workspace(folder, _reading.Environment) is { } workspace)
        {
            sets = [new(workspace)];
        }

        var explicitFiles = plan is null ? userFiles : [.. userFiles, plan];
        return new(
            TargetKind.Terraform,
            Format,
            _modules.GetValueOrDefault(folder)?.Path ?? userModule!.At.Path,
            folder,
            EvaluateRoot
        )
        {
            Parameters = sets,
            Sources = SourcesIn(folder),
            Stated = userModule is not null || explicitFiles.Length > 0 ? explicitFiles : null,
        };

        void EvaluateRoot(CloudDeployment deployment) =>
            Evaluate(deployment, deployment.Parameters.Paths.Contains(plan) ? plan : null);
    }

    /// <summary>Returns whether a plan's path names the analyzed environment, or names none and there are no variants.</summary>
    private bool IsPlanForEnvironment(string path, bool hasVariants) =>
        EnvironmentNames.NameIn(path, _reading.Environment) is { } name
            ? EnvironmentNames.AreSame(name, _reading.Environment)
            : !hasVariants;

    private void ReportUnusedPlans(IEnumerable<string> paths) =>
        _reading.AddGaps(
            paths.Select(path => new Gap(
                new(path, 1),
                "Terraform: it is unknown whether this plan belongs to the analyzed deployment; specify it in spof.yml",
                GapKind.Note
            ))
        );

    private static string NormalizeFolder(string folder) => RootedPath.Resolve("", folder) ?? folder;

    /// <summary>
    /// Returns whether a variable file applies to a root module. A file applies to the root module that contains it, or else to
    /// all root modules below its nearest ancestor folder that has any.
    /// </summary>
    private static bool AppliesToRoot(string path, string rootFolder, List<string> rootFolders)
    {
        if (RootedPath.FoldersAround(path).LastOrDefault(rootFolders.Contains) is { } containingRoot)
        {
            return containingRoot == rootFolder;
        }

        var nearestAncestor = RootedPath
            .FoldersAround(path)
            .Last(ancestor => rootFolders.Exists(root => IsBelow(root, ancestor)));
        return IsBelow(rootFolder, nearestAncestor);
    }

    private static bool IsVariables(string path) =>
        path.EndsWith(".tfvars", StringComparison.Ordinal) || path.EndsWith(".tfvars.json", StringComparison.Ordinal);

    private static bool IsAutomatic(string path) =>
        RootedPath.FileName(path).StartsWith("terraform.tfvars", StringComparison.Ordinal)
        || path.Contains(".auto.tfvars", StringComparison.Ordinal);

    private static bool IsOverride(ManifestFile file) => ("_" + file.Name).Contains("_override.t", StringComparison.Ordinal);

    private static IEnumerable<HclBlock> BackendsOf(HclBlock module) =>
        module.All("terraform").SelectMany(t => t.All("backend").Concat(t.All("cloud")));

    private static bool IsBelow(string folder, string above) => RootedPath.FoldersAround(folder + "/").Contains(above);

    /// <summary>
    /// Returns whether a call makes a module part of its caller instead of a root. A module with a backend is always a root.
    /// A module with a provider is also a root if the caller is a test or example, or if it is named after an environment.
    /// </summary>
    private bool IsPartOf(string folder, string caller)
    {
        if (folder == caller || BackendsOf(_modules[folder].Body).Any())
        {
            return false;
        }

        if (!IsConfigured(folder))
        {
            return true;
        }

        var isCalledFromTestOrExample = SideFolders.PurposeOf(caller + "/") > SideFolders.PurposeOf(folder + "/");
        return !isCalledFromTestOrExample && EnvironmentNames.RankOf(RootedPath.FileName(folder)) < 0;
    }

    /// <summary>
    /// Creates one set per file. The files in an environment's folder form a single set if they assign different variables.
    /// </summary>
    private IEnumerable<ParameterSet> SetsOf(string[] paths, string module)
    {
        var environment = ParameterSet.OfFile(RootedPath.Folder(paths[0]) + "/main", module).Variant;
        if (environment is not null && HaveDisjointVariables(paths))
        {
            return [new(environment, paths)];
        }

        return paths.Select(path => ParameterSet.OfFile(path, module));
    }

    private bool HaveDisjointVariables(string[] paths) =>
        paths
            .Select(_reading.Files.Open)
            .OfType<ManifestFile>()
            .SelectMany(file => Parse(file, []).Attributes.Keys)
            .CountBy(name => name)
            .All(count => count.Value == 1);

    private bool IsConfigured(string folder) =>
        _modules[folder].Body.All("provider").Concat(BackendsOf(_modules[folder].Body)).Any();

    /// <summary>Returns a module's word for an environment, or null if it does not use <c>terraform.workspace</c>.</summary>
    private string? Workspace(string folder, string environment) => _workspaces.GetOrAdd((folder, environment), _ =>
        {
            var paths = SourcesIn(folder);
            var usesWorkspace = paths.Exists(path =>
                _reading.Files.Open(path)?.Text.Contains("terraform.workspace", StringComparison.Ordinal) == true
            );
            return usesWorkspace ? ParameterChoice.WordFor(environment, "workspace", paths, _reading.Files) : null;
        });

    private List<string> SourcesIn(string folder) =>
        [.. _reading.Files.In(folder).Where(path => IsSource(path) && RootedPath.Folder(path) == folder)];

    /// <summary>Returns whether a <c>.tofu</c> file with the same name replaces a <c>.tf</c> file.</summary>
    private bool IsReplacedByOpenTofuFile(ManifestFile file)
    {
        var tofuName = file.Name.Replace(".tf", ".tofu", StringComparison.Ordinal);
        return tofuName != file.Name && _reading.Files.Contains(RootedPath.Join(file.Folder, tofuName));
    }

    /// <summary>Parses the files of one module and applies its override files.</summary>
    private ModuleSource Parse(IEnumerable<ManifestFile> files)
    {
        var mainFile = files.FirstOrDefault(f => f.Name == "main.tf") ?? files.First();
        var module = new ModuleSource(mainFile.Path, new("", [], null), []);
        foreach (var file in files.Where(f => !IsReplacedByOpenTofuFile(f)).OrderBy(IsOverride))
        {
            _reading.Cancellation.ThrowIfCancellationRequested();
            List<HclBlock> blocks = [];
            _reading.Isolate(file.Start, "parsing a Terraform file", () => blocks = Parse(file, module.Errors).Blocks);
            foreach (var block in blocks)
            {
                if (
                    IsOverride(file)
                    && block.Labels.Count > 0
                    && module.Body.All(block.Type).FirstOrDefault(b => b.Labels.SequenceEqual(block.Labels)) is { } original
                )
                {
                    original.Override(block);
                }
                else
                {
                    module.Body.Blocks.Add(block);
                }
            }
        }

        return module;
    }

    private static HclBlock Parse(ManifestFile file, List<EvaluationException> errors)
    {
        var (parser, body) = (new HclParser(file.Text, file.Start), new HclBlock("", [], file.Start));
        try
        {
            body = FileNames.IsJson(file.Name) ? body.WithJson(CloudDeployment.DocumentOf(file)) : parser.ReadFile();
        }
        catch (EvaluationException broken)
        {
            errors.Add(broken);
        }

        errors.AddRange(parser.Errors);
        return body;
    }

    private void Evaluate(CloudDeployment deployment, string? planPath)
    {
        var (evaluation, folder) = (deployment.Evaluation, deployment.Root.Name);
        var plan = planPath is null ? null : new TerraformPlan(deployment, planPath);
        var source = Open(folder, evaluation)
            ?? (plan is null ? throw new EvaluationException($"'{folder}' contains no module") : new("", [], null));
        var module = RootModule(
            deployment,
            source,
            Variables(deployment, source).Concat(Constants(plan?.Variables ?? Value.Null))
        );
        var key = BackendsOf(source).Select(b => b.Constant("key") ?? b.Constant("prefix")).FirstOrDefault();
        deployment.Exports[key ?? RootedPath.Join(folder, "terraform.tfstate")] = () => new(module.Outputs);
        deployment.Declare = module.DeclareResources;
        deployment.Declare += () =>
        {
            if (plan?.ReplaceResources() is { } sourceResources && _modules.ContainsKey(folder))
            {
                plan.CheckConfiguration(source, inner => _modules.GetValueOrDefault(inner)?.Body);
                CheckVariables(deployment, source, sourceResources, plan, planPath!);
            }
        };
    }

    private TerraformModule RootModule(CloudDeployment deployment, HclBlock source, IEnumerable<(string, Property)> variables)
    {
        var inputs = new LazyObject(deployment.Evaluation);
        var module = new TerraformModule(deployment, this, new(source, deployment.Root.Name, inputs));
        foreach (var (name, given) in variables)
        {
            inputs.Declare(name, given.At, () => module.Evaluate(given.Value, null));
        }

        return module;
    }

    /// <summary>
    /// Reports a plan whose variables lead to different redundancy than every parameter set that it may have been created with.
    /// Other values, such as an image or a password, may differ.
    /// </summary>
    private void CheckVariables(
        CloudDeployment deployment,
        HclBlock source,
        List<CloudResource> resourcesWithPlanVariables,
        TerraformPlan plan,
        string planPath
    )
    {
        var expected = SummarizeRedundancy(resourcesWithPlanVariables, CreateScratchEvaluation());
        var candidateSets = deployment.Parameters.Paths.Count > 1 ? [deployment.Parameters] : deployment.Parameters.Alternatives;
        var differences = candidateSets.Select(FindFirstDifference).ToList();
        if (differences.Count > 0 && differences.TrueForAll(at => at is not null))
        {
            plan.Reject(differences[0], "was created with variables that differ from the files, and differs for this resource");
        }

        Evaluation CreateScratchEvaluation() => new(_reading, deployment.Evaluation.Symbols, Format, deployment.Evaluation.Start);

        SourcePosition? FindFirstDifference(ParameterSet set)
        {
            var parameters = set with { Paths = [.. set.Paths, planPath] };
            var candidate = new CloudDeployment(deployment.Root, parameters, _reading.Environment, CreateScratchEvaluation())
            {
                Neighbours = deployment.Neighbours,
            };
            RootModule(candidate, source, MergeWithPlanVariables(candidate, source, plan)).DeclareResources();
            var actual = SummarizeRedundancy(candidate.Resources, candidate.Evaluation);
            return actual.Except(expected).Concat(expected.Except(actual)).Select(component => component.At).FirstOrDefault();
        }
    }

    private static List<(string Key, SourcePosition At, string Redundancy)> SummarizeRedundancy(
        List<CloudResource> resources,
        Evaluation evaluation
    )
    {
        var components = new Catalogue.ResourceIndex(resources, evaluation).All.Where(r => r.Kind is not null);
        return [.. components.Select(r => (r.Resource.Key, r.Resource.At, new CloudRedundancy(r, evaluation.Symbols).Summary))];
    }

    /// <summary>
    /// Returns a deployment's variables, with the plan's values for those that are unset or unknown. If the deployment has
    /// variable files, an unset variable with a default keeps that default, because its assignment may have been deleted.
    /// </summary>
    private List<(string, Property)> MergeWithPlanVariables(CloudDeployment deployment, HclBlock source, TerraformPlan plan)
    {
        var assigned = Variables(deployment, source).ToList();
        var unknownNames = assigned
            .Where(v => v.Assignment.Value is Literal { Value.Unknown: not null })
            .Select(v => v.Name)
            .ToHashSet();
        var defaultedNames = source
            .All("variable")
            .Where(v => v.Attributes.ContainsKey("default") && deployment.Evaluation.Read.Any(IsVariables))
            .Select(v => v.Name)
            .ToHashSet();
        return
        [
            .. Constants(plan.GivenVariables).Where(v => !defaultedNames.Contains(v.Name)),
            .. assigned,
            .. Constants(plan.Variables).Where(v => unknownNames.Contains(v.Name)),
        ];
    }

    /// <summary>Returns the variable assignments by increasing precedence: environment, files, command line.</summary>
    private IEnumerable<(string Name, Property Assignment)> Variables(CloudDeployment deployment, HclBlock source)
    {
        const string EnvironmentPrefix = "TF_VAR_";
        var autoLoadedFiles = _reading
            .Files.In(deployment.Root.Name)
            .Where(path => IsVariables(path) && IsAutomatic(path) && RootedPath.Folder(path) == deployment.Root.Name)
            .OrderBy(path => path.Contains(".auto.", StringComparison.Ordinal));
        var fromFiles = autoLoadedFiles
            .Concat(deployment.Parameters.Paths.Where(path => !_plans.Contains(path)))
            .SelectMany(path =>
                FileNames.IsJson(path)
                    ? Constants(deployment.ParametersIn(path))
                    : Attributes(
                        deployment.Evaluation.Open(path) ?? throw new EvaluationException($"'{path}' is not in the scanned files")
                    )
            );
        var assignments = deployment.Assigned.ToLookup(
            a => a.Name.StartsWith(EnvironmentPrefix, StringComparison.Ordinal),
            a => ParseAssignment(a.Name.Replace(EnvironmentPrefix, "", StringComparison.Ordinal), a.Text, source)
        );
        var (fromEnvironment, fromCommandLine) = (assignments[true], assignments[false]);
        return [.. fromEnvironment, .. fromFiles, .. fromCommandLine];
    }

    /// <summary>Parses a command-line or environment value. It is a string unless the variable has a collection type.</summary>
    private static (string, Property) ParseAssignment(string name, Value text, HclBlock module)
    {
        var isExpression =
            text.Unknown is null
            && module.All("variable").Any(v => v.Name == name && v.Attributes.GetValueOrDefault("type")?.Value is Call);
        var value = isExpression ? new HclParser(text.String, text.At).ReadWhole() : new Literal(text);
        return (name, new(null, value, text.At));
    }

    private static IEnumerable<(string Name, Property Assignment)> Constants(Value map) =>
        map.Entries.Where(e => !e.Value.IsNull).Select(e => (e.Key, new Property(null, new Literal(e.Value), e.Value.At)));

    /// <summary>Reads the assignments in a <c>.tfvars</c> file.</summary>
    /// <exception cref="EvaluationException">The file is invalid. Ignoring it would analyze a different system.</exception>
    private static IEnumerable<(string, Property)> Attributes(ManifestFile file)
    {
        var errors = new List<EvaluationException>();
        var body = Parse(file, errors);
        if (errors is [var error, ..])
        {
            throw error;
        }

        return body.Attributes.Select(a => (a.Key, a.Value));
    }

    private sealed record ModuleSource(string Path, HclBlock Body, List<EvaluationException> Errors);
}
