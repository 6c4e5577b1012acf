using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Evaluates expressions. Derived classes define the names and functions of a specific language.</summary>
internal abstract class ExpressionEvaluator(EvaluationContext context)
{
    protected EvaluationContext Context { get; } = context;

    protected SymbolicValueTable Symbols => Context.Symbols;

    /// <summary>Evaluates an expression with the given loop and lambda variables in scope.</summary>
    /// <exception cref="EvaluationException">The expression cannot be evaluated.</exception>
    public Value Evaluate(Expression expression, BindingScope? scope)
    {
        if (expression is LiteralExpression literal)
        {
            return literal.Value;
        }

        return Context.EvaluateWithDepthLimit(() =>
            expression switch
            {
                VariableExpression variable => scope?.Find(variable.Name)
                    ?? ResolveName(variable.Name)
                    ?? throw new EvaluationException("an undeclared name is used here"),
                MemberAccessExpression access => FindMember(Evaluate(access.Target, scope), Evaluate(access.Key, scope))
                    ?? (
                        access.IsSafe ? Value.Null : throw new EvaluationException("a nonexistent attribute or item is used here")
                    ),
                ConditionalExpression choice => Context.EvaluateConditional(
                    EvaluateCondition(choice.Condition, scope),
                    () => Evaluate(choice.Then, scope),
                    () => Evaluate(choice.Else, scope)
                ),
                ListExpression list => EvaluateAll(list.Items, scope),
                ObjectExpression properties => EvaluateObject(properties, scope),
                ForExpression loop => EvaluateLoop(loop, scope),
                LambdaExpression lambda => CreateClosure(lambda, scope),
                CallExpression call => EvaluateOperator(call, scope) ?? InvokeFunction(call, scope),
                _ => throw ValueOperations.CreateTypeError("a value"),
            }
        );
    }

    /// <summary>Returns the value of a name, or null if the name is not declared.</summary>
    protected abstract Value? ResolveName(string name);

    protected abstract Value InvokeFunction(CallExpression call, BindingScope? scope);

    protected virtual Value EvaluateCondition(Expression expression, BindingScope? scope) => Evaluate(expression, scope);

    protected virtual bool AreEqual(Value one, Value other) => one.HasSameData(other);

    protected virtual double Divide(double dividend, double divisor) => dividend / divisor;

    protected virtual Value EvaluateProperty(ObjectPropertySyntax property, BindingScope? scope) =>
        Evaluate(property.Value, scope).WithKeyPosition(property.At);

    /// <summary>Returns an attribute or item of a value, or null if it is known not to exist.</summary>
    protected virtual Value? FindMember(Value target, Value key)
    {
        if (key.Unknown is not null && target.Map?.ContainsKey(key.Text ?? "") != true)
        {
            return LookUpUnknownKey(target, key);
        }

        var member = target.Data switch
        {
            LazyObject lazy => lazy.Find(key.AsString),
            ValueMap map => map.GetValueOrDefault(key.AsString) ?? map.GetValueOrDefault(Context.Secrets.Unmask(key.AsString)),
            List<Value> items when int.TryParse(key.Text, out var index) => FindListItem(target, items, index),
            _ => null,
        };
        return member ?? (target.Unknown is null ? null : Symbols.GetUnknownMember(target, key.Text));
    }

    /// <summary>Returns the keys and items that a loop iterates over. An unknown source yields one unknown pair.</summary>
    protected virtual IEnumerable<(Value Key, Value Item)> EnumerateLoopItems(Value source) =>
        source.Data switch
        {
            ValueSet set => set.Select(item => (item, item)),
            List<Value> items => items.Select((item, index) => ((Value)index, item)),
            _ when source.IsOpaque => [(Symbols.GetUnknownMember(source, "key"), Symbols.GetUnknownMember(source, "value"))],
            _ => source.AsMap.SortedEntries.Select(e => (Symbols.InferUnknownFromPlaceholders(new(e.Key, e.Value.At)), e.Value)),
        };

    protected Value EvaluateAll(IEnumerable<Expression> expressions, BindingScope? scope)
    {
        var result = new Value(new List<Value>());
        foreach (var expression in expressions)
        {
            var items = expression is SpreadExpression spread
                ? Evaluate(spread.List, scope)
                : Value.CreateList([Evaluate(expression, scope)]);
            Context.Budget.Spend(items.AsList.Count);
            result.Items.AddRange(items.AsList);
            result = result.WithUnknownReason(items.Unknown);
        }

        return result;
    }

    private Value CreateClosure(LambdaExpression lambda, BindingScope? scope)
    {
        Func<Value[], Value> invoke = arguments =>
        {
            var bodyScope = scope;
            foreach (var (parameter, argument) in lambda.Parameters.Zip(arguments))
            {
                bodyScope = new(parameter, argument, bodyScope);
            }

            return Evaluate(lambda.Body, bodyScope);
        };
        return new(invoke);
    }

