using System.Globalization;

namespace Spof.Code.Projects;

/// <summary>
/// Evaluates the conditions of a project file: comparisons, <c>and</c>, <c>or</c>, <c>!</c>, parentheses, <c>Exists</c>.
/// The result is null if the condition uses an unsupported construct or a value that cannot be evaluated.
/// </summary>
internal ref struct MSBuildConditionEvaluator
{
    private const int MaxDepth = 32;

    private readonly MSBuildPropertyExpander _expander;
    private readonly ScanRoot _root;
    private readonly string _directory;
    private readonly string _text;
    private int _position;
    private int _depth;
    private bool _hasSyntaxError;

    private MSBuildConditionEvaluator(string text, MSBuildPropertyExpander expander, ScanRoot root, string directory)
    {
        _text = text;
        _expander = expander;
        _root = root;
        _directory = directory;
    }

    /// <summary>Evaluates a condition. Returns null if it is malformed or its value is unknown.</summary>
    /// <param name="text">The condition. A null or empty condition is true.</param>
    /// <param name="expander">Expands property references.</param>
    /// <param name="root">The scan root. <c>Exists</c> evaluates to unknown for paths outside it.</param>
    /// <param name="directory">The project directory, which relative paths are resolved against.</param>
    public static bool? Evaluate(string? text, MSBuildPropertyExpander expander, ScanRoot root, string directory)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return true;
        }

        var condition = new MSBuildConditionEvaluator(text, expander, root, directory);
        var result = condition.EvaluateOr();
        condition.SkipWhitespace();
        return condition._position == text.Length && !condition._hasSyntaxError ? result : null;
    }

    private bool? EvaluateOr()
    {
        var result = EvaluateAnd();
        while (TryConsumeKeyword("or"))
        {
            // The lifted operator implements three-valued logic, in which null means unknown.
            result |= EvaluateAnd();
        }

        return result;
    }

    private bool? EvaluateAnd()
    {
        var result = EvaluateComparison();
        while (TryConsumeKeyword("and"))
        {
            result &= EvaluateComparison();
        }

        return result;
    }

    private bool? EvaluateComparison()
    {
        SkipWhitespace();
        if (_position >= _text.Length || _depth > MaxDepth)
        {
            AbortWithSyntaxError();
            return null;
        }

        if (_text[_position] == '!' && !IsNextText("!="))
        {
            _position++;
            _depth++;
            var negated = EvaluateComparison();
            _depth--;
            return negated is null ? null : !negated;
        }

        if (_text[_position] == '(')
        {
            _position++;
            _depth++;
            var inner = EvaluateOr();
            _depth--;
            SkipWhitespace();
            if (_position >= _text.Length || _text[_position] != ')')
            {
                AbortWithSyntaxError();
                return null;
            }

            _position++;
            return inner;
        }

        var left = ReadOperand(out var functionName);
        if (functionName is not null)
        {
            return EvaluateFunction(functionName, left);
        }

        SkipWhitespace();
        foreach (var op in (ReadOnlySpan<string>)["==", "!=", "<=", ">=", "<", ">"])
        {
            if (IsNextText(op))
            {
                _position += op.Length;
                return Compare(left, op, ReadOperand(out _));
            }
        }

        return !left.IsFullyExpanded
            ? null
            : left.Text.Trim().ToUpperInvariant() switch
            {
                "TRUE" or "ON" or "YES" => true,
                "FALSE" or "OFF" or "NO" => false,
                _ => null,
            };
    }

    private static bool? Compare(ExpandedText left, string op, ExpandedText right)
    {
        if (!left.IsFullyExpanded || !right.IsFullyExpanded)
        {
            return null;
        }

        if (op is "==" or "!=")
        {
            return left.Text.Equals(right.Text, StringComparison.OrdinalIgnoreCase) == (op == "==");
        }

        int order;
        if (
            double.TryParse(left.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var leftNumber)
            && double.TryParse(right.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var rightNumber)
        )
        {
            order = leftNumber.CompareTo(rightNumber);
        }
        else if (
            Version.TryParse(left.Text.TrimStart('v'), out var leftVersion)
            && Version.TryParse(right.Text.TrimStart('v'), out var rightVersion)
        )
        {
            order = leftVersion.CompareTo(rightVersion);
        }
        else
        {
            return null;
        }

        return op switch
        {
            "<" => order < 0,
            ">" => order > 0,
            "<=" => order <= 0,
            _ => order >= 0,
        };
    }

    private readonly bool? EvaluateFunction(string name, ExpandedText argument)
    {
        if (!argument.IsFullyExpanded)
        {
            return null;
        }

        if (name.Equals("HasTrailingSlash", StringComparison.OrdinalIgnoreCase))
        {
            return argument.Text is [.., '/' or '\\'];
        }

        if (!name.Equals("Exists", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        if (argument.Text.Length == 0)
        {
            return false;
        }

        var path = ScanRoot.Combine(_directory, argument.Text);
        return _root.Contains(path) ? Path.Exists(_root.MatchCase(path)) : null;
    }

    /// <summary>
    /// Reads a quoted string, an unquoted word or property, or a function call. For a call, returns the argument and sets
    /// <paramref name="functionName"/> to the function name.
    /// </summary>
    private ExpandedText ReadOperand(out string? functionName)
    {
        functionName = null;
        SkipWhitespace();
        if (_position < _text.Length && _text[_position] == '\'')
        {
            var end = FindClosingQuote(_position + 1);
            if (end < 0)
            {
                AbortWithSyntaxError();
                return new ExpandedText("", UnsupportedExpression: _text);
            }

            var quoted = _text[(_position + 1)..end];
            _position = end + 1;
            // Item lists "@(…)" and item metadata "%(…)" are not supported.
            var usesItems = quoted.Contains("@(", StringComparison.Ordinal) || quoted.Contains("%(", StringComparison.Ordinal);
            return usesItems ? new ExpandedText("", UnsupportedExpression: quoted) : _expander.Expand(quoted);
        }

        var start = _position;
        while (
            _position < _text.Length
            && !char.IsWhiteSpace(_text[_position])
            && _text[_position] is not ('=' or '!' or '<' or '>' or ')')
        )
        {
            if (_text[_position] == '(')
            {
                var close = FindClosingParenthesis(_position);
                if (close < 0)
                {
                    break;
                }

                if (_text[start] != '$')
                {
                    functionName = _text[start.._position].Trim();
                    var argument = _text[(_position + 1)..close].Trim().Trim('\'');
                    _position = close + 1;
                    return _expander.Expand(argument);
                }

                _position = close;
            }

            _position++;
        }

        return start == _position
            ? new ExpandedText("", UnsupportedExpression: _text)
            : _expander.Expand(_text[start.._position]);
    }

    /// <summary>Returns the index of the quote that ends a string, or -1. Quotes inside <c>$(…)</c> are skipped.</summary>
    private readonly int FindClosingQuote(int from)
    {
        for (var i = from; i < _text.Length; i++)
        {
            if (_text[i] == '\'')
            {
                return i;
            }

            if (_text[i] == '(' && i > 0 && _text[i - 1] == '$' && FindClosingParenthesis(i) is > 0 and var close)
            {
                i = close;
            }
        }

        return -1;
    }

    private readonly int FindClosingParenthesis(int openIndex)
    {
        var depth = 0;
        for (var i = openIndex; i < _text.Length; i++)
        {
            depth += _text[i] switch
            {
                '(' => 1,
                ')' => -1,
                _ => 0,
            };
            if (depth == 0)
            {
                return i;
            }
        }

        return -1;
    }

    private bool TryConsumeKeyword(string word)
    {
        SkipWhitespace();
        var end = _position + word.Length;
        if (
            end < _text.Length
            && _text.AsSpan(_position, word.Length).Equals(word, StringComparison.OrdinalIgnoreCase)
            && !char.IsLetterOrDigit(_text[end])
        )
        {
            _position = end;
            return true;
        }

        return false;
    }

    private void AbortWithSyntaxError()
    {
        _position = _text.Length;
        _hasSyntaxError = true;
    }

    private readonly bool IsNextText(string expected) =>
        string.CompareOrdinal(_text, _position, expected, 0, expected.Length) == 0;

    private void SkipWhitespace()
    {
        while (_position < _text.Length && char.IsWhiteSpace(_text[_position]))
        {
            _position++;
        }
    }
}
