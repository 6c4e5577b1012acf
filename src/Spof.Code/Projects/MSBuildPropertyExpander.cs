using System.Text;

namespace Spof.Code.Projects;

/// <summary>
/// Expands <c>$(Name)</c> and the common MSBuild string and path functions. No user code is run, and any other expression
/// is marked as unsupported in the result.
/// </summary>
internal sealed class MSBuildPropertyExpander(MSBuildPropertyTable properties, ScanRoot root)
{
    private const int MaxDepth = 16;

    public ExpandedText Expand(string text) => Expand(text, 0);

    private ExpandedText Expand(string text, int depth)
    {
        if (!text.Contains("$(", StringComparison.Ordinal))
        {
            return new ExpandedText(text);
        }

        if (depth > MaxDepth)
        {
            return new ExpandedText("", UnsupportedExpression: text);
        }

        var result = new StringBuilder();
        string? unsupportedExpression = null;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] != '$' || i + 1 >= text.Length || text[i + 1] != '(')
            {
                result.Append(text[i]);
                continue;
            }

            var end = FindClosingParenthesis(text, i + 1);
            if (end < 0)
            {
                return new ExpandedText(result.ToString(), UnsupportedExpression: text);
            }

            var value = Evaluate(text[(i + 2)..end].Trim(), depth);
            if (result.Length + value.Escaped.Length > ComposedValueLimits.MaxLength)
            {
                return new ExpandedText("", UnsupportedExpression: text);
            }

            result.Append(value.Escaped);
            unsupportedExpression ??= value.UnsupportedExpression;
            i = end;
        }

        return new ExpandedText(result.ToString(), unsupportedExpression);
    }

    private ExpandedText Evaluate(string expression, int depth)
    {
        if (expression.StartsWith('['))
        {
            return EvaluateStaticFunction(expression, depth);
        }

        var dot = expression.IndexOf('.');
        if (dot < 0)
        {
            return expression.All(c => char.IsLetterOrDigit(c) || c is '_' or '-')
                ? properties[expression]
                : new ExpandedText("", UnsupportedExpression: expression);
        }

        var value = properties[expression[..dot]];
        return value.IsFullyExpanded ? ApplyStringMethodChain(value.Text, expression, dot, depth) : value;
    }

    /// <summary>Applies the chain of <c>.Method(…)</c> calls that starts at index <paramref name="dotIndex"/> to a string.</summary>
    private ExpandedText ApplyStringMethodChain(string value, string expression, int dotIndex, int depth)
    {
        while (dotIndex < expression.Length)
        {
            var openIndex = expression.IndexOf('(', dotIndex);
            var closeIndex = openIndex < 0 ? -1 : FindClosingParenthesis(expression, openIndex);
            if (
                closeIndex < 0
                || expression[dotIndex] != '.'
                || ParseArguments(expression[(openIndex + 1)..closeIndex], depth) is not { } arguments
            )
            {
                return new ExpandedText("", UnsupportedExpression: expression);
            }

            if (EvaluateStringMethod(value, expression[(dotIndex + 1)..openIndex].Trim(), arguments) is not { } next)
            {
                return new ExpandedText("", UnsupportedExpression: expression);
            }

            value = next;
            dotIndex = closeIndex + 1;
        }

        return ExpandedText.FromLiteral(value);
    }

    private static string? EvaluateStringMethod(string value, string method, string[] arguments) =>
        (method.ToUpperInvariant(), arguments) switch
        {
            ("CONTAINS", [var a]) => value.Contains(a, StringComparison.Ordinal).ToString(),
            ("STARTSWITH", [var a]) => value.StartsWith(a, StringComparison.Ordinal).ToString(),
            ("ENDSWITH", [var a]) => value.EndsWith(a, StringComparison.Ordinal).ToString(),
            ("REPLACE", [{ Length: > 0 } a, var b]) => value.Length / a.Length * (long)b.Length <= ComposedValueLimits.MaxLength
                ? value.Replace(a, b, StringComparison.Ordinal)
                : null,
            ("TOLOWER" or "TOLOWERINVARIANT", []) => value.ToLowerInvariant(),
            ("TOUPPER" or "TOUPPERINVARIANT", []) => value.ToUpperInvariant(),
            ("TRIM", []) => value.Trim(),
            ("TRIMSTART", [{ Length: 1 } a]) => value.TrimStart(a[0]),
            ("TRIMEND", [{ Length: 1 } a]) => value.TrimEnd(a[0]),
            _ => null,
        };

    /// <summary>Evaluates a call of the form <c>[Type]::Method(arguments)</c>.</summary>
    private ExpandedText EvaluateStaticFunction(string expression, int depth)
    {
        var separatorIndex = expression.IndexOf("]::", StringComparison.Ordinal);
        var open = separatorIndex < 0 ? -1 : expression.IndexOf('(', separatorIndex);
        var close = open < 0 ? -1 : FindClosingParenthesis(expression, open);
        if (
            close != expression.Length - 1
            || close < 0
            || ParseArguments(expression[(open + 1)..close], depth) is not { } arguments
        )
        {
            return new ExpandedText("", UnsupportedExpression: expression);
        }

        var typeName = expression[1..separatorIndex];
        var methodName = expression[(separatorIndex + 3)..open].Trim();
        var function = typeName + "." + methodName;
        if (function.Equals("MSBuild.Unescape", StringComparison.OrdinalIgnoreCase) && arguments is [var unescaped])
        {
            return new ExpandedText(unescaped);
        }

        var result = InvokeStaticFunction(function, arguments);
        return result is null ? new ExpandedText("", UnsupportedExpression: expression) : ExpandedText.FromLiteral(result);
    }

    private string? InvokeStaticFunction(string function, string[] arguments) =>
        (function.ToUpperInvariant(), arguments) switch
        {
            ("MSBUILD.GETPATHOFFILEABOVE", [var file]) => FindFileAbove(properties["MSBuildThisFileDirectory"].Text, file),
            ("MSBUILD.GETPATHOFFILEABOVE", [var file, var from]) => FindFileAbove(GetAbsolutePath(from), file),
            ("MSBUILD.GETDIRECTORYNAMEOFFILEABOVE", [var from, var file]) => Path.GetDirectoryName(
                FindFileAbove(GetAbsolutePath(from), file)
            ) ?? "",
            ("MSBUILD.NORMALIZEPATH", { Length: > 0 }) => GetAbsolutePath(
                Path.Combine([.. arguments.Select(ScanRoot.NormalizeSeparators)])
            ),
            ("MSBUILD.NORMALIZEDIRECTORY", { Length: > 0 }) => GetAbsolutePath(
                Path.Combine([.. arguments.Select(ScanRoot.NormalizeSeparators)])
            ) + Path.DirectorySeparatorChar,
            ("MSBUILD.ENSURETRAILINGSLASH", [var path]) => EnsureTrailingSlash(path),
            ("MSBUILD.ESCAPE", [var value]) => value,
            ("MSBUILD.VALUEORDEFAULT", [var value, var fallback]) => value.Length > 0 ? value : fallback,
            ("MSBUILD.ISTARGETFRAMEWORKCOMPATIBLE", [var target, var candidate]) => IsTargetFrameworkCompatible(target, candidate)
                ?.ToString(),
            ("MSBUILD.GETTARGETFRAMEWORKIDENTIFIER", [var target]) => TargetFrameworks.Parse(target)?.Framework,
            ("SYSTEM.IO.PATH.COMBINE", { Length: > 0 }) => Path.Combine([.. arguments.Select(ScanRoot.NormalizeSeparators)]),
            ("SYSTEM.IO.PATH.GETFULLPATH", [var path]) => GetAbsolutePath(path),
            ("SYSTEM.IO.PATH.GETFILENAME", [var path]) => Path.GetFileName(ScanRoot.NormalizeSeparators(path)),
            ("SYSTEM.IO.PATH.GETDIRECTORYNAME", [var path]) => Path.GetDirectoryName(ScanRoot.NormalizeSeparators(path)) ?? "",
            ("SYSTEM.STRING.ISNULLOREMPTY", [var value]) => (value.Length == 0).ToString(),
            _ => null,
        };

    private static string EnsureTrailingSlash(string path) =>
        path.Length == 0 || path[^1] is '/' or '\\' ? path : path + Path.DirectorySeparatorChar;

    /// <summary>Returns whether the target framework can reference the candidate, or null if either is not recognized.</summary>
    private static bool? IsTargetFrameworkCompatible(string targetMoniker, string candidateMoniker) =>
        TargetFrameworks.Parse(targetMoniker) is { } target && TargetFrameworks.Parse(candidateMoniker) is { } candidate
            ? target.CanReference(candidate)
            : null;

    private string GetAbsolutePath(string path) => ScanRoot.Combine(properties["MSBuildProjectDirectory"].Text, path);

    /// <summary>Returns the path of the nearest file with this name in or above the directory, or an empty string.</summary>
    private string FindFileAbove(string directory, string file) => root.FindFileAbove(file, directory) ?? "";

    /// <summary>Returns the unquoted and expanded arguments of a call, or null if any of them cannot be evaluated.</summary>
    private string[]? ParseArguments(string text, int depth)
    {
        var arguments = new List<string>();
        var start = 0;
        var parenthesisDepth = 0;
        var openQuote = '\0';
        for (var i = 0; i <= text.Length; i++)
        {
            if (i == text.Length || (text[i] == ',' && parenthesisDepth == 0 && openQuote == '\0'))
            {
                var argument = text[start..i].Trim();
                if (argument.Length > 0 || arguments.Count > 0 || i < text.Length)
                {
                    var expanded = Expand(RemoveQuotes(argument), depth + 1);
                    if (!expanded.IsFullyExpanded)
                    {
                        return null;
                    }

                    arguments.Add(expanded.Text);
                }

                start = i + 1;
            }
            else if (openQuote != '\0')
            {
                openQuote = text[i] == openQuote ? '\0' : openQuote;
            }
            else if (text[i] is '\'' or '"' or '`')
            {
                openQuote = text[i];
            }
            else
            {
                parenthesisDepth += text[i] switch
                {
                    '(' => 1,
                    ')' => -1,
                    _ => 0,
                };
            }
        }

        return [.. arguments];
    }

    private static string RemoveQuotes(string argument)
    {
        var isQuoted = argument.Length >= 2 && argument[0] == argument[^1] && argument[0] is '\'' or '"' or '`';
        return isQuoted ? argument[1..^1] : argument;
    }

    private static int FindClosingParenthesis(string text, int openIndex)
    {
        var depth = 0;
        var openQuote = '\0';
        for (var i = openIndex; i < text.Length; i++)
        {
            if (openQuote != '\0')
            {
                openQuote = text[i] == openQuote ? '\0' : openQuote;
            }
            else if (text[i] is '\'' or '"' or '`')
            {
                openQuote = text[i];
            }
            else if (text[i] == '(')
            {
                depth++;
            }
            else if (text[i] == ')' && --depth == 0)
            {
                return i;
            }
        }

        return -1;
    }
}
