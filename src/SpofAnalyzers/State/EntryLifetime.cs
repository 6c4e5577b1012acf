namespace SpofAnalyzers.State;

/// <summary>Determines how the entries of long-lived memory end: with a connection, with a piece of work, by time, or never.</summary>
internal sealed class EntryLifetime(LongLivedMemory memory, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The longest lifetime of a mark or count that only throttles, in seconds.</summary>
    public const int MaxThrottleSeconds = 60;

    /// <summary>The longest lifetime of data that a user can simply ask for again, in seconds.</summary>
    public const int MaxShortSeconds = 30 * 60;

    private readonly List<MemoryAccess> _insertions =
    [
        .. memory.Writes.Where(w => w is { Kind: not ContainerOperation.Initialize, IsRemoval: false }),
    ];

    private readonly List<MemoryAccess> _removals = [.. memory.Accesses.Where(access => access.IsRemoval)];

    /// <summary>Returns true for a comparison of times or durations.</summary>
    public static bool IsTimeComparison(IOperation value) =>
        value
            is IBinaryOperation
            {
                Type.SpecialType: SpecialType.System_Boolean,
                LeftOperand: { Type.Name: "DateTime" or "DateTimeOffset" or "TimeSpan" }
                    or IPropertyReferenceOperation { Instance.Type.Name: "TimeSpan" }
            };

    /// <summary>Returns true if entries are removed when a SignalR connection or a Blazor circuit ends.</summary>
    public bool EndsWithConnection() =>
        _removals
            .Where(removal => removal.Kind == ContainerOperation.Remove)
            .SelectMany(removal => FindPaths(removal).GetLeaves())
            .Any(site =>
                site.GetEnclosingMember() is { IsOverride: true, Name: "OnDisconnectedAsync" or "OnCircuitClosedAsync" }
            );

    /// <summary>Returns true if the program itself removes an entry when it is done with it, and not because it is old.</summary>
    public bool EndsWithWork() => _removals.Exists(removal => EndsRun(removal) || (IsAutomatic(removal) && !IsExpiry(removal)));

    /// <summary>Returns true if code removes an entry whatever its age, as a successful sign-in clears the failed attempts.</summary>
    public bool CanBeReset() => _removals.Exists(removal => removal.Key is not null && !IsExpiry(removal));

    /// <summary>Returns the names of the entry points that remove an entry whatever its age.</summary>
    public IEnumerable<string> FindRemovingEntryPoints() =>
        _removals
            .Where(removal => removal.Kind == ContainerOperation.Remove)
            .Where(removal => !IsExpiry(removal) || removal.Site.Parent is not IExpressionStatementOperation)
            .SelectMany(removal => EntryPointNames.Find(removal.Site, context, cancellationToken));

    /// <summary>Returns the longest time for which an entry is valid: infinite without an expiry, and null if it is unknown.</summary>
    /// <param name="hasDeadline">True if the readers compare a time in each entry.</param>
    public double? GetSeconds(bool hasDeadline = false)
    {
        if (memory.CanExpire)
        {
            var lifetimes = _insertions.ConvertAll(GetSecondsInCache);
            return lifetimes.Contains(null) ? null : lifetimes.Max();
        }

        var sweeps = _removals.Where(IsExpiry).Select(removal => removal.Site.GetEnclosingFunction()).ToList();
        return sweeps.Count == 0 && !hasDeadline
            ? double.PositiveInfinity
            : GetParts(_insertions.SelectMany(write => write.Values).Concat(sweeps.SelectMany(FindTimeComparisons)))
                .Max(GetDuration);
    }

    /// <summary>Returns the seconds of <c>TimeSpan.FromMinutes(5)</c> or <c>now.AddMinutes(5)</c>; null for other values.</summary>
    private static double? GetDuration(IOperation value)
    {
        if (
            value
            is not IInvocationOperation
            {
                TargetMethod.ContainingType.Name: "DateTime" or "DateTimeOffset",
                Arguments: [{ Value.ConstantValue.Value: (int or double) and IConvertible amount }]
            } call
        )
        {
            return value.GetConstantSeconds();
        }

        int? unit = call.TargetMethod.Name switch
        {
            "AddSeconds" => 1,
            "AddMinutes" => 60,
            "AddHours" => 60 * 60,
            "AddDays" or "AddMonths" or "AddYears" => 24 * 60 * 60,
            _ => null,
        };
        return unit * Math.Abs(amount.ToDouble(provider: null));
    }

    /// <summary>The options of an entry are an argument, or statements of its factory. A sliding expiry keeps an entry that is in use.</summary>
    private double? GetSecondsInCache(MemoryAccess write)
    {
        var arguments = write.Site is IInvocationOperation call ? call.Arguments.Select(argument => argument.Value) : [];
        var statements =
            write.Kind == ContainerOperation.Insert && write.Site.Type?.Name == "ICacheEntry"
                ? write.Site.GetEnclosingFunction().Descendants()
                : write.Values.SelectMany(factory => factory.Descendants());
        var options = arguments
            .Except([write.Key!, .. write.Values])
            .Where(option => option.Type?.Name is not ("IMemoryCache" or "MemoryCache") && !option.ConstantValue.HasValue)
            .Concat(statements.Where(SetsExpiry))
            .ToList();
        var parts = GetParts(options).ToList();
        var isSliding = parts.Exists(part =>
            part
                is IPropertyReferenceOperation { Property.Name: "SlidingExpiration" }
                    or IInvocationOperation { TargetMethod.Name: "SetSlidingExpiration" }
        );
        var seconds = parts.Max(GetDuration);
        var isWrapped = write.Site is IInvocationOperation { TargetMethod.DeclaringSyntaxReferences.IsEmpty: false };
        return (options.Count == 0 && !isWrapped) || (isSliding && seconds > MaxThrottleSeconds)
            ? double.PositiveInfinity
            : seconds;

        static bool SetsExpiry(IOperation statement) =>
            statement switch
            {
                IAssignmentOperation { Target: IPropertyReferenceOperation { Property: var property } } => property
                    is { ContainingType.Name: "ICacheEntry", Name: not ("Value" or "Size" or "Priority") },
                _ => statement is IInvocationOperation { TargetMethod.ContainingType.Name: "CacheEntryExtensions" },
            };
    }

    private IEnumerable<IOperation> GetParts(IEnumerable<IOperation> values) =>
        values.SelectMany(value => ValueFlow.SearchSubexpressions(value, context, cancellationToken).GetNodes());

    /// <summary>Returns true if a comparison of times selects what is removed.</summary>
    private bool IsExpiry(MemoryAccess removal)
    {
        var selectors = removal
            .Site.GetAncestors()
            .Select(outer => (outer as IConditionalOperation)?.Condition ?? (outer as IForEachLoopOperation)?.Collection)
            .Concat(removal.Values)
            .OfType<IOperation>();
        var skips = removal
            .Site.GetAncestors()
            .OfType<ILoopOperation>()
            .SelectMany(loop => loop.Body.ChildOperations.OfType<IConditionalOperation>(), (_, skip) => skip.Condition);
        return GetParts(selectors.Concat(skips)).Any(IsTimeComparison);
    }

    private IEnumerable<IOperation> FindTimeComparisons(IOperation function) => GetParts([function]).Where(IsTimeComparison);

    /// <summary>Returns true if an event causes a removal, or if only workers, callbacks or the disposal of an entry do.</summary>
    private bool IsAutomatic(MemoryAccess removal)
    {
        var paths = FindPaths(removal);
        var starts = paths.GetLeaves().ToList();
        return paths.GetNodes().Any(site => site.Parent?.Parent is IEventAssignmentOperation)
            || (!starts.Exists(CodeTriggers.IsRequestOrMessage) && starts.Exists(IsWorkOfProgram));

        bool IsWorkOfProgram(IOperation site) =>
            CodeTriggers.Find(site) switch
            {
                CodeTrigger.Worker => true,
                CodeTrigger.Disposal => removal.Kind == ContainerOperation.Remove,
                _ => site is IMethodReferenceOperation || site.GetEnclosingFunction() is IAnonymousFunctionOperation,
            };
    }

    /// <summary>Returns true if the code that adds an entry always removes it later, or leaves that to a callback.</summary>
    private bool EndsRun(MemoryAccess removal)
    {
        var ends = FlowSearch
            .CreateAcrossMethods([removal.Site], site =>
                site != removal.Site && UnconditionalCode.IsConditional(site)
                    ? []
                    : CodeTriggers.FindCallers(site, context, cancellationToken)
            )
            .GetNodes()
            .ToList();
        return ends.Exists(end => end.Syntax.FirstAncestorOrSelf<FinallyClauseSyntax>() is not null)
            || _insertions.SelectMany(write => FindPaths(write).GetNodes()).Any(start => ends.Exists(end => Follows(end, start)));

        static bool Follows(IOperation end, IOperation start) =>
            start.Syntax.Span.End <= end.Syntax.SpanStart
            && start.GetAncestors().OfType<IBlockOperation>().FirstOrDefault() is { } block
            && block.Syntax.Contains(end.Syntax)
            && start is not IMethodReferenceOperation
            && !end.GetAncestors()
                .TakeWhile(outer => outer.Syntax != block.Syntax)
                .Any(outer => outer is IConditionalOperation or ICatchClauseOperation || IsHandler(outer));

        static bool IsHandler(IOperation code) =>
            code is IAnonymousFunctionOperation && CodeTriggers.FindForCallback(code) is not null;
    }

    private FlowSearch<IOperation> FindPaths(MemoryAccess access) =>
        CodeTriggers.SearchCallers(access.Site, context, cancellationToken);
}
