using System.CommandLine;
using System.Text.RegularExpressions;
using Spof.Analysis;
using Spof.Fixing;
using Spof.Tool.Output;
using Spof.Tool.Proving;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof fix</c>, which previews or writes the edits that resolve findings.</summary>
internal sealed partial class FixCommand
{
    private const string DiffFormat = "diff";

    private readonly Argument<string?> _name = new("name")
    {
        Description = "Fix only the findings of this component or rule, including its notes, and show examples.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _write = new("--write") { Description = "Change the files. Default: only show the edits." };

    private readonly Option<bool> _unsafe = new("--unsafe")
    {
        Description =
            "Also make edits that replace a resource, change its tier, or rely on something that the files do not show.",
    };

    private readonly Option<bool> _notes = new("--notes") { Description = "Also fix notes. Default: errors and warnings." };

    private readonly ScanOptions _scan;

    private FixCommand() => _scan = new(new FormatOptions(FormatOptions.Text, DiffFormat, FormatOptions.Json), _name);

    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var fix = new FixCommand();
        var command = new Command("fix", "Show or make the edits that resolve findings")
        {
            fix._name,
            fix._write,
            fix._unsafe,
            fix._notes,
        };
        fix._scan.AddTo(command);
        command.SetAction((parsed, cancellationToken) => fix.RunAsync(parsed, stdout, stderr, cancellationToken));
        return command;
    }

    [GeneratedRegex(@"^SPOF\d{4}$", RegexOptions.IgnoreCase)]
    private static partial Regex GetRuleIdRegex();

    private async Task<int> RunAsync(
        ParseResult parsed,
        TextWriter stdout,
        TextWriter stderr,
        CancellationToken cancellationToken
    )
    {
        var shouldWrite = parsed.GetValue(_write);
        var request = _scan.CreateRequest(parsed) with { Compilations = new(), ShouldFindProcessLocalUses = true };
        using var repositoryLock = shouldWrite ? await RepositoryFile.LockAsync(request.Root, stderr, cancellationToken) : null;
        var (plan, files) = await TimeoutRunner.RunAsync(
            parsed.GetValue(_scan.TimeoutOption),
            timeoutToken => CreatePlanAsync(parsed, request, stderr, timeoutToken),
            cancellationToken
        );
        if (shouldWrite)
        {
            new FixWriter(files).Write(plan);
        }

        var report = new FixReport(plan, shouldWrite);
        var commands = _scan.CreateFollowUpCommands(parsed, resultFile: null);
        string[] names = _scan.Input.GetNames(parsed);
        var flags = new[] { _unsafe, _notes }.Where(parsed.GetValue).Select(option => option.Name);
        var writeCommand = commands.FormatFixCommand([.. names, .. flags, _write.Name]);
        switch (_scan.Output.GetFormat(parsed))
        {
            case DiffFormat:
                stdout.Write(GitPatch.Format(plan.Changes, request.FolderPathPrefix));
                stderr.WriteLine(SafeText.MakeSafe(report.Summarize(writeCommand), 2000));
                break;
            case FormatOptions.Json:
                report.WriteJson(stdout);
                break;
            default:
                var hasDetails = names.Length > 0 || _scan.GetTextDetail(parsed) > TextDetail.Minimal;
                report.WriteText(stdout, _scan.Output.GetTerminalStyle(parsed), hasDetails, writeCommand, commands);
                break;
        }

        return (int)ExitCode.Passed;
    }

    private async Task<(FixPlan Plan, EditableFiles Files)> CreatePlanAsync(
        ParseResult parsed,
        ScanRequest request,
        TextWriter stderr,
        CancellationToken cancellationToken
    )
    {
        using var progress = new ProgressLine(stderr, enabled: !_scan.IsSilent(parsed)).Start();
        var scan = await ScanPipeline.RunEditableAsync(request, request.CreateBudget(), progress, cancellationToken);
        var system = scan.Assessment.System;
        var projectName = Path.GetFileName(request.ProjectFile);
        if (QualityGate.FindReasonNothingCanBeAnalyzed(system, [.. system.AnalyzedTargets], projectName) is { } reason)
        {
            throw new NothingToAnalyzeException(reason);
        }

        if (scan.Assessment.Basis == AssessmentBasis.Inconclusive)
        {
            progress.Clear();
            stderr.WriteLine("spof: The scan is inconclusive, so findings may be missing. Run 'spof doctor' for the reason.");
            progress.Start();
        }

        var names = _scan.Input.GetNames(parsed);
        var options = new FixOptions
        {
            AllowsUnsafe = parsed.GetValue(_unsafe),
            AllowsUnsafeNotes = parsed.GetValue(_notes) || names.Any(GetRuleIdRegex().IsMatch),
            PreparesBlockedSteps = names.Length > 0,
            PassedRuns = new ProofFiles(request).ReadPassedRuns(system),
            IsForPatch = _scan.Output.GetFormat(parsed) == DiffFormat,
        };
        var original = new EditedSystem(new Rescanner(request, scan, progress), scan);
        var plan = await new FixPlanner(original, options, cancellationToken).CreatePlanAsync(
            CreateFilter(parsed, scan.Assessment)
        );
        return (plan, original.Files);
    }

    /// <exception cref="UserError">The name is neither a rule nor a component with findings.</exception>
    private Func<Finding, bool> CreateFilter(ParseResult parsed, Assessment assessment)
    {
        if (_scan.Input.GetNames(parsed) is not [var name, ..])
        {
            var minimum = parsed.GetValue(_notes) ? FindingLevel.Note : FindingLevel.Warning;
            return finding => finding.Level >= minimum;
        }

        if (GetRuleIdRegex().IsMatch(name))
        {
            var selector = new EditSelector(assessment);
            var ruleId = name.ToUpperInvariant();
            return finding => finding.RuleId == ruleId || selector.GetCodeFindings(finding).Any(code => code.RuleId == ruleId);
        }

        // The search also finds the failures that affect the named service. They count only if it has no findings of its own.
        var found = FindingSearch.Find(assessment, name, _scan.CreateFollowUpCommands(parsed, resultFile: null));
        if (found[0].NodeName == name)
        {
            return finding => finding.NodeName == name;
        }

        return finding => found.Any(other => other.Fingerprint == finding.Fingerprint);
    }
}
