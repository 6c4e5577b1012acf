using Spof.Manifests.EnvFiles;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Containers;

/// <summary>
/// A container as clustering and proxies see it, whatever the format that declares it. It holds raw values, secrets among them, and
/// never leaves the reader.
/// </summary>
internal sealed record ContainerView
{
    /// <summary>The workload that runs it, and the scope in which short host names are looked up.</summary>
    public required string WorkloadId { get; init; }

    public required string Scope { get; init; }

    public required Count Instances { get; init; }

    /// <summary>Image reference; null when only a build is given.</summary>
    public string? Image { get; init; }

    /// <summary>Folder and Dockerfile where the image is built in this repository; else null.</summary>
    public (string Context, string Dockerfile)? Build { get; init; }

    /// <summary>Command and arguments.</summary>
    public required IReadOnlyList<CommandArgument> Arguments { get; init; }

    /// <summary>A variable of its environment; null when it is not set.</summary>
    public required Func<string, Variable?> Variable { get; init; }

    /// <summary>Configuration files that it sees.</summary>
    public IReadOnlyList<IncludedConfig> Files { get; init; } = [];

    /// <summary>True where its service of Compose has the engine ask for its health.</summary>
    public bool HasHealthCheck { get; init; }

    /// <summary>Labels of the container itself, which Kubernetes has none of.</summary>
    public IEnumerable<(string Key, string Value, SourcePosition At)> Labels { get; init; } = [];

    /// <summary>Name of the image without registry, folders, tag and digest; empty when it is only built.</summary>
    public string ImageName => Image is null ? "" : Spof.Model.ImageName.Short(Image);

    /// <summary>Value of a variable when all of it is known; else null.</summary>
    public string? ValueOf(string name) => Variable(name) is { IsKnown: true, Text: var text } ? text : null;

    /// <summary>True when two run the same image, so that they may be members of one cluster.</summary>
    public bool SharesImageWith(ContainerView other) =>
        Image is not null && other.Image is not null ? ImageName == other.ImageName : Build is not null && Build == other.Build;

    /// <summary>True when a word of the command, also inside the one word of a shell line, is that program or option.</summary>
    public bool Runs(string word) => Arguments.Any(a => IsOrHolds(a.Text, word));

    /// <summary>True when the command begins with that program.</summary>
    public bool Starts(string program) => Arguments is [var first, ..] && IsOrHolds(first.Text, program);

    /// <summary>Value of <c>--option value</c> or <c>--option=value</c>, also inside a shell script; "" for an option without one, null when it is not given.</summary>
    public (string Value, SourcePosition At)? Option(string option)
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

            if (text.Contains(' ') && InScript(text, option) is { } value)
            {
                return (value, at);
            }
        }

        return null;
    }

    /// <summary>Scripts are searched as text: a comment with an apostrophe would end any reading of their quotes.</summary>
    private static string? InScript(string script, string option)
    {
        const string Around = " \t\r\n\"'()=;";
        for (
            var at = script.IndexOf(option, StringComparison.Ordinal);
            at >= 0;
            at = script.IndexOf(option, at + 1, StringComparison.Ordinal)
        )
        {
            var rest = script.AsSpan(at + option.Length);
            if ((at == 0 || Around.Contains(script[at - 1])) && (rest.IsEmpty || Around.Contains(rest[0])))
            {
                rest = rest.TrimStart(" \t\"'=");
                return rest[..(rest.IndexOfAny(" \t\r\n\"');") is >= 0 and var end ? end : rest.Length)].ToString();
            }
        }

        return null;
    }

    private static bool IsOrHolds(string text, string word) =>
        text == word
        || text.EndsWith("/" + word, StringComparison.Ordinal)
        || (text.Contains(' ') && CommandWords.Split(text).Any(w => !w.Contains(' ') && IsOrHolds(w, word)));
}

/// <param name="Text">The argument as written; may hold secrets.</param>
/// <param name="At">Where it stands.</param>
internal sealed record CommandArgument(string Text, SourcePosition At);
