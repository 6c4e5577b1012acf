using System.CommandLine;
using System.Text;
using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Model.Json;
using Spof.Reporting;
using Spof.Tool;
using Spof.Tool.Baselines;
using Spof.Tool.Fleets;
using Spof.Tool.Output;
using Spof.Tool.Risks;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Fuzzer;

/// <summary>
/// Runs the tool in this process. An internal error is thrown as an exception, even if the scan turned it into a gap.
/// </summary>
internal static class Pipeline
{
    private const string ResultFile = "spof.json";

    private static readonly DateOnly Today = new(2027, 1, 15);
    private static readonly OutputFormat[] Formats = Enum.GetValues<OutputFormat>();
    private static readonly RootCommand Commands = CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null);

    private static readonly InvocationConfiguration Invocation = new()
    {
        EnableDefaultExceptionHandler = false,
        ProcessTerminationTimeout = null,
    };

    /// <summary>Returns true for the exceptions with which the tool rejects an input on purpose.</summary>
    public static bool IsRejection(Exception exception) =>
        exception is UserError or SettingsException or NothingToAnalyzeException;

    /// <summary>Reads, links and analyzes a folder, compares it with its baseline, and writes one report in a random format.</summary>
    public static async Task<bool> ScanAsync(string folder, Random random, CancellationToken cancellation)
    {
        var request = CreateRequest(folder);
        var assessment = await ScanPipeline.RunAsync(request, null, cancellation);
        ThrowOnInternalError(assessment.System);
        if (File.Exists(request.BaselineFile))
        {
            assessment = BaselineComparison.Compare(assessment, BaselineLoader.LoadFile(request.BaselineFile));
        }

        var format = random.Pick(Formats);
        var gate = QualityGate.Evaluate(
            assessment,
            FindingLevel.Error,
            strict: false,
            request.Settings.IsAvailabilityGateEnabled
        );
        var style = new ReportStyle(random.Pick(Enum.GetValues<TextDetail>()), FollowUpCommands.Default)
        {
            IsNewOnly = assessment.Changes is not null && random.RollChance(50),
            ReadFile = request.ReadFile,
        };
        var run = new RunContext(CommandLine.Version, (int)gate.Code, gate.Reason, FindingLevel.Error);
        using var reports = new RenderedReports(assessment, run, style, [new(format, OutputTarget.Stdout)], _ =>
            TerminalStyle.Plain
        );

        // The validation of stored files must accept everything that the tool writes.
        if (format == OutputFormat.Json)
        {
            var stored = SpofJson.Read(new MemoryStream(Write(stream => SpofJson.Write(stream, assessment))));
            if (!Analysis.FailureSimulator.CanSimulateAllAdvice(stored))
            {
                throw new InvalidOperationException("The advice of a result cannot be tried out after it was stored.");
            }
        }
        else if (format == OutputFormat.Csv && random.RollChance(50))
        {
            ThrowOnInternalError(
                (await FragmentScan.RunAsync(request, "part", [], null, cancellation)).Deserialize().Body.System
            );
        }

        return assessment.System.Targets.Any(target => !target.Components.IsEmpty);
    }

    /// <summary>Runs a random command that queries a stored result.</summary>
    public static async Task<bool> QueryResultAsync(string folder, Random random, CancellationToken cancellation)
    {
        var file = Path.Join(folder, ResultFile);
        var result = Tool.Commands.AssessmentSource.ReadResult(file);
        string[] nodes =
        [
            "unknown",
            .. result.System.Targets.SelectMany(target => target.Components).Select(component => component.Id),
        ];
        string[] findings = ["unknown", .. result.Findings.Select(finding => finding.Fingerprint)];
        string[] command = random.Next(12) switch
        {
            0 => ["fail", PickName(nodes, random), "--from", file],
            1 => ["explain", PickName([.. findings, .. nodes], random), "--from", file],
            2 => ["diff", file, file],
            < 7 => [random.Pick(["advise", "routes", "doctor", "graph"]), "--from", file],
            _ => ["scan", folder, "--from", file, "-o", $"{random.Pick(Formats)}=-"],
        };
        await InvokeAsync(command, cancellation);
        return nodes.Length > 1;
    }

    /// <summary>Merges the fragments of a folder and writes one report in a random format.</summary>
    public static async Task<bool> MergeAsync(string folder, Random random, CancellationToken cancellation)
    {
        string[] changed = random.RollChance(20)
            ? ["--changed", random.Pick([.. Directory.GetFiles(folder).Order(StringComparer.Ordinal)])]
            : [];
        await InvokeAsync(["merge", folder, "-o", $"{random.Pick(Formats)}=-", .. changed], cancellation);
        return FragmentLoader.Read([folder], new()).Values.All(stored => FragmentLoader.Deserialize(stored).Head.Error is null);
    }

    /// <summary>Adds the baseline of a tree to it.</summary>
    public static async Task<FileTree> AddBaselineAsync(FileTree tree, string folder)
    {
        var baseline = BaselineBuilder.Build(await ScanPipeline.RunAsync(CreateRequest(folder), null, default));
        return tree.Add(
            BaselineLoader.DefaultBaselineFile,
            Encoding.UTF8.GetString(Write(stream => BaselineJson.Write(stream, baseline)))
        );
    }

    /// <summary>Replaces a tree by the result of its scan.</summary>
    public static async Task<FileTree> CreateResultAsync(FileTree tree, string folder)
    {
        var assessment = await ScanPipeline.RunAsync(CreateRequest(folder), null, default);
        return tree.Clear().Add(ResultFile, Encoding.UTF8.GetString(Write(stream => SpofJson.Write(stream, assessment))));
    }

    /// <summary>Replaces each top folder of a tree by the two lines of its fragment.</summary>
    public static async Task<FileTree> CreateFragmentsAsync(FileTree tree, string folder)
    {
        var fragments = tree.Clear();
        foreach (var name in tree.Keys.Select(path => path.Split('/')[0]).Distinct())
        {
            var stored = await FragmentScan.RunAsync(CreateRequest(Path.Join(folder, name)), name, [], null, default);
            var lines = Encoding.UTF8.GetString(stored.JsonLines.Span).Split('\n');
            fragments = fragments.Add($"{name}/0.json", lines[0]).Add($"{name}/1.json", lines[1]);
        }

        return fragments;
    }

    /// <summary>Returns a name that the command line does not mistake for an option or a response file.</summary>
    private static string PickName(string[] names, Random random) =>
        random.Pick(Array.FindAll(names, name => name is [not ('-' or '@'), ..]));

    private static ScanRequest CreateRequest(string folder) =>
        new()
        {
            Folder = folder,
            Root = folder,
            Settings = SettingsFile.Load(null, folder, folder),
            Risks = RisksFile.Load(null, folder, folder, Today),
            Today = Today,
        };

    /// <exception cref="InternalErrorGapException">A gap of the system is an internal error.</exception>
    public static void ThrowOnInternalError(SystemModel system)
    {
        if (system.Gaps.FirstOrDefault(gap => gap.IsInternalError) is { } gap)
        {
            throw new InternalErrorGapException(gap.Reason);
        }
    }

    private static async Task InvokeAsync(string[] arguments, CancellationToken cancellation)
    {
        var parsed = Commands.Parse(arguments);
        if (parsed.Errors is [var error, ..])
        {
            throw new ArgumentException(error.Message, nameof(arguments));
        }

        await parsed.InvokeAsync(Invocation, cancellation);
    }

    private static byte[] Write(Action<Stream> write)
    {
        using var stream = new MemoryStream();
        write(stream);
        return stream.ToArray();
    }
}

/// <summary>The scan finished, but reported an internal error as a gap.</summary>
internal sealed class InternalErrorGapException(string reason) : Exception(reason);
