using System.CommandLine;
using Spof.Benchmarks;
using Spof.Benchmarks.Compilers;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Profiles;
using Spof.Benchmarks.Systems;

var projects = new Option<int>("--projects")
{
    DefaultValueFactory = _ => 30,
    Description = "Projects of the generated solution.",
};
var files = new Option<int>("--files") { DefaultValueFactory = _ => 1200, Description = "C# files of the generated solution." };
var migrations = new Option<int>("--migrations") { Description = "Database migrations on top, of about 400 lines each." };
var repetitions = new Option<int>("--repeat")
{
    DefaultValueFactory = _ => 3,
    Description = "Runs of each cheap command; the cheapest counts.",
};
var folder = new Option<DirectoryInfo?>("--folder")
{
    Description = "Where to write the solution; a temporary folder that is removed afterwards by default.",
};
var tool = new Option<FileInfo>("--tool") { Required = true, Description = "Path of spof.dll, built in Release." };
var load = new Command("load", "Cost of a scan beside a build and beside MSBuildWorkspace.")
{
    projects,
    files,
    migrations,
    repetitions,
    folder,
    tool,
};
load.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new LoadBenchmark(parsed.GetValue(tool)!.FullName, Console.Out).RunAsync(
                where,
                parsed.GetValue(projects),
                parsed.GetValue(files),
                parsed.GetValue(migrations),
                parsed.GetValue(repetitions)
            )
        )
);

var webProjects = new Option<int>("--projects")
{
    DefaultValueFactory = _ => 11,
    Description = "Projects of the generated solution.",
};
var webFiles = new Option<int>("--files") { DefaultValueFactory = _ => 400, Description = "C# files of the generated solution." };
var package = new Option<FileInfo>("--package")
{
    Required = true,
    Description = "Path of SpofAnalyzers.*.nupkg, packed in Release.",
};
var analyzers = new Command("analyzers", "Cost of the package in a build, beside neighbouring analyzers.")
{
    webProjects,
    webFiles,
    repetitions,
    folder,
    package,
};
analyzers.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new AnalyzerBenchmark(parsed.GetValue(package)!.FullName, Console.Out).RunAsync(
                where,
                parsed.GetValue(webProjects),
                parsed.GetValue(webFiles),
                parsed.GetValue(repetitions)
            )
        )
);

var log = new Argument<FileInfo>("log")
{
    Description = "Binary log of a build with the package, as 'analyzers --folder' leaves one.",
};
var editedFiles = new Argument<string[]>("files") { Description = "The ends of the paths of the files to edit." };
var editCount = new Option<int>("--edits") { Description = "Measured edits per file.", DefaultValueFactory = _ => 250 };
var editor = new Command("editor", "Cost of the rules while somebody types.") { log, editedFiles, editCount };
editor.SetAction(
    (parsed, _) =>
        new EditorBenchmark(Console.Out, parsed.GetValue(editCount)).RunAsync(
            BuildLog.ReadCompilerCalls(parsed.GetValue(log)!.FullName),
            parsed.GetValue(editedFiles)!
        )
);

var into = new Argument<DirectoryInfo>("folder");
var generate = new Command("generate", "Only writes the solution, to look at it or to profile on it.")
{
    into,
    projects,
    files,
    migrations,
};
generate.SetAction(parsed =>
    Console.WriteLine(
        SolutionGenerator.Write(
            parsed.GetValue(into)!.FullName,
            parsed.GetValue(projects),
            parsed.GetValue(files),
            parsed.GetValue(migrations)
        )
    )
);

var solution = new Argument<FileInfo>("solution");
var open = new Command("open-workspace", "Opens a solution with MSBuildWorkspace and gets all compilations.") { solution };
open.SetAction(
    async (parsed, cancellation) =>
        Console.WriteLine(await WorkspaceLoad.OpenAsync(parsed.GetValue(solution)!.FullName, cancellation) + " compilations")
);

var sources = new Argument<DirectoryInfo>("folder");
var openSources = new Command("open-sources", "Loads a folder as a scan does, without looking for facts.") { sources };
openSources.SetAction(
    async (parsed, cancellation) =>
    {
        var (parsedFiles, lines) = await SourceLoad.OpenAsync(parsed.GetValue(sources)!.FullName, cancellation);
        Console.WriteLine($"{parsedFiles} files, {lines} lines");
    }
);

