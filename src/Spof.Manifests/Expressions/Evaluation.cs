using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Holds the state of evaluating one deployment: unknown values, the remaining resource budget and gaps.</summary>
/// <param name="reading">The current manifest scan.</param>
/// <param name="symbols">The unknown values, shared by all deployments because they can reference each other.</param>
/// <param name="format">The display name of the format.</param>
/// <param name="start">The location at which the deployment begins.</param>
internal sealed class Evaluation(ManifestReading reading, Symbols symbols, string format, SourcePosition start)
{
    private const int MaxDepth = 2 * Budget.MaxDepth;
    private const int MaxOptions = 8;
    private const int StepsOfFailure = 200;

    private int _depth;

    public string Format => format;

    public SourcePosition Start => start;

    public Symbols Symbols => symbols;

    public FileSet Files => reading.Files;

    public Budget Budget { get; } = reading.Files.Budget.Open(start, format);

    public Secrets Secrets => field ??= new(symbols, Budget);

    public HashSet<Gap> Gaps { get; } = [];

    /// <summary>The paths of the files that were opened.</summary>
    public HashSet<string> Read { get; } = [];

    /// <summary>Opens a scanned file and records it as an input. Returns null if there is no such file.</summary>
    public ManifestFile? Open(string? path)
    {
        if (path is null || Files.Open(path) is not { } file)
        {
            return null;
        }

        Read.Add(path);
        reading.AddInput(path, format.ToLowerInvariant());
        return file;
    }

    public void AddGap(SourcePosition? at, string reason, GapKind kind = GapKind.Unread, bool deploys = false) =>
        Gaps.Add(CreateGap(at, reason, kind, deploys));

    private Gap CreateGap(SourcePosition? at, string reason, GapKind kind, bool deploys) =>
        new((at ?? start) with { ValueAt = null }, $"{format}: {reason.TrimEnd('.')}.", kind)
        {
            Deploys = deploys || kind == GapKind.Error ? format : null,
            Subject = GapSubject.Rendering,
        };

    /// <summary>Runs a step that declares resources. A failure is recorded as a gap and evaluation continues.</summary>
    public void Try(SourcePosition? at, Action step)
    {
        var isOutermost = _depth == 0;
        try
        {
            Nested(() =>
            {
                step();
                return Value.Null;
            });
        }
        catch (EvaluationException failure) when (isOutermost || !failure.IsFinal)
        {
            Gaps.Add(Budget.MarkIfStopped(CreateGap(failure.At ?? at, failure.Message, GapKind.Error, deploys: true), failure));
        }
        catch (RegexMatchTimeoutException)
        {
            Budget.Stop(ResourceMonitor.CpuTime);
        }
        catch (Exception exception) when (exception is not EvaluationException && !InternalErrors.IsCancellation(exception))
        {
            reading.AddGap(InternalErrors.ToGap(exception, at ?? start, $"evaluating {format}"));
        }
    }

    /// <summary>Computes a value. If that fails, records a gap and returns an unknown value.</summary>
    public Value Guard(SourcePosition? at, Func<Value> compute)
    {
        try
        {
            return Nested(compute);
        }
        catch (EvaluationException failure) when (!failure.IsFinal)
        {
            Budget.Spend(StepsOfFailure);
            AddGap(failure.At ?? at, failure.Message);
            return symbols.Unknown($"failure {at}", "it cannot be evaluated") with { At = at };
        }
    }

    /// <summary>Computes a value, or returns null without recording a gap if that fails.</summary>
    public Value? Attempt(Func<Value?> compute)
    {
        try
        {
            return compute();
        }
        catch (EvaluationException failure) when (!failure.IsFinal)
        {
            Budget.Spend(StepsOfFailure);
            return null;
        }
    }

    public Value Nested(Func<Value> compute)
    {
        Budget.Spend();
        try
        {
            return ++_depth > MaxDepth ? throw EvaluationException.TooDeep() : compute();
        }
        finally
        {
            _depth--;
        }
    }

