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
internal sealed partial class CSharpInterpreter(ProgramSyntaxIndex source, EvaluationContext evaluation, ILibraryEmulator library)
{
    /// <summary>The name of the hidden variable that holds a function's return values. It is not a valid identifier.</summary>
    private const string ReturnValuesVariable = "<result>";
    private const string YieldedValuesVariable = "<yielded>";
    private const int BudgetStepsPerStatement = 20;

    /// <summary>How a statement ends. The order matters: a later member exits more enclosing code.</summary>
    private enum StatementCompletion
    {
        Normal,
        Continue,
        Break,
        Return,
    }

    public BranchTracker Branches { get; } = new(evaluation);

    public EvaluationContext Evaluation => evaluation;

    /// <summary>Evaluates the entry point, without arguments.</summary>
    /// <exception cref="EvaluationException">There is no entry point, or a limit is exceeded.</exception>
    public void Run()
    {
        var entry = source.EntryPoint ?? throw new EvaluationException("its program is not in the scanned files");
        var scope = new InterpreterScope(null)
        {
            ContainingType = source.GetContainingType(entry) ?? source.FindType("Program", null),
            Members = { ["args"] = new(new List<Value>()) },
        };
        CallFunction(new(new InterpretedFunction(entry, scope)), scope["args"]);
    }

    /// <summary>Creates an unknown value that is distinct from every other value.</summary>
    public Value CreateUnknown(string reason) =>
        evaluation.Symbols.GetOrCreateUnknown($"{new InterpretedObject().CreationOrder}", reason);

    private StatementCompletion Execute(IEnumerable<StatementSyntax> statements, InterpreterScope scope)
    {
        scope.InitializeMembers(
            statements
                .OfType<LocalFunctionStatementSyntax>()
                .Select(local => (local.Identifier.ValueText, new Value(new InterpretedFunction(local, scope))))
        );
        return statements
            .Select(statement => Execute(statement, scope))
            .FirstOrDefault(flow => flow != StatementCompletion.Normal);
    }

    private StatementCompletion Execute(StatementSyntax? statement, InterpreterScope scope) =>
        (StatementCompletion)evaluation.EvaluateWithDepthLimit(() => new(ExecuteCore(statement, scope))).Data!;

    private StatementCompletion ExecuteCore(StatementSyntax? statement, InterpreterScope scope)
    {
        evaluation.Budget.Spend(BudgetStepsPerStatement);
        switch (statement)
        {
            case BlockSyntax block:
                return Execute(block.Statements, new(scope));
            case LocalDeclarationStatementSyntax local:
                DeclareVariables(local.Declaration, scope);
                return StatementCompletion.Normal;
            case ExpressionStatementSyntax step:
                Evaluate(step.Expression, scope);
                return StatementCompletion.Normal;
            case IfStatementSyntax choice:
                return ExecuteConditional(
                    EvaluateAsBoolean(choice.Condition, scope),
                    () => Execute(choice.Statement, scope),
                    () => Execute(choice.Else?.Statement, scope)
                );
            case SwitchStatementSyntax choice:
                return ExecuteSwitch(
                    Evaluate(choice.Expression, scope),
                    [.. choice.Sections.OrderBy(section => section.Labels.Any(label => label is DefaultSwitchLabelSyntax))],
                    new(scope)
                );
            case CommonForEachStatementSyntax loop:
                return ExecuteLoop(loop.Statement, EnumerateIterations(loop, scope));
            case ForStatementSyntax loop:
                DeclareVariables(loop.Declaration, scope = new(scope));
                loop.Initializers.ToList().ForEach(start => Evaluate(start, scope));
                return ExecuteLoop(loop.Statement, EnumerateIterations(loop.Condition, [.. loop.Incrementors], scope));
            case WhileStatementSyntax loop:
                return ExecuteLoop(loop.Statement, EnumerateIterations(loop.Condition, [], scope));
            case DoStatementSyntax loop:
                return ExecuteLoop(loop.Statement, EnumerateIterations(loop.Condition, [], scope).Prepend((true, scope)));
            case ReturnStatementSyntax end:
                RecordReturnValue(Evaluate(end.Expression, scope), scope);
                return StatementCompletion.Return;
            case YieldStatementSyntax item:
                var function = scope.FindDeclaringScope(ReturnValuesVariable)!;
                function.Members.TryAdd(YieldedValuesVariable, new(new List<Value>()));
                function[YieldedValuesVariable].Items.AddRange(item.Expression is null ? [] : [Evaluate(item.Expression, scope)]);
                return item.Expression is null ? StatementCompletion.Return : StatementCompletion.Normal;
            case BreakStatementSyntax:
                return StatementCompletion.Break;
            case ContinueStatementSyntax:
                return StatementCompletion.Continue;
            case TryStatementSyntax attempt:
                return new[] { Execute(attempt.Block, scope), Execute(attempt.Finally?.Block, scope) }.Max();
            case UsingStatementSyntax use:
                DeclareVariables(use.Declaration, scope);
                return Execute(use.Statement, scope);
            case LockStatementSyntax or CheckedStatementSyntax or LabeledStatementSyntax or UnsafeStatementSyntax:
                return Execute(statement.ChildNodes().OfType<StatementSyntax>(), scope);
            case null or ThrowStatementSyntax or LocalFunctionStatementSyntax or EmptyStatementSyntax:
                return StatementCompletion.Normal;
            default:
                evaluation.AddGap(
                    ProgramSyntaxIndex.GetPosition(statement),
                    "this kind of statement is not supported",
                    mayDeployResources: true
                );
                return StatementCompletion.Normal;
        }
    }

