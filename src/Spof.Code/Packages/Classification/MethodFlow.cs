using Mono.Cecil;
using Mono.Cecil.Cil;
using SpofAnalyzers.Interpreter;
using OpCodeName = Mono.Cecil.Cil.Code;

namespace Spof.Code.Packages;

/// <summary>Provides the control flow of a method's IL. An async method or iterator is represented by its state machine.</summary>
internal sealed class MethodFlow
{
    private readonly MethodDefinition _body;
    private readonly bool _isAsync;
    private readonly bool _isIterator;

    public MethodFlow(MethodDefinition method)
    {
        var attribute = method.CustomAttributes.FirstOrDefault(candidate =>
            candidate.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
        );
        var name = (attribute?.ConstructorArguments.FirstOrDefault().Value as TypeReference)?.Name;
        var stateMachine = method.DeclaringType.NestedTypes.FirstOrDefault(type => type.Name == name);
        _body = stateMachine?.Methods.FirstOrDefault(candidate => candidate.Name == "MoveNext") ?? method;
        _isAsync = _body != method && attribute!.AttributeType.Name == "AsyncStateMachineAttribute";
        _isIterator = _body != method && !_isAsync;
    }

    public IEnumerable<Instruction> Instructions => _body.GetInstructions();

    /// <summary>Returns true if the callee does not run as part of the caller: its delegate is stored, or its task is discarded.</summary>
    public static bool IsDeferred(Instruction call)
    {
        if (!CreatesDelegate(call))
        {
            return DiscardsTask(call);
        }

        // The next instruction is the constructor of the delegate. The compiler may cache the result in a field of its own.
        var delegateType = (call.Next?.Operand as MethodReference)?.DeclaringType.Name;
        for (var next = call.Next?.Next; next is not null; next = next.Next)
        {
            switch (next.Operand)
            {
                case FieldReference field
                    when next.OpCode.Code is OpCodeName.Stfld or OpCodeName.Stsfld && field.Name is not ['<', ..]:
                    return true;
                case MethodReference consumer
                    when consumer.Parameters.Any(parameter => parameter.ParameterType.Name == delegateType):
                    return StoresDelegate(consumer) || DiscardsTask(next);
            }
        }

        return true;
    }

    public static bool CreatesDelegate(Instruction instruction) =>
        instruction.OpCode.Code is OpCodeName.Ldftn or OpCodeName.Ldvirtftn;

    /// <summary>Returns true if the method can return without an exception and without running any of the instructions.</summary>
    public bool CanAvoid(IReadOnlySet<Instruction> instructions) =>
        !_isIterator
        && GraphSearch
            .Traverse(Instructions.Take(1), next => instructions.Contains(next) ? [] : GetSuccessors(next))
            .Any(next => next.OpCode.Code == OpCodeName.Ret);

    /// <summary>Returns true if a handler around an instruction catches network failures, and the method then cannot throw.</summary>
    public bool SwallowsFailure(Instruction call) =>
        _body.Body.ExceptionHandlers.Any(handler =>
            handler.TryStart.Offset <= call.Offset
            && call.Offset < handler.TryEnd.Offset
            && handler.CatchType?.Name is nameof(Exception) or nameof(Object) or nameof(HttpRequestException) or "SocketException"
            && !GraphSearch.Traverse([handler.HandlerStart], GetSuccessors).Any(ReportsFailure)
        );

    private static bool StoresDelegate(MethodReference method) =>
        method.Name.Split('_')[0] is ".ctor" or "set" or "add"
        || (LibraryCalls.IsSetupMethodName(method.Name) && !method.IsAsynchronous());

    private static bool DiscardsTask(Instruction call) =>
        ((MethodReference)call.Operand).IsAsynchronous() && call.Next?.OpCode.Code == OpCodeName.Pop;

    private static bool ReportsFailure(Instruction instruction) =>
        instruction.OpCode.FlowControl == FlowControl.Throw
        || (
            instruction.Operand is MethodReference { Name: var name }
            && (name.EndsWith("SetException", StringComparison.Ordinal) || name.StartsWith("Throw", StringComparison.Ordinal))
        );

    /// <summary>Returns true for a branch that compares the first local, in which an async method has its state, with a constant.</summary>
    private static bool TestsState(Instruction branch)
    {
        var operand = branch.Previous;
        while (operand?.OpCode.Code is OpCodeName.Sub or (>= OpCodeName.Ldc_I4_M1 and <= OpCodeName.Ldc_I4))
        {
            operand = operand.Previous;
        }

        return operand?.OpCode.Code == OpCodeName.Ldloc_0;
    }

    /// <summary>Returns the branch that an async method takes when it is not resumed. Its state is then -1.</summary>
    private static Instruction GetSuccessorAtStart(Instruction branch) =>
        branch.OpCode.Name.Split('.') is ["brtrue" or "bne" or "blt", ..] or ["bgt", "un", ..]
            ? (Instruction)branch.Operand
            : branch.Next;

    /// <summary>An async method is followed as if every awaited task had already completed.</summary>
    private Instruction[] GetSuccessors(Instruction instruction) =>
        (instruction.OpCode.FlowControl, instruction.Operand) switch
        {
            (FlowControl.Return or FlowControl.Throw, _) => [],
            (_, MethodReference { Name: "AwaitUnsafeOnCompleted" or "AwaitOnCompleted" }) => [],
            (FlowControl.Branch, Instruction target) => [target],
            (FlowControl.Cond_Branch, _) when _isAsync && TestsState(instruction) => [GetSuccessorAtStart(instruction)],
            (_, Instruction target) => [target, instruction.Next],
            (_, Instruction[] targets) => [.. targets, instruction.Next],
            _ => [instruction.Next],
        };
}
