namespace SpofAnalyzers.EntryPoints;

/// <summary>What starts work in a program. The names equal those of the result model.</summary>
internal enum EntryCategory
{
    Route,
    GrpcMethod,
    HubMethod,
    Consumer,
    Job,
    Background,
    Startup,
    Health,
    Other,
}

/// <summary>A route, consumer, job or other start of work.</summary>
/// <param name="Category">What it is.</param>
/// <param name="Name">The method and path, or the class that does the work.</param>
/// <param name="Scope">The root of its call graph. Its location is the declaration.</param>
internal sealed record Entry(EntryCategory Category, string Name, CallScope Scope)
{
    public SyntaxNode Location => Scope.Location;

    /// <summary>The call that maps it; null if a framework discovers it.</summary>
    public Call? Mapping { get; init; }

    /// <summary>The attributes of its handler, of the handler's parameters and of its class.</summary>
    public IReadOnlyList<AttributeData> Attributes { get; init; } = [];

    /// <summary>The condition under which the program has it.</summary>
    public Condition Condition { get; init; } = Condition.True;

    /// <summary>True for the <c>StartAsync</c> method of a hosted service. It is an entry point only if it leaves work running.</summary>
    public bool IsHostedStart { get; init; }

    /// <summary>The health checks that an Aspire integration adds, and that a setting can turn off.</summary>
    public CallNode? IntegrationChecks { get; init; }

    /// <summary>What its handler returns.</summary>
    public Value Result => Scope.Node.Result;

    public bool IsWeb =>
        Category is EntryCategory.Route or EntryCategory.Health or EntryCategory.GrpcMethod or EntryCategory.HubMethod;
}

/// <summary>One dependency of an entry point.</summary>
/// <param name="Dependency">The dependency.</param>
/// <param name="Need">The effect of its outage.</param>
/// <param name="Reason">Why it is not hard; null if it is.</param>
/// <param name="Path">The calls from the entry point to the remote call.</param>
internal sealed record EntryDependency(RemoteDependency Dependency, Need Need, string? Reason, IReadOnlyList<SyntaxNode> Path)
{
    /// <summary>The settings that must all hold for the entry point to have this dependency.</summary>
    public IReadOnlyList<ConditionTerm> When { get; init; } = [];

    /// <summary>The route that is called; null if it is unknown.</summary>
    public string? Route { get; init; }

    /// <summary>True if it is called only after another call has failed.</summary>
    public bool IsFallback => Need == Need.Soft && Reason == ExceptionFlow.FallbackReason;

    /// <summary>True if only the health check of an Aspire integration calls it.</summary>
    public bool IsOfIntegration { get; init; }
}

/// <summary>An entry point with its dependencies.</summary>
/// <param name="Entry">The entry point.</param>
/// <param name="Dependencies">Its dependencies, strongest first.</param>
/// <param name="UnresolvedCalls">The calls that could not be followed, with the reason.</param>
internal sealed record EntryResult(
    Entry Entry,
    IReadOnlyList<EntryDependency> Dependencies,
    IReadOnlyList<(string Reason, SyntaxNode Location)> UnresolvedCalls
);
