using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Templates;

/// <summary>
/// Executes Go templates as Helm does. A condition on an unknown value takes the branch that its placeholder selects, and
/// everything that the branch writes or assigns is marked as unknown. A value that Go would reject only because of its type is
/// converted instead.
/// </summary>
internal sealed class TemplateEngine(Budget budget)
{
    /// <summary>The text that Go writes for a nil value. Helm removes it from the final output.</summary>
    private const string NoValue = "<no value>";

    /// <summary>The limit on nested expressions, counted across all templates that include each other.</summary>
    private const int MaxExpressionDepth = 10 * Budget.MaxDepth;

    private const int VariablesAStep = 16;

    /// <summary>
    /// The prefixes of error messages that can quote the template, each with a replacement that quotes nothing. The
    /// replacement is used when the template text came from a value.
    /// </summary>
    private static readonly (string Prefix, string Replacement)[] Faults =
    [
        ("undefined function", "uses an undefined function"),
        ("undefined variable", "uses an undefined variable"),
        ("no template", "uses an undefined template"),
        ("nil pointer", "accesses a field of nil"),
        ("can't evaluate", "accesses a field of a value that is not a map"),
        ("execution error", "calls 'fail'"),
        ("it ", "exceeds a limit"),
        ("parse error", "is not a valid template"),
        ("", "fails"),
    ];

    private readonly Dictionary<string, List<Statement>> _templates = [];

    /// <summary>
    /// The templates that <c>tpl</c> parsed from values. Messages never quote them: a password may contain "{{".
    /// </summary>
    private readonly HashSet<List<Statement>> _ofValues = [];

    private readonly TemplateFunctions _functions = new(budget);
    private Doubt? _doubt;
    private int _depth;
    private int _expressionDepth;
    private bool _isInValue;
    private bool _isInSecret;

    /// <summary>The position of the statement that is being executed.</summary>
    public SourcePosition At { get; private set; } = new("", 1);

    /// <summary>The conditions that depended on an unknown value, by position.</summary>
    public Dictionary<SourcePosition, Doubt> OpenConditions { get; } = [];

    /// <summary>
    /// The messages of <c>required</c> calls whose value is missing, by position. A deployment pipeline often supplies such
    /// values, so rendering continues with an unknown value.
    /// </summary>
    public Dictionary<SourcePosition, string> Missing { get; } = [];

    /// <summary>Registers named templates. A later definition replaces an earlier one, unless the later one is empty.</summary>
    public void Define(Dictionary<string, List<Statement>> templates)
    {
        foreach (var (name, body) in templates.Where(t => t.Value.Count > 0 || !_templates.ContainsKey(t.Key)))
        {
            _templates[name] = body;
        }
    }

    /// <summary>Renders a named template.</summary>
    /// <param name="name">The name of the template.</param>
    /// <param name="data">The initial value of dot.</param>
    /// <param name="isSecret">True if it renders a Secret. Messages then quote neither it nor the templates it includes.</param>
    /// <exception cref="EvaluationException">The template fails or exceeds a limit.</exception>
    public Value Render(string name, Value data, bool isSecret = false) => Guarded(() => Include(name, data), isSecret);

    /// <summary>Parses a string as a template and renders it.</summary>
    /// <exception cref="EvaluationException">The template fails or exceeds a limit.</exception>
    public Value RenderText(Value text, Value data) => Guarded(() => Expand(text, data));

    private static Value WithoutNoValue(Value text) =>
        text with
        {
            Data = (text.Text ?? "").Replace(NoValue, "", StringComparison.Ordinal),
        };

    private Value Guarded(Func<Value> render, bool isSecret = false)
    {
        (_depth, _expressionDepth, _doubt, _isInValue, _isInSecret) = (0, 0, null, false, isSecret);
        try
        {
            return WithoutNoValue(render());
        }
        catch (EvaluationException failure) when (_isInValue && !failure.IsFinal)
        {
            throw new EvaluationException(
                $"error calling tpl: its text {Faults.First(f => failure.Message.StartsWith(f.Prefix, StringComparison.Ordinal)).Replacement}",
                failure.At ?? At
            );
        }
        catch (EvaluationException failure) when (failure.At is null)
        {
            throw new EvaluationException(failure.Message, At) { IsFinal = failure.IsFinal };
        }
    }

