using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Tracks the files read, the remaining work budget and the gaps while one chart or overlay is rendered.</summary>
/// <param name="reading">The state of the current scan.</param>
/// <param name="format">The display name of the format, such as "Helm".</param>
/// <param name="start">The file that defines or selects the chart or overlay.</param>
internal sealed class Rendering(ManifestReading reading, string format, SourcePosition start)
{
    private const int StepsOfObject = 300;

    public FileSet Files => reading.Files;

    /// <summary>Gets the Kubernetes operators whose custom resources can be read.</summary>
    public OperatorCatalog Operators => reading.Models.Operators;

    public Budget Budget { get; } = reading.Files.Budget.Open(start, format);

    public List<Gap> Gaps { get; } = [];

    /// <summary>Gets the paths of the files that were opened.</summary>
    public HashSet<string> Read { get; } = [];

    /// <summary>Opens a scanned file and records it as an input. Returns null if the file does not exist.</summary>
    public ManifestFile? Open(string? path)
    {
        if (path is null || Files.Open(path) is not { } file)
        {
            return null;
        }

        Read.Add(path);
        reading.AddInput(path, format.ToLowerInvariant());
        return file;
    }

    /// <exception cref="EvaluationException">The file is not among the scanned files.</exception>
    public ManifestFile Open(string folder, Value relative) =>
        Open(RootedPath.Resolve(folder, relative.Text ?? ""))
        ?? throw new EvaluationException($"{Told(folder, relative.Text ?? "")} is not in the scanned files", relative.At);

    /// <summary>Returns the YAML documents of a file and records a gap for each document that cannot be parsed.</summary>
    /// <exception cref="EvaluationException">
    /// A Helm values file cannot be parsed. Rendering without it would analyze a different system.
    /// </exception>
    public List<Value> Documents(ManifestFile file, bool isHelm = false)
    {
        Gaps.AddRange(
            file.Yaml.Errors.Where(e => e.LosesDocument)
                .Select(e => e.ToGap())
                .Select(gap => isHelm ? throw new EvaluationException(gap.Reason, gap.At) : gap)
        );
        return
        [
            .. file.Yaml.Documents.Select(document => Budget.Walk(new YamlConversion(isHelm, budget: Budget).ToValue(document))),
        ];
    }

    /// <summary>Returns the Kubernetes objects in a document and charges the budget for analyzing each of them later.</summary>
    /// <exception cref="EvaluationException">The budget is used up.</exception>
    public List<Value> PayForObjects(Value document)
    {
        var objects = ObjectValues.ObjectsIn(document).ToList();
        Budget.Spend((long)StepsOfObject * objects.Count);
        return objects;
    }

    /// <summary>Runs one rendering step. A failure is recorded as a gap so that the remaining steps can continue.</summary>
    public void Try(SourcePosition at, Action step)
    {
        try
        {
            step();
        }
        catch (EvaluationException failure)
        {
            var gap = new Gap(failure.At ?? at, $"{format}: {failure.Message.TrimEnd('.')}.", GapKind.Error);
            Gaps.Add(Budget.MarkIfStopped(gap, failure));
        }
        catch (RegexMatchTimeoutException)
        {
            Budget.Stop(ResourceMonitor.CpuTime);
        }
        catch (Exception exception) when (!InternalErrors.IsCancellation(exception))
        {
            reading.AddGap(InternalErrors.ToGap(exception, at, $"rendering {format}"));
        }
    }

    /// <summary>Reads and merges Helm values files. Later files override earlier ones.</summary>
    /// <exception cref="EvaluationException">A file is not among the scanned files.</exception>
    public Value ValuesIn(string folder, params IEnumerable<Value> paths) =>
        Helm.HelmValues.Overlay(paths.SelectMany(path => Documents(Open(folder, path), isHelm: true)));

    /// <summary>Applies the values files and <c>--set</c> options from the command line to the values of a release.</summary>
    public Value WithStated(Value values, string chart)
    {
        var all = Helm.HelmValues.Overlay(
            values,
            ValuesIn("", Helm.Chart.FilesFor(chart, reading.Stated.Values, Files).Select(path => (Value)path))
        );
        var stated = reading.Stated;
        return Helm
            .HelmValues.Options.Zip([stated.SetJson, stated.Set, stated.SetString, stated.SetFile, stated.SetLiteral])
            .SelectMany(given => given.Second, (given, word) => (Option: given.First, Word: word))
            .Aggregate(all, (sum, next) =>
                Helm.HelmValues.Assign(sum, next.Option, next.Word, path => ContentOf(Open("", path)))
            );

        static Value ContentOf(ManifestFile file) => new(file.Text, file.Start);
    }

    /// <summary>
    /// Describes a referenced file for a message. The reference may be a URL with a token, so URLs are not shown.
    /// </summary>
    private static string Told(string folder, string path)
    {
        if (!FileNames.IsYaml(path))
        {
            return "the referenced file";
        }

        var resolvedPath = path.Contains(':') ? null : RootedPath.Resolve(folder, path);
        return $"'{resolvedPath ?? RootedPath.FileName(path)}'";
    }
}
