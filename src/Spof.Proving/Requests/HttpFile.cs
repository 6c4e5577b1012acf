using System.Globalization;
using System.Text.RegularExpressions;

namespace Spof.Proving.Requests;

/// <summary>A request as it is written, with its <c>{{variables}}</c> unresolved.</summary>
/// <param name="Method">The HTTP method, in upper case.</param>
/// <param name="Url">The URL.</param>
internal sealed record RequestDefinition(string Method, string Url)
{
    /// <summary>The request line; null for a default request.</summary>
    public SourcePosition? At { get; init; }

    /// <summary>The variables of its file.</summary>
    public IReadOnlyDictionary<string, string> Variables { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableArray<(string Name, string Value)> Headers { get; init; } = [];

    public string Body { get; init; } = "";

    /// <summary>The name under which later requests refer to its response (<c>@name</c>).</summary>
    public string? Name { get; init; }

    /// <summary>The texts that the response must contain (<c>@expect</c>).</summary>
    public ImmutableArray<string> ExpectedTexts { get; init; } = [];

    /// <summary>The status code that counts as success (<c>@status</c>); null for any successful one.</summary>
    public int? ExpectedStatus { get; init; }

    /// <summary>The names of the requests that prepare each repetition of this one (<c>@before</c>).</summary>
    public ImmutableArray<string> Before { get; init; } = [];

    /// <summary>True if the request is sent once before the others, and is not tested (<c>@setup</c>).</summary>
    public bool IsSetup { get; init; }

    /// <summary>True if the request is never sent (<c>@skip</c>).</summary>
    public bool IsSkipped { get; init; }
}

/// <summary>Parses <c>.http</c> files in the format of Visual Studio, with the directives of <c>docs/prove.md</c>.</summary>
internal sealed partial class HttpFileParser
{
    private readonly string _path;
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);

    private HttpFileParser(string path) => _path = path;

    [GeneratedRegex(@"^@(?<name>[\w.-]+)\s*=\s*(?<value>.*)$")]
    private static partial Regex VariableLine { get; }

    [GeneratedRegex(@"^(#|//)\s*@(?<name>[\w-]+)\s*=?\s*(?<value>.*)$")]
    private static partial Regex DirectiveLine { get; }

    [GeneratedRegex(@"^((?<method>[A-Za-z]+)\s+)?(?<url>(https?://|\{\{).*?)(\s+HTTP/[\d.]+)?$")]
    private static partial Regex RequestLine { get; }

    /// <summary>Returns the requests of a file.</summary>
    /// <param name="path">The path to show in messages.</param>
    /// <param name="text">The content.</param>
    /// <exception cref="SettingsException">A line is invalid.</exception>
    public static List<RequestDefinition> Parse(string path, string text)
    {
        var parser = new HttpFileParser(path);
        List<Queue<(int Number, string Text)>> blocks = [new()];
        foreach (var (index, line) in text.ReplaceLineEndings("\n").Split('\n').Index())
        {
            if (line.StartsWith("###", StringComparison.Ordinal))
            {
                blocks.Add(new());
            }
            else
            {
                blocks[^1].Enqueue((index + 1, line));
            }
        }

        return [.. blocks.Select(parser.ParseBlock).OfType<RequestDefinition>()];
    }

    private static bool IsComment(string line) => line.StartsWith('#') || line.StartsWith("//", StringComparison.Ordinal);

    private RequestDefinition? ParseBlock(Queue<(int Number, string Text)> lines)
    {
        var request = new RequestDefinition("GET", "") { Variables = _variables };
        while (lines.TryDequeue(out var line))
        {
            var (text, at) = (line.Text.Trim(), new SourcePosition(_path, line.Number));
            if (VariableLine.Match(text) is { Success: true } variable)
            {
                _variables[variable.Groups["name"].Value] = variable.Groups["value"].Value;
            }
            else if (DirectiveLine.Match(text) is { Success: true } directive)
            {
                request = ApplyDirective(request, directive.Groups["name"].Value, directive.Groups["value"].Value, at);
            }
            else if (RequestLine.Match(text) is { Success: true } start)
            {
                var method = start.Groups["method"].Success ? start.Groups["method"].Value.ToUpperInvariant() : "GET";
                return ParseHeadersAndBody(request with { Method = method, Url = start.Groups["url"].Value, At = at }, lines);
            }
            else if (text.Length > 0 && !IsComment(text))
            {
                throw new SettingsException(at, "expected a request, such as GET {{service}}/path");
            }
        }

        return null;
    }

    private RequestDefinition ParseHeadersAndBody(RequestDefinition request, Queue<(int Number, string Text)> lines)
    {
        while (lines.TryDequeue(out var line) && line.Text.Trim() is [_, ..] text)
        {
            if (text[0] is '?' or '&')
            {
                request = request with { Url = request.Url + text };
            }
            else if (!IsComment(text))
            {
                request =
                    text.Split(':', 2, StringSplitOptions.TrimEntries) is [var name, var value] && char.IsLetter(text[0])
                        ? request with
                        {
                            Headers = request.Headers.Add((name, value)),
                        }
                        : throw new SettingsException(
                            new(_path, line.Number),
                            "expected a header, or an empty line before the body"
                        );
            }
        }

        var body = lines.Select(line => line.Text).Where(line => !IsComment(line));
        return request with { Body = string.Join('\n', body).Trim() };
    }

    private static RequestDefinition ApplyDirective(RequestDefinition request, string name, string value, SourcePosition at) =>
        name switch
        {
            "name" => request with { Name = value },
            "expect" => request with { ExpectedTexts = request.ExpectedTexts.Add(value) },
            "status" when int.TryParse(value, CultureInfo.InvariantCulture, out var status) => request with
            {
                ExpectedStatus = status,
            },
            "status" => throw new SettingsException(at, "@status must be an HTTP status code"),
            "before" => request with { Before = request.Before.Add(value) },
            "setup" => request with { IsSetup = true },
            "skip" => request with { IsSkipped = true },

            // Other tools have directives of their own.
            _ => request,
        };
}
