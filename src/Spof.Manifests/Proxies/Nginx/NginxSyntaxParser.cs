using System.Text;

namespace Spof.Manifests.Proxies.Nginx;

/// <summary>Reads nginx syntax: words, quotes, comments, semicolons and nested blocks.</summary>
internal static class NginxSyntaxParser
{
    private const int MaxDepth = 64;

    public static List<NginxDirective> Parse(string text, SourcePosition origin, Action<Gap> reportGap) =>
        new NginxDirectiveReader(text, origin, reportGap).ReadDirectives();

    private sealed class NginxDirectiveReader(string text, SourcePosition origin, Action<Gap> reportGap)
    {
        private int _offset;
        private int _line = 1;
        private int _lineStart;

        public List<NginxDirective> ReadDirectives()
        {
            var openBlocks = new Stack<(List<string> Words, SourcePosition At, List<NginxDirective> Siblings)>();
            var siblings = new List<NginxDirective>();
            var words = new List<string>();
            var directivePosition = GetCurrentPosition();
            while (MoveToNextToken())
            {
                if (words.Count == 0)
                {
                    directivePosition = GetCurrentPosition();
                }

                switch (text[_offset])
                {
                    case ';':
                        _offset++;
                        CompleteDirective(null);
                        break;
                    case '{' when words.Count > 0 && words[0].EndsWith("_by_lua_block", StringComparison.Ordinal):
                        SkipBraces();
                        words.Clear();
                        break;
                    case '{':
                        _offset++;
                        if (openBlocks.Count == MaxDepth)
                        {
                            reportGap(
                                new Gap(directivePosition, $"nginx: blocks nest deeper than {MaxDepth} levels", GapKind.Error)
                            );
                            return openBlocks.Last().Siblings;
                        }

                        openBlocks.Push((words, directivePosition, siblings));
                        words = [];
                        siblings = [];
                        break;
                    case '}':
                        _offset++;
                        if (words.Count > 0)
                        {
                            reportGap(new Gap(directivePosition, "nginx: directive is not terminated by ';'", GapKind.Error));
                        }

                        if (!openBlocks.TryPop(out var outer))
                        {
                            reportGap(new Gap(directivePosition, "nginx: closing brace without an opening one", GapKind.Error));
                            words = [];
                            break;
                        }

                        var block = siblings;
                        (words, directivePosition, siblings) = outer;
                        CompleteDirective(block);
                        break;
                    default:
                        words.Add(ReadWord());
                        break;
                }
            }

            if (words.Count > 0)
            {
                reportGap(new Gap(directivePosition, "nginx: directive is not terminated by ';'", GapKind.Error));
            }

            while (openBlocks.TryPop(out var unclosed))
            {
                reportGap(new Gap(unclosed.At, "nginx: block has no closing brace", GapKind.Error));
                var block = siblings;
                (words, directivePosition, siblings) = unclosed;
                CompleteDirective(block);
            }

            return siblings;

            void CompleteDirective(List<NginxDirective>? block)
            {
                if (words.Count > 0)
                {
                    siblings.Add(new NginxDirective(words[0], words[1..], block, directivePosition));
                }

                words = [];
            }
        }

        /// <summary>Skips whitespace and comments. Returns false at the end of the text.</summary>
        private bool MoveToNextToken()
        {
            while (_offset < text.Length)
            {
                if (text[_offset] == '#')
                {
                    var end = text.IndexOf('\n', _offset);
                    _offset = end < 0 ? text.Length : end;
                }
                else if (char.IsWhiteSpace(text[_offset]))
                {
                    Advance();
                }
                else
                {
                    return true;
                }
            }

            return false;
        }

        private string ReadWord()
        {
            var quote = text[_offset];
            if (quote is '"' or '\'')
            {
                var quoted = new StringBuilder();
                for (Advance(); _offset < text.Length && text[_offset] != quote; Advance())
                {
                    if (text[_offset] == '\\' && _offset + 1 < text.Length && text[_offset + 1] == quote)
                    {
                        Advance();
                    }

                    quoted.Append(text[_offset]);
                }

                if (_offset < text.Length)
                {
                    Advance();
                }

                return quoted.ToString();
            }

            var start = _offset;
            while (_offset < text.Length && !char.IsWhiteSpace(text[_offset]) && text[_offset] is not (';' or '}'))
            {
                // A brace after a dollar sign belongs to a variable; any other brace opens a block.
                if (text[_offset] == '{' && text[_offset - 1] != '$')
                {
                    break;
                }

                if (text[_offset] == '{')
                {
                    SkipVariableName();
                }

                _offset++;
            }

            return text[start.._offset];
        }

        /// <summary>
        /// Moves to the closing brace of a variable name, or to the name's last character if the brace is missing.
        /// </summary>
        private void SkipVariableName()
        {
            while (
                _offset + 1 < text.Length
                && (char.IsAsciiLetterOrDigit(text[_offset + 1]) || text[_offset + 1] is '_' or '-' or ':' or '.')
            )
            {
                _offset++;
            }

            if (_offset + 1 < text.Length && text[_offset + 1] == '}')
            {
                _offset++;
            }
        }

        private void SkipBraces()
        {
            var depth = 0;
            while (_offset < text.Length)
            {
                depth += text[_offset] switch
                {
                    '{' => 1,
                    '}' => -1,
                    _ => 0,
                };
                Advance();
                if (depth == 0)
                {
                    return;
                }
            }
        }

        private void Advance()
        {
            if (text[_offset] == '\n')
            {
                _line++;
                _lineStart = _offset + 1;
            }

            _offset++;
        }

        private SourcePosition GetCurrentPosition() => origin.OffsetBy(_line, _offset - _lineStart + 1);
    }
}
