using System.Globalization;
using System.Text;

namespace Spof.Shared;

/// <summary>
/// Parses JSON as .NET configuration does, allowing comments, trailing commas and a byte-order mark, and records the position of
/// every key and value. Never throws: invalid text produces an error with its position.
/// </summary>
internal sealed class JsonReader
{
    private const int MaxDepth = 128;

    private readonly string _text;
    private readonly StringBuilder _buffer = new();
    private int _position;
    private int _line = 1;
    private int _lineStart;
    private JsonError? _error;

    private JsonReader(string text)
    {
        _text = text;
        if (text.Length > 0 && text[0] == '\uFEFF')
        {
            _position = 1;
            _lineStart = 1;
        }
    }

    public static JsonParseResult Parse(string text)
    {
        var reader = new JsonReader(text);
        reader.SkipWhitespaceAndComments();
        var root = reader.ReadValue(0);
        if (root is not null)
        {
            reader.SkipWhitespaceAndComments();
            if (reader._error is null && reader._position < text.Length)
            {
                reader.RecordError("unexpected text after the end of the document");
            }
        }

        return reader._error is { } error ? new JsonParseResult(null, error) : new JsonParseResult(root, null);
    }

    private TextPosition CurrentPosition => new(_position, _line, _position - _lineStart + 1);

    private bool IsAt(char c) => _position < _text.Length && _text[_position] == c;

    private JsonValue? ReadValue(int depth)
    {
        if (depth > MaxDepth)
        {
            return RecordError(
                "the document is nested deeper than " + MaxDepth.ToString(CultureInfo.InvariantCulture) + " levels"
            );
        }

        if (_position >= _text.Length)
        {
            return RecordError("the document ends where a value is expected");
        }

        var start = CurrentPosition;
        switch (_text[_position])
        {
            case '{':
                return ReadObject(start, depth);
            case '[':
                return ReadArray(start, depth);
            case '"':
                return ReadString() is { } text
                    ? new JsonValue(JsonKind.String, start) { Text = text, Length = _position - start.Offset }
                    : null;
            default:
                return ReadKeywordOrNumber(start);
        }
    }

    private JsonValue? ReadObject(TextPosition start, int depth)
    {
        var members = new List<JsonMember>();
        _position++;
        while (true)
        {
            SkipWhitespaceAndComments();
            if (IsAt('}'))
            {
                _position++;
                return _error is null
                    ? new JsonValue(JsonKind.Object, start) { Members = members, Length = _position - start.Offset }
                    : null;
            }

            var namePosition = CurrentPosition;
            if (!IsAt('"') || ReadString() is not { } name)
            {
                return RecordError("a quoted name or '}' is expected");
            }

            SkipWhitespaceAndComments();
            if (!IsAt(':'))
            {
                return RecordError("':' is expected");
            }

            _position++;
            SkipWhitespaceAndComments();
            if (ReadValue(depth + 1) is not { } value)
            {
                return null;
            }

            members.Add(new JsonMember(name, namePosition, value));
            if (!TryReadSeparator('}'))
            {
                return null;
            }
        }
    }

    private JsonValue? ReadArray(TextPosition start, int depth)
    {
        var items = new List<JsonValue>();
        _position++;
        while (true)
        {
            SkipWhitespaceAndComments();
            if (IsAt(']'))
            {
                _position++;
                return _error is null
                    ? new JsonValue(JsonKind.Array, start) { Items = items, Length = _position - start.Offset }
                    : null;
            }

            if (ReadValue(depth + 1) is not { } value)
            {
                return null;
            }

            items.Add(value);
            if (!TryReadSeparator(']'))
            {
                return null;
            }
        }
    }

    /// <summary>
    /// Consumes a comma, or stops before the closing bracket. Records an error and returns false for anything else.
    /// </summary>
    private bool TryReadSeparator(char closingBracket)
    {
        SkipWhitespaceAndComments();
        if (IsAt(','))
        {
            _position++;
            return true;
        }

        if (IsAt(closingBracket))
        {
            return true;
        }

        RecordError("',' or '" + closingBracket + "' is expected");
        return false;
    }

