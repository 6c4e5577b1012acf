using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Holds the state of evaluating one deployment: unknown values, the remaining resource budget and gaps.</summary>
/// <param name="scanContext">The current manifest scan.</param>
/// <param name="symbols">The unknown values, shared by all deployments because they can reference each other.</param>
/// <param name="format">The display name of the format.</param>
/// <param name="start">The location at which the deployment begins.</param>
internal sealed class EvaluationContext(
    ManifestScanContext scanContext,
    SymbolicValueTable symbols,
    string format,
    SourcePosition start
)
{
    private const int MaxDepth = 2 * EvaluationBudget.MaxDepth;
    private const int MaxPossibleValues = 8;
    private const int FailureCostInSteps = 200;

    private int _depth;

    public SourcePosition StartPosition => start;

    public SymbolicValueTable Symbols => symbols;

    public ScannedFiles Files => scanContext.Files;

    public EvaluationBudget Budget { get; } = scanContext.Files.Budget.CreateUnitBudget(start, format);

    public SecretMasker Secrets => field ??= new(symbols, Budget, DeclaredSecrets);

    /// <summary>The secrets that edits must not show; null if the scan makes no edits.</summary>
    public DeclaredSecrets? DeclaredSecrets => scanContext.Sources?.Secrets;

    public HashSet<Gap> Gaps { get; } = [];

    /// <summary>The paths of the files that were opened.</summary>
    public HashSet<string> OpenedPaths { get; } = [];

    /// <summary>The paths of the files of the evaluated Terraform modules, which are parsed once for all deployments.</summary>
    public HashSet<string> ModulePaths { get; } = [];

    /// <summary>Opens a scanned file and records it as an input. Returns null if there is no such file.</summary>
    public ManifestFile? OpenFile(string? path)
    {
        if (path is null || Files.Open(path) is not { } file)
        {
            return null;
        }

        OpenedPaths.Add(path);
        scanContext.AddInput(path, format.ToLowerInvariant());
        return file;
    }

    public void AddGap(SourcePosition? position, string reason, GapKind kind = GapKind.Unread, bool mayDeployResources = false) =>
        Gaps.Add(CreateGap(position, reason, kind, mayDeployResources));

    public Gap CreateGap(SourcePosition? position, string reason, GapKind kind, bool mayDeployResources) =>
        new((position ?? start) with { ValuePosition = null }, $"{format}: {reason.TrimEnd('.')}.", kind)
        {
            Deploys = mayDeployResources || kind == GapKind.Error ? format : null,
            Subject = GapSubject.Rendering,
        };

    /// <summary>Runs a step that declares resources. A failure is recorded as a gap and evaluation continues.</summary>
    public void RunIsolated(SourcePosition? position, Action step)
    {
        var isOutermost = _depth == 0;
        try
        {
            EvaluateWithDepthLimit(() =>
            {
                step();
                return Value.Null;
            });
        }
        catch (EvaluationException failure) when (isOutermost || !failure.IsFatal)
        {
            Gaps.Add(
                Budget.MarkIfStopped(
                    CreateGap(failure.Position ?? position, failure.Message, GapKind.Error, mayDeployResources: true),
                    failure
                )
            );
        }
        catch (RegexMatchTimeoutException)
        {
            Budget.Stop(ResourceMonitor.CpuTimeLimitName);
        }
        catch (Exception exception) when (exception is not EvaluationException && !InternalErrors.IsCancellation(exception))
        {
            scanContext.AddGap(InternalErrors.ToGap(exception, position ?? start, $"evaluating {format}"));
        }
    }

    /// <summary>Computes a value. If that fails, records a gap and returns an unknown value.</summary>
    public Value EvaluateOrUnknown(SourcePosition? position, Func<Value> compute)
    {
        try
        {
            return EvaluateWithDepthLimit(compute);
        }
        catch (EvaluationException failure) when (!failure.IsFatal)
        {
            Budget.Spend(FailureCostInSteps);
            AddGap(failure.Position ?? position, failure.Message);
            return symbols.GetOrCreateUnknown($"failure {position}", "it cannot be evaluated") with { At = position };
        }
    }

    /// <summary>Computes a value, or returns null without recording a gap if that fails.</summary>
    public Value? EvaluateOrNull(Func<Value?> compute)
    {
        try
        {
            return compute();
        }
        catch (EvaluationException failure) when (!failure.IsFatal)
        {
            Budget.Spend(FailureCostInSteps);
            return null;
        }
    }

    public Value EvaluateWithDepthLimit(Func<Value> compute)
    {
        Budget.Spend();
        try
        {
            return ++_depth > MaxDepth ? throw EvaluationException.CreateDepthLimitExceeded() : compute();
        }
        finally
        {
            _depth--;
        }
    }

    /// <summary>
    /// Creates the unknown value of an input, such as a parameter, that nothing supplies. This records no gap: the value only
    /// carries the reason why it is unknown, which is reported if a result depends on the value.
    /// </summary>
    public Value CreateMissingInput(string kind, string name, SourcePosition? position)
    {
        var unknown = symbols.GetOrCreateUnknown($"{start} {name}", $"{kind} '{name}' has no value", name);
        return unknown with { At = position };
    }

    /// <summary>
    /// Calls a function. Unknown arguments make the result unknown, but a list, map or string with placeholders keeps its known
    /// parts.
    /// </summary>
    /// <param name="name">The function name.</param>
    /// <param name="arguments">The evaluated arguments.</param>
    /// <param name="function">The implementation, which returns null if the function is not supported.</param>
    /// <param name="isShallow">Whether the function ignores the contents of lists and maps.</param>
    public Value ApplyFunction(string name, Value[] arguments, Func<Value[], Value?> function, bool isShallow = false)
    {
        var unknownArguments = Array.FindAll(arguments, a =>
            (isShallow ? a.Unknown : Budget.SpendOnTraversal(a).FirstUnknown) is not null
        );
        if (unknownArguments is [{ Unknown.PossibleValues: [_, ..] options } unknownArgument])
        {
            var mergedResult = EvaluateOrNull(() => InvokeForEachOption(unknownArgument, options));
            if (mergedResult is not null)
            {
                return mergedResult with { At = unknownArgument.At };
            }
        }

        var result = unknownArguments is [var first, ..] ? InvokeWithUnknownArgument(first) : InvokeFunction(arguments);
        if (result.At is null && Array.Find(arguments, a => a.At is not null) is { } locatedArgument)
        {
            return result with { At = locatedArgument.At };
        }

        return result;

        Value InvokeForEachOption(Value unknown, IEnumerable<Value> possibleValues)
        {
            var results = possibleValues.Select(option =>
                InvokeFunction([.. arguments.Select(a => ReferenceEquals(a, unknown) ? option : a)])
            );
            return results.Aggregate((a, b) => MergeBranches(unknown, a, b));
        }

        Value InvokeWithUnknownArgument(Value unknown)
        {
            var partialResult = EvaluateOrNull(() => InvokeFunction(arguments));
            var reason = unknown.FirstUnknown!.Reason;
            if (partialResult is not null && HasKnownParts(partialResult))
            {
                return partialResult with { Unknown = new(reason) };
            }

            return symbols.GetOrCreateUnknown($"{FormatCall(arguments)} {reason}", reason);
        }

        static bool HasKnownParts(Value value) =>
            value.IsList || value.IsObject || SymbolicValueTable.ContainsPlaceholder(value.Text);

        string FormatCall(Value[] actualArguments) => $"{name}({string.Join(',', actualArguments.Select(a => a.Text))})";

        Value InvokeFunction(Value[] actualArguments)
        {
            try
            {
                var computed = Secrets.InvokeWithSecrets(actualArguments, function, isShallow)
                    ?? symbols.GetOrCreateUnknown(FormatCall(actualArguments), $"the function '{name}' is not evaluated");
                Budget.SpendOnText((computed.Data as string)?.Length ?? 0);
                Budget.Spend((computed.Data as System.Collections.ICollection)?.Count ?? 0);
                return computed;
            }
            catch (Exception wrong) when (IsInvalidArgumentException(wrong))
            {
                throw new EvaluationException($"'{name}' does not accept these arguments");
            }
        }
    }

    /// <summary>Determines whether an exception indicates that a function rejected its arguments.</summary>
    public static bool IsInvalidArgumentException(Exception exception) =>
        exception
            is ArgumentException
                or IndexOutOfRangeException
                or FormatException
                or ArithmeticException
                or InvalidOperationException;

    /// <summary>Evaluates a conditional. If the condition is unknown, merges the values of both branches.</summary>
    public Value EvaluateConditional(Value condition, Func<Value> then, Func<Value> otherwise)
    {
        Value chosen;
        if (condition.AsBoolean is { } truth)
        {
            chosen = truth ? then() : otherwise();
        }
        else if (EvaluateOrNull(then) is not { } thenValue)
        {
            chosen = otherwise();
        }
        else if (EvaluateOrNull(otherwise) is { } elseValue)
        {
            chosen = MergeBranches(condition, Budget.SpendOnTraversal(thenValue), Budget.SpendOnTraversal(elseValue));
        }
        else
        {
            chosen = thenValue;
        }
        return chosen.At is null ? chosen with { At = condition.At } : chosen;
    }

    /// <summary>Evaluates a short-circuiting OR if <paramref name="shortCircuitValue"/> is true, or an AND if it is false.</summary>
    public Value EvaluateShortCircuit(bool shortCircuitValue, IEnumerable<Value> operands)
    {
        var result = (Value)!shortCircuitValue;
        foreach (var operand in operands)
        {
            Budget.Spend();
            if (operand.AsBoolean == shortCircuitValue)
            {
                return new(shortCircuitValue, operand.At);
            }

            result = operand.Unknown is not null ? operand : result with { At = result.At ?? operand.At };
        }

        return result;
    }

    /// <summary>
    /// Determines whether a value is an unknown string that cannot be empty, because it contains other text besides a single
    /// placeholder or because it is an attribute of a resource, such as its ID.
    /// </summary>
    public bool IsUnknownButNonEmpty(Value value) =>
        value.IsOpaque && symbols.GetSingleSymbol(value) is not { ResourceKey: null };

    public Value EvaluateEquality(Value one, Value other, Func<Value, Value, bool> equals)
    {
        if (one.IsOpaque && one.Text == other.Text)
        {
            return true;
        }

        if (DiffersFromNullOrEmpty(one, other) || DiffersFromNullOrEmpty(other, one))
        {
            return new(false, one.At);
        }

        return ApplyFunction("==", [one, other], a => equals(a[0], a[1]));
    }

    public Value Negate(Value operand) =>
        operand.AsBoolean is { } truth ? new(!truth, operand.At) : symbols.GetUnknownMember(operand, "!");

    public Value Join(string separator, IReadOnlyCollection<Value> parts)
    {
        Budget.SpendOnText(parts.Sum(part => (double)part.AsString.Length + separator.Length));
        return string.Join(separator, parts.Select(part => part.AsString));
    }

    public Value Replace(string text, string oldValue, string newValue)
    {
        Budget.SpendOnSplit(text, oldValue);
        return Join(newValue, Value.CreateList(text.Split(oldValue)).Items);
    }

    /// <summary>Parses a JSON or YAML string into a value.</summary>
    /// <inheritdoc cref="SecretMasker.Decode" path="/param"/>
    public Value Decode(Value text, bool isResource = false) =>
        text.SerializedFrom ?? (symbols.GetSingleSymbol(text) is not null ? text : Secrets.Decode(text, Parse, isResource));

    private Value Parse(Value text)
    {
        var source = text with
        {
            At = text.At?.ValuePosition ?? text.At,
            Data = Budget.SpendOnTraversal(text).AsString.Replace('\t', ' '),
        };
        return Budget
            .SpendOnTraversal(YamlValueConverter.Parse(source, Budget).FirstOrDefault(Value.Null))
            .Copy(symbols.InferUnknownFromPlaceholders);
    }

    private HashSet<string> GetReferencedResources(Value text) =>
        [.. symbols.FindSymbols(text.Text).Select(symbol => symbol.ResourceKey).OfType<string>()];

    private bool DiffersFromNullOrEmpty(Value value, Value blank) =>
        (blank.IsNull && (value.IsList || value.IsObject) && value.Unknown is null)
        || (blank.Data is null or "" && IsUnknownButNonEmpty(value));

    /// <summary>Merges the values of both branches of a conditional whose condition is unknown.</summary>
    private Value MergeBranches(Value condition, Value one, Value other)
    {
        var uncertainty = new UnknownValueInfo(condition.Unknown!.Reason);
        if (one.HasSameData(other) || ReferenceSameResources(one, other))
        {
            return one.Unknown is null ? other : one;
        }

        if ((one.Map is not null || one.IsNull) && (other.Map is not null || other.IsNull))
        {
            var allKeys = one.Entries.Keys.Union(other.Entries.Keys);
            var merged = Value.CreateMap(allKeys.Select(key => (key, MergeBranches(condition, one[key], other[key]))));
            var haveSameKeys = merged.Entries.Count == Math.Min(one.Entries.Count, other.Entries.Count);
            return merged with { Unknown = haveSameKeys ? one.Unknown ?? other.Unknown : uncertainty };
        }

        if (one.IsList || other.IsList)
        {
            var allItems = one.Items.UnionBy(other.Items, ValueOperations.GetEqualityKey);
            return Value.CreateList(allItems) with { Unknown = uncertainty };
        }

        Value[] options = [.. GetPossibleValues(one).Concat(GetPossibleValues(other)).DistinctBy(ValueOperations.GetEqualityKey)];
        var canListOptions =
            options.Length <= MaxPossibleValues && Array.TrueForAll(options, o => o.Unknown is null && !o.IsObject);
        var unknown = symbols.GetOrCreateUnknown($"{condition.Text}?{one.Text}:{other.Text}", uncertainty.Reason);
        var uncertaintyWithOptions = uncertainty with { PossibleValues = canListOptions ? options : [] };
        return unknown with { Unknown = uncertaintyWithOptions, At = condition.At };
    }

    private bool ReferenceSameResources(Value one, Value other) =>
        GetReferencedResources(one) is { Count: > 0 } resources && resources.SetEquals(GetReferencedResources(other));

    private static IEnumerable<Value> GetPossibleValues(Value value) =>
        value.Unknown?.PossibleValues is [_, ..] possibleValues ? possibleValues : [value];
}
