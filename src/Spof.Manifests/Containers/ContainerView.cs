using Spof.Manifests.EnvFiles;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Containers;

/// <summary>
/// Represents a container for cluster and proxy detection, independent of the manifest format. It holds unredacted secrets, so it
/// must not leave the reader.
/// </summary>
internal sealed record ContainerView
{
    /// <summary>The ID of the workload that runs the container.</summary>
    public required string WorkloadId { get; init; }

    /// <summary>The scope in which short host names are looked up.</summary>
    public required string Scope { get; init; }

    public required Count Instances { get; init; }

    /// <summary>The image reference, or null if only a build is specified.</summary>
    public string? Image { get; init; }

    /// <summary>The build context and Dockerfile if the image is built in this repository; otherwise, null.</summary>
    public (string Context, string Dockerfile)? Build { get; init; }

    /// <summary>The command and its arguments.</summary>
    public required IReadOnlyList<CommandArgument> Arguments { get; init; }

    /// <summary>Looks up an environment variable by name and returns null if it is not set.</summary>
    public required Func<string, EnvVariable?> FindVariable { get; init; }

    /// <summary>The configuration files that are visible in the container.</summary>
    public IReadOnlyList<IncludedConfig> Files { get; init; } = [];

    /// <summary>Whether the container's Compose service has an enabled health check.</summary>
    public bool HasHealthCheck { get; init; }

    /// <summary>The Docker labels of the container. Kubernetes containers have none.</summary>
    public IEnumerable<(string Key, string Value, SourcePosition At)> Labels { get; init; } = [];

    /// <summary>The image name without registry, path, tag or digest. Empty if only a build is specified.</summary>
    public string ImageName => Image is null ? "" : Spof.Model.ImageName.GetShortName(Image);

    /// <summary>Returns the value of an environment variable, or null if it is not set or part of it cannot be resolved.</summary>
    public string? GetVariableValue(string name) => FindVariable(name) is { IsKnown: true, Text: var text } ? text : null;

    /// <summary>Determines whether two containers run the same image and can therefore belong to one cluster.</summary>
    public bool SharesImageWith(ContainerView other) =>
        Image is not null && other.Image is not null ? ImageName == other.ImageName : Build is not null && Build == other.Build;

    /// <summary>Determines whether the command line, including any inline shell script, contains a program or option.</summary>
    public bool HasCommandWord(string word) => Arguments.Any(a => ContainsCommandWord(a.Text, word));

    /// <summary>Determines whether the first word of the command line runs the given program.</summary>
    public bool StartsWithProgram(string program) => Arguments is [var first, ..] && ContainsCommandWord(first.Text, program);

    /// <summary>
    /// Finds <c>--option value</c> or <c>--option=value</c> in the command line, including inline shell scripts.
    /// </summary>
    /// <returns>The value, which is empty if the option has none, or null if the option is absent.</returns>
    public (string Value, SourcePosition At)? FindOption(string option)
    {
        for (var i = 0; i < Arguments.Count; i++)
        {
            var (text, at) = Arguments[i];
            if (text == option)
            {
                return (i + 1 < Arguments.Count ? Arguments[i + 1].Text : "", at);
            }

            if (text.StartsWith(option + "=", StringComparison.Ordinal))
            {
                return (text[(option.Length + 1)..], at);
            }

            if (text.Contains(' ') && FindOptionInScript(text, option) is { } value)
            {
                return (value, at);
            }
        }

        return null;
    }

    /// <summary>Finds an option by plain text search, because an apostrophe in a script comment would break tokenizing.</summary>
    private static string? FindOptionInScript(string script, string option)
    {
        const string WordDelimiters = " \t\r\n\"'()=;";
        for (
            var index = script.IndexOf(option, StringComparison.Ordinal);
            index >= 0;
            index = script.IndexOf(option, index + 1, StringComparison.Ordinal)
        )
        {
            var rest = script.AsSpan(index + option.Length);
            if ((index == 0 || WordDelimiters.Contains(script[index - 1])) && (rest.IsEmpty || WordDelimiters.Contains(rest[0])))
            {
                rest = rest.TrimStart(" \t\"'=");
                var valueEnd = rest.IndexOfAny(" \t\r\n\"');");
                return rest[..(valueEnd >= 0 ? valueEnd : rest.Length)].ToString();
            }
        }

        return null;
    }

    private static bool ContainsCommandWord(string text, string word)
    {
        if (text == word || text.EndsWith("/" + word, StringComparison.Ordinal))
        {
            return true;
        }

        if (!text.Contains(' '))
        {
            return false;
        }

        return CommandLineTokenizer.Split(text).Any(part => !part.Contains(' ') && ContainsCommandWord(part, word));
    }
}

/// <summary>Represents one argument of a container's command line.</summary>
/// <param name="Text">The argument as written. It may contain secrets.</param>
/// <param name="At">The location of the argument.</param>
internal sealed record CommandArgument(string Text, SourcePosition At);