    /// <summary>Creates the unknown value of an input that is not supplied. Its reason is reported only if it matters.</summary>
    public Value Missing(string kind, string name, SourcePosition? at) =>
        symbols.Unknown($"{start} {name}", $"{kind} '{name}' has no value", name) with
        {
            At = at,
        };

    /// <summary>
    /// Calls a function. Unknown arguments make the result unknown, but a list, map or string with placeholders keeps its known
    /// parts.
    /// </summary>
    /// <param name="name">The function name.</param>
    /// <param name="arguments">The evaluated arguments.</param>
    /// <param name="function">The implementation, which returns null if the function is not supported.</param>
    /// <param name="isShallow">Whether the function ignores the contents of lists and maps.</param>
    public Value Apply(string name, Value[] arguments, Func<Value[], Value?> function, bool isShallow = false)
    {
        var doubted = Array.FindAll(arguments, a => (isShallow ? a.Unknown : Budget.Walk(a).AnyDoubt) is not null);
        if (
            doubted is [{ Unknown.Options: [_, ..] options } open]
            && Attempt(() =>
                options
                    .Select(o => Run([.. arguments.Select(a => ReferenceEquals(a, open) ? o : a)]))
                    .Aggregate((a, b) => Either(open, a, b))
            )
                is { } any
        )
        {
            return any with { At = open.At };
        }

        var result = doubted.Length == 0 ? Run(arguments) : Attempt(() => Run(arguments));
        if (doubted is [var first, ..])
        {
            var reason = first.AnyDoubt!.Reason;
            result =
                result is not null && (result.IsList || result.IsObject || Symbols.HasMark(result.Text))
                    ? result with
                    {
                        Unknown = new(reason),
                    }
                    : symbols.Unknown($"{name}({string.Join(',', arguments.Select(a => a.Text))}) {reason}", reason);
        }

        return result!.At is null && Array.Find(arguments, a => a.At is not null) is { } placed
            ? result with
            {
                At = placed.At,
            }
            : result;

        Value Run(Value[] given)
        {
            try
            {
                var made = Secrets.Compute(given, function, isShallow)
                    ?? symbols.Unknown(
                        $"{name}({string.Join(',', given.Select(a => a.Text))})",
                        $"the function '{name}' is not evaluated"
                    );
                Budget.SpendOnText((made.Data as string)?.Length ?? 0);
                Budget.Spend((made.Data as System.Collections.ICollection)?.Count ?? 0);
                return made;
            }
            catch (Exception wrong) when (IsWrongArgument(wrong))
            {
                throw new EvaluationException($"'{name}' does not accept these arguments");
            }
        }
    }

    /// <summary>Determines whether an exception indicates that a function rejected its arguments.</summary>
    public static bool IsWrongArgument(Exception exception) =>
        exception
            is ArgumentException
                or IndexOutOfRangeException
                or FormatException
                or ArithmeticException
                or InvalidOperationException;

    /// <summary>Evaluates a conditional. If the condition is unknown, merges the values of both branches.</summary>
    public Value Choose(Value condition, Func<Value> then, Func<Value> otherwise)
    {
        Value chosen;
        if (condition.Truth is { } truth)
        {
            chosen = truth ? then() : otherwise();
        }
        else if (Attempt(then) is not { } thenValue)
        {
            chosen = otherwise();
        }
        else if (Attempt(otherwise) is { } elseValue)
        {
            chosen = Either(condition, Budget.Walk(thenValue), Budget.Walk(elseValue));
        }
        else
        {
            chosen = thenValue;
        }
        return chosen.At is null ? chosen with { At = condition.At } : chosen;
    }

    /// <summary>Evaluates a short-circuiting OR if <paramref name="deciding"/> is true, or an AND if it is false.</summary>
    public Value Decide(bool deciding, IEnumerable<Value> operands)
    {
        var result = (Value)!deciding;
        foreach (var operand in operands)
        {
            Budget.Spend();
            if (operand.Truth == deciding)
            {
                return new(deciding, operand.At);
            }

            result = operand.Unknown is not null ? operand : result with { At = result.At ?? operand.At };
        }

        return result;
    }

