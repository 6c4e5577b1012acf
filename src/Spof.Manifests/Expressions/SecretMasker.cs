using System.Diagnostics.CodeAnalysis;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>
/// Keeps sensitive inputs, and everything computed from them, out of the values of a deployment. Each secret string is replaced
/// by a placeholder, so no name, ID or message can contain it. Functions and conditions still receive the real string.
/// </summary>
/// <param name="symbols">The table that creates the placeholders.</param>
/// <param name="budget">The budget that is charged for expanding placeholders.</param>
/// <param name="declared">Receives each secret; null if the scan makes no edits.</param>
internal sealed class SecretMasker(SymbolicValueTable symbols, EvaluationBudget budget, DeclaredSecrets? declared)
{
    /// <summary>The most digits of a count or zone. The analysis needs these numbers, so they are not masked.</summary>
    private const int MaxCountDigits = 2;

    /// <summary>The length from which a secret is recognized inside another text. A shorter one would match by chance.</summary>
    private const int MinContainedLength = 4;

    /// <summary>Replaces the known scalars in a sensitive input with placeholders. Keys, Booleans and counts are unchanged.</summary>
    public Value Mask(Value input)
    {
        declared?.Add(() => input);
        return budget
            .SpendOnTraversal(input)
            .Copy(scalar =>
                scalar.Unknown is not null ? RegisterScalar(scalar)
                : IsCount(scalar.Text) ? scalar
                : MaskScalar(scalar)
            );
    }

    /// <summary>
    /// Masks a value that passes between modules. These mark entire objects as secure, including the names and hosts that are
    /// needed to link resources, so the strings in an object are only hidden in settings.
    /// </summary>
    public Value MaskModuleValue(Value value) => value.Text is null ? RegisterSecretSettings(value) : Mask(value);

    /// <summary>
    /// Records that the strings in a value must be hidden in settings. They may still name resources and hosts.
    /// </summary>
    public Value RegisterSecretSettings(Value value)
    {
        declared?.Add(() => value);
        return budget.SpendOnTraversal(value).Copy(RegisterScalar);
    }

    /// <summary>Determines whether the text contains a string that <see cref="RegisterSecretSettings"/> recorded.</summary>
    public bool ContainsSecretSetting(string text)
    {
        budget.Spend((long)symbols.SecretSettings.Count * (1 + (text.Length / 256)));
        return symbols.SecretSettings.Any(secret =>
            secret.Length < MinContainedLength ? text == secret : text.Contains(secret, StringComparison.OrdinalIgnoreCase)
        );
    }

    /// <summary>Returns the unmasked text for a comparison or lookup. The result must not become a value or an output.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public string? Unmask(string? text)
    {
        if (!ContainsSecret(text))
        {
            return text;
        }

        budget.SpendOnText(symbols.FindSymbols(text).Sum(symbol => (double)(symbol.Secret?.Length ?? 0)));
        return symbols.ExpandSecrets(text);
    }

    /// <summary>
    /// Calls a function. If the arguments contain secrets, it runs twice: on the real strings and on the placeholders. The parts
    /// on which both results agree do not depend on a secret and stay readable. All other parts of the result are masked.
    /// </summary>
    /// <param name="arguments">
    /// The arguments. Unless the call is shallow, call <see cref="EvaluationBudget.SpendOnTraversal(Value)"/> on them first.
    /// </param>
    /// <param name="function">The implementation, which returns null if the function is not supported.</param>
    /// <param name="isShallow">Whether the function ignores the contents of lists and maps, which then stay masked.</param>
    public Value? InvokeWithSecrets(Value[] arguments, Func<Value[], Value?> function, bool isShallow = false)
    {
        if (!symbols.HasSecrets || !Array.Exists(arguments, a => isShallow ? ContainsSecret(a.Text) : ContainsSecret(a)))
        {
            return function(arguments);
        }

        var masked = TryCall(function, arguments);
        Value[] revealed = Array.ConvertAll(arguments, a => isShallow && a.Text is null ? a : TransformStrings(a, Unmask));
        var real = masked is null ? function(revealed) : TryCall(function, revealed);
        return real is null
            ? masked
            : CombineResults(budget.SpendOnTraversal(masked ?? Value.Null), budget.SpendOnTraversal(real));
    }

