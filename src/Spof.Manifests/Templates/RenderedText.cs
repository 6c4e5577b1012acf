using System.Text;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Builds the output of a template and tracks the origin of each line: the first template location that wrote non-whitespace
/// text to the line, and the last value written to it.
/// </summary>
internal sealed class RenderedText
{
    private readonly StringBuilder _text = new();
    private readonly List<LineOrigin> _lines = [default];
    private SourcePosition? _lastValue;
    private Doubt? _unknown;

    /// <summary>Appends text and records the origin of its lines.</summary>
    /// <param name="text">The text to append.</param>
    /// <param name="originOf">Returns the origin of a line of the text, given its zero-based index.</param>
    public void Write(string text, Func<int, LineOrigin> originOf)
    {
        _text.Append(text);
        var number = 0;
        foreach (var line in text.AsSpan().Split('\n'))
        {
            if (number > 0)
            {
                _lines.Add(default);
            }

            if (text.Length == 0 || !text.AsSpan(line).IsWhiteSpace())
            {
                var (known, more) = (_lines[^1], originOf(number));
                _lines[^1] = new(known.At ?? more.At, more.ValueAt ?? known.ValueAt, known.Unknown ?? more.Unknown);
                (_lastValue, _unknown) = (more.ValueAt ?? _lastValue, _unknown ?? more.Unknown);
            }

            number++;
        }
    }

    /// <summary>Appends the text of a value. The position and the unknown reason apply to lines that lack their own.</summary>
    public void Write(string text, Value value, SourcePosition? at = null, Doubt? around = null) =>
        Write(text, number =>
            value.Lines is { } lines && lines[Math.Min(number, lines.Count - 1)] is var own
                ? new(own.At ?? at, own.ValueAt, own.Unknown ?? around)
                : new(at, value.At?.ValueAt ?? value.At, value.Unknown ?? around)
        );

    public Value ToValue() => new(_text.ToString(), _lastValue) { Lines = _lines, Unknown = _unknown };
}
