namespace SpofAnalyzers.State;

/// <summary>Recognizes memory that only repeats what a server knows, such as "this index exists".</summary>
internal sealed class SetupMarks(LongLivedMemory memory, FactContext context)
{
    private readonly List<IOperation> _pureReads =
    [
        .. memory.Reads.Select(read => read.Site).Except(memory.Writes.Select(write => write.Site)),
    ];

    /// <summary>Returns true if a write only lets its function skip calls that it could repeat without harm.</summary>
    public bool IsMark(IOperation write)
    {
        var function = write.GetEnclosingFunction();
        var guards = _pureReads.Select(read => FindGuard(read, write, function));
        var guardsItself = write
            .GetAncestors()
            .OfType<IConditionalOperation>()
            .FirstOrDefault(g => g.Condition.Syntax.Contains(write.Syntax));
        if (guards.Contains(null) || (guards.FirstOrDefault() ?? guardsItself) is not { } guard)
        {
            return false;
        }

        // The path of the write ends with its block, if that returns.
        var start = guard.Syntax.Contains(write.Syntax) ? guard.WhenTrue.Syntax.SpanStart : guard.Syntax.Span.End;
        var path = write
            .GetAncestors()
            .FirstOrDefault(outer => outer == guard || outer is IBlockOperation { Operations: [.., IReturnOperation] })
            ?? function;
        var calls = Callees
            .GetCalls(function)
            .Where(call => call.Syntax.SpanStart >= start && call.Syntax.Span.End <= path.Syntax.Span.End && MayHaveEffect(call))
            .ToList();
        return calls.Count > 0 && calls.TrueForAll(IsRepeatable);
    }

    /// <summary>Returns the test that encloses the write, or that returns without a result before it; null for any other read.</summary>
    private static IConditionalOperation? FindGuard(IOperation read, IOperation write, IOperation function) =>
        read.GetAncestors().OfType<IConditionalOperation>().FirstOrDefault() is { WhenFalse: null } guard
        && guard.Condition.Syntax.Contains(read.Syntax)
        && guard.GetEnclosingFunction() == function
        && (
            guard.Syntax.Contains(write.Syntax)
            || guard.WhenTrue
                is IReturnOperation { ReturnedValue: null }
                    or IBlockOperation { Operations: [IReturnOperation { ReturnedValue: null }] }
        )
            ? guard
            : null;

    private bool MayHaveEffect(IInvocationOperation call) =>
        !memory.Accesses.Any(access => access.Site == call)
        && (
            !call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
            || call.TargetMethod.ContainingType.IsInNamespace("System.IO")
            || LibrarySources.ClassifyCall(call, context) == ValueSources.Loaded
            || (call.Parent is IAwaitOperation && call.TargetMethod.Name != "ConfigureAwait")
        );

    private static bool IsRepeatable(IInvocationOperation call) =>
        call.TargetMethod is { DeclaringSyntaxReferences.IsEmpty: true, Name: var name }
        && (name is "CreateDirectory" or "PutAsync" || name.Contains("Exists") || MethodNameVerbs.IsReadMethod(name));
}
