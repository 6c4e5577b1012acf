using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>One deployment while it is evaluated: how unknowns spread, what it may still spend, and what it could not do.</summary>
/// <param name="reading">The scan.</param>
/// <param name="symbols">The unknowns of all deployments, which may refer to each other.</param>
/// <param name="format">Name of the format for people.</param>
/// <param name="start">Where the deployment begins.</param>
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

    /// <summary>Paths of the files that were read.</summary>
    public HashSet<string> Read { get; } = [];

    /// <summary>The file at a path of the tree; null where there is none.</summary>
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

    /// <summary>Does what declares resources. Where it fails, nobody knows what that would have deployed; the rest goes on.</summary>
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

    /// <summary>Computes a value; where that fails, it is a gap and the value is unknown.</summary>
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

    /// <summary>Null where it fails.</summary>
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

    /// <summary>An input that nobody gives. Where that matters, it is told as the reason.</summary>
    public Value Missing(string kind, string name, SourcePosition? at) =>
        symbols.Unknown($"{start} {name}", $"{kind} '{name}' has no value", name) with
        {
            At = at,
        };

    /// <summary>Calls a function. Of unknown arguments it makes an unknown; one that is a list, a map or a text with marks keeps what is known of it.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="function">Gives null where there is no such function.</param>
    /// <param name="isShallow">True where it does not look at what lies in lists and maps.</param>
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

    /// <summary>True for the exceptions that a function throws for arguments that it does not accept.</summary>
    public static bool IsWrongArgument(Exception exception) =>
        exception
            is ArgumentException
                or IndexOutOfRangeException
                or FormatException
                or ArithmeticException
                or InvalidOperationException;

    /// <summary>One of two; where the condition is not known, what both have in common.</summary>
    public Value Choose(Value condition, Func<Value> then, Func<Value> otherwise)
    {
        var chosen = condition.Truth is { } truth
            ? truth
                ? then()
                : otherwise()
            : Attempt(then) is not { } one
                ? otherwise()
                : Attempt(otherwise) is { } other
                    ? Either(condition, Budget.Walk(one), Budget.Walk(other))
                    : one;
        return chosen.At is null ? chosen with { At = condition.At } : chosen;
    }

    /// <summary>"Or" where true decides, "and" where false does; what follows the deciding operand is not asked.</summary>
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

    /// <summary>True for an unknown text that cannot be empty: a part of it is known, or it is the attribute of a resource.</summary>
    public bool IsFilled(Value value) => value.IsOpaque && symbols.Only(value) is not { Resource: null };

    public Value AreEqual(Value one, Value other, Func<Value, Value, bool> equals) =>
        one.IsOpaque && one.Text == other.Text ? true
        : Differs(one, other) || Differs(other, one) ? new(false, one.At)
        : Apply("==", [one, other], a => equals(a[0], a[1]));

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

    /// <summary>What a text of JSON or YAML says.</summary>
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
