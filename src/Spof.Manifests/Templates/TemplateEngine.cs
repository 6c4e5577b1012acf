using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Templates;

/// <summary>
/// Executes Go templates as Helm does. A condition on an unknown value takes the branch that its placeholder selects, and
/// everything that the branch writes or assigns is marked as unknown. A value that Go would reject only because of its type is
/// converted instead.
/// </summary>
internal sealed class TemplateEngine(EvaluationBudget budget)
{
    /// <summary>The text that Go writes for a nil value. Helm removes it from the final output.</summary>
    private const string NoValueMarker = "<no value>";

    /// <summary>The limit on nested expressions, counted across all templates that include each other.</summary>
    private const int MaxExpressionDepth = 10 * EvaluationBudget.MaxDepth;

    /// <summary>The number of variables that a lookup can search for the cost of one budget step.</summary>
    private const int VariablesPerStep = 16;

    /// <summary>
    /// The prefixes of error messages that can quote the template, each with a replacement that quotes nothing. The
    /// replacement is used when the template text came from a value.
    /// </summary>
    private static readonly (string Prefix, string Replacement)[] RedactedErrorMessages =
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

    /// <summary>
    /// A field of a dot, variable or pipeline that is nil. Go gives it fields to any depth, whereas a field of a missing map
    /// entry is an error.
    /// </summary>
    private static readonly Value FieldOfNothing = new((object?)null);

    private readonly Dictionary<string, List<TemplateStatement>> _templates = [];

    /// <summary>
    /// The templates that <c>tpl</c> parsed from values. Messages never quote them: a password may contain "{{".
    /// </summary>
    private readonly HashSet<List<TemplateStatement>> _templatesFromValues = [];

    private readonly TemplateFunctions _functions = new(budget);
    private UnknownValueInfo? _unknownCondition;
    private int _includeDepth;
    private int _expressionDepth;
    private bool _isInTemplateFromValue;
    private bool _isRenderingSecret;

    /// <summary>The number of values that were read and found to be null or empty.</summary>
    private int _missingValueCount;

    /// <summary>
    /// True in a branch whose condition reads a value that is not set. There, 'fail' means the same as 'required'.
    /// </summary>
    private bool _isGuardedByMissingValue;

    /// <summary>The position of the statement that is being executed.</summary>
    public SourcePosition CurrentPosition { get; private set; } = new("", 1);

    /// <summary>The conditions that depended on an unknown value, by position.</summary>
    public Dictionary<SourcePosition, UnknownValueInfo> UnknownConditions { get; } = [];

    /// <summary>
    /// The messages of <c>required</c> calls and other expressions that fail for a missing value, by position.
    /// A deployment pipeline often supplies such
    /// values, so rendering continues with an unknown value.
    /// </summary>
    public Dictionary<SourcePosition, string> MissingRequiredValues { get; } = [];

    /// <summary>The names of the charts that are missing. Their named templates and default values are unknown, and no errors.</summary>
    public HashSet<string> MissingCharts { get; } = [];

    /// <summary>The first undefined template that the last rendering has called, as the error that Helm reports; or null.</summary>
    public EvaluationException? UndefinedTemplate { get; private set; }

    /// <summary>The value of a template or default of a missing chart.</summary>
    public static Value MissingChartValue { get; } =
        new((object)UnknownValueInfo.PlaceholderText) { Unknown = new("it comes from a chart that is not in the scanned files") };

    /// <summary>Returns whether a message says that a template calls a named template that is not defined.</summary>
    public static bool IsAboutUndefinedTemplate(string message) =>
        message.Contains("no template", StringComparison.Ordinal)
        || message.Contains("undefined template", StringComparison.Ordinal);

    /// <summary>Registers named templates. A later definition replaces an earlier one, unless the later one is empty.</summary>
    public void DefineTemplates(Dictionary<string, List<TemplateStatement>> templates)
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
    public Value Render(string name, Value data, bool isSecret = false) =>
        RenderWithErrorHandling(() => IncludeTemplate(name, data), isSecret);

    /// <summary>Parses a string as a template and renders it.</summary>
    /// <exception cref="EvaluationException">The template fails or exceeds a limit.</exception>
    public Value RenderText(Value text, Value data) => RenderWithErrorHandling(() => ExpandTemplateText(text, data));

