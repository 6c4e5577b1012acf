using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Represents an entry point of a program, such as a route, a message consumer or a job.</summary>
/// <param name="Category">The kind of entry point.</param>
/// <param name="Name">The HTTP method and path, or the name of the class that does the work.</param>
/// <param name="Scope">The root of the entry point's call graph, located at its declaration.</param>
internal sealed record ProgramEntryPoint(EntryKind Category, string Name, CallScope Scope)
{
    public SyntaxNode Location => Scope.Location;

    /// <summary>The startup call that maps the entry point, or null if a framework discovers it.</summary>
    public EvaluatedCall? MappingCall { get; init; }

    /// <summary>The attributes of the handler method, its parameters and its class.</summary>
    public IReadOnlyList<AttributeData> Attributes { get; init; } = [];

    /// <summary>The condition under which the entry point exists.</summary>
    public Condition Condition { get; init; } = Condition.True;

    /// <inheritdoc cref="ProgramEntry.IsRepeated"/>
    public bool IsRepeated { get; init; }

    /// <summary>True for a hosted service's <c>StartAsync</c>, which is an entry point only if it leaves work running.</summary>
    public bool IsHostedServiceStart { get; init; }

    /// <summary>True for the requests that a gateway forwards by its configuration. They pass only through its middleware.</summary>
    public bool IsReverseProxy { get; init; }

    /// <summary>True if an MVC filter inspects the result, and can set an error status.</summary>
    public bool HasErrorResultFilter { get; init; }

    /// <summary>The health checks that Aspire integrations add and that a setting can disable.</summary>
    public CallNode? AspireHealthChecks { get; init; }

    /// <summary>For startup, what the libraries that it configures do on their own; null for other entry points.</summary>
    public LibraryUses? LibraryUses { get; init; }

    /// <summary>The value that the handler returns.</summary>
    public Value Result => Scope.Node.Result;

    public bool IsWeb => Category is EntryKind.Route or EntryKind.Health or EntryKind.GrpcMethod or EntryKind.HubMethod;
}

/// <summary>Represents one dependency of an entry point.</summary>
/// <param name="Dependency">The remote dependency.</param>
/// <param name="Strength">The effect of the dependency's outage on the entry point.</param>
/// <param name="Reason">The reason that the dependency is not hard, or null for a hard dependency.</param>
/// <param name="Path">The calls from the entry point to the remote call.</param>
internal sealed record EntryDependency(
    RemoteDependency Dependency,
    CallDependencyStrength Strength,
    CallReason? Reason,
    IReadOnlyList<SyntaxNode> Path
)
{
    /// <summary>The settings that must all hold for the entry point to have this dependency.</summary>
    public IReadOnlyList<ConditionTerm> RequiredSettings { get; init; } = [];

    /// <summary>The route that is called; null if it is unknown.</summary>
    public string? Route { get; init; }

    /// <summary>True if the dependency is called only after another call has failed.</summary>
    public bool IsFallback => Strength == CallDependencyStrength.Soft && Reason?.Kind == ReasonKind.FallbackCall;

    /// <summary>True if only the health check of an Aspire integration calls the dependency.</summary>
    public bool IsOnlyInAspireHealthCheck { get; init; }

    /// <summary>True if a fallback handles a refused connection, but the exception of a timeout escapes it.</summary>
    public bool FailsOnTimeout { get; init; }

    /// <summary>True for one of the <see cref="LibraryUses"/>.</summary>
    public bool IsLibraryUse { get; init; }

    /// <inheritdoc cref="ProgramEntryDependency.EndsProcess"/>
    public bool EndsProcess { get; init; }

    /// <summary>The most demanding operation of the calls.</summary>
    public StoreOperation Operation { get; init; } = StoreOperation.Write;

    /// <inheritdoc cref="ProgramEntryDependency.IsAlternative"/>
    public bool IsAlternative { get; init; }
}

/// <summary>Represents an entry point with the dependencies that the analysis found.</summary>
/// <param name="Entry">The entry point.</param>
/// <param name="Dependencies">The dependencies, strongest first.</param>
/// <param name="UnresolvedCalls">The calls that could not be followed, with the reason.</param>
internal sealed record EntryPointAnalysisResult(
    ProgramEntryPoint Entry,
    IReadOnlyList<EntryDependency> Dependencies,
    IReadOnlyList<(CallReason Reason, SyntaxNode Location, UnresolvedTarget Target)> UnresolvedCalls
)
{
    /// <inheritdoc cref="ProgramEntry.WritesAt"/>
    public SyntaxNode? Write { get; init; }
}
