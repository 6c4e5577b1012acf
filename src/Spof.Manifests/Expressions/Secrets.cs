using System.Diagnostics.CodeAnalysis;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>
/// Keeps sensitive inputs, and everything computed from them, out of the values of a deployment. Each secret string is replaced
/// by a placeholder, so no name, ID or message can contain it. Functions and conditions still receive the real string.
/// </summary>
/// <param name="symbols">The table that creates the placeholders.</param>
/// <param name="budget">The budget that is charged for expanding placeholders.</param>
internal sealed class Secrets(Symbols symbols, Budget budget)
{
    /// <summary>The minimum length of a secret. Shorter inputs, such as a zone or a count, are not masked.</summary>
    private const int ShortestInput = 4;

    /// <summary>The minimum length of a secret number. Shorter numbers are assumed to be counts or ports.</summary>
    private const int ShortestNumber = 6;

    /// <summary>Replaces the known strings in a sensitive input with placeholders. Keys and Booleans are unchanged.</summary>
    public Value Hide(Value input) =>
        budget
            .Walk(input)
            .Copy(scalar => scalar.Unknown is null && Reveal(scalar.Text)?.Length >= ShortestInput ? HideScalar(scalar) : scalar);

    /// <summary>
    /// Records that the strings in a value must be hidden in settings. They may still name resources and hosts.
    /// </summary>
    public Value HideInSettings(Value value) =>
        budget
            .Walk(value)
            .Copy(scalar =>
            {
                if (scalar.Data is string { Length: >= ShortestInput } secret && !bool.TryParse(secret, out _))
                {
                    symbols.SecretSettings.Add(secret);
                }

                return scalar;
            });

    /// <summary>Determines whether the text contains a string that <see cref="HideInSettings"/> recorded.</summary>
    public bool HoldsSecretSetting(string text)
    {
        budget.Spend((long)symbols.SecretSettings.Count * (1 + (text.Length / 256)));
        return symbols.SecretSettings.Any(secret => text.Contains(secret, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns the unmasked text for a comparison or lookup. The result must not become a value or an output.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public string? Reveal(string? text)
    {
        if (!HoldsSecret(text))
        {
            return text;
        }

        budget.SpendOnText(symbols.In(text).Sum(symbol => (double)(symbol.Secret?.Length ?? 0)));
        return symbols.ExpandSecrets(text);
    }

    /// <summary>
    /// Calls a function. If the arguments contain secrets, it runs twice: on the real strings and on the placeholders. The parts
    /// on which both results agree do not depend on a secret and stay readable. All other parts of the result are masked.
    /// </summary>
    /// <param name="arguments">
    /// The arguments. Unless the call is shallow, call <see cref="Budget.Walk(Value)"/> on them first.
    /// </param>
    /// <param name="function">The implementation, which returns null if the function is not supported.</param>
    /// <param name="isShallow">Whether the function ignores the contents of lists and maps, which then stay masked.</param>
    public Value? Compute(Value[] arguments, Func<Value[], Value?> function, bool isShallow = false)
    {
        if (!symbols.HasSecrets || !Array.Exists(arguments, a => isShallow ? HoldsSecret(a.Text) : HoldsSecret(a)))
        {
            return function(arguments);
        }

        var marked = TryCall(function, arguments);
        Value[] revealed = Array.ConvertAll(arguments, a => isShallow && a.Text is null ? a : MapTexts(a, Reveal));
        var real = marked is null ? function(revealed) : TryCall(function, revealed);
        return real is null ? marked : Combine(budget.Walk(marked ?? Value.Null), budget.Walk(real));
    }

    /// <summary>Parses a document. If the whole document is a secret, its scalars become secrets but its keys do not.</summary>
    /// <param name="text">The JSON or YAML text.</param>
    /// <param name="parse">The function that parses the text.</param>
    /// <param name="isResource">Whether the text is part of a resource definition, whose names and hosts stay readable.</param>
    public Value Decode(Value text, Func<Value, Value> parse, bool isResource)
    {
        if (text.Text?.Length != 2 || !HoldsSecret(text.Text))
        {
            return parse(text);
        }

        var document = parse(text with { Data = Reveal(text.Text) });
        return isResource ? HideInSettings(document) : document.Copy(HideScalar);
    }

    private static Value? TryCall(Func<Value[], Value?> function, Value[] arguments)
    {
        try
        {
            return function(arguments);
        }
        catch (Exception wrong) when (wrong is EvaluationException { IsFinal: false } || Evaluation.IsWrongArgument(wrong))
        {
            return null;
        }
    }

    /// <summary>Copies a value, applying a transformation to all of its keys and strings.</summary>
    private static Value MapTexts(Value value, Func<string, string> change) =>
        value.Data switch
        {
            string text => value with { Data = change(text) },
            ValueSet set => value with { Data = new ValueSet(set.Select(item => MapTexts(item, change))) },
            List<Value> items => value with { Data = items.ConvertAll(item => MapTexts(item, change)) },
            ValueMap map => value with { Data = Value.MapOf(map.Select(e => (change(e.Key), MapTexts(e.Value, change)))).Data },
            _ => value,
        };

    private bool HoldsSecret([NotNullWhen(true)] string? text) =>
        symbols.HasSecrets && symbols.In(text).Any(symbol => symbol.Secret is not null);

    private bool HoldsSecret(Value value) =>
        HoldsSecret(value.Data as string)
        || value.Map?.Any(e => HoldsSecret(e.Key) || HoldsSecret(e.Value)) == true
        || (value.Data as List<Value>)?.Exists(HoldsSecret) == true;

    private Value HideScalar(Value scalar) =>
        scalar.Data switch
        {
            string text when !bool.TryParse(text, out _) => scalar with
            {
                Data = symbols.MarkKnownParts(Reveal(text)),
                Encoded = null,
            },
            long or double when scalar.String.Length >= ShortestNumber => scalar with
            {
                Data = symbols.MarkSecret(scalar.String),
            },
            _ => scalar,
        };

    private Value Combine(Value marked, Value real)
    {
        if (MapTexts(marked, Reveal).IsSameAs(MapTexts(real, Reveal)))
        {
            return marked;
        }

        if (marked.Data is string known && real.Data is string text && HoldsSecret(known))
        {
            return marked with { Data = CombineTexts(known, text) };
        }

        return MapTexts(real.Copy(HideScalar), symbols.MarkKnownParts);
    }

    /// <summary>Masks all but the common prefix and suffix, such as the name in <c>lower("Orders-${secret}")</c>.</summary>
    private string CombineTexts(string marked, string real)
    {
        var start = marked.AsSpan().CommonPrefixLength(real);
        start -= start > 0 && char.IsHighSurrogate(real[start - 1]) ? 1 : 0;
        var length = 0;
        while (length < Math.Min(marked.Length, real.Length) - start && marked[^(length + 1)] == real[^(length + 1)])
        {
            length++;
        }

        length -= length > 0 && char.IsLowSurrogate(real[^length]) ? 1 : 0;
        return real[..start] + symbols.MarkKnownParts(real[start..^length]) + real[^length..];
    }
}