    private Value Include(string name, Value data) =>
        Run(_templates.GetValueOrDefault(name) ?? throw new EvaluationException("no template of that name is defined"), data);

    private Value Expand(Value text, Value data, bool isValue = false)
    {
        budget.SpendOnText(text.Text?.Length ?? 0);
        if (text.Text?.Contains("{{", StringComparison.Ordinal) != true)
        {
            return text.Or("");
        }

        budget.Spend(text.Text.Length / 4);
        var contentLineOffset = text.IsBlock ? 1 : 0;
        var start = text is { Lines: null, At: { } at } ? at with { Line = at.Line + contentLineOffset } : At;
        var parsed = TemplateParser.Parse("", text.Text, start);
        Define(parsed);
        _ofValues.UnionWith(parsed.Values.Where(_ => isValue));
        var rendered = WithoutNoValue(Run(parsed[""], data));
        if (text.Lines is not { } sourceLines)
        {
            return rendered.Unknown is null && text.Unknown is not null ? text with { Data = rendered.Data } : rendered;
        }

        return rendered with
        {
            Unknown = rendered.Unknown ?? text.Unknown,
            Lines = [.. rendered.Lines!.Select(MapToSourceLine)],
        };

        LineOrigin MapToSourceLine(LineOrigin line)
        {
            var source = sourceLines[Math.Clamp((line.At?.Line ?? 0) - At.Line, 0, sourceLines.Count - 1)];
            return source with { Unknown = source.Unknown ?? line.Unknown };
        }
    }

    private Value Run(List<Statement> body, Value data)
    {
        var (frame, caller, wasInValue) = (new Frame(new(), [("$", data)], budget), At, _isInValue);
        _isInValue = _ofValues.Contains(body);
        _depth = _depth < Budget.MaxDepth ? _depth + 1 : throw EvaluationException.TooDeep();
        Execute(body, data, frame);
        (_depth, At, _isInValue) = (_depth - 1, caller, wasInValue);
        return frame.Output.ToValue();
    }

    /// <summary>Executes statements. Returns the <c>break</c> or <c>continue</c> that ended them early, or null.</summary>
    private Statement.Jump? Execute(List<Statement> statements, Value dot, Frame frame)
    {
        foreach (var statement in statements)
        {
            At = statement.At;
            switch (statement)
            {
                case Statement.Text text:
                    frame.Output.Write(Paid(text.Content), line =>
                        new(line == 0 ? At : new(At.Path, At.Line + line), null, _doubt)
                    );
                    break;
                case Statement.Action action
                    when Evaluate(action.Pipeline, dot, frame) is var value && action.Pipeline.Variables.Length == 0:
                    frame.Output.Write(Paid(value.IsNull ? NoValue : GoText.Print(budget.Walk(value))), value, At, _doubt);
                    break;
                case Statement.Jump jump:
                    return jump;
                case Statement.Control control when Execute(control, dot, frame) is { } inner:
                    return inner;
            }
        }

        return null;
    }

    private string Paid(string text)
    {
        budget.SpendOnText(text.Length);
        budget.Spend(1 + text.AsSpan().Count('\n'));
        return text;
    }

    private Statement.Jump? Execute(Statement.Control control, Value dot, Frame frame)
    {
        var (variables, doubt) = (frame.Variables.Count, _doubt);
        var value = Evaluate(control.Pipeline, dot, frame);
        if (DoubtOfTruth(value) is { } open)
        {
            OpenConditions[control.At] = _doubt = new(open.Reason);
            DoubtWhatMayChange(control, frame);
        }

        Statement.Jump? jump = null;
        if (!value.IsTrue())
        {
            jump = Execute(control.Otherwise, dot, frame);
        }
        else if (control.Keyword == "range")
        {
            Loop(control, value, frame);
        }
        else
        {
            jump = Execute(control.Body, control.Keyword == "with" ? value : dot, frame);
        }

        frame.KeepVariables(variables);
        _doubt = doubt;
        return jump;
    }