    /// <summary>
    /// Returns an item by index. Returns null for a literal scalar in a list that is partly unknown, because the unknown part
    /// may hold any number of items and so shift the index.
    /// </summary>
    private static Value? FindListItem(Value list, List<Value> items, int index)
    {
        var item = items.ElementAtOrDefault(index);
        return list.Unknown is not null && item is { Unknown: null, Text: not null } ? null : item;
    }

    /// <summary>Looks up an unknown key by merging all entries of a small collection, or else returns an unknown value.</summary>
    private Value LookUpUnknownKey(Value target, Value key)
    {
        var candidates = target.Map?.Values.ToList() ?? target.Items;
        if (candidates is { Count: > 0 and < 10 } && target.Unknown is null)
        {
            return candidates.Aggregate((one, other) => Context.EvaluateConditional(key, () => one, () => other));
        }

        return Symbols.GetUnknownMember(target.IsOpaque ? target : key, "item");
    }

    private Value EvaluateObject(ObjectExpression expression, BindingScope? scope)
    {
        var result = new Value(new ValueMap());
        foreach (var property in expression.Properties)
        {
            var value = EvaluateProperty(property, scope);
            Context.Budget.Spend(property.Key is null ? result.Entries.Count + value.Entries.Count : 1);
            if (property.Key is null)
            {
                result = ValueOperations.MergeObjects([result, value]).WithUnknownReason(result.Unknown ?? value.Unknown);
            }
            else
            {
                result.Entries[Evaluate(property.Key, scope).AsString] = value;
            }
        }

        return result;
    }

    private Value EvaluateLoop(ForExpression loop, BindingScope? outer)
    {
        var source = Evaluate(loop.Loop.Source, outer);
        var uncertainty = source.Unknown;
        var entries = new List<(string Key, Value Value)>();
        foreach (var (key, item) in EnumerateLoopItems(source))
        {
            Context.Budget.Spend();
            var scope = new BindingScope(loop.Loop.ItemName, item, new(loop.Loop.KeyName, key, outer));
            var isIncluded = loop.Filter is null ? true : EvaluateCondition(loop.Filter, scope);
            uncertainty ??= isIncluded.Unknown;
            if (isIncluded.AsBoolean != false)
            {
                var entryKey = loop.Key is null ? "" : Evaluate(loop.Key, scope).AsString;
                entries.Add((entryKey, Evaluate(loop.Body, scope)));
            }
        }

        Value result;
        if (loop.Key is null)
        {
            result = Value.CreateList(entries.Select(m => m.Value));
        }
        else if (loop.IsGrouped)
        {
            var listsByKey = entries.GroupBy(
                entry => entry.Key,
                entry => entry.Value,
                (key, all) => (key, Value.CreateList(all))
            );
            result = Value.CreateMap(listsByKey);
        }
        else
        {
            result = Value.CreateMap(entries);
        }
        return (result with { At = source.At }).WithUnknownReason(uncertainty);
    }

    /// <summary>Evaluates an operator, or returns null if the call is not an operator.</summary>
    private Value? EvaluateOperator(CallExpression call, BindingScope? scope) =>
        call.Name switch
        {
            "&&" or "||" => Context.EvaluateShortCircuit(
                call.Name == "||",
                call.Arguments.Select(a => EvaluateCondition(a, scope))
            ),
            "??" => call.Arguments.Select(a => Evaluate(a, scope)).FirstOrDefault(value => !value.IsNull) ?? Value.Null,
            "!" when call.Arguments is [var only] => Context.Negate(EvaluateCondition(only, scope)),
            "==" when call.Arguments is [var one, var other] => Context.EvaluateEquality(
                Evaluate(one, scope),
                Evaluate(other, scope),
                AreEqual
            ),
            "!=" or "!~" => Context.Negate(EvaluateOperator(call with { Name = "=" + call.Name[1] }, scope)!),
            "=~" or "<" or "<=" or ">" or ">=" or "+" or "-" or "*" or "/" or "%" => Context.ApplyFunction(
                call.Name,
                [.. call.Arguments.Select(a => Evaluate(a, scope))],
                a => ApplyBinaryOperator(call.Name, a[0], a[1])
            ),
            _ => null,
        };

    private Value ApplyBinaryOperator(string operatorName, Value left, Value right) =>
        operatorName switch
        {
            "=~" => left.AsString.Equals(right.AsString, StringComparison.OrdinalIgnoreCase),
            "<" => left.AsNumber < right.AsNumber,
            "<=" => left.AsNumber <= right.AsNumber,
            ">" => left.AsNumber > right.AsNumber,
            ">=" => left.AsNumber >= right.AsNumber,
            "+" => ValueOperations.FromNumber((double)(left.AsDecimal + right.AsDecimal)),
            "-" => ValueOperations.FromNumber((double)(left.AsDecimal - right.AsDecimal)),
            "*" => ValueOperations.FromNumber((double)(left.AsDecimal * right.AsDecimal)),
            "/" => ValueOperations.FromNumber(Divide(left.AsNumber, right.AsNumber)),
            _ => ValueOperations.FromNumber(left.AsNumber % right.AsNumber),
        };
}
