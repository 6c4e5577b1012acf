using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Analysis;
using Spof.Model.Json;
using Spof.Proving.Planning;
using Spof.Tool.Baselines;
using Spof.Tool.Output;
using Spof.Tool.Proving;
using Spof.Tool.Scanning;

namespace Spof.Tool.Settings;

internal enum SetupAction
{
    /// <summary>The file was created or changed.</summary>
    Wrote,

    /// <summary>The file exists and was left as it is.</summary>
    Kept,

    /// <summary>The file is not needed or was not requested.</summary>
    Skipped,
}

/// <summary>The result of <c>spof init</c> for one file.</summary>
/// <param name="Action">Whether the file was written, kept or skipped.</param>
/// <param name="Name">The path as the user would type it, or the kind of file if no path was chosen.</param>
/// <param name="Reason">The next step if the file was written; otherwise, the reason why it was not.</param>
internal sealed record SetupStep(SetupAction Action, string Name, string Reason)
{
    /// <summary>The lowercase name of the action, as shown in text and JSON output.</summary>
    public string ActionName => Action.ToString().ToLowerInvariant();
}

/// <summary>Prepares the files of <c>spof init</c>.</summary>
/// <remarks>Each method throws <see cref="UserError"/> if its file is outside the root or malformed.</remarks>
/// <param name="request">The scanned repository.</param>
/// <param name="scope">The scope of its scan.</param>
/// <param name="files">Receives the new texts, which the caller writes.</param>
/// <param name="overwrites">True to replace an existing configuration file and pipeline.</param>
internal sealed class RepositorySetup(ScanRequest request, ScanScope scope, PendingFiles files, bool overwrites)
{
    private const string PackageId = "spofanalyzers.tool";

    /// <summary>Older SDKs fail to restore a manifest that lists the tool.</summary>
    private const int MinSdkVersion = 11;

    public const string AlreadyExistsMessage = "It already exists. Use --force to overwrite it.";

    /// <summary>Writes the current findings as a baseline, and names it in the configuration file.</summary>
    /// <param name="settingsPath">Full path of the configuration file.</param>
    /// <param name="assessment">The current findings.</param>
    /// <param name="hasConfiguredBaseline">True if the configuration file already names a baseline, which is then not replaced.</param>
    /// <param name="cancellationToken">Cancels the scan without packages.</param>
    public async Task<SetupStep> WriteBaselineAsync(
        string settingsPath,
        Assessment assessment,
        bool hasConfiguredBaseline,
        CancellationToken cancellationToken
    )
    {
        if (hasConfiguredBaseline)
        {
            var action = File.Exists(request.BaselineFile) ? SetupAction.Kept : SetupAction.Skipped;
            return new(
                action,
                RepositoryFile.GetDisplayPath(request.BaselineFile),
                "spof.yml already names it. 'spof baseline create' rewrites it."
            );
        }

        var file = Path.Join(Path.GetDirectoryName(settingsPath), BaselineLoader.DefaultBaselineFile);
        var baseline = await new BaselineRecorder(assessment, request, cancellationToken).CreateAsync();

        // The pipeline may find more than this scan, if it restores a missing package or fails to restore another one.
        var lacksPackages = assessment.System.Gaps.Any(gap => gap.Subject == GapSubject.Packages);
        if (!lacksPackages && IsClean(assessment) && IsClean(baseline.WithoutPackages?.Source ?? assessment))
        {
            return new(
                SetupAction.Skipped,
                RepositoryFile.GetDisplayPath(file),
                "There are no errors, warnings or gaps to record."
            );
        }

        await BaselineReplacement.VerifyAsync(
            RepositoryFile.RequireInsideRoot(request.Root, file),
            baseline,
            request,
            scope,
            cancellationToken
        );
        using var json = new MemoryStream();
        BaselineJson.Write(json, baseline);
        files.Set(file, Encoding.UTF8.GetString(json.ToArray()));
        files.Set(settingsPath, SettingsEditor.AddBaselineSetting(files.Read(settingsPath)));
        return new(
            SetupAction.Wrote,
            RepositoryFile.GetDisplayPath(file),
            "Added to spof.yml as gate.baseline. Only new findings fail a scan."
        );

        static bool IsClean(Assessment result) =>
            QualityGate.Evaluate(result, FindingLevel.Warning, strict: false).Outcome == GateOutcome.Passed;
    }

