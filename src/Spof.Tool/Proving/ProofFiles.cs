using Microsoft.OpenApi;
using Spof.Files;
using Spof.Proving.Observations;
using Spof.Proving.Planning;
using Spof.Proving.Requests;
using Spof.Tool.Baselines;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Proving;

/// <summary>Reads and writes the files of <c>spof prove</c> in the <c>.spof</c> folder of the scanned folder.</summary>
internal sealed class ProofFiles(ScanRequest request)
{
    private const string RequestsFileName = ProofSettings.Folder + "/requests.http";

    public ScanRoot Root { get; } = new(request.Root, request.Folder);

    /// <exception cref="SettingsException">The file is invalid.</exception>
    public ProofSettings ReadSettings() => ProofSettingsReader.Read(request.ReadFile(ProofSettings.FileName) ?? "");

    /// <summary>Reads the <c>.http</c> files in <c>.spof</c>, by name, and then further files.</summary>
    /// <exception cref="UserError">A file does not exist or is outside the repository.</exception>
    /// <exception cref="SettingsException">A file is invalid.</exception>
    public List<RequestDefinition> ReadRequests(IEnumerable<string> furtherFiles)
    {
        var folder = Path.Join(request.Folder, ProofSettings.Folder);
        var ownFiles = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.http") : [];
        var paths = ownFiles.Order(StringComparer.Ordinal).Concat(furtherFiles.Select(Path.GetFullPath)).Distinct();
        return [.. paths.Select(Root.GetRelativePath).SelectMany(path => HttpFileParser.Parse(path, ReadRequiredFile(path)))];
    }

    /// <summary>Updates <c>observed.json</c>. It is not created while there is nothing to record.</summary>
    /// <returns>The number of observations in the file.</returns>
    public int WriteObservations(ProofPlan plan, ProofResult result)
    {
        var text = request.ReadFile(ObservationFile.FileName);
        var observations = ObservationFile.Update(ParseOrDiscard(text), plan, result, request.ReadFile);
        if (text is not null || observations.Count > 0)
        {
            Write(ObservationFile.FileName, ObservationFile.Format(observations));
        }

        return observations.Count;
    }

    /// <summary>Returns the passed runs of <c>instances.json</c> whose code has not changed since.</summary>
    /// <exception cref="SettingsException">The file is invalid.</exception>
    public List<InstanceRun> ReadPassedRuns(SystemModel system) =>
        [
            .. InstanceRunFile
                .Parse(request.ReadFile(InstanceRunFile.FileName))
                .Where(item => item.Fingerprint == InstanceRunFile.ComputeFingerprint(system, item.Run.Project, Root))
                .Select(item => item.Run),
        ];

    /// <summary>Updates <c>instances.json</c>. It is not created while no program has passed.</summary>
    /// <param name="result">The result of a run.</param>
    /// <param name="fingerprints">The hash of the code that ran, by project ID. A project that is missing ran an outdated build.</param>
    public void WritePassedRuns(ProofResult result, IReadOnlyDictionary<string, string> fingerprints)
    {
        var text = request.ReadFile(InstanceRunFile.FileName);
        var passed = result
            .InstanceRuns.Where(run => result.HasPassed(run) && fingerprints.ContainsKey(run.Project))
            .Select(run => new PassedRun(run, fingerprints[run.Project]))
            .ToList();
        if (!result.InstanceRuns.IsEmpty && (text is not null || passed.Count > 0))
        {
            var others = InstanceRunFile
                .Parse(text)
                .ExceptBy(result.InstanceRuns.Select(run => run.Project), item => item.Run.Project);
            Write(InstanceRunFile.FileName, InstanceRunFile.Format(passed.Concat(others)));
        }
    }

