using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

/// <summary>
/// Evaluates C# from its syntax tree, with support for unknown values. The code is never compiled or run, so it cannot access
/// files, processes or the network. <c>throw</c> statements are skipped because only a successful run is of interest.
/// </summary>
/// <param name="source">The program to evaluate.</param>
/// <param name="evaluation">The budget and unknown values of the evaluation.</param>
/// <param name="library">The emulator of the library that the program calls.</param>
internal sealed partial class Interpreter(ProgramSource source, Evaluation evaluation, ILibrary library)
{
    /// <summary>The name of the hidden variable that holds a function's return values. It is not a valid identifier.</summary>
    private const string Result = "<result>";
    private const string Yielded = "<yielded>";
    private const int StepsOfStatement = 20;

    private enum Flow
    {
        Next,
        Continue,
        Break,
        Return,
    }

    public Branches Branches { get; } = new(evaluation);

    public Evaluation Evaluation => evaluation;

    /// <summary>Evaluates the entry point, without arguments.</summary>
    /// <exception cref="EvaluationException">There is no entry point, or a limit is exceeded.</exception>
    public void Run()
    {
        var entry = source.EntryPoint ?? throw new EvaluationException("its program is not in the scanned files");
        var scope = new Scope(null)
        {
            Owner = source.OwnerOf(entry) ?? source.TypeNamed("Program", null),
            Members = { ["args"] = new(new List<Value>()) },
        };
        Call(new(new Function(entry, scope)), scope["args"]);
    }

    /// <summary>Creates an unknown value that is distinct from every other value.</summary>
    public Value Unknown(string reason) => evaluation.Symbols.Unknown($"{new Instance().Born}", reason);

    private Flow Execute(IEnumerable<StatementSyntax> statements, Scope scope)
    {
        scope.Fill(
            statements
                .OfType<LocalFunctionStatementSyntax>()
                .Select(local => (local.Identifier.ValueText, new Value(new Function(local, scope))))
        );
        return statements.Select(statement => Execute(statement, scope)).FirstOrDefault(flow => flow != Flow.Next);
    }

    private Flow Execute(StatementSyntax? statement, Scope scope) =>
        (Flow)evaluation.Nested(() => new(Step(statement, scope))).Data!;

    private Flow Step(StatementSyntax? statement, Scope scope)
    {
        evaluation.Budget.Spend(StepsOfStatement);
        switch (statement)
        {
            case BlockSyntax block:
                return Execute(block.Statements, new(scope));
            case LocalDeclarationStatementSyntax local:
                Declare(local.Declaration, scope);
                return Flow.Next;
            case ExpressionStatementSyntax step:
                Evaluate(step.Expression, scope);
                return Flow.Next;
            case IfStatementSyntax choice:
                return Choose(
                    Truth(choice.Condition, scope),
                    () => Execute(choice.Statement, scope),
                    () => Execute(choice.Else?.Statement, scope)
                );
            case SwitchStatementSyntax choice:
                return Switch(
                    Evaluate(choice.Expression, scope),
                    [.. choice.Sections.OrderBy(section => section.Labels.Any(label => label is DefaultSwitchLabelSyntax))],
                    new(scope)
                );
            case CommonForEachStatementSyntax loop:
                return Loop(loop.Statement, Rounds(loop, scope));
            case ForStatementSyntax loop:
                Declare(loop.Declaration, scope = new(scope));
                loop.Initializers.ToList().ForEach(start => Evaluate(start, scope));
                return Loop(loop.Statement, Rounds(loop.Condition, [.. loop.Incrementors], scope));
            case WhileStatementSyntax loop:
                return Loop(loop.Statement, Rounds(loop.Condition, [], scope));
            case DoStatementSyntax loop:
                return Loop(loop.Statement, Rounds(loop.Condition, [], scope).Prepend((true, scope)));
            case ReturnStatementSyntax end:
                Return(Evaluate(end.Expression, scope), scope);
                return Flow.Return;
            case YieldStatementSyntax item:
                var function = scope.Holding(Result)!;
                function.Members.TryAdd(Yielded, new(new List<Value>()));
                function[Yielded].Items.AddRange(item.Expression is null ? [] : [Evaluate(item.Expression, scope)]);
                return item.Expression is null ? Flow.Return : Flow.Next;
            case BreakStatementSyntax:
                return Flow.Break;
            case ContinueStatementSyntax:
                return Flow.Continue;
            case TryStatementSyntax attempt:
                return new[] { Execute(attempt.Block, scope), Execute(attempt.Finally?.Block, scope) }.Max();
            case UsingStatementSyntax use:
                Declare(use.Declaration, scope);
                return Execute(use.Statement, scope);
            case LockStatementSyntax or CheckedStatementSyntax or LabeledStatementSyntax or UnsafeStatementSyntax:
                return Execute(statement.ChildNodes().OfType<StatementSyntax>(), scope);
            case null or ThrowStatementSyntax or LocalFunctionStatementSyntax or EmptyStatementSyntax:
                return Flow.Next;
            default:
                evaluation.AddGap(ProgramSource.At(statement), "this kind of statement is not supported", deploys: true);
                return Flow.Next;
        }
    }

