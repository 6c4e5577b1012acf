namespace SpofAnalyzers.Interpreter;

/// <summary>Records library calls with their evaluated arguments, in evaluation order.</summary>
internal sealed class CallLog
{
    private readonly Dictionary<string, List<(int Index, EvaluatedCall Call)>> _byName = new(StringComparer.Ordinal);
    private readonly List<EvaluatedCall> _startup = [];
    private int _count;

    /// <summary>The names of the methods that are also logged outside of startup code.</summary>
    public HashSet<string> ObservedNames { get; } = new(StringComparer.Ordinal);

    /// <summary>The calls of startup code.</summary>
    public IReadOnlyList<EvaluatedCall> StartupCalls => _startup;

    /// <summary>
    /// Logs a call if startup code makes it or its name is in <see cref="ObservedNames"/>. Returns the call, with its path
    /// condition set if it was logged.
    /// </summary>
    public EvaluatedCall Add(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind == CallKind.Get || !(scope.IsStartup || ObservedNames.Contains(call.Name)))
        {
            return call;
        }

        call = call with { Condition = scope.FullCondition };
        _byName.GetOrAddNew(call.Name).Add((_count++, call));
        if (scope.IsStartup)
        {
            _startup.Add(call);
        }

        return call;
    }

    /// <summary>Returns the calls to members with any of the names. Each assignment to a property counts as a call.</summary>
    public IReadOnlyList<EvaluatedCall> Find(params IEnumerable<string> names) =>
        [
            .. names
                .SelectMany(name => _byName.TryGetValue(name, out var calls) ? calls : [])
                .OrderBy(entry => entry.Index)
                .Select(entry => entry.Call),
        ];
}