    /// <summary>Adds this version of the tool to the local tool manifest, unless an older SDK may have to restore that.</summary>
    public SetupStep AddToolManifest()
    {
        var defaultManifestPath = Path.Join(".config", "dotnet-tools.json");
        var file = SettingsFile.FindInFolderOrParents(["dotnet-tools.json", defaultManifestPath], request.Root, request.Root)
            ?? Path.Join(request.Root, defaultManifestPath);
        var mayUseOlderSdk = ReadPinnedSdkVersion() is { } major ? major < MinSdkVersion : File.Exists(file);
        if (mayUseOlderSdk && !RepositoryFile.Read(request.Root, file).Contains(PackageId, StringComparison.OrdinalIgnoreCase))
        {
            return new(
                SetupAction.Skipped,
                RepositoryFile.GetDisplayPath(file),
                $"An entry for spof breaks 'dotnet tool restore' before SDK {MinSdkVersion}, which no global.json requires. The pipeline does not need it."
            );
        }

        return AddToFileOnce(file, PackageId, AddToolToManifestJson, "Run 'dotnet tool restore' to install this version.");
    }

    /// <summary>Writes the pipeline for a CI system.</summary>
    /// <param name="ci">The value of <c>--ci</c>; null to detect the CI system.</param>
    public SetupStep WritePipeline(string? ci)
    {
        if (FindPipeline(ci) is not { } pipeline)
        {
            return SkipPipeline("CI pipeline", ci);
        }

        var text = pipeline.Render(GetScannedPath(), request.ShouldRestorePackages, FindDefaultBranch());
        var restoreNote = request.ShouldRestorePackages
            ? "It restores packages, which runs the MSBuild code of each pull request."
            : "It restores no packages; 'spof init --restore' writes one that does.";
        return CreatePipelineFile(pipeline.Path, text, $"{pipeline.NextStep} {restoreNote}");
    }

    /// <summary>Writes the job that runs <c>spof prove</c> with its servers as containers.</summary>
    /// <param name="ci">The value of <c>--ci</c>; null to detect the CI system.</param>
    /// <param name="cancellationToken">Cancels the scan for the servers.</param>
    public async Task<SetupStep> WriteProofJobAsync(string? ci, CancellationToken cancellationToken)
    {
        if (FindPipeline(ci) is not { } pipeline)
        {
            return SkipPipeline("Job for spof prove", ci);
        }

        var servers = JobContainer.FindAll(await new ProofScan(request).CreatePlanAsync(progress: null, cancellationToken));
        var job = new ProofJob(pipeline, [.. servers.Select(server => server.Container).OfType<JobContainer>()]);
        var missing = servers.Where(server => server.Container is null).Select(server => SafeText.MakeSafe(server.Dependency));
        var containerNote = missing.ToList() is [_, ..] names ? $" Add a container for {Phrases.FormatList(names)}." : "";
        return CreatePipelineFile(
            pipeline.ProofPath,
            PipelineTemplate.Fill(job.Render(), GetScannedPath(), FindDefaultBranch()),
            $"{pipeline.ProofNextStep} It runs the repository's code, so give it no secret.{containerNote}"
        );
    }

    /// <summary>Appends instructions for coding assistants to <c>AGENTS.md</c> if they are requested.</summary>
    /// <param name="isRequested">The value of <c>--agents</c>.</param>
    /// <param name="isLocalTool">True if the tool manifest lists the tool, so that it runs as <c>dotnet spof</c>.</param>
    public SetupStep AddAgentInstructions(bool isRequested, bool isLocalTool)
    {
        var file = Path.Join(request.Root, "AGENTS.md");
        if (!isRequested)
        {
            return new(
                SetupAction.Skipped,
                RepositoryFile.GetDisplayPath(file),
                "Use --agents to add instructions for coding assistants."
            );
        }

        var instructions = Templates.Read("agents.md");
        return AddToFileOnce(
            file,
            "spof scan",
            text =>
                text
                + (text.Length > 0 ? "\n" : "")
                + (isLocalTool ? instructions : instructions.Replace("dotnet spof", "spof", StringComparison.Ordinal)),
            "It tells coding assistants when to run spof."
        );
    }

