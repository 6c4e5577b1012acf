namespace SpofAnalyzers.Failures;

/// <summary>
/// Finds the remote calls below some code, and follows their exceptions outward. One instance serves one query.
/// </summary>
internal sealed class FailureSearch(FactContext context, CancellationToken cancellationToken)
{
    private readonly CallSites _sites = new(context, cancellationToken);
    private readonly FailureTracer _tracer = new(context, cancellationToken);
    private readonly FlowWalk _walk = FlowWalk.CreateAcrossMethods();
    private readonly Dictionary<IOperation, List<RemoteFailure>> _failuresByBody = [];

    /// <summary>Returns the ends of the failures in some code, and the call in that code from which each came.</summary>
    /// <param name="code">The code, including its lambdas.</param>
    /// <param name="boundary">The function at which traces stop.</param>
    /// <param name="isRelevant">Selects the ends to return.</param>
    public IEnumerable<(IOperation Call, FailureEnd End)> Find(
        IOperation code,
        IOperation boundary,
        Func<FailureEnd, bool> isRelevant
    )
    {
        var isInCallee = _failuresByBody.ContainsKey(boundary);
        return from site in _sites.Find(code)
            where RemoteFailure.CreateProbes(site).SelectMany(Trace).Any()
            from end in FindFailures(site, isInCallee).SelectMany(Trace)
            select (site, end);

        IEnumerable<FailureEnd> Trace(RemoteFailure failure) => _tracer.Trace(failure, boundary).Where(isRelevant);
    }

    /// <summary>Returns the failures with which a call throws or its task faults.</summary>
    private IEnumerable<RemoteFailure> FindFailures(IOperation site, bool isInCallee)
    {
        var (failures, functions) = _sites.Resolve(site, isInCallee);
        return failures.Concat(functions.SelectMany(FindEscaping).Select(failure => failure.MoveTo(site)));
    }

    /// <summary>Returns one failure for each kind of exception that leaves a function.</summary>
    private List<RemoteFailure> FindEscaping(IOperation function) =>
        _failuresByBody.TryGetValue(function, out var known) ? known : _walk.Follow(() => SearchCallee(function), []);

    private List<RemoteFailure> SearchCallee(IOperation function)
    {
        // A recursive call adds no failure.
        _failuresByBody[function] = [];
        var failures = Find(function, function, end => end.Kind == FailureEndKind.Escapes).Select(found => found.End.Failure);
        return _failuresByBody[function] = [
            .. failures.GroupBy(
                failure => string.Join(" ", failure.Exceptions),
                (_, same) => same.OrderBy(failure => failure.IsPresumed).First()
            ),
        ];
    }
}