var parseSources = new Command("parse-sources", "Only parses what 'open-sources' parses: what loading is measured against.")
{
    sources,
};
parseSources.SetAction(parsed => Console.WriteLine(SourceLoad.Parse(parsed.GetValue(sources)!.FullName) + " files"));

var models = new Option<DirectoryInfo>("--models") { Required = true, Description = "Folder with Open-PSA fault trees." };
var scram = new Option<string?>("--scram") { Description = "Path of the reference solver; without it only spof is measured." };
var faultTree = new Command("faulttree", "Cost of solving fault trees, beside a reference solver.")
{
    models,
    scram,
    repetitions,
};
faultTree.SetAction(
    (parsed, _) =>
        new FaultTreeBenchmark(parsed.GetValue(scram), Console.Out).RunAsync(
            parsed.GetValue(models)!.FullName,
            parsed.GetValue(repetitions)
        )
);

var only = new Option<string?>("--model") { Description = "Only this model, such as M1." };
var noFiles = new Option<bool>("--no-files") { Description = "Only the analysis: no model file, no reference solver." };
var cutSets = new Command("cutsets", "Cost of the cut sets of large systems, beside a reference solver.")
{
    only,
    noFiles,
    scram,
    folder,
};
cutSets.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new CutSetBenchmark(parsed.GetValue(scram), Console.Out).RunAsync(
                where,
                parsed.GetValue(only),
                !parsed.GetValue(noFiles)
            )
        )
);

var advice = new Command("advice", "Cost of advice on large systems, beside their assessment.") { only };
advice.SetAction(parsed => new AdviceBenchmark(Console.Out).Run(parsed.GetValue(only)));

var assess = new Command("assess", "Cost of whole answers about large systems.") { only };
assess.SetAction(parsed => new AssessmentBenchmark(Console.Out).Run(parsed.GetValue(only)));

var model = new Argument<FileInfo>("model");
var answers = new Argument<FileInfo>("answers");
var solve = new Command("solve-model", "Reads a system from spof.json and writes the cut sets of its entry points.")
{
    model,
    answers,
};
solve.SetAction(parsed => ModelFile.Solve(parsed.GetValue(model)!.FullName, parsed.GetValue(answers)!.FullName));

var old = new Option<DirectoryInfo>("--old") { Required = true, Description = "Folder of the build to compare with." };
var built = new Option<DirectoryInfo>("--new") { Required = true, Description = "Folder of the build that is measured." };
var sample = new Option<DirectoryInfo>("--sample")
{
    DefaultValueFactory = _ => new DirectoryInfo("samples/FragileShop"),
    Description = "Solution with manifests that is scanned.",
};
var documents = new Option<int>("--documents")
{
    DefaultValueFactory = _ => 100_000,
    Description = "Kubernetes documents of the large cluster.",
};
var times = new Option<int>("--repeat")
{
    DefaultValueFactory = _ => 5,
    Description = "Runs of each build; the cheapest counts.",
};
var compare = new Command("compare", "Cost of scans with one build of the tool beside another.")
{
    old,
    built,
    sample,
    documents,
    times,
    folder,
};
compare.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new BuildComparison(ExecutableIn(parsed.GetValue(old)!), ExecutableIn(parsed.GetValue(built)!), Console.Out).RunAsync(
                where,
                parsed.GetValue(sample)!.FullName,
                parsed.GetValue(documents),
                parsed.GetValue(times)
            )
        )
);

var scanners = new Option<DirectoryInfo>("--scanners") { Required = true, Description = "Folder with checkov and trivy." };
var clouds = new Command("clouds", "Cost of a scan of Kubernetes, Terraform and CloudFormation, beside other scanners.")
{
    built,
    scanners,
    folder,
};
clouds.SetAction(
    (parsed, _) =>
        InFolderAsync(
            parsed.GetValue(folder),
            new CloudBenchmark(ExecutableIn(parsed.GetValue(built)!), parsed.GetValue(scanners)!.FullName, Console.Out).RunAsync
        )
);

var appHost = new Command("apphost", "What an app host of Aspire adds to the scan of its solution.")
{
    built,
    projects,
    files,
    times,
    folder,
};
appHost.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new AppHostBenchmark(ExecutableIn(parsed.GetValue(built)!), Console.Out).RunAsync(
                where,
                parsed.GetValue(projects),
                parsed.GetValue(files),
                parsed.GetValue(times)
            )
        )
);

