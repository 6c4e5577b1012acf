using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Evaluates expressions. Derived classes define the names and functions of a specific language.</summary>
internal abstract class Evaluator(Evaluation evaluation)
{
    protected Evaluation Evaluation { get; } = evaluation;

    protected Symbols Symbols => Evaluation.Symbols;

    /// <summary>Evaluates an expression with the given loop and lambda variables in scope.</summary>
    /// <exception cref="EvaluationException">The expression cannot be evaluated.</exception>
    public Value Evaluate(Expression expression, Scope? scope)
    {
        if (expression is Literal literal)
        {
            return literal.Value;
        }

        return Evaluation.Nested(() =>
            expression switch
            {
                Variable variable => scope?.Find(variable.Name)
                    ?? Resolve(variable.Name)
                    ?? throw new EvaluationException("an undeclared name is used here"),
                MemberAccess access => Find(Evaluate(access.Target, scope), Evaluate(access.Key, scope))
                    ?? (
                        access.IsSafe ? Value.Null : throw new EvaluationException("a nonexistent attribute or item is used here")
                    ),
                Conditional choice => Evaluation.Choose(
                    Condition(choice.Condition, scope),
                    () => Evaluate(choice.Then, scope),
                    () => Evaluate(choice.Else, scope)
                ),
                ListExpression list => EvaluateAll(list.Items, scope),
                ObjectExpression properties => EvaluateObject(properties, scope),
                For loop => EvaluateLoop(loop, scope),
                Lambda lambda => CreateClosure(lambda, scope),
                Call call => Operate(call, scope) ?? Invoke(call, scope),
                _ => throw Operands.Wanted("a value"),
            }
        );
    }

    /// <summary>Returns the value of a name, or null if the name is not declared.</summary>
    protected abstract Value? Resolve(string name);

    protected abstract Value Invoke(Call call, Scope? scope);

    protected virtual Value Condition(Expression expression, Scope? scope) => Evaluate(expression, scope);

    protected virtual bool AreEqual(Value one, Value other) => one.IsSameAs(other);

    protected virtual double Divide(double dividend, double divisor) => dividend / divisor;

    protected virtual Value EvaluateProperty(Property property, Scope? scope) =>
        Evaluate(property.Value, scope).PlacedAt(property.At);

    /// <summary>Returns an attribute or item of a value, or null if it is known not to exist.</summary>
    protected virtual Value? Find(Value target, Value key)
    {
        if (key.Unknown is not null && target.Map?.ContainsKey(key.Text ?? "") != true)
        {
            return FindAny(target, key);
        }

        var member = target.Data switch
        {
            LazyObject lazy => lazy.Find(key.String),
            ValueMap map => map.GetValueOrDefault(key.String) ?? map.GetValueOrDefault(Evaluation.Secrets.Reveal(key.String)),
            List<Value> items when int.TryParse(key.Text, out var index) => FindListItem(target, items, index),
            _ => null,
        };
        return member ?? (target.Unknown is null ? null : Symbols.Below(target, key.Text));
    }

    /// <summary>Returns the keys and items that a loop iterates over. An unknown source yields one unknown pair.</summary>
    protected virtual IEnumerable<(Value Key, Value Item)> Each(Value source) =>
        source.Data switch
        {
            ValueSet set => set.Select(item => (item, item)),
            List<Value> items => items.Select((item, index) => ((Value)index, item)),
            _ when source.IsOpaque => [(Symbols.Below(source, "key"), Symbols.Below(source, "value"))],
            _ => source.Object.Sorted.Select(e => (Symbols.ByMarks(new(e.Key, e.Value.At)), e.Value)),
        };

    protected Value EvaluateAll(IEnumerable<Expression> expressions, Scope? scope)
    {
        var all = new Value(new List<Value>());
        foreach (var expression in expressions)
        {
            var part = expression is Spread spread ? Evaluate(spread.List, scope) : Value.ListOf([Evaluate(expression, scope)]);
            Evaluation.Budget.Spend(part.List.Count);
            all.Items.AddRange(part.List);
            all = all.DependingOn(part.Unknown);
        }

        return all;
    }

    private Value CreateClosure(Lambda lambda, Scope? scope)
    {
        Func<Value[], Value> invoke = arguments =>
            Evaluate(lambda.Body, lambda.Parameters.Zip(arguments).Aggregate(scope, (outer, p) => new(p.First, p.Second, outer)));
        return new(invoke);
    }