    private static SetupStep SkipPipeline(string name, string? ci) =>
        new(
            SetupAction.Skipped,
            name,
            ci is null ? "No CI system was found. Use --ci github, azure or gitlab." : "You chose --ci none."
        );

    private PipelineTemplate? FindPipeline(string? ci) =>
        Array.Find(PipelineTemplate.All, p =>
            ci is null ? p.MarkerPaths.Any(marker => Path.Exists(Path.Join(request.Root, marker))) : p.Name == ci
        );

    private string GetScannedPath()
    {
        var path = Path.GetRelativePath(request.Root, request.ProjectFile ?? request.Folder).Replace('\\', '/');
        return path.StartsWith('-') ? $"./{path}" : path;
    }

    private string? FindDefaultBranch() =>
        Path.Exists(Path.Join(request.Root, ".git"))
            ? Git.Run(request.Root, "symbolic-ref", "refs/remotes/origin/HEAD")
                ?.Trim()
                .Replace("refs/remotes/origin/", "", StringComparison.Ordinal)
            : null;

    private SetupStep CreatePipelineFile(string path, string text, string nextStep)
    {
        var file = Path.Join(request.Root, path);
        return request.Folder != request.Root && File.Exists(file) && !PipelineTemplate.Scans(files.Read(file), GetScannedPath())
            ? new(SetupAction.Kept, RepositoryFile.GetDisplayPath(file), "It scans another path. Add this one by hand.")
            : CreateFile(file, text, nextStep);
    }

    /// <summary>Returns the major version of the SDK that a global.json selects; null if none does.</summary>
    private int? ReadPinnedSdkVersion()
    {
        if (SettingsFile.FindInFolderOrParents(["global.json"], request.Folder, request.Root) is not { } file)
        {
            return null;
        }

        try
        {
            var options = new JsonDocumentOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            var version = (string?)
                JsonNode.Parse(SettingsFile.Read(file, request.Root), documentOptions: options)?["sdk"]?["version"];
            return int.TryParse(version?.Split('.')[0], out var major) ? major : null;
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            throw new UserError($"global.json is not valid: {problem.Message}");
        }
    }

    private SetupStep CreateFile(string file, string text, string nextStep)
    {
        if (File.Exists(file) && !overwrites)
        {
            return new(SetupAction.Kept, RepositoryFile.GetDisplayPath(file), AlreadyExistsMessage);
        }

        files.Set(file, text);
        return new(SetupAction.Wrote, RepositoryFile.GetDisplayPath(file), nextStep);
    }

    /// <summary>Adds content to a file that others also edit, unless it already contains <paramref name="marker"/>.</summary>
    private SetupStep AddToFileOnce(string file, string marker, Func<string, string> add, string nextStep)
    {
        var text = RepositoryFile.Read(request.Root, file);
        if (text.Contains(marker, StringComparison.OrdinalIgnoreCase))
        {
            return new(SetupAction.Kept, RepositoryFile.GetDisplayPath(file), "It already has an entry for spof.");
        }

        files.Set(file, add(text));
        return new(SetupAction.Wrote, RepositoryFile.GetDisplayPath(file), nextStep);
    }

    private static string AddToolToManifestJson(string manifest)
    {
        try
        {
            var json = manifest.Length > 0 ? manifest.TrimStart('\uFEFF') : """{ "version": 1, "isRoot": true }""";
            var root = JsonNode.Parse(json)!;
            var tools = root["tools"] ??= new JsonObject();
            tools[PackageId] = new JsonObject
            {
                ["version"] = CommandLine.Version,
                ["commands"] = new JsonArray((JsonNode)"spof"),
            };
            return root.ToJsonString(new() { WriteIndented = true, NewLine = "\n" }) + "\n";
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            throw new UserError($"dotnet-tools.json is not a valid tool manifest: {problem.Message}");
        }
    }
}