    /// <summary>Determines whether an unknown string is nonempty because it is partly known or is a resource attribute.</summary>
    public bool IsFilled(Value value) => value.IsOpaque && symbols.Only(value) is not { Resource: null };

    public Value AreEqual(Value one, Value other, Func<Value, Value, bool> equals)
    {
        if (one.IsOpaque && one.Text == other.Text)
        {
            return true;
        }

        if (Differs(one, other) || Differs(other, one))
        {
            return new(false, one.At);
        }

        return Apply("==", [one, other], a => equals(a[0], a[1]));
    }

    public Value Not(Value operand) => operand.Truth is { } truth ? new(!truth, operand.At) : symbols.Below(operand, "!");

    public Value Join(string separator, IReadOnlyCollection<Value> parts)
    {
        Budget.SpendOnText(parts.Sum(part => (double)part.String.Length + separator.Length));
        return string.Join(separator, parts.Select(part => part.String));
    }

    public Value Replace(string text, string old, string by)
    {
        Budget.SpendOnSplit(text, old);
        return Join(by, Value.ListOf(text.Split(old)).Items);
    }

    /// <summary>Parses a JSON or YAML string into a value.</summary>
    /// <inheritdoc cref="Secrets.Decode" path="/param"/>
    public Value Decode(Value text, bool isResource = false) =>
        text.Encoded ?? (symbols.Only(text) is not null ? text : Secrets.Decode(text, Parse, isResource));

    private Value Parse(Value text)
    {
        var source = text with { At = text.At?.ValueAt ?? text.At, Data = Budget.Walk(text).String.Replace('\t', ' ') };
        return Budget.Walk(YamlConversion.Parse(source, Budget).FirstOrDefault(Value.Null)).Copy(symbols.ByMarks);
    }

    private HashSet<string> ResourcesIn(Value text) =>
        [.. symbols.In(text.Text).Select(symbol => symbol.Resource).OfType<string>()];

    private bool Differs(Value value, Value blank) =>
        (blank.IsNull && (value.IsList || value.IsObject) && value.Unknown is null)
        || (blank.Data is null or "" && IsFilled(value));

    /// <summary>Merges the values of both branches of a conditional whose condition is unknown.</summary>
    private Value Either(Value condition, Value one, Value other)
    {
        var doubt = new Doubt(condition.Unknown!.Reason);
        if (one.IsSameAs(other) || (ResourcesIn(one) is { Count: > 0 } meant && meant.SetEquals(ResourcesIn(other))))
        {
            return one.Unknown is null ? other : one;
        }

        if ((one.Map is not null || one.IsNull) && (other.Map is not null || other.IsNull))
        {
            var common = Value.MapOf(
                one.Entries.Keys.Union(other.Entries.Keys).Select(key => (key, Either(condition, one[key], other[key])))
            );
            return common with
            {
                Unknown =
                    common.Entries.Count == Math.Min(one.Entries.Count, other.Entries.Count)
                        ? one.Unknown ?? other.Unknown
                        : doubt,
            };
        }

        if (one.IsList || other.IsList)
        {
            return Value.ListOf(one.Items.UnionBy(other.Items, Operands.Identity)) with { Unknown = doubt };
        }

        Value[] options =
        [
            .. new[] { one, other }
                .SelectMany(v => v.Unknown?.Options is [_, ..] known ? known : [v])
                .DistinctBy(Operands.Identity),
        ];
        var isFew = options.Length <= MaxOptions && Array.TrueForAll(options, o => o.Unknown is null && !o.IsObject);
        return symbols.Unknown($"{condition.Text}?{one.Text}:{other.Text}", doubt.Reason) with
        {
            Unknown = doubt with { Options = isFew ? options : [] },
            At = condition.At,
        };
    }
}
