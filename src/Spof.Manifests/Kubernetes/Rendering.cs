using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>One chart or overlay while it is rendered: what it reads, what it may still spend, and what it could not do.</summary>
/// <param name="reading">The scan.</param>
/// <param name="format">Name of the format for people.</param>
/// <param name="start">The file that defines or selects the chart or overlay.</param>
internal sealed class Rendering(ManifestReading reading, string format, SourcePosition start)
{
    private const int StepsOfObject = 300;

    public FileSet Files => reading.Files;

    /// <summary>The operators whose resources are read.</summary>
    public OperatorCatalog Operators => reading.Models.Operators;

    public Budget Budget { get; } = reading.Files.Budget.Open(start, format);

    public List<Gap> Gaps { get; } = [];

    /// <summary>Paths of the files that were read.</summary>
    public HashSet<string> Read { get; } = [];

    /// <summary>The file at a path of the tree; null where there is none.</summary>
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

    /// <exception cref="EvaluationException">The file is not in the tree.</exception>
    public ManifestFile Open(string folder, Value relative) =>
        Open(RootedPath.Resolve(folder, relative.Text ?? ""))
        ?? throw new EvaluationException($"{Told(folder, relative.Text ?? "")} is not in the scanned files", relative.At);

    /// <summary>The documents of a file; a broken one is a gap.</summary>
    /// <exception cref="EvaluationException">Values for Helm are broken: without them another system would be judged.</exception>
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

    /// <summary>Returns the Kubernetes objects in a document. Each one pays for the work that the rest of the scan does with it.</summary>
    /// <exception cref="EvaluationException">The budget is used up.</exception>
    public List<Value> PayForObjects(Value document)
    {
        var objects = ObjectValues.ObjectsIn(document).ToList();
        Budget.Spend((long)StepsOfObject * objects.Count);
        return objects;
    }

    /// <summary>Does one step; where it fails that is a gap, and the others go on.</summary>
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

    /// <summary>Files of values, one over the other.</summary>
    /// <exception cref="EvaluationException">One is not in the tree.</exception>
    public Value ValuesIn(string folder, params IEnumerable<Value> paths) =>
        Helm.HelmValues.Overlay(paths.SelectMany(path => Documents(Open(folder, path), isHelm: true)));

    /// <summary>The values of a release of a chart, with those of the command line over them.</summary>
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

    /// <summary>What names a file may be a URL with a token in it.</summary>
    private static string Told(string folder, string path) =>
        FileNames.IsYaml(path)
            ? $"'{(path.Contains(':') ? null : RootedPath.Resolve(folder, path)) ?? RootedPath.FileName(path)}'"
            : "the referenced file";
}
