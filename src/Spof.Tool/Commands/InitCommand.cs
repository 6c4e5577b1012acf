using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Tool.Baselines;
using Spof.Tool.Output;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary><c>spof init</c>: from a repository to a gate that is green today, and red for what gets worse.</summary>
internal static class InitCommand
{
    private const string PackageId = "spofanalyzers.tool";

    /// <summary>For each kind of pipeline: the files that tell it, where the template goes, and what is left to do.</summary>
    private static readonly (string Name, string[] Signs, string File, string Next)[] Pipelines =
    [
        ("gitlab", [".gitlab-ci.yml"], ".gitlab/spof.yml", "add 'include: { local: .gitlab/spof.yml }' to .gitlab-ci.yml"),
        (
            "azure",
            ["azure-pipelines.yml", "azure-pipelines.yaml", ".azure-pipelines"],
            ".azure-pipelines/spof.yml",
            "add the step '- template: /.azure-pipelines/spof.yml' to a pipeline"
        ),
        ("github", [".github"], ".github/workflows/spof.yml", "pull requests get a comment"),
    ];

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var (options, pathArgument) = (new ScanOptions(), ScanOptions.PathArgument());
        var ci = new Option<string?>("--ci")
        {
            HelpName = "kind",
            Description = "github, azure, gitlab or none; default: the one that the repository has.",
        }.AcceptOnlyFromAmong("github", "azure", "gitlab", "none");
        var agents = new Option<bool>("--agents") { Description = "Also tell coding assistants, in AGENTS.md." };
        var force = new Option<bool>("--force") { Description = "Write spof.yml and the pipeline anew, whatever they say." };
        var command = new Command("init", "Write spof.yml, a baseline, the tool manifest and a pipeline")
        {
            pathArgument,
            ci,
            agents,
            force,
        };
        options.AddTo(command);
        command.SetAnswer(options.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var request = options.Request(parsed, parsed.GetValue(pathArgument)!);
            var settings = SettingsFile.Locate(parsed.GetValue(options.Config), request.Folder, request.Root)
                ?? Path.Join(request.Folder, "spof.yml");
            var isSetUp = File.Exists(settings) && !parsed.GetValue(force);
            using var progress = new ProgressLine(stderr, enabled: !options.IsSilent(parsed));
            var assessment = await Scan.RunAsync(
                isSetUp ? request : request with { Settings = SpofSettings.Default },
                progress,
                cancellationToken
            );
            progress.Clear();
            var gate = Gate.JudgeAssessment(assessment, FindingLevel.Error, strict: false);
            var hasBaseline =
                gate.Code == ExitCode.Nothing
                    ? throw new NothingToAnalyse(gate.Reason)
                    : assessment.OpenFindings.Any(f => f.Level >= FindingLevel.Warning);
            if (!isSetUp)
            {
                Put(settings, SettingsTemplate.Text(assessment), "say here what must not stop");
            }

            if (hasBaseline && !(isSetUp && request.Settings.Baseline is not null))
            {
                RepositoryFile.Write(
                    request.Root,
                    settings,
                    SettingsTemplate.WithBaseline(RepositoryFile.Read(request.Root, settings))
                );
                var file = RepositoryFile.Inside(
                    request.Root,
                    Path.Join(Path.GetDirectoryName(settings), EarlierState.UsualFile)
                );
                BaselineCommand.Write(file, Baseline.FromAssessment(assessment));
                Say("wrote", file, "today's findings, which fail no scan: spof.yml names it");
            }

            var manifest = SettingsFile.Find(
                ["dotnet-tools.json", Path.Join(".config", "dotnet-tools.json")],
                request.Root,
                request.Root
            ) ?? Path.Join(request.Root, ".config", "dotnet-tools.json");
            Extend(manifest, PackageId, WithTool, "'dotnet tool restore' installs this version");
            foreach (
                var pipeline in Pipelines
                    .Where(p =>
                        parsed.GetValue(ci) is { } named
                            ? p.Name == named
                            : p.Signs.Any(sign => Path.Exists(Path.Join(request.Root, sign)))
                    )
                    .Take(1)
            )
            {
                var scanned = Path.GetRelativePath(request.Root, request.ProjectFile ?? request.Folder).Replace('\\', '/');
                Put(
                    Path.Join(request.Root, pipeline.File),
                    Templates
                        .Read($"{pipeline.Name}/spof.yml")
                        .Replace(": \".\"", $": \"{JsonEncodedText.Encode(scanned)}\"", StringComparison.Ordinal),
                    pipeline.Next
                );
            }

            if (parsed.GetValue(agents))
            {
                Extend(
                    Path.Join(request.Root, "AGENTS.md"),
                    "dotnet spof",
                    text => text + (text.Length > 0 ? "\n" : "") + Templates.Read("agents.md"),
                    "when to ask spof"
                );
            }

            if (gate.Code == ExitCode.Incomplete)
            {
                stdout.WriteLine($"The gate is not green yet: {gate.Reason}. See 'spof doctor'.");
            }

            return (int)ExitCode.Passed;

            void Say(string done, string file, string what) =>
                stdout.WriteLine($"{done}  {RepositoryFile.Shown(file), -30}  {what}");

            void Put(string file, string text, string what)
            {
                var isKept = File.Exists(file) && !parsed.GetValue(force);
                if (!isKept)
                {
                    RepositoryFile.Write(request.Root, file, text);
                }

                Say(isKept ? "kept " : "wrote", file, what);
            }

            // A file that others write too keeps what they wrote.
            void Extend(string file, string sign, Func<string, string> add, string what)
            {
                var text = RepositoryFile.Read(request.Root, file);
                var isKept = text.Contains(sign, StringComparison.OrdinalIgnoreCase);
                if (!isKept)
                {
                    RepositoryFile.Write(request.Root, file, add(text));
                }

                Say(isKept ? "kept " : "wrote", file, what);
            }
        });
        return command;
    }

    private static string WithTool(string manifest)
    {
        try
        {
            var root = JsonNode.Parse(
                manifest.Length > 0 ? manifest.TrimStart('\uFEFF') : """{ "version": 1, "isRoot": true }"""
            )!;
            (root["tools"] ??= new JsonObject())[PackageId] = new JsonObject
            {
                ["version"] = CommandLine.Version,
                ["commands"] = new JsonArray((JsonNode)"spof"),
            };
            return root.ToJsonString(new() { WriteIndented = true, NewLine = "\n" }) + "\n";
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            throw new UserError($"dotnet-tools.json is no tool manifest: {problem.Message}");
        }
    }
}