    private void Declare(VariableDeclarationSyntax? declaration, Scope scope) =>
        scope.Fill(
            (declaration?.Variables ?? default).Select(variable =>
                (variable.Identifier.ValueText, Evaluate(variable.Initializer?.Value, scope))
            )
        );

    /// <summary>Records a return value. It is merged with an earlier one that was returned under an unknown condition.</summary>
    private void Return(Value value, Scope scope)
    {
        var earlier = scope.Holding(Result)![Result].Items;
        earlier.Add(
            earlier is [.., var last]
                ? Branches.Merge(Branches.Condition ?? Unknown("a condition is unknown"), last, value)
                : value
        );
    }

    /// <summary>Executes a two-way branch. If only one side exits early, the code that follows becomes conditional.</summary>
    private Flow Choose(Value condition, Func<Flow> then, Func<Flow> otherwise)
    {
        var (flows, mayLeave) = (new HashSet<Flow>(), false);
        Branches.Choose(condition, () => Take(then), () => Take(otherwise));
        if (condition.Unknown is not null && (flows.Count > 1 || mayLeave))
        {
            Branches.Open(condition);
        }

        return flows.Min();

        Value Take(Func<Flow> branch)
        {
            var depth = Branches.Depth;
            flows.Add(branch());
            mayLeave |= Branches.Depth > depth;
            return Value.Null;
        }
    }

    private Flow Switch(Value value, SwitchSectionSyntax[] sections, Scope scope)
    {
        if (sections is not [var first, .. var rest])
        {
            return Flow.Next;
        }

        return Choose(
            evaluation.Decide(true, first.Labels.Select(MatchLabel)),
            () => Execute(first.Statements, scope) is var flow and not Flow.Break ? flow : Flow.Next,
            () => (Flow)evaluation.Nested(() => new(Switch(value, rest, scope))).Data!
        );

        Value MatchLabel(SwitchLabelSyntax label) =>
            label switch
            {
                CaseSwitchLabelSyntax constant => AreEqual(value, Evaluate(constant.Value, scope)),
                CasePatternSwitchLabelSyntax pattern => Matches(value, pattern.Pattern, pattern.WhenClause, scope),
                _ => true,
            };
    }

    /// <summary>Executes a loop. It ends after the first iteration whose condition is unknown.</summary>
    private Flow Loop(StatementSyntax body, IEnumerable<(Value Runs, Scope Scope)> rounds)
    {
        var depth = Branches.Depth;
        foreach (var (runs, scope) in rounds)
        {
            var flow = Choose(runs, () => Execute(body, scope), () => Flow.Break);
            var mayHaveEnded = Branches.Depth > depth && body.Parent is not CommonForEachStatementSyntax;
            Branches.CloseTo(depth);
            if (
                flow >= Flow.Break
                || runs.Unknown is not null
                || (mayHaveEnded && body.Parent is not ForStatementSyntax { Condition: not null })
            )
            {
                return flow == Flow.Return ? flow : Flow.Next;
            }
        }

        return Flow.Next;
    }

    private IEnumerable<(Value, Scope)> Rounds(ExpressionSyntax? condition, List<ExpressionSyntax> steps, Scope scope)
    {
        while (true)
        {
            yield return (condition is null ? true : Truth(condition, scope), scope);
            steps.ForEach(step => Evaluate(step, scope));
        }
    }

    private IEnumerable<(Value, Scope)> Rounds(CommonForEachStatementSyntax loop, Scope around)
    {
        var all = Evaluate(loop.Expression, around);
        var items = Collections.ItemsOf(all);
        foreach (var item in items?.ToList() ?? [UnknownOf(all)])
        {
            var scope = new Scope(around);
            if (loop is ForEachStatementSyntax simpleLoop)
            {
                scope.Fill((simpleLoop.Identifier.ValueText, item));
            }
            else
            {
                Assign(((ForEachVariableStatementSyntax)loop).Variable, item, scope);
            }
            yield return (items is null ? item : true, scope);
        }
    }
}

/// <summary>Emulates the libraries that an interpreted program calls, other than the base class library.</summary>
internal interface ILibrary
{
    /// <summary>Returns the result of a static method, or null if the method is not supported.</summary>
    Value? InvokeStatic(string type, MethodCall call);

    /// <summary>Handles a call that could not be evaluated.</summary>
    void Miss(Value receiver, MethodCall call);

    /// <summary>Records an unset configuration setting and returns a null value for it. Other values are unchanged.</summary>
    Value Settle(Value value);
}
