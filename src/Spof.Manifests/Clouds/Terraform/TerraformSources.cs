using Spof.Manifests.Clouds.Modules;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Parses and caches the Terraform modules, and determines the root modules and their variables.</summary>
internal sealed class TerraformSources
{
    private const string FormatName = "Terraform";
    private static readonly string[] SourceFileExtensions = [".tf", ".tofu", ".tf.json", ".tofu.json"];

    private readonly ManifestScanContext _scanContext;
    private readonly Dictionary<string, ParsedModule> _modulesByFolder;
    private readonly Dictionary<string, ParsedModule?> _installedModulesByFolder = [];
    private readonly List<string> _planPaths;
    private readonly List<string> _terragruntPaths;
    private readonly Dictionary<string, ParsedModule> _configurationsByPath = [];
    private readonly Dictionary<(string, string), string?> _workspaces = [];

    public TerraformSources(IReadOnlyList<ManifestFile> files, ManifestScanContext scanContext)
    {
        _scanContext = scanContext;
        _modulesByFolder = files
            .Where(f => IsSourceFile(f.Path))
            .GroupBy(f => f.Folder)
            .ToDictionary(folder => folder.Key, Parse);
        _terragruntPaths = [.. files.Select(f => f.Path).Where(TerragruntFile.IsUnitFile)];
        _planPaths = [.. files.Select(f => f.Path).Where(path => !IsSourceFile(path)).Except(_terragruntPaths)];
        Locator = new([.. _modulesByFolder.Keys], scanContext);
        FetchCommands = new(scanContext.Files);
    }

    public TerraformModuleLocator Locator { get; }

    public FetchCommands FetchCommands { get; }

    /// <summary>
    /// Returns the custom or built-in model of a module that is not in the scanned files, or null if there is none.
    /// </summary>
    public HclBlock? FindRemoteModuleModel(string source) =>
        _scanContext.Models.TerraformModules.FirstOrDefault(model => model.Matches(source))?.Body
        ?? PublicModuleCatalog.FindTerraformModule(source);

    public static bool IsSourceFile(string path) =>
        Array.Exists(SourceFileExtensions, ending => path.EndsWith(ending, StringComparison.Ordinal));

    /// <summary>
    /// Returns the Terraform workspace that a pipeline selects, or else one named after the variant, such as "prod". Returns
    /// null if the deployment has no variant or is read from a plan file.
    /// </summary>
    public string? GetWorkspaceName(CloudDeployment deployment) =>
        deployment.Parameters is { Variant: { } variant } set && !set.Paths.Any(_planPaths.Contains)
            ? set.Workspace ?? FindWorkspaceName(deployment.Root.Name, variant) ?? variant
            : null;

    /// <summary>Returns the blocks of the module in a folder, or null if there is none. Reports its syntax errors.</summary>
    public HclBlock? OpenModule(string folder, EvaluationContext evaluation)
    {
        var module = _modulesByFolder.GetValueOrDefault(folder)
            ?? _installedModulesByFolder.GetOrAdd(folder, ParseInstalledModule);
        module?.Errors.ForEach(error => evaluation.AddGap(error.Position, error.Message, GapKind.Error));
        evaluation.ModulePaths.UnionWith(module?.Paths ?? []);
        return module?.Body;
    }

    public static string GetLocalStatePath(string folder) => RepositoryPath.Join(folder, "terraform.tfstate");

    /// <summary>Returns the content of a Terragrunt file, and reports its syntax errors.</summary>
    public HclBlock ParseConfiguration(string path, CloudDeployment deployment)
    {
        var file = deployment.OpenFile(path);
        var parsed = _configurationsByPath.GetOrAdd(path, _ =>
        {
            List<EvaluationException> errors = [];
            return new(path, Parse(file, errors), errors);
        });
        parsed.Errors.ForEach(error => deployment.Evaluation.AddGap(error.Position, error.Message, GapKind.Error));
        return parsed.Body;
    }