    private static Value RemoveNoValueMarkers(Value text) =>
        text with
        {
            Data = (text.Text ?? "").Replace(NoValueMarker, "", StringComparison.Ordinal),
        };

    private Value RenderWithErrorHandling(Func<Value> render, bool isSecret = false)
    {
        _includeDepth = 0;
        _expressionDepth = 0;
        _unknownCondition = null;
        UndefinedTemplate = null;
        _isInTemplateFromValue = false;
        _isRenderingSecret = isSecret;
        _isGuardedByMissingValue = false;
        try
        {
            return RemoveNoValueMarkers(render());
        }
        catch (EvaluationException failure) when (_isInTemplateFromValue && !failure.IsFatal)
        {
            var (_, redactedMessage) = RedactedErrorMessages.First(entry =>
                failure.Message.StartsWith(entry.Prefix, StringComparison.Ordinal)
            );
            throw new EvaluationException($"error calling tpl: its text {redactedMessage}", failure.Position ?? CurrentPosition);
        }
        catch (EvaluationException failure) when (failure.Position is null)
        {
            throw new EvaluationException(failure.Message, CurrentPosition) { IsFatal = failure.IsFatal };
        }
    }

    private Value IncludeTemplate(string name, Value data) =>
        RunTemplate(
            _templates.GetValueOrDefault(name) ?? throw new EvaluationException("no template of that name is defined"),
            data
        );

    private Value ExpandTemplateText(Value text, Value data, bool isFromValue = false)
    {
        budget.SpendOnText(text.Text?.Length ?? 0);
        if (text.Text?.Contains("{{", StringComparison.Ordinal) != true)
        {
            return text.DefaultIfNull("");
        }

        budget.Spend(text.Text.Length / 4);
        var contentLineOffset = text.IsBlock ? 1 : 0;
        var start = text is { LineOrigins: null, At: { } at } ? at with { Line = at.Line + contentLineOffset } : CurrentPosition;
        var parsed = TemplateParser.Parse("", text.Text, start);
        DefineTemplates(parsed);
        if (isFromValue)
        {
            _templatesFromValues.UnionWith(parsed.Values);
        }
        var rendered = RemoveNoValueMarkers(RunTemplate(parsed[""], data));
        if (text.LineOrigins is not { } sourceLines)
        {
            return rendered.Unknown is null && text.Unknown is not null ? text with { Data = rendered.Data } : rendered;
        }

        return rendered with
        {
            Unknown = rendered.Unknown ?? text.Unknown,
            LineOrigins = [.. rendered.LineOrigins!.Select(MapToSourceLine)],
        };

        LineOrigin MapToSourceLine(LineOrigin line)
        {
            var source = sourceLines[
                Math.Clamp((line.TemplatePosition?.Line ?? 0) - CurrentPosition.Line, 0, sourceLines.Count - 1)
            ];
            return source with { Unknown = source.Unknown ?? line.Unknown };
        }
    }

    private Value RunTemplate(List<TemplateStatement> body, Value data)
    {
        var frame = new TemplateFrame(Output: new(), Variables: [("$", data)], budget);
        var callerPosition = CurrentPosition;
        var wasInTemplateFromValue = _isInTemplateFromValue;
        _isInTemplateFromValue = _templatesFromValues.Contains(body);
        if (_includeDepth >= EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded();
        }

        _includeDepth++;
        Execute(body, data, frame);
        _includeDepth--;
        CurrentPosition = callerPosition;
        _isInTemplateFromValue = wasInTemplateFromValue;
        return frame.Output.ToValue();
    }

    /// <summary>Executes statements. Returns the <c>break</c> or <c>continue</c> that ended them early, or null.</summary>
    private TemplateStatement.Jump? Execute(List<TemplateStatement> statements, Value dot, TemplateFrame frame)
    {
        foreach (var statement in statements)
        {
            CurrentPosition = statement.At;
            switch (statement)
            {
                case TemplateStatement.Text text:
                    frame.Output.Write(ChargeForOutput(text.Content), line =>
                        new(
                            line == 0 ? CurrentPosition : new(CurrentPosition.Path, CurrentPosition.Line + line),
                            null,
                            _unknownCondition
                        )
                    );
                    break;
                case TemplateStatement.Action action:
                    var value = Evaluate(action.Pipeline, dot, frame);

                    // An action that declares or assigns variables writes nothing.
                    if (action.Pipeline.Variables.Length == 0)
                    {
                        var output = value.IsNull ? NoValueMarker : GoFormatter.Print(budget.SpendOnTraversal(value));
                        frame.Output.Write(ChargeForOutput(output), value, CurrentPosition, _unknownCondition);
                    }

                    break;
                case TemplateStatement.Jump jump:
                    return jump;
                case TemplateStatement.Control control when Execute(control, dot, frame) is { } inner:
                    return inner;
            }
        }

        return null;
    }