    /// <summary>
    /// Marks as unknown the variables that either branch assigns, and the current line if the body continues it.
    /// </summary>
    private void DoubtWhatMayChange(Statement.Control control, Frame frame)
    {
        foreach (var statement in control.Body.Concat(control.Otherwise))
        {
            budget.Spend();
            if (statement is Statement.Control inner)
            {
                DoubtWhatMayChange(inner, frame);
            }
            else if (
                statement is Statement.Action { Pipeline: { Declares: false, Variables: [var name] } }
                && frame.Find(name) >= 0
            )
            {
                frame[name] = frame[name].DependingOn(_doubt);
            }
        }

        if (
            control.Body
            is [Statement.Text { Content: not ['\r' or '\n', ..] } or Statement.Action { Pipeline.Variables: [] }, ..]
        )
        {
            frame.Output.Write("", _ => new(null, null, _doubt));
        }
    }

    /// <summary>
    /// Returns the reason why a value's truthiness is unknown, or null. Generated text and text with at least one known line
    /// are known to be non-empty.
    /// </summary>
    private static Doubt? DoubtOfTruth(Value value) =>
        value.Unknown == TemplateFunctions.Generated || value.Lines?.Any(l => l is { At: not null, Unknown: null }) == true
            ? null
            : value.Unknown;

    private void Loop(Statement.Control loop, Value over, Frame frame)
    {
        var variables = frame.Variables.Count;
        IEnumerable<(Value Key, Value Item)> rounds = over.Data switch
        {
            ValueMap map => map.Sorted.Select(e => ((Value)e.Key, e.Value)),
            List<Value> items => items.Select((item, i) => ((Value)(long)i, item)),
            long count => Enumerable
                .Range(0, (int)Math.Clamp(count, 0, int.MaxValue))
                .Select(i => ((Value)(long)i, (Value)(long)i)),
            _ => throw new EvaluationException($"range can't iterate over a {over.Kind()}"),
        };
        budget.Spend(over.Map?.Count ?? 0);
        foreach (var (key, item) in rounds)
        {
            budget.Spend();
            frame.KeepVariables(variables);
            var names = loop.Pipeline.Variables;
            for (var i = 0; i < names.Length; i++)
            {
                frame[names[i]] = i == names.Length - 1 ? item : key;
            }

            if (Execute(loop.Body, item, frame) is { IsBreak: true })
            {
                break;
            }
        }
    }

    private Value Evaluate(Expression expression, Value dot, Frame frame)
    {
        budget.Spend();
        var value =
            ++_expressionDepth > MaxExpressionDepth ? throw EvaluationException.TooDeep() : Compute(expression, dot, frame);
        _expressionDepth--;
        return value;
    }

    private Value Compute(Expression expression, Value dot, Frame frame)
    {
        switch (expression)
        {
            case Expression.Literal literal:
                return literal.Value;
            case Expression.Variable variable:
                return frame[variable.Name];
            case Expression.Pipeline pipeline:
                var value = Evaluate(pipeline.Value, dot, frame);
                foreach (var name in pipeline.Variables)
                {
                    if (pipeline.Declares)
                    {
                        frame.Variables.Add((name, value));
                    }
                    else
                    {
                        frame[name] = value.DependingOn(_doubt);
                    }
                }

                return value;
            case Expression.Call { Target: null, Name: "and" or "or" } logic:
                return ShortCircuit(logic, dot, frame);
            case Expression.Call call:
                Value[] arguments = call.Arguments.Length == 0 ? [] : EvaluateAll(call.Arguments, dot, frame);
                return Call(call, call.Target is null ? null : Evaluate(call.Target, dot, frame), arguments);
            default:
                return dot;
        }
    }

    private Value[] EvaluateAll(Expression[] expressions, Value dot, Frame frame) =>
        Array.ConvertAll(expressions, e => Evaluate(e, dot, frame));

