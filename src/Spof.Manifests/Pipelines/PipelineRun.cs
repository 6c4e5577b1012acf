using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Pipelines;

/// <summary>Collects the steps that the readers find, and limits their work.</summary>
internal sealed class PipelineRun(ManifestScanContext scanContext, PipelinePaths paths)
{
    public const int MaxValueLength = 8_000;

    /// <summary>The maximum number of matrix entries, loop items or choices that are followed.</summary>
    public const int MaxRepetitions = 64;

    private const int MaxDepth = 12;
    private const int MaxWorkPerPipeline = 100_000;
    private const int MaxWork = 600_000;
    private const int CharactersPerWorkUnit = 100;

    private readonly HashSet<string> _calledPaths = [];
    private readonly Dictionary<(string, bool), List<ShellCommand>> _commandsByScript = [];
    private int _work;
    private int _workLimit;

    public List<PipelineStep> Steps { get; } = [];

    public ScannedFiles Files => scanContext.Files;

    /// <summary>Reads a file as the start of a run, unless another file has called it.</summary>
    public void Start(ManifestFile file, Action read)
    {
        if (_calledPaths.Contains(file.Path) || _work >= MaxWork)
        {
            return;
        }

        _workLimit = Math.Min(MaxWork, _work + MaxWorkPerPipeline);
        scanContext.RunIsolated(file.Start, "reading a pipeline", read);
        if (_work >= _workLimit)
        {
            scanContext.AddGap(new(file.Start, "The pipeline has too many steps. The rest is not read.", GapKind.Note));
        }
    }

    /// <summary>Charges for one step and for processing text. Returns false if reading must stop.</summary>
    public bool TrySpend(int characters = 0)
    {
        scanContext.Cancellation.ThrowIfCancellationRequested();
        if (_work >= _workLimit)
        {
            return false;
        }

        _work += 1 + characters / CharactersPerWorkUnit;
        return true;
    }

    public static bool IsTooDeep(PipelineScope scope) => scope.Depth > MaxDepth;

    /// <summary>Opens the template or script at a path relative to the root; null if it is missing or nested too deeply.</summary>
    public ManifestFile? Call(string? path, PipelineScope scope)
    {
        if (path is null || IsTooDeep(scope) || !TrySpend() || Files.Open(path) is not { } file)
        {
            return null;
        }

        _calledPaths.Add(path);
        return file;
    }

    /// <inheritdoc cref="PipelinePaths.Find"/>
    public string? FindPath(string folder, string path) => paths.Find(folder, path);

    public List<ShellCommand> ParseScript(string text, bool isPowerShell) =>
        TrySpend(text.Length) ? _commandsByScript.GetOrAdd((text, isPowerShell), _ => ShellLexer.Split(text, isPowerShell)) : [];

    /// <summary>Returns whether an input or parameter chooses where a pipeline deploys.</summary>
    public static bool IsEnvironmentChoice(string name, IEnumerable<string?> options) =>
        name.Contains("env", StringComparison.OrdinalIgnoreCase)
        || name.Contains("stage", StringComparison.OrdinalIgnoreCase)
        || options.Any(option => EnvironmentNames.GetDistanceFromProduction(option ?? "") == 0);

    /// <summary>Returns the text of a scalar, or the lines of a list or mapping of scalars.</summary>
    public static string GetText(YamlNode? node) =>
        node?.Text
        ?? string.Join(
            '\n',
            (node?.Items ?? []).Select(item => item.Text).Concat((node?.Entries ?? []).Select(e => $"{e.Key}={e.Value.Text}"))
        );

    /// <summary>Returns the position of the first line of a script in a pipeline.</summary>
    public static SourcePosition GetScriptStart(YamlNode node) =>
        new(node.At.Path, node is YamlScalar { IsBlock: true } ? node.Line + 1 : node.Line);
}
