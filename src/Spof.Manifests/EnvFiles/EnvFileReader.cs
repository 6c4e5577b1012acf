using System.Text;

namespace Spof.Manifests.EnvFiles;

/// <summary>
/// Reads Compose env files, with support for <c>NAME=value</c>, <c>NAME: value</c>, <c>export</c>, comments and quotes.
/// Single-quoted values are literal. All others are interpolated with the project's variables and those on earlier lines.
/// </summary>
internal static class EnvFileReader
{
    /// <summary>Parses an env file. Errors are returned in <see cref="EnvFile.Gaps"/>.</summary>
    /// <param name="path">The path relative to the scanned root.</param>
    /// <param name="text">The content of the file.</param>
    /// <param name="findOuterVariable">Looks up variables that are defined outside this file, or null if there are none.</param>
    /// <param name="isRaw">Whether to keep values verbatim, including quotes and dollar signs (<c>format: raw</c>).</param>
    public static EnvFile Read(string path, string text, Func<string, EnvVariable?>? findOuterVariable = null, bool isRaw = false)
    {
        var parser = new EnvFileParser(path, text, findOuterVariable, isRaw);
        parser.Parse();
        return new EnvFile([.. parser.Variables], [.. parser.Gaps]);
    }

    private sealed class EnvFileParser(string path, string text, Func<string, EnvVariable?>? findOuterVariable, bool isRaw)
    {
        private readonly Dictionary<string, EnvVariable> _byName = new(StringComparer.Ordinal);
        private int _position;
        private int _line = 1;
        private int _lineStart;

        public List<EnvVariable> Variables { get; } = [];

        public List<Gap> Gaps { get; } = [];

        public void Parse()
        {
            if (text.Contains('\0'))
            {
                Gaps.Add(new Gap(new SourcePosition(path, 1), "env file is not a text file", GapKind.Error));
                return;
            }

            while (_position < text.Length)
            {
                SkipBlanks();
                if (_position < text.Length && text[_position] is not ('\n' or '#'))
                {
                    ParseEntry();
                }

                SkipLine();
            }
        }

        private void ParseEntry()
        {
            if (text.AsSpan(_position).StartsWith("export ", StringComparison.Ordinal))
            {
                _position += "export ".Length;
                SkipBlanks();
            }

            var start = _position;
            var position = new SourcePosition(path, _line, _position - _lineStart + 1);
            while (_position < text.Length && text[_position] is not ('=' or ':' or '\n' or '#'))
            {
                _position++;
            }

            var name = text[start.._position].TrimEnd();
            if (!IsValidName(name))
            {
                Gaps.Add(new Gap(position, "line of the env file is not of the form NAME=value", GapKind.Error));
                return;
            }

            var evidence = new Evidence(EvidenceLayer.Manifest, position, name);
            if (_position >= text.Length || text[_position] is '\n' or '#')
            {
                AddVariable(
                    findOuterVariable?.Invoke(name)
                        ?? new EnvVariable(name, "", $"'{name}' comes from the shell that starts the project", evidence)
                );
                return;
            }

            _position++;
            SkipBlanks();
            AddVariable(ParseValue(name, evidence));
        }

        private EnvVariable ParseValue(string name, Evidence evidence)
        {
            var quote = !isRaw && _position < text.Length ? text[_position] : '\0';
            if (quote is '\'' or '"')
            {
                if (ReadQuotedValue(quote) is not { } quoted)
                {
                    Gaps.Add(new Gap(evidence.At, $"value of '{name}' has an opening quote and no closing one", GapKind.Error));
                    return new EnvVariable(name, "", "its value in the env file has no closing quote", evidence);
                }

                return quote == '\''
                    ? new EnvVariable(name, quoted, null, evidence)
                    : CreateInterpolatedVariable(name, quoted, evidence);
            }

            var end = text.IndexOf('\n', _position);
            var value = text[_position..(end < 0 ? text.Length : end)].TrimEnd();
            if (isRaw)
            {
                return new EnvVariable(name, value, null, evidence);
            }

            for (var i = 0; i < value.Length; i++)
            {
                if (value[i] == '#' && (i == 0 || value[i - 1] is ' ' or '\t'))
                {
                    value = value[..i].TrimEnd();
                    break;
                }
            }

            return CreateInterpolatedVariable(name, value, evidence);
        }

        private EnvVariable CreateInterpolatedVariable(string name, string value, Evidence evidence)
        {
            var expanded = VariableInterpolator.Expand(value, FindVariable);
            return new EnvVariable(name, expanded.Text, expanded.UnknownReason, evidence);
        }

        /// <summary>
        /// Reads a quoted value, which may span lines. Returns null without advancing if the quote is not closed.
        /// </summary>
        private string? ReadQuotedValue(char quote)
        {
            var value = new StringBuilder();
            for (var i = _position + 1; i < text.Length; i++)
            {
                var c = text[i];
                if (c == quote)
                {
                    for (var skipped = _position; skipped < i; skipped++)
                    {
                        TrackLineBreak(skipped);
                    }

                    _position = i + 1;
                    return value.ToString();
                }

                if (c == '\\' && quote == '"' && i + 1 < text.Length)
                {
                    i++;
                    value.Append(
                        text[i] switch
                        {
                            'n' => "\n",
                            'r' => "\r",
                            't' => "\t",
                            '$' => "$$",
                            var other => other.ToString(),
                        }
                    );
                    continue;
                }

                value.Append(c);
            }

            return null;
        }

        private EnvVariable? FindVariable(string name) => findOuterVariable?.Invoke(name) ?? _byName.GetValueOrDefault(name);

        private void AddVariable(EnvVariable variable)
        {
            _byName[variable.Name] = variable;
            Variables.Add(variable);
        }

        private static bool IsValidName(string name)
        {
            foreach (var c in name)
            {
                if (!char.IsAsciiLetterOrDigit(c) && c is not ('_' or '.' or '-' or '[' or ']'))
                {
                    return false;
                }
            }

            return name.Length > 0;
        }

        private void SkipBlanks()
        {
            while (_position < text.Length && text[_position] is ' ' or '\t' or '\r')
            {
                _position++;
            }
        }

        private void SkipLine()
        {
            var end = text.IndexOf('\n', _position);
            if (end < 0)
            {
                _position = text.Length;
                return;
            }

            TrackLineBreak(end);
            _position = end + 1;
        }

        private void TrackLineBreak(int index)
        {
            if (text[index] == '\n')
            {
                _line++;
                _lineStart = index + 1;
            }
        }
    }
}