    /// <summary>Parses a document. If the whole document is a secret, its scalars become secrets but its keys do not.</summary>
    /// <param name="text">The JSON or YAML text.</param>
    /// <param name="parse">The function that parses the text.</param>
    /// <param name="isResource">Whether the text is part of a resource definition, whose names and hosts stay readable.</param>
    public Value Decode(Value text, Func<Value, Value> parse, bool isResource)
    {
        if (!SymbolicValueTable.IsOnePlaceholder(text.Text) || !ContainsSecret(text.Text))
        {
            return parse(text);
        }

        var document = parse(text with { Data = Unmask(text.Text) });
        return isResource ? RegisterSecretSettings(document) : document.Copy(MaskScalar);
    }

    private static bool IsCount(string? text) =>
        text is { Length: <= MaxCountDigits } && !text.AsSpan().ContainsAnyExceptInRange('0', '9');

    private static Value? TryCall(Func<Value[], Value?> function, Value[] arguments)
    {
        try
        {
            return function(arguments);
        }
        catch (Exception wrong)
            when (wrong is EvaluationException { IsFatal: false } || EvaluationContext.IsInvalidArgumentException(wrong))
        {
            return null;
        }
    }

    /// <summary>Copies a value, applying a transformation to all of its keys and strings.</summary>
    private static Value TransformStrings(Value value, Func<string, string> transform) =>
        value.Data switch
        {
            string text => value with { Data = transform(text) },
            ValueSet set => value with { Data = new ValueSet(set.Select(item => TransformStrings(item, transform))) },
            List<Value> items => value with { Data = items.ConvertAll(item => TransformStrings(item, transform)) },
            ValueMap map => value with
            {
                Data = Value.CreateMap(map.Select(e => (transform(e.Key), TransformStrings(e.Value, transform)))).Data,
            },
            _ => value,
        };

    private bool ContainsSecret([NotNullWhen(true)] string? text) =>
        symbols.HasSecrets && symbols.FindSymbols(text).Any(symbol => symbol.Secret is not null);

    private bool ContainsSecret(Value value) =>
        ContainsSecret(value.Data as string)
        || value.Map?.Any(e => ContainsSecret(e.Key) || ContainsSecret(e.Value)) == true
        || (value.Data as List<Value>)?.Exists(ContainsSecret) == true;

    private Value RegisterScalar(Value scalar)
    {
        if (
            scalar.Text is { } text
            && !IsCount(text)
            && !bool.TryParse(text, out _)
            && !SymbolicValueTable.IsOnePlaceholder(text)
        )
        {
            symbols.SecretSettings.Add(text);
        }

        return scalar;
    }

    private Value MaskScalar(Value scalar) =>
        scalar.Data switch
        {
            string text when !bool.TryParse(text, out _) => scalar with
            {
                Data = symbols.MaskLiteralParts(Unmask(text)),
                SerializedFrom = null,
            },
            long or double when scalar.AsString.Length > MaxCountDigits => scalar with
            {
                Data = symbols.GetSecretPlaceholder(scalar.AsString),
            },
            _ => scalar,
        };

    private Value CombineResults(Value masked, Value real)
    {
        if (TransformStrings(masked, Unmask).HasSameData(TransformStrings(real, Unmask)))
        {
            return masked;
        }

        if (masked.Data is string maskedText && real.Data is string realText && ContainsSecret(maskedText))
        {
            return masked with { Data = MaskDifferingPart(maskedText, realText) };
        }

        return TransformStrings(real.Copy(MaskScalar), symbols.MaskLiteralParts);
    }

    /// <summary>Masks all but the common prefix and suffix, such as the name in <c>lower("Orders-${secret}")</c>.</summary>
    private string MaskDifferingPart(string masked, string real)
    // Neither the prefix nor the suffix may split a surrogate pair.
    {
        var prefixLength = masked.AsSpan().CommonPrefixLength(real);
        prefixLength -= prefixLength > 0 && char.IsHighSurrogate(real[prefixLength - 1]) ? 1 : 0;
        var suffixLength = 0;
        while (
            suffixLength < Math.Min(masked.Length, real.Length) - prefixLength
            && masked[^(suffixLength + 1)] == real[^(suffixLength + 1)]
        )
        {
            suffixLength++;
        }

        suffixLength -= suffixLength > 0 && char.IsLowSurrogate(real[^suffixLength]) ? 1 : 0;
        return real[..prefixLength] + symbols.MaskLiteralParts(real[prefixLength..^suffixLength]) + real[^suffixLength..];
    }
}
