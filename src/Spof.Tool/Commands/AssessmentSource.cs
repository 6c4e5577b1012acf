using System.CommandLine;
using System.Text.Json;
using Spof.Model.Json;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Provides the assessment that a command queries, from the result file of an earlier scan or from a new scan.</summary>
/// <param name="output">The formats of the command; null for text and JSON.</param>
/// <param name="names">An optional or repeatable argument that precedes the path; null for none.</param>
internal sealed class AssessmentSource(FormatOptions? output = null, Argument? names = null)
{
    private readonly Option<string?> _from = CreateFromOption();

    public ScanOptions Scan { get; } = new(output, names);

    /// <inheritdoc cref="ScanOptions.Output"/>
    public FormatOptions Output => Scan.Output;

    public static Option<string?> CreateFromOption() =>
        new("--from") { HelpName = "file", Description = "Use the spof.json of an earlier scan instead of scanning again." };

    /// <summary>Rejects options that would have no effect on a stored result.</summary>
    /// <exception cref="UserError">One of the options is specified.</exception>
    public static void RejectOptions(ParseResult parsed, IEnumerable<Option> options)
    {
        if (options.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } specified)
        {
            throw new UserError($"--from cannot be used with {specified.Name}, which requires a new scan.");
        }
    }

    public void AddTo(Command command)
    {
        Scan.AddTo(command);
        command.Options.Add(_from);
    }

    /// <summary>Returns true if the assessment is read from a result file.</summary>
    public bool IsStored(ParseResult parsed) => parsed.GetValue(_from) is not null;

    /// <summary>Returns the builder of follow-up commands for the same system.</summary>
    public FollowUpCommands GetFollowUpCommands(ParseResult parsed) =>
        Scan.CreateFollowUpCommands(parsed, parsed.GetValue(_from));

    /// <summary>Returns the scan request that the options describe, even if the assessment is read from a file.</summary>
    public ScanRequest CreateScanRequest(ParseResult parsed) => Scan.CreateRequest(parsed);

    /// <summary>Reads the result file of an earlier scan.</summary>
    /// <exception cref="UserError">The file is not a scan result.</exception>
    public static Assessment ReadResult(string path)
    {
        try
        {
            var result = Analysis.Findings.OmittedPartsMigration.RestoreParts(SpofJson.Read(StoredFile.ReadUtf8(path)));
            return Analysis.FailureSimulator.CanSimulateAllAdvice(result)
                ? result
                : throw new JsonException("It recommends a fix that its system does not allow.");
        }
        catch (JsonException problem)
        {
            throw new UserError($"'{path}' is not a result of 'spof scan': {problem.Message}");
        }
    }

    /// <summary>Reads the result file that <c>--from</c> names, or runs a scan.</summary>
    /// <exception cref="UserError">The file is not a scan result, or the scan cannot run.</exception>
    public async Task<Assessment> LoadAsync(ParseResult parsed, TextWriter stderr, CancellationToken cancellationToken) =>
        (await ReadAsync(parsed, stderr, cancellationToken)).Assessment;

    /// <summary>Runs a scan, and compares it as the gate does.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="baseName">A baseline file or a Git ref.</param>
    /// <param name="stderr">The writer for the progress.</param>
    /// <param name="cancellationToken">Cancels the scans.</param>
    /// <exception cref="UserError">A result file is specified too, or the base cannot be loaded.</exception>
    public async Task<Assessment> CompareAsync(
        ParseResult parsed,
        string baseName,
        TextWriter stderr,
        CancellationToken cancellationToken
    )
    {
        if (IsStored(parsed))
        {
            throw new UserError("--from cannot be used with --since, which requires a new scan.");
        }

        using var progress = new ProgressLine(stderr, enabled: !Scan.IsSilent(parsed)).Start();
        var request = CreateScanRequest(parsed) with { Compilations = new() };
        var baseline = await Scan.CreateBaselineLoader(parsed, request, cancellationToken).LoadForGateAsync(baseName);
        request = baseline.PrepareGate(request);
        return await baseline.CompareAsync(
            await ScanPipeline.RunAsync(request, progress, cancellationToken),
            request,
            cancellationToken
        );
    }

    /// <summary>Loads the assessment for a command that requires a target with running components.</summary>
    /// <exception cref="NothingToAnalyzeException">No selected target has anything to analyze.</exception>
    /// <inheritdoc cref="LoadAsync"/>
    public async Task<Assessment> LoadAnalyzableAsync(ParseResult parsed, TextWriter stderr, CancellationToken cancellationToken)
    {
        var (assessment, projectFileName) = await ReadAsync(parsed, stderr, cancellationToken);
        var targetName = parsed.GetValue(Scan.TargetOption);
        var selectedTargets = assessment
            .System.Targets.Where(t =>
                targetName is null ? t.Role == TargetRole.Analyzed : t.Id == targetName || t.Name == targetName
            )
            .ToArray();
        var reason = NothingToAnalyzeException.FindReasonDeploymentCannotBeAnalyzed(
            assessment.System,
            selectedTargets,
            projectFileName
        );
        return reason is null ? assessment : throw new NothingToAnalyzeException(reason);
    }

    /// <inheritdoc cref="ScanOptions.CreateScope"/>
    public ScanScope CreateScope(ParseResult parsed, ScanRequest request) =>
        Scan.CreateScope(parsed, request, IsStored(parsed) ? _from.Name : null);

    /// <summary>
    /// Runs a scan that covers all entries of a file. Pruning commands use it: they delete the baseline or risk entries of
    /// findings that the scan does not report, so a partial scan would delete entries that are still needed.
    /// </summary>
    /// <exception cref="UserError">An option, the path or an unread input could cause a finding to be missing.</exception>
    public async Task<Assessment> LoadCompleteAsync(
        ParseResult parsed,
        ScanRequest request,
        string? prunedFile,
        TextWriter stderr,
        CancellationToken cancellationToken
    )
    {
        var scope = CreateScope(parsed, request);
        var assessment = await LoadAsync(parsed, stderr, cancellationToken);
        var reason = await scope.FindLimitAsync(prunedFile, assessment, cancellationToken) ?? scope.FindMissingInput(assessment);
        return reason is null ? assessment : throw new UserError($"Nothing was removed, because {reason}.");
    }

    /// <summary>
    /// Returns the assessment and the name of the scanned solution or project; null for a folder or a result file.
    /// </summary>
    private async Task<(Assessment Assessment, string? ProjectFileName)> ReadAsync(
        ParseResult parsed,
        TextWriter stderr,
        CancellationToken cancellationToken
    )
    {
        if (parsed.GetValue(_from) is { } from)
        {
            RejectOptions(parsed, Scan.InputOptions);
            return (ReadResult(from), null);
        }

        using var progress = new ProgressLine(stderr, enabled: !Scan.IsSilent(parsed)).Start();
        var request = CreateScanRequest(parsed);
        var assessment = await Scanning.ScanPipeline.RunAsync(request, progress, cancellationToken);
        return (assessment, Path.GetFileName(request.ProjectFile));
    }
}
