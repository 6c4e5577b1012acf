using Spof.Files;

namespace Spof.Manifests.Yaml;

/// <summary>Recognizes the common causes of a syntax error, which the parser's exceptions do not identify.</summary>
internal static class YamlErrorCause
{
    /// <summary>Returns an error that names the cause and its line, or null if the cause is not known.</summary>
    /// <param name="text">The content of the file.</param>
    /// <param name="stop">The position at which the parser stopped. The cause may be in a neighboring line.</param>
    public static YamlError? Find(string text, SourcePosition stop)
    {
        if (MergeConflict.FindLine(text) is { } markerLine)
        {
            return new(new(stop.Path, markerLine), $"YAML: {MergeConflict.Description}.", IsFatal: true);
        }

        var isJson = text.AsSpan().TrimStart() is ['{' or '[', ..];
        var lines = text.Split('\n').Index().Where(line => !string.IsNullOrWhiteSpace(line.Item));
        foreach (var (index, line) in lines.SkipWhile(line => line.Index + 1 < stop.Line - 1).Take(3))
        {
            // JSON may be indented with tabs.
            if (!isJson && line.TrimStart(' ').StartsWith('\t'))
            {
                return new(new(stop.Path, index + 1), "YAML: this line is indented with a tab; use spaces.", IsFatal: true);
            }

            if (line.Contains(":\u00A0", StringComparison.Ordinal))
            {
                return new(new(stop.Path, index + 1), "YAML: a no-break space follows a colon; use a space.", IsFatal: true);
            }
        }

        return null;
    }
}