    /// <summary>Returns an item by index. In a partly unknown list, the position of a known scalar is not reliable.</summary>
    private static Value? FindListItem(Value list, List<Value> items, int index)
    {
        var item = items.ElementAtOrDefault(index);
        return list.Unknown is not null && item is { Unknown: null, Text: not null } ? null : item;
    }

    /// <summary>Looks up an unknown key by merging all entries of a small collection, or else returns an unknown value.</summary>
    private Value FindAny(Value target, Value key)
    {
        if ((target.Map?.Values.ToList() ?? target.Items) is { Count: > 0 and < 10 } candidates && target.Unknown is null)
        {
            return candidates.Aggregate((one, other) => Evaluation.Choose(key, () => one, () => other));
        }

        return Symbols.Below(target.IsOpaque ? target : key, "item");
    }

    private Value EvaluateObject(ObjectExpression expression, Scope? scope)
    {
        var made = new Value(new ValueMap());
        foreach (var property in expression.Properties)
        {
            var value = EvaluateProperty(property, scope);
            Evaluation.Budget.Spend(property.Key is null ? made.Entries.Count + value.Entries.Count : 1);
            if (property.Key is null)
            {
                made = Operands.Merge([made, value]).DependingOn(made.Unknown ?? value.Unknown);
            }
            else
            {
                made.Entries[Evaluate(property.Key, scope).String] = value;
            }
        }

        return made;
    }

    private Value EvaluateLoop(For loop, Scope? outer)
    {
        var source = Evaluate(loop.Loop.Source, outer);
        var doubt = source.Unknown;
        var made = new List<(string Key, Value Value)>();
        foreach (var (key, item) in Each(source))
        {
            Evaluation.Budget.Spend();
            var scope = new Scope(loop.Loop.ItemName, item, new(loop.Loop.KeyName, key, outer));
            var isTaken = loop.Filter is null ? true : Condition(loop.Filter, scope);
            doubt ??= isTaken.Unknown;
            if (isTaken.Truth != false)
            {
                made.Add((loop.Key is null ? "" : Evaluate(loop.Key, scope).String, Evaluate(loop.Body, scope)));
            }
        }

        Value result;
        if (loop.Key is null)
        {
            result = Value.ListOf(made.Select(m => m.Value));
        }
        else
        {
            result = Value.MapOf(
                loop.Groups ? made.GroupBy(m => m.Key, m => m.Value, (key, all) => (key, Value.ListOf(all))) : made
            );
        }
        return (result with { At = source.At }).DependingOn(doubt);
    }

    /// <summary>Evaluates an operator, or returns null if the call is not an operator.</summary>
    private Value? Operate(Call call, Scope? scope) =>
        call.Name switch
        {
            "&&" or "||" => Evaluation.Decide(call.Name == "||", call.Arguments.Select(a => Condition(a, scope))),
            "??" => call.Arguments.Select(a => Evaluate(a, scope)).FirstOrDefault(value => !value.IsNull) ?? Value.Null,
            "!" when call.Arguments is [var only] => Evaluation.Not(Condition(only, scope)),
            "==" when call.Arguments is [var one, var other] => Evaluation.AreEqual(
                Evaluate(one, scope),
                Evaluate(other, scope),
                AreEqual
            ),
            "!=" or "!~" => Evaluation.Not(Operate(call with { Name = "=" + call.Name[1] }, scope)!),
            "=~" or "<" or "<=" or ">" or ">=" or "+" or "-" or "*" or "/" or "%" => Evaluation.Apply(
                call.Name,
                [.. call.Arguments.Select(a => Evaluate(a, scope))],
                a => Compute(call.Name, a[0], a[1])
            ),
            _ => null,
        };

    private Value Compute(string sign, Value left, Value right) =>
        sign switch
        {
            "=~" => left.String.Equals(right.String, StringComparison.OrdinalIgnoreCase),
            "<" => left.Number < right.Number,
            "<=" => left.Number <= right.Number,
            ">" => left.Number > right.Number,
            ">=" => left.Number >= right.Number,
            "+" => Operands.FromNumber((double)(left.Decimal + right.Decimal)),
            "-" => Operands.FromNumber((double)(left.Decimal - right.Decimal)),
            "*" => Operands.FromNumber((double)(left.Decimal * right.Decimal)),
            "/" => Operands.FromNumber(Divide(left.Number, right.Number)),
            _ => Operands.FromNumber(left.Number % right.Number),
        };
}
