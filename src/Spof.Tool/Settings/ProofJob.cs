using System.Text.RegularExpressions;
using Spof.Proving.Planning;

namespace Spof.Tool.Settings;

/// <summary>Writes the CI job that starts the servers of a service as containers, and runs <c>spof prove</c>.</summary>
/// <param name="system">The CI system.</param>
/// <param name="containers">The servers.</param>
internal sealed partial class ProofJob(PipelineTemplate system, IReadOnlyList<JobContainer> containers)
{
    /// <summary>The published port of the first container. The default port of its server stays free for a relay.</summary>
    private const int FirstPort = 20001;

    /// <summary>GitLab publishes no ports. A container is a host of its own there.</summary>
    private bool UsesHostNames => system.Name == "gitlab";

    /// <summary>Matches a line of a template that stands for a block of lines.</summary>
    [GeneratedRegex(@"^(?<indent> *)# \{(?<name>\w+)\}\n", RegexOptions.Multiline)]
    private static partial Regex Marker { get; }

    /// <summary>Returns the text of the job, with the default path and branches.</summary>
    public string Render() =>
        Marker.Replace(Templates.Read($"{system.Name}/prove.yml"), marker =>
            string.Concat(GetLines(marker.Groups["name"].Value).Select(line => $"{marker.Groups["indent"]}{line}\n"))
        );

    private IEnumerable<string> GetLines(string marker) =>
        (marker, system.Name) switch
        {
            ("script", _) => FormatScript(),
            _ when containers.Count == 0 => [],
            ("resources", _) => ["resources:", "  containers:", .. FormatEach(c => $"    - container: {c.Alias}", indent: 6)],
            (_, "azure") => ["services:", .. containers.Select(c => $"  {c.Alias}: {c.Alias}")],
            (_, "gitlab") => ["services:", .. FormatEach(c => $"  - alias: {c.Alias}", indent: 4)],
            _ => ["services:", .. FormatEach(c => $"  {c.Alias}:", indent: 4)],
        };

    private IEnumerable<string> FormatEach(Func<JobContainer, string> formatHeading, int indent) =>
        containers.SelectMany(
            (container, index) =>
                FormatProperties(container, index)
                    .Select(line => new string(' ', indent) + line)
                    .Prepend(formatHeading(container))
        );

    private IEnumerable<string> FormatProperties(JobContainer container, int index)
    {
        yield return $"{(UsesHostNames ? "name" : "image")}: '{container.Image}'";
        if (!UsesHostNames)
        {
            yield return $"ports: ['127.0.0.1:{FirstPort + index}:{container.Port}']";
        }

        if (!container.Variables.IsEmpty)
        {
            var variables = container.Variables.Select(variable => $"{variable.Name}: '{variable.Value}'");
            yield return $"{(UsesHostNames ? "variables" : "env")}: {{ {string.Join(", ", variables)} }}";
        }
    }

    private IEnumerable<string> FormatScript()
    {
        var options = containers.Select(
            (container, index) =>
                UsesHostNames
                    ? $"--container '{container.Dependency}={container.Alias}:{container.Port}' --allow {container.Alias}"
                    : $"--container '{container.Dependency}=127.0.0.1:{FirstPort + index}'"
        );
        return Templates
            .Read("prove.sh")
            .Replace("options=()", $"options=({string.Join(' ', options)})", StringComparison.Ordinal)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !line.StartsWith("#!", StringComparison.Ordinal));
    }
}
