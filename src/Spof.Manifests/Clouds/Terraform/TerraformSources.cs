using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>The modules of a tree, each parsed once, and which of them are deployed with which variables.</summary>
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

    /// <summary>Returns the custom or built-in model of a module that is not in the scanned files, or null if there is none.</summary>
    public HclBlock? FindModel(string source) =>
        _reading.Models.TerraformModules.FirstOrDefault(model => model.Matches(source))?.Body
        ?? PublicModules.OfTerraform(source);

    public static bool IsSource(string path) => Array.Exists(Endings, ending => path.EndsWith(ending, StringComparison.Ordinal));

    /// <summary>A workspace is taken to be called like the variant; null for the default, and for a plan, which does not tell it.</summary>
    public string? WorkspaceOf(CloudDeployment deployment) =>
        deployment.Parameters is { Variant: { } variant } set && !set.Paths.Any(_plans.Contains)
            ? Workspace(deployment.Root.Name, variant) ?? variant
            : null;

    /// <summary>All blocks of the module in a folder; null where there is none.</summary>
    public HclBlock? Open(string folder, Evaluation evaluation)
    {
        var module = _modules.GetValueOrDefault(folder);
        module?.Errors.ForEach(error => evaluation.AddGap(error.At, error.Message, GapKind.Error));
        return module?.Body;
    }

    /// <summary>A module that names no provider and no backend is deployed only where no other one does, and where Terragrunt does not give it its inputs.</summary>
    public IEnumerable<CloudRoot> Roots()
    {
        var stated = _reading.Stated.Modules.ToLookup(m => RootedPath.Resolve("", m.Folder) ?? m.Folder);
        var called = _modules
            .SelectMany(
                m => m.Value.Body.All("module"),
                (m, call) => (From: m.Key, To: RootedPath.Resolve(m.Key, call.Constant("source") ?? "/"))
            )
            .ToLookup(c => c.To, c => c.From);
        var tops = _modules
            .Keys.Where(folder =>
                called[folder].All(from => !IsPartOf(folder, from) || (called[from].Any() && IsBelow(from, folder)))
            )
            .ToList();
        var hasTerragrunt = _reading.Files.Paths.Any(path => RootedPath.FileName(path) == "terragrunt.hcl");
        var folders = tops.Where(folder =>
                IsConfigured(folder)
                || !(
                    hasTerragrunt
                    || (folder.Split('/').Contains("modules", StringComparer.OrdinalIgnoreCase) && tops.Exists(IsConfigured))
                )
            )
            .Union(stated.Select(s => s.Key))
            .ToList();
        var variables = _reading
            .Files.Paths.Where(p => IsVariables(p) && !(IsAutomatic(p) && _modules.ContainsKey(RootedPath.Folder(p))))
            .ToList();
        foreach (var folder in folders)
        {
            var named = stated[folder].FirstOrDefault();
            string[] given =
            [
                .. (named?.Files ?? []).Select(path => RootedPath.Resolve(folder, path) ?? path),
                .. _reading.Stated.VariableFiles.Where(path =>
                    IsNear(path) || !RootedPath.FoldersAround(path).Any(folders.Contains)
                ),
            ];
            ParameterSet[] sets =
            [
                .. variables.Where(IsNear).GroupBy(RootedPath.Folder).SelectMany(beside => SetsOf([.. beside], folder)),
            ];
            var plans = _plans.FindAll(path => RootedPath.Folder(path) == folder);
            var plan = named?.Plan
                ?? (
                    given.Length + _reading.Stated.Variables.Length > 0
                        ? null
                        : plans.Find(path =>
                            EnvironmentNames.NameIn(path, _reading.Environment) is { } name
                                ? EnvironmentNames.AreSame(name, _reading.Environment)
                                : sets.Length == 0
                        )
                );
            _reading.AddGaps(
                plans
                    .Where(path => path != plan)
                    .Select(path => new Gap(
                        new(path, 1),
                        "Terraform: it is unknown whether this plan belongs to the analyzed deployment; specify it in spof.yml",
                        GapKind.Note
                    ))
            );
            yield return new(
                TargetKind.Terraform,
                Format,
                _modules.GetValueOrDefault(folder)?.Path ?? named!.At.Path,
                folder,
                d => Evaluate(d, d.Parameters.Paths.Contains(plan) ? plan : null)
            )
            {
                Parameters =
                    sets.Length == 0 && Workspace(folder, _reading.Environment) is { } workspace ? [new(workspace)] : sets,
                Sources = SourcesIn(folder),
                Stated =
                    plan is not null ? [.. given, plan]
                    : named is not null || given.Length > 0 ? given
                    : null,
            };

            // A file is for the module that it lies in, else for all beside its folder.
            bool IsNear(string path) =>
                RootedPath.FoldersAround(path).LastOrDefault(folders.Contains) is { } around
                    ? around == folder
                    : IsBelow(folder, RootedPath.FoldersAround(path).Last(above => folders.Exists(f => IsBelow(f, above))));
        }

        foreach (
            var plan in _plans.Where(path =>
                !folders.Contains(RootedPath.Folder(path)) && _reading.Stated.Modules.All(m => m.Plan != path)
            )
        )
        {
            yield return new(TargetKind.Terraform, Format, plan, Path.ChangeExtension(plan, null), deployment =>
                Evaluate(deployment, plan)
            );
        }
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

    /// <summary>One with a state of its own is deployed whoever calls it; one with a provider also where a test, an example or another environment does.</summary>
    private bool IsPartOf(string folder, string caller) =>
        folder != caller
        && !BackendsOf(_modules[folder].Body).Any()
        && !(
            IsConfigured(folder)
            && (
                SideFolders.PurposeOf(caller + "/") > SideFolders.PurposeOf(folder + "/")
                || EnvironmentNames.RankOf(RootedPath.FileName(folder)) >= 0
            )
        );

    /// <summary>Files in the folder of an environment that set different variables are used together.</summary>
    private IEnumerable<ParameterSet> SetsOf(string[] paths, string module) =>
        ParameterSet.OfFile(RootedPath.Folder(paths[0]) + "/main", module).Variant is { } environment
        && paths
            .Select(_reading.Files.Open)
            .OfType<ManifestFile>()
            .SelectMany(file => Parse(file, []).Attributes.Keys)
            .CountBy(name => name)
            .All(name => name.Value == 1)
            ? [new(environment, paths)]
            : paths.Select(path => ParameterSet.OfFile(path, module));

    private bool IsConfigured(string folder) =>
        _modules[folder].Body.All("provider").Concat(BackendsOf(_modules[folder].Body)).Any();

    /// <summary>What a module that asks for its workspace calls an environment; null where it does not.</summary>
    private string? Workspace(string folder, string environment) =>
        _workspaces.GetOrAdd((folder, environment), _ =>
            SourcesIn(folder) is var paths
            && paths.Exists(path =>
                _reading.Files.Open(path)?.Text.Contains("terraform.workspace", StringComparison.Ordinal) == true
            )
                ? ParameterChoice.WordFor(environment, "workspace", paths, _reading.Files)
                : null
        );

    private List<string> SourcesIn(string folder) =>
        [.. _reading.Files.In(folder).Where(path => IsSource(path) && RootedPath.Folder(path) == folder)];

    /// <summary>A file of OpenTofu stands in the place of that of Terraform with the same name.</summary>
    private ModuleSource Parse(IEnumerable<ManifestFile> files)
    {
        var module = new ModuleSource(
            (files.FirstOrDefault(f => f.Name == "main.tf") ?? files.First()).Path,
            new("", [], null),
            []
        );
        foreach (
            var file in files
                .Where(f =>
                    f.Name.Replace(".tf", ".tofu", StringComparison.Ordinal) is var twin
                    && (twin == f.Name || !_reading.Files.Contains(RootedPath.Join(f.Folder, twin)))
                )
                .OrderBy(IsOverride)
        )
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
            if (plan?.ReplaceResources() is { } written && _modules.ContainsKey(folder))
            {
                plan.CheckConfiguration(source, inner => _modules.GetValueOrDefault(inner)?.Body);
                CheckVariables(deployment, source, written, plan, planPath!);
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
    /// The source must be judged alike with the variables of the plan and with one of the sets that it may have been made with; an image or a password may differ. What no file
    /// sets is that of the plan, unless the set has files and the variable a default: then its line may have been deleted.
    /// </summary>
    private void CheckVariables(
        CloudDeployment deployment,
        HclBlock source,
        List<CloudResource> asPlanned,
        TerraformPlan plan,
        string planPath
    )
    {
        var planned = Judged(asPlanned, Scratch());
        var changes = (deployment.Parameters.Paths.Count > 1 ? [deployment.Parameters] : deployment.Parameters.Alternatives)
            .Select(set =>
            {
                var other = new CloudDeployment(
                    deployment.Root,
                    set with
                    {
                        Paths = [.. set.Paths, planPath],
                    },
                    _reading.Environment,
                    Scratch()
                )
                {
                    Neighbours = deployment.Neighbours,
                };
                var written = Variables(other, source).ToList();
                var open = written
                    .Where(v => v.Given.Value is Literal { Value.Unknown: not null })
                    .Select(v => v.Name)
                    .ToHashSet();
                var standard = source
                    .All("variable")
                    .Where(v => v.Attributes.ContainsKey("default") && other.Evaluation.Read.Any(IsVariables))
                    .Select(v => v.Name)
                    .ToHashSet();
                RootModule(
                        other,
                        source,
                        [
                            .. Constants(plan.GivenVariables).Where(v => !standard.Contains(v.Name)),
                            .. written,
                            .. Constants(plan.Variables).Where(v => open.Contains(v.Name)),
                        ]
                    )
                    .DeclareResources();
                var judged = Judged(other.Resources, other.Evaluation);
                return judged.Except(planned).Concat(planned.Except(judged)).Select(component => component.At).FirstOrDefault();
            })
            .ToList();
        if (changes.Count > 0 && changes.TrueForAll(at => at is not null))
        {
            plan.Reject(changes[0], "was created with variables that differ from the files, and differs for this resource");
        }

        Evaluation Scratch() => new(_reading, deployment.Evaluation.Symbols, Format, deployment.Evaluation.Start);

        static List<(string Key, SourcePosition At, string Redundancy)> Judged(
            List<CloudResource> resources,
            Evaluation evaluation
        ) =>
            [
                .. new Catalogue.ResourceIndex(resources, evaluation)
                    .All.Where(r => r.Kind is not null)
                    .Select(r => (r.Resource.Key, r.Resource.At, new CloudRedundancy(r, evaluation.Symbols).Summary)),
            ];
    }

    /// <summary>In the order of their precedence. On the command line all is text, unless the type of the variable is a collection.</summary>
    private IEnumerable<(string Name, Property Given)> Variables(CloudDeployment deployment, HclBlock source)
    {
        const string OfEnvironment = "TF_VAR_";
        var automatic = _reading
            .Files.In(deployment.Root.Name)
            .Where(path => IsVariables(path) && IsAutomatic(path) && RootedPath.Folder(path) == deployment.Root.Name);
        var files = automatic
            .OrderBy(path => path.Contains(".auto.", StringComparison.Ordinal))
            .Concat(deployment.Parameters.Paths.Where(path => !_plans.Contains(path)))
            .SelectMany(path =>
                FileNames.IsJson(path)
                    ? Constants(deployment.ParametersIn(path))
                    : Attributes(
                        deployment.Evaluation.Open(path) ?? throw new EvaluationException($"'{path}' is not in the scanned files")
                    )
            );
        var assigned = deployment.Assigned.ToLookup(
            a => a.Name.StartsWith(OfEnvironment, StringComparison.Ordinal),
            a => OfText(a.Name.Replace(OfEnvironment, "", StringComparison.Ordinal), a.Text)
        );
        return [.. assigned[true], .. files, .. assigned[false]];

        (string, Property) OfText(string name, Value text) =>
            (
                name,
                new(
                    null,
                    text.Unknown is null
                    && source.All("variable").Any(v => v.Name == name && v.Attributes.GetValueOrDefault("type")?.Value is Call)
                        ? new HclParser(text.String, text.At).ReadWhole()
                        : new Literal(text),
                    text.At
                )
            );
    }

    private static IEnumerable<(string Name, Property Given)> Constants(Value map) =>
        map.Entries.Where(e => !e.Value.IsNull).Select(e => (e.Key, new Property(null, new Literal(e.Value), e.Value.At)));

    /// <exception cref="EvaluationException">The file is broken: without it another system would be judged.</exception>
    private static IEnumerable<(string, Property)> Attributes(ManifestFile file)
    {
        var errors = new List<EvaluationException>();
        return Parse(file, errors) is var body && errors is [var broken, ..]
            ? throw broken
            : body.Attributes.Select(a => (a.Key, a.Value));
    }

    private sealed record ModuleSource(string Path, HclBlock Body, List<EvaluationException> Errors);
}
