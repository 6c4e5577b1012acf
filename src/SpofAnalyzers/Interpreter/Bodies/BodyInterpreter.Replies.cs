using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

// The members through which a handler can report a failure instead of replacing the result.
internal sealed partial class BodyInterpreter
{
    /// <summary>A reply that receives an error is one. A reply that the analysis cannot follow is no evidence of a fallback.</summary>
    private void RecordWriteInHandler(IOperation target, EvaluatedCall access, Value value)
    {
        var reply = FindReturnedLocal((target as IMemberReferenceOperation)?.Instance);
        if (reply is not null && ResultIntrinsics.IsError(value))
        {
            Store(reply, new ErrorValue(IsCausedByOutage: true));
        }
        else if (reply is not null && access.Receiver is not Instance { IsPlaceholder: false })
        {
            _scenario!.HiddenFailureReason = "its handler fills in a reply, which may report the failure";
        }
        else if (IsVisibleStatus(access, value))
        {
            _scenario!.HiddenFailureReason = "its handler sets a status, which may mark the work as failed";
        }
    }

    /// <summary>Returns the variable that an expression reads, if the function also returns it; otherwise null.</summary>
    private ILocalSymbol? FindReturnedLocal(IOperation? expression)
    {
        var source = expression is IFlowCaptureReferenceOperation capture ? _body.GetCaptureSource(capture.Id) : expression;
        return
            source?.UnwrapConversions() is ILocalReferenceOperation { Local: var variable }
            && Blocks.Any(block => Returns(block, variable))
            ? variable
            : null;

        static bool Returns(BasicBlock block, ILocalSymbol variable) =>
            block.FallThroughSuccessor?.Semantics == ControlFlowBranchSemantics.Return
            && block.BranchValue?.UnwrapConversions() is ILocalReferenceOperation returned
            && SymbolEqualityComparer.Default.Equals(returned.Local, variable);
    }

    /// <summary>Returns true for a status, or for a flag, text or object that a condition tests, which other code can see.</summary>
    private bool IsVisibleStatus(EvaluatedCall access, Value value)
    {
        if (access is not { DeclaringType.IsSource: true, Receiver: { } owner })
        {
            return false;
        }

        var isOtherObject = owner.IsUnknown || !owner.Equals(_context.This);
        var isPrivate = !isOtherObject && access.Member?.DeclaredAccessibility == Accessibility.Private;
        return value switch
        {
            EnumMember or Constant { Content: int and >= 400 and < 600 } when isOtherObject => true,
            EnumMember
            or Constant { Content: bool or string }
            or TextValue
            or Instance { Type.IsSource: true }
            or ErrorValue
            or ThrownException => !isPrivate && _graph.Program.IsTested(access.Name),
            _ => false,
        };
    }
}
