using System.Text;

namespace Spof.Manifests.EnvFiles;

/// <summary>Specifies how a format escapes a literal dollar sign.</summary>
internal enum DollarEscape
{
    /// <summary>The escape is <c>$$</c>, as in Compose files and env files.</summary>
    Doubled,

    /// <summary>The escape is <c>\$</c>, as in Dockerfiles.</summary>
    Backslash,
}

/// <summary>
/// Expands <c>$VAR</c>, <c>${VAR}</c>, <c>${VAR:-default}</c>, <c>${VAR-default}</c>, <c>${VAR:?error}</c>, <c>${VAR?error}</c>,
/// <c>${VAR:+alternative}</c> and <c>${VAR+alternative}</c>, including nested defaults.
/// </summary>
/// <remarks>
/// A variable that no file sets and that has no default is treated as unknown. Compose would substitute an empty string, but the
/// variable is most likely set in the shell that starts the project.
/// </remarks>
internal static class VariableInterpolator
{
    private const int MaxDepth = 32;

    /// <summary>Expands the variable references in a string.</summary>
    /// <param name="text">The text to expand.</param>
    /// <param name="lookup">Returns the variable with a given name, or null if it is not set.</param>
    /// <param name="escape">The way in which the format escapes a literal dollar sign.</param>
    public static InterpolatedText Expand(
        string text,
        Func<string, EnvVariable?> lookup,
        DollarEscape escape = DollarEscape.Doubled
    )
    {
        if (!text.Contains('$'))
        {
            return InterpolatedText.FromLiteral(text);
        }

        var expander = new VariableExpander(text, lookup, escape);
        expander.Expand(0, text.Length, 0);
        return new InterpolatedText(expander.Result.ToString(), expander.UnknownReason, [.. expander.VariableDefinitions]);
    }

    private sealed class VariableExpander(string text, Func<string, EnvVariable?> lookup, DollarEscape escape)
    {
        public StringBuilder Result { get; } = new();

        public string? UnknownReason { get; private set; }

        public List<Evidence> VariableDefinitions { get; } = [];

        private readonly HashSet<Evidence> _seenDefinitions = [];

        public void Expand(int start, int end, int depth)
        {
            if (depth > MaxDepth)
            {
                AppendUnresolved($"variables are nested more than {MaxDepth} deep", text.AsSpan(start, end - start));
                return;
            }

            var position = start;
            while (position < end)
            {
                var dollar = text.IndexOf('$', position, end - position);
                if (dollar < 0)
                {
                    Append(text.AsSpan(position, end - position));
                    return;
                }

                if (escape == DollarEscape.Backslash && dollar > position && text[dollar - 1] == '\\')
                {
                    Append(text.AsSpan(position, dollar - 1 - position));
                    Append("$");
                    position = dollar + 1;
                    continue;
                }

                Append(text.AsSpan(position, dollar - position));
                position = ExpandReference(dollar, end, depth);
            }
        }

        private int ExpandReference(int dollar, int end, int depth)
        {
            var next = dollar + 1;
            if (next < end && text[next] == '$' && escape == DollarEscape.Doubled)
            {
                Append("$");
                return next + 1;
            }

            if (next < end && text[next] == '{')
            {
                return ExpandBracedReference(dollar, end, depth);
            }

            var nameEnd = FindNameEnd(next, end);
            if (nameEnd == next)
            {
                Append("$");
                return next;
            }

            AppendVariableValue(text[next..nameEnd]);
            return nameEnd;
        }

        private int ExpandBracedReference(int dollar, int end, int depth)
        {
            var nameStart = dollar + 2;
            var nameEnd = FindNameEnd(nameStart, end);
            var closingBraceIndex = FindClosingBrace(dollar + 1, end);
            if (closingBraceIndex < 0 || nameEnd == nameStart)
            {
                var stop = closingBraceIndex < 0 ? end : closingBraceIndex + 1;
                AppendUnresolved("a variable reference is not well formed", text.AsSpan(dollar, stop - dollar));
                return stop;
            }

            var name = text[nameStart..nameEnd];
            if (nameEnd == closingBraceIndex)
            {
                AppendVariableValue(name);
                return closingBraceIndex + 1;
            }

            var treatsEmptyAsUnset = text[nameEnd] == ':';
            var operatorIndex = treatsEmptyAsUnset ? nameEnd + 1 : nameEnd;
            var argumentStart = operatorIndex + 1;
            var variable = lookup(name);
            var isSet = variable is not null && !(treatsEmptyAsUnset && variable is { IsKnown: true, Text.Length: 0 });
            switch (operatorIndex < closingBraceIndex ? text[operatorIndex] : '\0')
            {
                case '-':
                    if (isSet)
                    {
                        AppendVariableValue(name);
                    }
                    else
                    {
                        Expand(argumentStart, closingBraceIndex, depth + 1);
                    }

                    break;
                case '+' when isSet:
                    Expand(argumentStart, closingBraceIndex, depth + 1);
                    break;
                case '+' when variable is not null:
                    break;
                case '+' or '?':
                    if (isSet)
                    {
                        AppendVariableValue(name);
                    }
                    else
                    {
                        AppendUnresolved(DescribeUnsetVariable(name), $"${{{name}}}");
                    }

                    break;
                default:
                    AppendUnresolved(
                        "a variable reference is not well formed",
                        text.AsSpan(dollar, closingBraceIndex + 1 - dollar)
                    );
                    break;
            }

            return closingBraceIndex + 1;
        }

        private void AppendVariableValue(string name)
        {
            var variable = lookup(name);
            if (variable is null)
            {
                AppendUnresolved(DescribeUnsetVariable(name), $"${{{name}}}");
                return;
            }

            UnknownReason ??= variable.UnknownReason;
            if (_seenDefinitions.Add(variable.At))
            {
                VariableDefinitions.Add(variable.At);
            }

            Append(variable.Text);
        }

        private void AppendUnresolved(string reason, ReadOnlySpan<char> originalText)
        {
            UnknownReason ??= reason;
            Append(originalText);
        }

        private void Append(ReadOnlySpan<char> part)
        {
            if (Result.Length + part.Length > ComposedValueLimits.MaxLength)
            {
                UnknownReason ??= ComposedValueLimits.TooLongReason;
                return;
            }

            Result.Append(part);
        }

        private static string DescribeUnsetVariable(string name) => $"variable '{name}' has no default and no file sets it";

        private int FindNameEnd(int start, int end)
        {
            var position = start;
            while (
                position < end
                && (
                    text[position] == '_'
                    || char.IsAsciiLetter(text[position])
                    || (position > start && char.IsAsciiDigit(text[position]))
                )
            )
            {
                position++;
            }

            return position;
        }

        /// <summary>Returns the index of the matching closing brace, or -1. Only braces that follow a dollar sign nest.</summary>
        private int FindClosingBrace(int open, int end)
        {
            var depth = 1;
            for (var i = open + 1; i < end; i++)
            {
                if (text[i] == '}')
                {
                    depth--;
                }
                else if (text[i] == '{' && text[i - 1] == '$')
                {
                    depth++;
                }

                if (depth == 0)
                {
                    return i;
                }
            }

            return -1;
        }
    }
}