var renderers = new Option<DirectoryInfo>("--renderers") { Required = true, Description = "Folder with helm and kustomize." };
var render = new Command("render", "Cost of rendering and judging charts and overlays, beside the real tools.")
{
    built,
    renderers,
    repetitions,
    folder,
};
render.SetAction(
    (parsed, _) =>
        InFolderAsync(
            parsed.GetValue(folder),
            new RenderBenchmark(
                ExecutableIn(parsed.GetValue(built)!),
                parsed.GetValue(renderers)!.FullName,
                parsed.GetValue(repetitions),
                Console.Out
            ).RunAsync
        )
);

var browser = new Option<FileInfo>("--browser") { Required = true, Description = "Path of Chromium." };
var cytoscape = new Option<FileInfo>("--cytoscape") { Required = true, Description = "Path of cytoscape.min.js." };
var components = new Option<int>("--components") { DefaultValueFactory = _ => 5000, Description = "Of the generated cluster." };
var page = new Command("page", "Cost of the page of a large system, beside Cytoscape.")
{
    built,
    browser,
    cytoscape,
    components,
    repetitions,
    folder,
};
page.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new PageBenchmark(
                ExecutableIn(parsed.GetValue(built)!),
                parsed.GetValue(browser)!.FullName,
                parsed.GetValue(cytoscape)!.FullName,
                Console.Out
            ).RunAsync(where, parsed.GetValue(components), parsed.GetValue(repetitions))
        )
);

var published = new Argument<DirectoryInfo>("tool") { Description = "Folder of the tool, published with -p:ScanProfile= ." };
var profile = new Option<FileInfo>("--out")
{
    DefaultValueFactory = _ => new FileInfo("src/Spof.Tool/scan.mibc"),
    Description = "The profile.",
};
var profileScans = new Command("profile", "Finds the methods that scans compile, so that the next package holds them.")
{
    published,
    sample,
    profile,
    folder,
};
profileScans.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), async where =>
            Console.WriteLine(
                await new ScanProfile(parsed.GetValue(published)!.FullName).WriteAsync(
                    parsed.GetValue(profile)!.FullName,
                    parsed.GetValue(sample)!.FullName,
                    where
                ) + " methods"
            )
        )
);

var solutions = new Option<DirectoryInfo[]>("--solution")
{
    Description = "Folder of a real solution to measure, too; may be given several times.",
};
var routes = new Command("routes", "What following routes adds to a scan, and how that grows with the code.")
{
    built,
    solutions,
    projects,
    files,
    repetitions,
    folder,
};
routes.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new RouteBenchmark(ExecutableIn(parsed.GetValue(built)!), parsed.GetValue(repetitions), Console.Out).RunAsync(
                where,
                parsed.GetValue(projects),
                parsed.GetValue(files),
                parsed.GetValue(solutions) ?? []
            )
        )
);

var repositories = new Option<int>("--repositories")
{
    DefaultValueFactory = _ => 2000,
    Description = "Repositories of the generated company.",
};
var fleet = new Command("fleet", "Cost of scanning and merging many repositories.") { built, repositories, folder };
fleet.SetAction(
    (parsed, _) =>
        InFolderAsync(parsed.GetValue(folder), where =>
            new FleetBenchmark(ExecutableIn(parsed.GetValue(built)!), Console.Out).RunAsync(where, parsed.GetValue(repositories))
        )
);

return await new RootCommand("Measures spof against references in the same run.")
{
    compare,
    fleet,
    render,
    clouds,
    appHost,
    page,
    profileScans,
    load,
    analyzers,
    editor,
    faultTree,
    SolveCommand.Create(),
    cutSets,
    advice,
    assess,
    solve,
    generate,
    open,
    openSources,
    routes,
    parseSources,
}
    .Parse(args)
    .InvokeAsync();

static string ExecutableIn(DirectoryInfo tool) => Path.Join(tool.FullName, OperatingSystem.IsWindows() ? "spof.exe" : "spof");

static async Task InFolderAsync(DirectoryInfo? kept, Func<string, Task> run)
{
    var where = kept ?? Directory.CreateTempSubdirectory("spof-benchmark");
    try
    {
        await run(where.FullName);
    }
    finally
    {
        if (kept is null)
        {
            where.Delete(recursive: true);
        }
    }
}