    /// <summary>Returns the root modules and Terragrunt units, followed by the plans that belong to none of them.</summary>
    public IEnumerable<CloudRootModule> FindRoots()
    {
        var rootFolders = FindRootFolders();
        var variableFiles = _scanContext
            .Files.Paths.Where(p =>
                IsVariableFile(p) && !(IsAutoLoadedVariableFile(p) && _modulesByFolder.ContainsKey(RepositoryPath.GetFolder(p)))
            )
            .ToList();
        foreach (var folder in rootFolders)
        {
            yield return CreateRoot(folder, rootFolders, variableFiles);
        }

        // A file above other units holds their shared settings.
        var units = _terragruntPaths.Where(path =>
            !_scanContext
                .Files.GetPathsInFolder(RepositoryPath.GetFolder(path))
                .Any(other => other != path && TerragruntFile.IsUnitFile(other) && !FetchCommands.IsVendored(other))
        );
        foreach (var unit in units)
        {
            yield return new(TargetKind.Terraform, FormatName, unit, RepositoryPath.GetFolder(unit), EvaluateTerragruntUnit);
        }

        var standalonePlans = _planPaths.Where(path =>
            !rootFolders.Contains(RepositoryPath.GetFolder(path))
            && _scanContext.ConfiguredDeployments.Modules.All(m => m.Plan != path)
        );
        foreach (var plan in standalonePlans)
        {
            yield return new(TargetKind.Terraform, FormatName, plan, Path.ChangeExtension(plan, null), deployment =>
                EvaluateDeployment(deployment, plan)
            );
        }
    }

    /// <summary>
    /// Returns the folders of the modules that are deployed directly. A module without a provider or backend is excluded if the
    /// tree uses Terragrunt, or if it is in a <c>modules</c> folder and another top-level module has a provider or backend.
    /// </summary>
    private List<string> FindRootFolders()
    {
        var callersByFolder = _modulesByFolder
            .SelectMany(
                module => module.Value.Body.GetBlocks("module"),
                (module, call) => (Caller: module.Key, Callee: FindCallee(module.Key, call.GetConstantText("source") ?? "/"))
            )
            .ToLookup(call => call.Callee, call => call.Caller);
        var topLevelFolders = _modulesByFolder.Keys.Where(IsTopLevel).ToList();
        var hasTerragrunt = _terragruntPaths.Count > 0;
        var userFolders = _scanContext.ConfiguredDeployments.Modules.Select(module => NormalizeFolder(module.Folder));
        return [.. topLevelFolders.Where(folder => HasProviderOrBackend(folder) || !IsLibrary(folder)).Union(userFolders)];

        string? FindCallee(string caller, string source) =>
            Locator.FindInClone(new(source)) ?? _scanContext.Files.Resolve(caller, source);

        bool IsTopLevel(string folder) =>
            callersByFolder[folder]
                .All(caller =>
                    !IsDeployedOnlyThroughCaller(folder, caller)
                    || (callersByFolder[caller].Any() && IsInOrBelowFolder(caller, folder))
                );

        bool IsLibrary(string folder) =>
            hasTerragrunt
            || (
                folder.Split('/').Contains("modules", StringComparer.OrdinalIgnoreCase)
                && topLevelFolders.Exists(HasProviderOrBackend)
            );
    }

    private CloudRootModule CreateRoot(string folder, List<string> rootFolders, List<string> variableFiles)
    {
        var userModule = _scanContext.ConfiguredDeployments.Modules.FirstOrDefault(module =>
            NormalizeFolder(module.Folder) == folder
        );
        string[] userFiles =
        [
            .. (userModule?.VariableFiles ?? []).Select(path => _scanContext.Files.Resolve(folder, path) ?? path),
            .. _scanContext.ConfiguredDeployments.VariableFiles.Where(path =>
                AppliesToRoot(path, folder, rootFolders) || !RepositoryPath.GetAncestorFolders(path).Any(rootFolders.Contains)
            ),
        ];
        ParameterSet[] sets =
        [
            .. variableFiles
                .Where(path => AppliesToRoot(path, folder, rootFolders))
                .GroupBy(RepositoryPath.GetFolder)
                .SelectMany(siblings => CreateParameterSets([.. siblings], folder)),
        ];

        var plans = _planPaths.FindAll(path => RepositoryPath.GetFolder(path) == folder);
        var plan = userModule?.Plan;
        if (plan is null && userFiles.Length + _scanContext.ConfiguredDeployments.Variables.Length == 0)
        {
            plan = plans.Find(path => IsPlanForEnvironment(path, hasVariants: sets.Length > 0));
        }

        ReportUnusedPlans(plans.Where(path => path != plan));
        if (sets.Length == 0 && FindWorkspaceName(folder, _scanContext.Environment) is { } workspace)
        {
            sets = [new(workspace)];
        }

        var explicitFiles = plan is null ? userFiles : [.. userFiles, plan];
        return new(
            TargetKind.Terraform,
            FormatName,
            _modulesByFolder.GetValueOrDefault(folder)?.Path ?? userModule!.At.Path,
            folder,
            EvaluateRoot
        )
        {
            DiscoveredParameterSets = sets,
            SourcePaths = GetSourcePaths(folder),
            ExplicitParameterFiles = userModule is not null || explicitFiles.Length > 0 ? explicitFiles : null,
        };

        void EvaluateRoot(CloudDeployment deployment) =>
            EvaluateDeployment(deployment, deployment.Parameters.Paths.Contains(plan) ? plan : null);
    }