    private string ChargeForOutput(string text)
    {
        budget.SpendOnText(text.Length);
        budget.Spend(1 + text.AsSpan().Count('\n'));
        return text;
    }

    private TemplateStatement.Jump? Execute(TemplateStatement.Control control, Value dot, TemplateFrame frame)
    {
        var (variableCount, outerUnknownCondition) = (frame.Variables.Count, _unknownCondition);
        var (missingBefore, wasGuarded) = (_missingValueCount, _isGuardedByMissingValue);
        var value = Evaluate(control.Pipeline, dot, frame);
        _isGuardedByMissingValue = _missingValueCount > missingBefore;
        if (GetUnknownTruthinessReason(value) is { } unknown)
        {
            _unknownCondition = new(unknown.Reason);
            UnknownConditions[control.At] = _unknownCondition;
            MarkBranchEffectsUnknown(control, frame);
        }

        TemplateStatement.Jump? jump = null;
        if (!value.IsTruthy())
        {
            jump = Execute(control.ElseBody, dot, frame);
        }
        else if (control.Keyword == "range")
        {
            ExecuteRange(control, value, frame);
        }
        else
        {
            jump = Execute(control.Body, control.Keyword == "with" ? value : dot, frame);
        }

        frame.TruncateVariables(variableCount);
        _unknownCondition = outerUnknownCondition;
        _isGuardedByMissingValue = wasGuarded;
        return jump;
    }

    /// <summary>
    /// Records the effects of a condition whose value is unknown: every variable that either branch assigns becomes unknown. So
    /// does the current output line, if the body writes to it before starting a new line.
    /// </summary>
    private void MarkBranchEffectsUnknown(TemplateStatement.Control control, TemplateFrame frame)
    {
        foreach (var statement in control.Body.Concat(control.ElseBody))
        {
            budget.Spend();
            if (statement is TemplateStatement.Control inner)
            {
                MarkBranchEffectsUnknown(inner, frame);
            }
            else if (
                statement is TemplateStatement.Action { Pipeline: { IsDeclaration: false, Variables: [var name] } }
                && frame.FindVariableIndex(name) >= 0
            )
            {
                frame[name] = frame[name].WithUnknownReason(_unknownCondition);
            }
        }

        if (
            control.Body
            is [
                TemplateStatement.Text { Content: not ['\r' or '\n', ..] }
                or TemplateStatement.Action { Pipeline.Variables: [] },
                ..,
            ]
        )
        {
            frame.Output.Write("", _ => new(null, null, _unknownCondition));
        }
    }

    /// <summary>
    /// Returns the reason why a value's truthiness is unknown, or null. Generated text and text with at least one known line
    /// are known to be non-empty.
    /// </summary>
    private static UnknownValueInfo? GetUnknownTruthinessReason(Value value) =>
        value.Unknown == TemplateFunctions.GeneratedAtInstallReason
        || value.LineOrigins?.Any(l => l is { TemplatePosition: not null, Unknown: null }) == true
            ? null
            : value.Unknown;