    private void DeclareVariables(VariableDeclarationSyntax? declaration, InterpreterScope scope) =>
        scope.InitializeMembers(
            (declaration?.Variables ?? default).Select(variable =>
                (variable.Identifier.ValueText, Evaluate(variable.Initializer?.Value, scope))
            )
        );

    /// <summary>Records a return value. It is merged with an earlier one that was returned under an unknown condition.</summary>
    private void RecordReturnValue(Value value, InterpreterScope scope)
    {
        var returnValues = scope.FindDeclaringScope(ReturnValuesVariable)![ReturnValuesVariable].Items;
        returnValues.Add(
            returnValues is [.., var last]
                ? Branches.Merge(Branches.CurrentCondition ?? CreateUnknown("a condition is unknown"), last, value)
                : value
        );
    }

    /// <summary>Executes a two-way branch. If only one side exits early, the code that follows becomes conditional.</summary>
    private StatementCompletion ExecuteConditional(
        Value condition,
        Func<StatementCompletion> then,
        Func<StatementCompletion> otherwise
    )
    {
        var (completions, mayExitEarly) = (new HashSet<StatementCompletion>(), false);
        Branches.EvaluateConditional(condition, () => RunBranch(then), () => RunBranch(otherwise));
        if (condition.Unknown is not null && (completions.Count > 1 || mayExitEarly))
        {
            Branches.OpenBranch(condition);
        }

        return completions.Min();

        Value RunBranch(Func<StatementCompletion> branch)
        {
            var depth = Branches.Depth;
            completions.Add(branch());
            mayExitEarly |= Branches.Depth > depth;
            return Value.Null;
        }
    }

    private StatementCompletion ExecuteSwitch(Value value, SwitchSectionSyntax[] sections, InterpreterScope scope)
    {
        if (sections is not [var first, .. var rest])
        {
            return StatementCompletion.Normal;
        }

        return ExecuteConditional(
            evaluation.EvaluateShortCircuit(true, first.Labels.Select(MatchLabel)),
            () =>
                Execute(first.Statements, scope) is var flow and not StatementCompletion.Break
                    ? flow
                    : StatementCompletion.Normal,
            () => (StatementCompletion)evaluation.EvaluateWithDepthLimit(() => new(ExecuteSwitch(value, rest, scope))).Data!
        );

        Value MatchLabel(SwitchLabelSyntax label) =>
            label switch
            {
                CaseSwitchLabelSyntax constant => EvaluateEquality(value, Evaluate(constant.Value, scope)),
                CasePatternSwitchLabelSyntax pattern => MatchPattern(value, pattern.Pattern, pattern.WhenClause, scope),
                _ => true,
            };
    }

    /// <summary>Executes a loop. It ends after the first iteration whose condition is unknown.</summary>
    private StatementCompletion ExecuteLoop(StatementSyntax body, IEnumerable<(Value Runs, InterpreterScope Scope)> iterations)
    {
        var depth = Branches.Depth;
        foreach (var (condition, scope) in iterations)
        {
            var completion = ExecuteConditional(condition, () => Execute(body, scope), () => StatementCompletion.Break);
            var mayHaveEnded = Branches.Depth > depth && body.Parent is not CommonForEachStatementSyntax;
            Branches.CloseBranchesToDepth(depth);
            if (
                completion >= StatementCompletion.Break
                || condition.Unknown is not null
                || (mayHaveEnded && body.Parent is not ForStatementSyntax { Condition: not null })
            )
            {
                return completion == StatementCompletion.Return ? completion : StatementCompletion.Normal;
            }
        }

        return StatementCompletion.Normal;
    }

    private IEnumerable<(Value, InterpreterScope)> EnumerateIterations(
        ExpressionSyntax? condition,
        List<ExpressionSyntax> incrementors,
        InterpreterScope scope
    )
    {
        while (true)
        {
            yield return (condition is null ? true : EvaluateAsBoolean(condition, scope), scope);
            incrementors.ForEach(step => Evaluate(step, scope));
        }
    }

    private IEnumerable<(Value, InterpreterScope)> EnumerateIterations(
        CommonForEachStatementSyntax loop,
        InterpreterScope outerScope
    )
    {
        var collection = Evaluate(loop.Expression, outerScope);
        var items = CollectionEmulator.GetItems(collection);
        foreach (var item in items?.ToList() ?? [CreateUnknownFrom(collection)])
        {
            var scope = new InterpreterScope(outerScope);
            if (loop is ForEachStatementSyntax simpleLoop)
            {
                scope.InitializeMembers((simpleLoop.Identifier.ValueText, item));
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
internal interface ILibraryEmulator
{
    /// <summary>Returns the result of a static method, or null if the method is not supported.</summary>
    Value? InvokeStatic(string type, InterpretedCall call);

    /// <summary>Handles a call that could not be evaluated.</summary>
    void OnUnresolvedCall(Value receiver, InterpretedCall call);

    /// <summary>Records an unset configuration setting and returns a null value for it. Other values are unchanged.</summary>
    Value ResolveUnsetSetting(Value value);
}