    /// <summary>Returns whether a plan's path names the analyzed environment, or names none and there are no variants.</summary>
    private bool IsPlanForEnvironment(string path, bool hasVariants) =>
        EnvironmentNames.FindEnvironmentName(path, _scanContext.Environment) is { } name
            ? EnvironmentNames.AreEquivalent(name, _scanContext.Environment)
            : !hasVariants;

    private void ReportUnusedPlans(IEnumerable<string> paths) =>
        _scanContext.AddGaps(
            paths.Select(path => new Gap(
                new(path, 1),
                "Terraform: it is unknown whether this plan belongs to the analyzed deployment; specify it in spof.yml",
                GapKind.Note
            ))
        );

    private string NormalizeFolder(string folder) => _scanContext.Files.Resolve("", folder) ?? folder;

    /// <summary>
    /// Returns whether a variable file applies to a root module. A file applies to the root module that contains it, or else to
    /// all root modules below its nearest ancestor folder that has any.
    /// </summary>
    private static bool AppliesToRoot(string path, string rootFolder, List<string> rootFolders)
    {
        if (RepositoryPath.GetAncestorFolders(path).LastOrDefault(rootFolders.Contains) is { } containingRoot)
        {
            return containingRoot == rootFolder;
        }

        var nearestAncestor = RepositoryPath
            .GetAncestorFolders(path)
            .Last(ancestor => rootFolders.Exists(root => IsInOrBelowFolder(root, ancestor)));
        return IsInOrBelowFolder(rootFolder, nearestAncestor);
    }

    private static bool IsVariableFile(string path) =>
        path.EndsWith(".tfvars", StringComparison.Ordinal) || path.EndsWith(".tfvars.json", StringComparison.Ordinal);

    private static bool IsAutoLoadedVariableFile(string path) =>
        RepositoryPath.GetFileName(path).StartsWith("terraform.tfvars", StringComparison.Ordinal)
        || path.Contains(".auto.tfvars", StringComparison.Ordinal);

    private static bool IsOverrideFile(ManifestFile file) => ("_" + file.Name).Contains("_override.t", StringComparison.Ordinal);

    private static IEnumerable<HclBlock> GetBackendBlocks(HclBlock module) =>
        module.GetBlocks("terraform").SelectMany(t => t.GetBlocks("backend").Concat(t.GetBlocks("cloud")));

    private static bool IsInOrBelowFolder(string folder, string ancestor) =>
        RepositoryPath.GetAncestorFolders(folder + "/").Contains(ancestor);

    /// <summary>
    /// Returns whether a call makes a module part of its caller instead of a root. A module with a backend is always a root.
    /// A module with a provider is also a root if the caller is a test or example, or if it is named after an environment.
    /// </summary>
    private bool IsDeployedOnlyThroughCaller(string folder, string caller)
    {
        if (folder == caller || GetBackendBlocks(_modulesByFolder[folder].Body).Any())
        {
            return false;
        }

        if (!HasProviderOrBackend(folder))
        {
            return true;
        }

        var isCalledFromTestOrExample = NonProductFolders.GetPurpose(caller + "/") > NonProductFolders.GetPurpose(folder + "/");
        return !isCalledFromTestOrExample && EnvironmentNames.GetDistanceFromProduction(RepositoryPath.GetFileName(folder)) < 0;
    }

    /// <summary>
    /// Creates one set per file. The files in an environment's folder form a single set if they assign different variables.
    /// </summary>
    private IEnumerable<ParameterSet> CreateParameterSets(string[] paths, string module)
    {
        var environment = ParameterSet.FromFile(RepositoryPath.GetFolder(paths[0]) + "/main", module).Variant;
        if (environment is not null && HaveDisjointVariables(paths))
        {
            return [new(environment, paths)];
        }

        return paths.Select(path => ParameterSet.FromFile(path, module));
    }

    private bool HaveDisjointVariables(string[] paths) =>
        paths
            .Select(_scanContext.Files.Open)
            .OfType<ManifestFile>()
            .SelectMany(file => Parse(file, []).Attributes.Keys)
            .CountBy(name => name)
            .All(count => count.Value == 1);