    private JsonValue? ReadKeywordOrNumber(TextPosition start)
    {
        while (_position < _text.Length && (char.IsLetterOrDigit(_text[_position]) || _text[_position] is '-' or '+' or '.'))
        {
            _position++;
        }

        var word = _text.Substring(start.Offset, _position - start.Offset);
        JsonKind? kind = word switch
        {
            "true" => JsonKind.True,
            "false" => JsonKind.False,
            "null" => JsonKind.Null,
            _ when word.Length > 0
                    && (word[0] == '-' || char.IsDigit(word[0]))
                    && double.TryParse(word, NumberStyles.Float, CultureInfo.InvariantCulture, out _) => JsonKind.Number,
            _ => null,
        };
        if (kind is null)
        {
            _position = start.Offset;
            return RecordError("a value is expected");
        }

        return new JsonValue(kind.Value, start) { Text = word, Length = word.Length };
    }

    private string? ReadString()
    {
        var start = ++_position;
        while (_position < _text.Length && _text[_position] is not ('"' or '\\' or '\n'))
        {
            _position++;
        }

        if (IsAt('"'))
        {
            return _text.Substring(start, _position++ - start);
        }

        _buffer.Clear().Append(_text, start, _position - start);
        while (_position < _text.Length)
        {
            var c = _text[_position];
            switch (c)
            {
                case '"':
                    _position++;
                    return _buffer.ToString();
                case '\n':
                    RecordError("a string is not closed on its line");
                    return null;
                case '\\':
                    if (!TryReadEscapeSequence())
                    {
                        return null;
                    }

                    break;
                default:
                    _buffer.Append(c);
                    _position++;
                    break;
            }
        }

        RecordError("a string is not closed");
        return null;
    }

    private bool TryReadEscapeSequence()
    {
        var c = _position + 1 < _text.Length ? _text[_position + 1] : '\0';
        var unescaped = c switch
        {
            '"' or '\\' or '/' => c,
            'b' => '\b',
            'f' => '\f',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            _ => '\0', // Not a single-character escape.
        };
        if (unescaped != '\0')
        {
            _buffer.Append(unescaped);
            _position += 2;
            return true;
        }

        if (
            c == 'u'
            && _position + 6 <= _text.Length
            && int.TryParse(
                _text.Substring(_position + 2, 4),
                NumberStyles.AllowHexSpecifier,
                CultureInfo.InvariantCulture,
                out var code
            )
        )
        {
            _buffer.Append((char)code);
            _position += 6;
            return true;
        }

        RecordError("an escape sequence is not valid");
        return false;
    }

    private void SkipWhitespaceAndComments()
    {
        while (_position < _text.Length)
        {
            var c = _text[_position];
            if (c == '\n')
            {
                AdvanceToNextLine();
            }
            else if (c is ' ' or '\t' or '\r')
            {
                _position++;
            }
            else if (c == '/' && _position + 1 < _text.Length && _text[_position + 1] == '/')
            {
                var end = _text.IndexOf('\n', _position);
                _position = end < 0 ? _text.Length : end;
            }
            else if (c == '/' && _position + 1 < _text.Length && _text[_position + 1] == '*')
            {
                if (!TrySkipBlockComment())
                {
                    return;
                }
            }
            else
            {
                return;
            }
        }
    }

    private bool TrySkipBlockComment()
    {
        var end = _text.IndexOf("*/", _position + 2, StringComparison.Ordinal);
        if (end < 0)
        {
            RecordError("a comment is not closed");
            _position = _text.Length;
            return false;
        }

        while (_position < end)
        {
            if (_text[_position] == '\n')
            {
                AdvanceToNextLine();
            }
            else
            {
                _position++;
            }
        }

        _position = end + 2;
        return true;
    }

    private void AdvanceToNextLine()
    {
        _position++;
        _line++;
        _lineStart = _position;
    }

    private JsonValue? RecordError(string reason)
    {
        _error ??= new JsonError(reason, CurrentPosition);
        return null;
    }
}