    /// <summary>Evaluates <c>and</c> or <c>or</c>. A known Boolean that decides the result overrides earlier unknowns.</summary>
    private Value ShortCircuit(Expression.Call logic, Value dot, Frame frame)
    {
        var (value, doubt) = (Value.Null, default(Doubt));
        foreach (var operand in logic.Arguments)
        {
            value = Evaluate(operand, dot, frame);
            if (value.IsTrue() == (logic.Name == "or"))
            {
                return value.Data is bool ? value : value.DependingOn(doubt);
            }

            doubt ??= value.Unknown;
        }

        return value.DependingOn(doubt);
    }

    private Value Call(Expression.Call call, Value? target, Value[] arguments)
    {
        try
        {
            return (target, call.Name, arguments) switch
            {
                ({ Map: { } map }, _, _) => (
                    map.GetValueOrDefault(call.Name) ?? map.Methods?.Invoke(call.Name, arguments) ?? OfValues(call.Name, target)
                ).DependingOn(target.Unknown),
                ({ Unknown: not null }, _, _) => target,
                ({ IsNull: true }, _, _) => call.Target is Expression.Call
                    ? throw new EvaluationException($"nil pointer evaluating interface {{}}.{Quote(call.Name)}")
                    : target,
                (not null, _, _) => throw new EvaluationException(
                    $"can't evaluate field {Quote(call.Name)} in type {target.Kind()}"
                ),
                (_, "include", [var name, _]) when !_templates.ContainsKey(name.Text ?? "") => throw new EvaluationException(
                    $"no template \"{Shown(call.Arguments[0])}\" is defined"
                ),
                (_, "include", [var name, var data]) => Include(name.Text ?? "", data),
                (_, "tpl", [var text, var data]) => Expand(text, data, isValue: true),
                (_, "required", [_, { Data: not (null or "") } or { Unknown: not null }]) => arguments[1],
                (_, "required", [_, _]) => Miss(call.Arguments[0]),
                (_, "fail", [_, ..]) => throw new EvaluationException("execution error: the template calls 'fail'"),
                _ => _functions.Call(call.Name, arguments),
            };
        }
        catch (Exception wrong) when (wrong is ArgumentException or FormatException or ArithmeticException)
        {
            throw new EvaluationException($"error calling {call.Name}: invalid arguments");
        }
    }

    private Value OfValues(string method, Value map) =>
        method switch
        {
            "AsMap" => map,
            "YAML" => _functions.Call("toYaml", [map]).Text + "\n",
            _ => Value.Null,
        };

    private Value Miss(Expression message)
    {
        Missing[At] = _isInValue
            ? "error calling tpl: its text requires a value that is not set"
            : "execution error: " + Shown(message);
        return new((object)Doubt.StandIn) { Unknown = new("a value that the chart requires is not set") };
    }

    private string Quote(string word) => _isInSecret ? Redaction.Mask : word;

    /// <summary>Returns only the literal text of a message expression, because its computed parts may contain secrets.</summary>
    private string Shown(Expression message) =>
        message switch
        {
            _ when _isInSecret => Redaction.Mask,
            Expression.Literal { Value.Text: { } text } => Redaction.Text(
                text[..Math.Min(text.Length, 200)].ReplaceLineEndings(" ").Trim()
            ),
            Expression.Pipeline pipeline => Shown(pipeline.Value),
            Expression.Call { Name: "printf" or "print", Arguments: [var format, ..] } => Shown(format),
            _ => "(a computed string)",
        };

    /// <summary>Holds the output and the variables of one template invocation. The innermost variable is last.</summary>
    private sealed record Frame(RenderedText Output, List<(string Name, Value Value)> Variables, Budget Budget)
    {
        public Value this[string name]
        {
            get => Variables[IndexOf(name)].Value;
            set => Variables[IndexOf(name)] = (name, value);
        }

        public void KeepVariables(int count) => Variables.RemoveRange(count, Variables.Count - count);

        /// <summary>Returns the index of the innermost variable of that name, or -1.</summary>
        public int Find(string name)
        {
            var index = Variables.FindLastIndex(v => v.Name == name);
            Budget.Spend((Variables.Count - index) / VariablesAStep);
            return index;
        }

        private int IndexOf(string name) =>
            Find(name) is >= 0 and var at ? at : throw new EvaluationException("undefined variable");
    }
}
