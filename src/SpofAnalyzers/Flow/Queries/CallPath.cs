namespace SpofAnalyzers.Flow;

/// <summary>One chain of calls that leads to an operation.</summary>
/// <param name="Calls">The operation, then the call of its method, and so on outward.</param>
/// <param name="IsCutShort">True if the path has further callers that were not followed.</param>
internal sealed record CallPath(IReadOnlyList<IOperation> Calls, bool IsCutShort)
{
    /// <summary>
    /// Returns the paths through all known callers; at least one. A path ends in a lambda, in a constructor, or in a method without
    /// known callers.
    /// </summary>
    public static IReadOnlyList<CallPath> FindAll(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var search = new FlowSearch<IOperation[]>(
            [
                [operation],
            ],
            path => path.Length < FlowLimits.MaxDepth ? Extend(path) : []
        );
        var paths = search.GetEnds().Select(path => new CallPath(path, Extend(path).Any())).ToList();
        if (search.IsCutShort)
        {
            paths.Add(new([operation], IsCutShort: true));
        }

        return paths;

        IEnumerable<IOperation[]> Extend(IOperation[] path) =>
            SourceBodies.BodiesInCompilation(context).EnclosingMethod(path[path.Length - 1], cancellationToken)
                is { MethodKind: not MethodKind.Constructor } method
                ? Callers
                    .Get(context)
                    .FindKnown(method, cancellationToken)
                    .Except(path)
                    .Select(IOperation[] (caller) => [.. path, caller])
                : [];
    }
}