    private bool HasProviderOrBackend(string folder) =>
        _modulesByFolder[folder].Body.GetBlocks("provider").Concat(GetBackendBlocks(_modulesByFolder[folder].Body)).Any();

    /// <summary>
    /// Returns how a module spells an environment, such as "prod" for production. Returns null if the module does not use
    /// <c>terraform.workspace</c> or does not mention the environment.
    /// </summary>
    private string? FindWorkspaceName(string folder, string environment) => _workspaces.GetOrAdd((folder, environment), _ =>
        {
            var paths = GetSourcePaths(folder);
            var usesWorkspace = paths.Exists(path =>
                _scanContext.Files.Open(path)?.Text.Contains("terraform.workspace", StringComparison.Ordinal) == true
            );
            return usesWorkspace
                ? ParameterSetSelector.FindEnvironmentSpelling(environment, "workspace", paths, _scanContext.Files)
                : null;
        });

    private List<string> GetSourcePaths(string folder) =>
        [
            .. _scanContext
                .Files.GetPathsInFolder(folder)
                .Where(path => IsSourceFile(path) && RepositoryPath.GetFolder(path) == folder),
        ];

    /// <summary>Returns whether a <c>.tofu</c> file with the same name replaces a <c>.tf</c> file.</summary>
    private bool IsReplacedByOpenTofuFile(ManifestFile file)
    {
        var tofuName = file.Name.Replace(".tf", ".tofu", StringComparison.Ordinal);
        return tofuName != file.Name && _scanContext.Files.Contains(RepositoryPath.Join(file.Folder, tofuName));
    }

    private ParsedModule? ParseInstalledModule(string folder)
    {
        var files = _scanContext
            .Files.GetToolFiles(folder)
            .Where(IsSourceFile)
            .Select(_scanContext.Files.Open)
            .OfType<ManifestFile>()
            .ToList();
        return files.Count == 0 ? null : Parse(files);
    }

