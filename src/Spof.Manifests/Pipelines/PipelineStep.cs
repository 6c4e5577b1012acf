using Spof.Shared;

namespace Spof.Manifests.Pipelines;

/// <summary>Identifies the job in which a step runs.</summary>
/// <param name="Pipeline">The path of the pipeline or script that starts the run.</param>
internal sealed record PipelineJob(string Pipeline)
{
    /// <summary>Gets the name of the stage or, in a reusable workflow, of the calling job.</summary>
    public string? Stage { get; init; }

    public string? Name { get; init; }

    /// <summary>Gets the environment that the job declares, as written.</summary>
    public string? Environment { get; init; }

    /// <summary>Gets whether this is a script or Makefile that no pipeline calls. Its arguments are unknown.</summary>
    public bool IsManual { get; init; }

    /// <summary>Gets whether only pull requests start the job.</summary>
    public bool IsForPullRequests { get; init; }

    /// <summary>
    /// Returns the environment name, such as "prod", in the most specific name of the job that has one. A job for pull requests
    /// deploys to "test" unless it declares another environment.
    /// </summary>
    public string? FindEnvironmentName(string requestedEnvironment) =>
        (IsForPullRequests ? [Environment, "test"] : new[] { Environment, Name, Stage, Pipeline })
            .OfType<string>()
            .Select(name => PipelineTokens.Replace(name, "-").Replace(' ', '-'))
            .Select(name => EnvironmentNames.FindEnvironmentName(name, requestedEnvironment))
            .FirstOrDefault(name => name is not null);

    /// <summary>Returns whether the names of the job show the requested environment, or none at all.</summary>
    public bool MayDeployTo(string requestedEnvironment) =>
        FindEnvironmentName(requestedEnvironment) is not { } name || EnvironmentNames.AreEquivalent(name, requestedEnvironment);
}

/// <summary>
/// Represents a command, or a task with its inputs. Known variables are expanded, and the others are
/// <see cref="PipelineTokens"/>. Any value can be a secret, so none may be copied to an output unchecked.
/// </summary>
/// <param name="At">The position of the command or task, which may be in a template or script.</param>
/// <param name="Job">The job that runs the step.</param>
internal sealed record PipelineStep(SourcePosition At, PipelineJob Job)
{
    private readonly ILookup<string, string>? _inputsByPlainName;

    /// <summary>Gets the program and its arguments, without quotes and redirections; empty for a task.</summary>
    public ImmutableArray<string> Words { get; init; } = [];

    /// <summary>Gets what a command reads and where it writes.</summary>
    public CommandStreams Streams { get; init; } = CommandStreams.None;

    /// <summary>
    /// Gets the action or task without its version, such as "azure/webapps-deploy" or "Docker", or the path of a workflow or
    /// template of another repository; null for a command.
    /// </summary>
    public string? Task { get; init; }

    /// <summary>Gets the inputs of a task. Names ignore case, and the items of a list are separated by line breaks.</summary>
    public ImmutableDictionary<string, string> Inputs
    {
        get;
        init => (field, _inputsByPlainName) = (value, IndexByPlainName(value));
    } = PipelineScope.NoValues;

    /// <summary>Gets the environment, pipeline and script variables that have been set. Names ignore case.</summary>
    public ImmutableDictionary<string, string> Variables { get; init; } = PipelineScope.NoValues;

    /// <summary>Gets the working folder, relative to the root. It starts with a token if it is outside the repository.</summary>
    public string WorkingFolder { get; init; } = "";

    /// <summary>Returns whether the command starts with the specified words.</summary>
    public bool IsCommand(params ReadOnlySpan<string> words) => Words.AsSpan().StartsWith(words);

    public bool IsTask(string name) => name.Equals(Task, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the first of the specified inputs that is not empty. Case and separators are ignored, because each shared workflow
    /// and template spells its inputs in its own way.
    /// </summary>
    public string? FindInput(params string[] names) =>
        _inputsByPlainName is { } inputs
            ? names.SelectMany(name => inputs[NameTokenizer.ToLowerAlphanumeric(name)]).FirstOrDefault()
            : null;

    /// <summary>Returns the values of an option, written as <c>--name value</c> or <c>--name=value</c>.</summary>
    public IEnumerable<string> GetOptionValues(params string[] names)
    {
        for (var index = 1; index < Words.Length; index++)
        {
            var parts = Words[index].Split('=', 2);
            if (!names.Contains(parts[0]))
            {
                continue;
            }

            if (parts.Length == 2)
            {
                yield return parts[1];
            }
            else if (index + 1 < Words.Length)
            {
                yield return Words[++index];
            }
        }
    }

    public string? FindOption(params string[] names) => GetOptionValues(names).LastOrDefault();

    private static ILookup<string, string> IndexByPlainName(ImmutableDictionary<string, string> inputs) =>
        inputs
            .Where(input => !string.IsNullOrWhiteSpace(input.Value))
            .OrderBy(input => input.Key, StringComparer.Ordinal)
            .ToLookup(input => NameTokenizer.ToLowerAlphanumeric(input.Key), input => input.Value.Trim());
}
