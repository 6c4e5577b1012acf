using System.Text;
using Spof.Analysis.Availability;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;
using Spof.Analysis.Ranking;
using Spof.Model.Json;

namespace Spof.Tool.Output;

/// <summary>Renders an assessment in all requested formats and then writes the reports.</summary>
/// <remarks>Each file is written atomically, and a failure of one output does not prevent the others.</remarks>
internal sealed class RenderedReports : IDisposable
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    private readonly Assessment _assessment;
    private readonly RunContext _run;
    private readonly ReportStyle _style;
    private readonly List<(string Path, BufferedOutput Content)> _renderedOutputs = [];
    private readonly List<string> _errors = [];

    public RenderedReports(
        Assessment assessment,
        RunContext run,
        ReportStyle style,
        IEnumerable<OutputTarget> targets,
        Func<OutputTarget, TerminalStyle> getScreen
    )
    {
        (_assessment, _run, _style) = (assessment, run, style);
        foreach (var target in targets)
        {
            if (target.Format == OutputFormat.Opsa)
            {
                RenderFaultTrees(target.Path);
            }
            else
            {
                var destinationPath = target.Path is OutputTarget.Stdout or OutputTarget.Stderr ? null : target.Path;
                var content = BufferedOutput.Create(stream => Write(target.Format, stream, getScreen(target)), destinationPath);
                _renderedOutputs.Add((target.Path, content));
            }
        }
    }

    /// <summary>The paths of the files that <see cref="Write(TextWriter, TextWriter)"/> writes.</summary>
    public string[] FilePaths =>
        [
            .. _renderedOutputs
                .Select(output => output.Path)
                .Where(path => path is not (OutputTarget.Stdout or OutputTarget.Stderr)),
        ];

    /// <summary>Writes each rendered report to its file or console stream.</summary>
    /// <exception cref="UserError">An output could not be written. All other outputs have been written.</exception>
    public void Write(TextWriter stdout, TextWriter stderr)
    {
        foreach (var (path, content) in _renderedOutputs)
        {
            try
            {
                Write(path, content, stdout, stderr);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                _errors.Add(problem.Message);
            }
        }

        if (_errors.Count > 0)
        {
            throw new UserError(string.Join("; ", _errors));
        }
    }

    public void Dispose() => _renderedOutputs.ForEach(d => d.Content.Dispose());

    private static void Write(string path, BufferedOutput content, TextWriter stdout, TextWriter stderr)
    {
        switch (path)
        {
            case OutputTarget.Stdout:
                content.CopyTo(stdout);
                break;
            case OutputTarget.Stderr:
                content.CopyTo(stderr);
                break;
            default:
                content.WriteTo(path);
                break;
        }
    }

    private void Write(OutputFormat format, Stream stream, TerminalStyle screen)
    {
        using var text = new StreamWriter(stream, Utf8, leaveOpen: true) { NewLine = "\n" };
        Action write = format switch
        {
            OutputFormat.Json => () => SpofJson.Write(stream, _assessment, QuestionFinder.FindOpen(_assessment)),
            OutputFormat.Sarif => () =>
                SarifReport.Write(
                    stream,
                    _assessment,
                    new(_run.ToolVersion, _run.ExitCode, PathPrefix: _run.PathPrefix, ReadFile: _style.ReadFile)
                    {
                        HasRulePerFinding = _style.ShouldUseFindingTitles,
                    }
                ),
            OutputFormat.Html => () => HtmlReport.Write(text, _assessment, _run),
            OutputFormat.Md => () => new MarkdownReport(_assessment, _run).WriteSummary(text),
            OutputFormat.Comment => () => new MarkdownReport(_assessment, _run).WriteComment(text, _style.CommentWhen),
            OutputFormat.Csv => () => FindingCsv.Write(text, _assessment, _run),
            OutputFormat.JUnit => () => JUnitReport.Write(text, _assessment, _run),
            OutputFormat.GitLab => () => CodeQualityReport.Write(stream, _assessment, _run),
            OutputFormat.MsBuild => () => LogAnnotationWriter.WriteMsBuild(text, _assessment, _run),
            OutputFormat.GitHub => () => LogAnnotationWriter.WriteGitHub(text, _assessment, _run),
            OutputFormat.Azure => () => LogAnnotationWriter.WriteAzure(text, _assessment, _run),
            _ when _style.IsNewOnly => () => ChangeReport.WriteText(text, _assessment, screen, _style.Detail),
            _ => new TextReport(text, _assessment, _style.Detail, _style.Commands, screen).Write,
        };
        InternalErrors.RunPhase($"writing the {format} report", write);
    }

    /// <summary>
    /// Renders one Open-PSA file per analyzed deployment. If there are several, each file name includes the deployment's ID.
    /// </summary>
    private void RenderFaultTrees(string path)
    {
        DeploymentTarget[] analyzedTargets = [.. _assessment.System.AnalyzedTargets];
        if (analyzedTargets.Length == 0 || (analyzedTargets.Length > 1 && path == OutputTarget.Stdout))
        {
            var targetIds = string.Join(" or ", analyzedTargets.Select(t => t.Id));
            var hint = analyzedTargets.Length > 1 ? $" Select one with --target {targetIds}, or write to a file." : "";
            _errors.Add($"An Open-PSA file holds one target, but {analyzedTargets.Length} were analyzed.{hint}");
            return;
        }

        foreach (var target in analyzedTargets)
        {
            try
            {
                var targetPath =
                    analyzedTargets.Length == 1 ? path : PerTargetFileNames.GetPathForTarget(path, target, analyzedTargets);
                var content = BufferedOutput.Create(stream => OpenPsaWriter.Write(SystemFaultTree.FromTarget(target), stream));
                _renderedOutputs.Add((targetPath, content));
            }
            catch (FaultTreeException problem)
            {
                _errors.Add(analyzedTargets.Length == 1 ? problem.Message : $"{target.Id}: {problem.Message}");
            }
        }
    }
}