    /// <summary>Writes the files for the user to complete, unless they exist.</summary>
    /// <returns>A sentence for each file.</returns>
    public IEnumerable<string> WriteSkeleton(ProofPlan plan)
    {
        var documents = plan.Programs.SelectMany(ReadOpenApiDocuments, (program, document) => (program, document));
        var requests = RequestSkeleton.Format(plan.Programs, documents.ToLookup(item => item.program, item => item.document));
        var problems = FindInvalidOpenApiFiles(plan)
            .Select(path => $"{SafeText.MakeSafe(path)} was ignored, because it is not a valid OpenAPI document.");
        return
        [
            .. problems,
            WriteIfMissing(ProofSettings.FileName, SettingsSkeleton.Format(plan)),
            WriteIfMissing(RequestsFileName, requests),
        ];
    }

    public IEnumerable<OpenApiDocument> ReadOpenApiDocuments(PlannedProgram program) =>
        FindOpenApiFiles(program).Select(file => OpenApiOperations.Parse(file.Text)).OfType<OpenApiDocument>();

    public IEnumerable<string> FindInvalidOpenApiFiles(ProofPlan plan) =>
        plan
            .Programs.SelectMany(FindOpenApiFiles)
            .Where(file => OpenApiOperations.Parse(file.Text) is null)
            .Select(file => file.Path)
            .Distinct();

    /// <summary>Returns the files that differ from the commit at which this branch diverged from a Git ref.</summary>
    public HashSet<string> FindChangedFiles(string reference, CancellationToken cancellationToken)
    {
        using var commit = GitCommitCopy.Create(request.Root, reference, fromMergeBase: true, cancellationToken);

        var earlier = request with { Root = commit.Root, Folder = Path.Join(commit.Root, request.FolderPathPrefix) };
        var currentPaths = Git.Run(request.Root, "ls-files", "-z", "--cached", "--others", "--exclude-standard") ?? "";
        var earlierPaths = Git.Run(request.Root, "ls-tree", "-r", "-z", "--name-only", commit.Commit ?? "HEAD") ?? "";
        return
        [
            .. $"{currentPaths}\0{earlierPaths}"
                .Split('\0', StringSplitOptions.RemoveEmptyEntries)
                .Distinct()
                .Select(path => Root.GetRelativePath(Path.Join(request.Root, path)))
                .Where(path => path is not (ObservationFile.FileName or InstanceRunFile.FileName))
                .Where(path => request.ReadFile(path)?.ReplaceLineEndings() != earlier.ReadFile(path)?.ReplaceLineEndings()),
        ];
    }

    private static Observation[] ParseOrDiscard(string? text)
    {
        try
        {
            return ObservationFile.Parse(text ?? "[]");
        }
        catch (SettingsException)
        {
            return [];
        }
    }

    /// <summary>
    /// Returns the JSON files that may be OpenAPI documents: those next to the project, and those that its build wrote.
    /// </summary>
    private IEnumerable<(string Path, string Text)> FindOpenApiFiles(PlannedProgram program)
    {
        var folder = Path.GetDirectoryName(program.ProjectFile)!;
        var files = new[] { folder, Path.Join(folder, "obj") }
            .Where(Directory.Exists)
            .SelectMany(f => Directory.GetFiles(f, "*.json"));
        return files
            .Order(StringComparer.Ordinal)
            .Select(file =>
                (Path: Path.GetRelativePath(request.Folder, file).Replace('\\', '/'), Text: request.ReadFile(file) ?? "")
            )
            .Where(file =>
                file.Text.Contains("\"openapi\":", StringComparison.Ordinal)
                || file.Text.Contains("\"swagger\":", StringComparison.Ordinal)
            );
    }

    private string ReadRequiredFile(string path) =>
        request.ReadFile(path) ?? throw new UserError($"'{path}' does not exist or is outside the repository.");

    private string WriteIfMissing(string path, string text)
    {
        if (File.Exists(Path.Join(request.Folder, path)))
        {
            return $"Kept {path}, which exists.";
        }

        Write(path, text);
        return $"Wrote {path}.";
    }

    private void Write(string path, string text) => RepositoryFile.Write(request.Root, Path.Join(request.Folder, path), text);
}