    private void ExecuteRange(TemplateStatement.Control loop, Value collection, TemplateFrame frame)
    {
        var variableCount = frame.Variables.Count;
        IEnumerable<(Value Key, Value Item)> iterations = collection.Data switch
        {
            ValueMap map => map.SortedEntries.Select(e => ((Value)e.Key, e.Value)),
            List<Value> items => items.Select((item, i) => ((Value)(long)i, item)),
            long count => Enumerable
                .Range(0, (int)Math.Clamp(count, 0, int.MaxValue))
                .Select(i => ((Value)(long)i, (Value)(long)i)),
            _ => throw new EvaluationException($"range can't iterate over a {collection.GetGoKind()}"),
        };
        budget.Spend(collection.Map?.Count ?? 0);
        foreach (var (key, item) in iterations)
        {
            budget.Spend();
            frame.TruncateVariables(variableCount);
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

    private Value Evaluate(TemplateExpression expression, Value dot, TemplateFrame frame)
    {
        budget.Spend();
        var value =
            ++_expressionDepth > MaxExpressionDepth
                ? throw EvaluationException.CreateDepthLimitExceeded()
                : EvaluateCore(expression, dot, frame);
        _expressionDepth--;
        if (expression is TemplateExpression.Call { Target: not null } && value.Data is null or "")
        {
            _missingValueCount++;
        }

        return value;
    }

    private Value EvaluateCore(TemplateExpression expression, Value dot, TemplateFrame frame)
    {
        switch (expression)
        {
            case TemplateExpression.Literal literal:
                return literal.Value;
            case TemplateExpression.Variable variable:
                return frame[variable.Name];
            case TemplateExpression.Pipeline pipeline:
                var value = Evaluate(pipeline.Value, dot, frame);
                foreach (var name in pipeline.Variables)
                {
                    if (pipeline.IsDeclaration)
                    {
                        frame.Variables.Add((name, value));
                    }
                    else
                    {
                        frame[name] = value.WithUnknownReason(_unknownCondition);
                    }
                }

                return value;
            case TemplateExpression.Call { Target: null, Name: "and" or "or" } logic:
                return EvaluateLogicalOperator(logic, dot, frame);
            case TemplateExpression.Call call:
                Value[] arguments = call.Arguments.Length == 0 ? [] : EvaluateAll(call.Arguments, dot, frame);
                return EvaluateCall(call, call.Target is null ? null : Evaluate(call.Target, dot, frame), arguments);
            default:
                return dot;
        }
    }

    private Value[] EvaluateAll(TemplateExpression[] expressions, Value dot, TemplateFrame frame) =>
        Array.ConvertAll(expressions, e => Evaluate(e, dot, frame));

    /// <summary>Evaluates <c>and</c> or <c>or</c>. A known Boolean that decides the result overrides earlier unknowns.</summary>
    private Value EvaluateLogicalOperator(TemplateExpression.Call call, Value dot, TemplateFrame frame)
    {
        var (value, unknown) = (Value.Null, default(UnknownValueInfo));
        foreach (var operand in call.Arguments)
        {
            value = Evaluate(operand, dot, frame);
            if (value.IsTruthy() == (call.Name == "or"))
            {
                return value.Data is bool ? value : value.WithUnknownReason(unknown);
            }

            unknown ??= value.Unknown;
        }

        return value.WithUnknownReason(unknown);
    }

    private Value EvaluateCall(TemplateExpression.Call call, Value? target, Value[] arguments)
    {
        try
        {
            return (target, call.Name, arguments) switch
            {
                ({ Map: { } map }, _, _) => (
                    map.GetValueOrDefault(call.Name)
                    ?? map.MethodInvoker?.Invoke(call.Name, arguments)
                    ?? CallHelmValuesMethod(call.Name, target)
                ).WithUnknownReason(target.Unknown),
                ({ Unknown: not null }, _, _) => target,
                ({ IsNull: true }, _, _) when IsValueOfMissingChart(call.Target) => Value.Null.WithUnknownReason(
                    MissingChartValue.Unknown
                ),
                ({ IsNull: true }, _, _) => call.Target is TemplateExpression.Call && !ReferenceEquals(target, FieldOfNothing)
                    ? RecordFailedExpression($"nil pointer evaluating interface {{}}.{MaskIfSecret(call.Name)}", Value.Null)
                    : FieldOfNothing,
                (not null, _, _) => throw new EvaluationException(
                    $"can't evaluate field {MaskIfSecret(call.Name)} in type {target.GetGoKind()}"
                ),
                (_, "include", [var name, _]) when !_templates.ContainsKey(name.Text ?? "") => RecordUndefinedTemplate(
                    call.Arguments[0]
                ),
                (_, "include", [var name, var data]) => IncludeTemplate(name.Text ?? "", data),
                (_, "tpl", [var text, var data]) => ExpandTemplateText(text, data, isFromValue: true),
                (_, "required", [_, { Data: not (null or "") } or { Unknown: not null }]) => arguments[1],
                (_, "required", [_, _]) => RecordMissingRequiredValue(call.Arguments[0]),
                (_, "fail", [_, ..]) when _isGuardedByMissingValue => RecordFailureForMissingValue(),
                (_, "fail", [_, ..]) => throw new EvaluationException("execution error: the template calls 'fail'"),
                _ => _functions.Call(call.Name, arguments),
            };
        }
        catch (Exception wrong) when (wrong is ArgumentException or FormatException or ArithmeticException)
        {
            return RecordFailedExpression($"error calling {call.Name}: invalid arguments", UnknownValueInfo.PlaceholderText);
        }
    }

    private Value CallHelmValuesMethod(string method, Value map) =>
        method switch
        {
            "AsMap" => map,
            "YAML" => _functions.Call("toYaml", [map]).Text + "\n",
            _ => Value.Null,
        };

    private bool IsValueOfMissingChart(TemplateExpression? path) =>
        path is TemplateExpression.Call field && (MissingCharts.Contains(field.Name) || IsValueOfMissingChart(field.Target));

    private Value RecordUndefinedTemplate(TemplateExpression name)
    {
        if (MissingCharts.Count == 0 || _isInTemplateFromValue)
        {
            throw new EvaluationException(FormatMessage());
        }

        UndefinedTemplate ??= new(FormatMessage(), CurrentPosition);
        return MissingChartValue;

        string FormatMessage() => $"no template \"{GetRedactedMessage(name)}\" is defined";
    }

    private Value RecordMissingRequiredValue(TemplateExpression message)
    {
        var reason = _isRenderingSecret ? "a Secret requires a value that is not set" : GetRedactedMessage(message);
        MissingRequiredValues[CurrentPosition] = _isInTemplateFromValue
            ? "error calling tpl: its text requires a value that is not set"
            : "execution error: " + reason;
        return new((object)UnknownValueInfo.PlaceholderText) { Unknown = new("a value that the chart requires is not set") };
    }

    /// <summary>Continues with an unknown value, because an expression usually fails for a value that the installer supplies.</summary>
    private Value RecordFailedExpression(string message, Value placeholder)
    {
        MissingRequiredValues[CurrentPosition] = _isInTemplateFromValue
            ? "error calling tpl: its text has an expression that fails"
            : message;
        return placeholder.WithUnknownReason(new("an expression of the chart fails with the values in the scanned files"));
    }

    private Value RecordFailureForMissingValue()
    {
        MissingRequiredValues[CurrentPosition] = "the chart requires a value that is not set";
        return "";
    }

    private string MaskIfSecret(string word) => _isRenderingSecret ? Redaction.Mask : word;

    /// <summary>Returns only the literal text of a message expression, because its computed parts may contain secrets.</summary>
    private string GetRedactedMessage(TemplateExpression message) =>
        message switch
        {
            _ when _isRenderingSecret => Redaction.Mask,
            TemplateExpression.Literal { Value.Text: { } text } => Redaction.RedactText(
                text[..Math.Min(text.Length, 200)].ReplaceLineEndings(" ").Trim()
            ),
            TemplateExpression.Pipeline pipeline => GetRedactedMessage(pipeline.Value),
            TemplateExpression.Call { Name: "printf" or "print", Arguments: [var format, ..] } => GetRedactedMessage(format),
            _ => "(a computed string)",
        };

    /// <summary>Holds the output and the variables of one template invocation. The innermost variable is last.</summary>
    private sealed record TemplateFrame(
        RenderedTextBuilder Output,
        List<(string Name, Value Value)> Variables,
        EvaluationBudget Budget
    )
    {
        public Value this[string name]
        {
            get => Variables[GetVariableIndex(name)].Value;
            set => Variables[GetVariableIndex(name)] = (name, value);
        }

        public void TruncateVariables(int count) => Variables.RemoveRange(count, Variables.Count - count);

        /// <summary>Returns the index of the innermost variable of that name, or -1.</summary>
        public int FindVariableIndex(string name)
        {
            var index = Variables.FindLastIndex(v => v.Name == name);
            Budget.Spend((Variables.Count - index) / VariablesPerStep);
            return index;
        }

        private int GetVariableIndex(string name) =>
            FindVariableIndex(name) is >= 0 and var index ? index : throw new EvaluationException("undefined variable");
    }
}