    /// <summary>Parses the files of one module and applies its override files.</summary>
    private ParsedModule Parse(IEnumerable<ManifestFile> files)
    {
        var mainFile = files.FirstOrDefault(f => f.Name == "main.tf") ?? files.First();
        var module = new ParsedModule(mainFile.Path, new("", [], null), []) { Paths = [.. files.Select(file => file.Path)] };
        var filesInMergeOrder = files.Where(f => !IsReplacedByOpenTofuFile(f)).OrderBy(IsOverrideFile);
        foreach (var file in filesInMergeOrder)
        {
            _scanContext.Cancellation.ThrowIfCancellationRequested();
            List<HclBlock> blocks = [];
            _scanContext.RunIsolated(file.Start, "parsing a Terraform file", () => blocks = Parse(file, module.Errors).Blocks);
            foreach (var block in blocks)
            {
                var original =
                    IsOverrideFile(file) && block.Labels.Count > 0
                        ? module.Body.GetBlocks(block.Type).FirstOrDefault(b => b.Labels.SequenceEqual(block.Labels))
                        : null;
                if (original is not null)
                {
                    original.ApplyOverride(block);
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
            body = ManifestFileExtensions.IsJson(file.Name)
                ? body.AddJsonBody(CloudDeployment.ParseDocument(file))
                : parser.ReadFile();
        }
        catch (EvaluationException broken)
        {
            errors.Add(broken);
        }

        errors.AddRange(parser.Errors);
        return body;
    }

    private void EvaluateDeployment(CloudDeployment deployment, string? planPath)
    {
        var (evaluation, folder) = (deployment.Evaluation, deployment.Root.Name);
        var plan = planPath is null ? null : new TerraformPlan(deployment, planPath);
        var source = OpenModule(folder, evaluation)
            ?? (plan is null ? throw new EvaluationException($"'{folder}' contains no module") : new("", [], null));
        var module = CreateRootModule(
            deployment,
            source,
            ReadVariables(deployment, source).Concat(ToVariableAssignments(plan?.Variables ?? Value.Null))
        );
        var stateKey = GetBackendBlocks(source)
            .Select(b => b.GetConstantText("key") ?? b.GetConstantText("prefix"))
            .FirstOrDefault();
        deployment.Exports[stateKey ?? GetLocalStatePath(folder)] = () => new(module.Outputs);
        deployment.Outputs = module.Outputs;
        deployment.DeclareResources = module.DeclareResources;
        deployment.DeclareResources += () =>
        {
            if (plan?.ReplaceResources() is { } sourceResources && _modulesByFolder.ContainsKey(folder))
            {
                plan.CheckConfiguration(source, moduleFolder => _modulesByFolder.GetValueOrDefault(moduleFolder)?.Body);
                CheckPlanVariables(deployment, source, sourceResources, plan, planPath!);
            }
        };
    }

    /// <summary>Evaluates a unit as a root that calls one module. Its inputs are read late, because they use other units.</summary>
    private void EvaluateTerragruntUnit(CloudDeployment deployment)
    {
        var (evaluation, folder) = (deployment.Evaluation, deployment.Root.Name);
        var file = new TerragruntFile(deployment, this, deployment.Root.Path, folder);
        var source = file.FindSource();
        var call = new HclBlock("module", [folder == "" ? "unit" : RepositoryPath.GetFileName(folder)], evaluation.StartPosition);
        var module = new TerraformModuleEvaluator(
            deployment,
            this,
            new(new("", [], null) { Blocks = { call } }, "", new(evaluation))
        );
        var unit = new LazyObject(evaluation).DeclareMember("outputs", call.At, EvaluateOutputs);

        // Opening the module's file marks it as part of this unit, even if it has a provider or backend of its own.
        var moduleFolder = Locator.FindInClone(new(source.AsString)) ?? _scanContext.Files.Resolve("", source.AsString);
        evaluation.OpenFile(_modulesByFolder.GetValueOrDefault(moduleFolder ?? "/")?.Path);
        deployment.Exports[GetLocalStatePath(folder)] = () => unit["outputs"]!;
        deployment.DeclareResources = () =>
        {
            _ = unit["outputs"];
            module.DeclareResources();
        };

        Value EvaluateOutputs()
        {
            foreach (var (name, input) in file.ReadInputs().Concat(ReadVariables(deployment, call)))
            {
                call.Attributes[name] = input;
            }

            call.Attributes["source"] = new(null, new LiteralExpression(source), source.At);
            return module.Evaluate(
                new MemberAccessExpression(new VariableExpression("module"), new LiteralExpression(call.Name)),
                null
            );
        }
    }

    private TerraformModuleEvaluator CreateRootModule(
        CloudDeployment deployment,
        HclBlock source,
        IEnumerable<(string, ObjectPropertySyntax)> variables
    )
    {
        var inputs = new LazyObject(deployment.Evaluation);
        var module = new TerraformModuleEvaluator(deployment, this, new(source, deployment.Root.Name, inputs));
        foreach (var (name, property) in variables)
        {
            deployment.Evaluation.DeclaredSecrets?.AddAssignment(name, () => module.Evaluate(property.Value, null));
            inputs.DeclareMember(name, property.At, () =>
                deployment
                    .Evaluation.Budget.SpendOnTraversal(module.Evaluate(property.Value, null))
                    .Copy(deployment.Inputs.ReplaceTokens)
            );
        }

        return module;
    }

    /// <summary>
    /// Reports a plan whose variables lead to different redundancy than every parameter set that it may have been created with.
    /// Other values, such as an image or a password, may differ.
    /// </summary>
    private void CheckPlanVariables(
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
            plan.ReportStalePlan(
                differences[0],
                "was created with variables that differ from the files, and differs for this resource"
            );
        }

        EvaluationContext CreateScratchEvaluation() =>
            new(_scanContext, deployment.Evaluation.Symbols, FormatName, deployment.Evaluation.StartPosition);

        SourcePosition? FindFirstDifference(ParameterSet set)
        {
            var parameters = set with { Paths = [.. set.Paths, planPath] };
            var candidate = new CloudDeployment(deployment.Root, parameters, _scanContext.Environment, CreateScratchEvaluation())
            {
                ImportCandidates = deployment.ImportCandidates,
            };
            CreateRootModule(candidate, source, MergeWithPlanVariables(candidate, source, plan)).DeclareResources();
            var actual = SummarizeRedundancy(candidate.Resources, candidate.Evaluation);
            return actual.Except(expected).Concat(expected.Except(actual)).Select(component => component.At).FirstOrDefault();
        }
    }

    private static List<(string Key, SourcePosition At, string Redundancy)> SummarizeRedundancy(
        List<CloudResource> resources,
        EvaluationContext evaluation
    )
    {
        var components = new Catalog.CloudResourceIndex(resources, evaluation).Resources.Where(r => r.Kind is not null);
        return
        [
            .. components.Select(r => (r.Resource.Key, r.Resource.At, new CloudRedundancy(r, evaluation.Symbols).ComparisonKey)),
        ];
    }

    /// <summary>
    /// Returns a deployment's variables, with the plan's values for those that are unset or unknown. If the deployment has
    /// variable files, an unset variable with a default keeps that default, because its assignment may have been deleted.
    /// </summary>
    private List<(string, ObjectPropertySyntax)> MergeWithPlanVariables(
        CloudDeployment deployment,
        HclBlock source,
        TerraformPlan plan
    )
    {
        var assigned = ReadVariables(deployment, source).ToList();
        var unknownNames = assigned
            .Where(v => v.Assignment.Value is LiteralExpression { Value.Unknown: not null })
            .Select(v => v.Name)
            .ToHashSet();
        var defaultedNames = source
            .GetBlocks("variable")
            .Where(v => v.Attributes.ContainsKey("default") && deployment.Evaluation.OpenedPaths.Any(IsVariableFile))
            .Select(v => v.Name)
            .ToHashSet();
        return
        [
            .. ToVariableAssignments(plan.NonDefaultVariables).Where(v => !defaultedNames.Contains(v.Name)),
            .. assigned,
            .. ToVariableAssignments(plan.Variables).Where(v => unknownNames.Contains(v.Name)),
        ];
    }

    /// <summary>Returns the variable assignments by increasing precedence: environment, files, command line.</summary>
    private IEnumerable<(string Name, ObjectPropertySyntax Assignment)> ReadVariables(CloudDeployment deployment, HclBlock source)
    {
        const string EnvironmentPrefix = "TF_VAR_";
        var autoLoadedFiles = _scanContext
            .Files.GetPathsInFolder(deployment.Root.Name)
            .Where(path =>
                IsVariableFile(path) && IsAutoLoadedVariableFile(path) && RepositoryPath.GetFolder(path) == deployment.Root.Name
            )
            .OrderBy(path => path.Contains(".auto.", StringComparison.Ordinal));
        var fromFiles = autoLoadedFiles
            .Concat(deployment.Parameters.Paths.Where(path => !_planPaths.Contains(path)))
            .SelectMany(path =>
                ManifestFileExtensions.IsJson(path)
                    ? ToVariableAssignments(deployment.ReadParameterFile(path))
                    : ReadVariableFile(deployment.OpenParameterFile(path))
            );
        var assignments = deployment.Inputs.Assignments.ToLookup(
            a => a.Name.StartsWith(EnvironmentPrefix, StringComparison.Ordinal),
            a => ParseAssignment(a.Name.Replace(EnvironmentPrefix, "", StringComparison.Ordinal), a.Text, source)
        );
        var (fromEnvironment, fromCommandLine) = (assignments[true], assignments[false]);
        return [.. fromEnvironment, .. fromFiles, .. fromCommandLine];
    }

    /// <summary>Parses a command-line or environment value. It is a string unless the variable has a collection type.</summary>
    private static (string, ObjectPropertySyntax) ParseAssignment(string name, Value text, HclBlock module)
    {
        var isExpression =
            text.Unknown is null
            && module
                .GetBlocks("variable")
                .Any(v => v.Name == name && v.Attributes.GetValueOrDefault("type")?.Value is CallExpression);
        var value = isExpression ? new HclParser(text.AsString, text.At).ReadCompleteExpression() : new LiteralExpression(text);
        return (name, new(null, value, text.At));
    }

    private static IEnumerable<(string Name, ObjectPropertySyntax Assignment)> ToVariableAssignments(Value map) =>
        map
            .Entries.Where(e => !e.Value.IsNull)
            .Select(e => (e.Key, new ObjectPropertySyntax(null, new LiteralExpression(e.Value), e.Value.At)));

    /// <summary>Reads the assignments in a <c>.tfvars</c> file.</summary>
    /// <exception cref="EvaluationException">The file is invalid. Ignoring it would analyze a different system.</exception>
    private static IEnumerable<(string, ObjectPropertySyntax)> ReadVariableFile(ManifestFile file)
    {
        var errors = new List<EvaluationException>();
        var body = Parse(file, errors);
        if (errors is [var error, ..])
        {
            throw error;
        }

        return body.Attributes.Select(a => (a.Key, a.Value));
    }

    private sealed record ParsedModule(string Path, HclBlock Body, List<EvaluationException> Errors)
    {
        public string[] Paths { get; init; } = [];
    }
}
