namespace SpofAnalyzers.Interpreter;

/// <summary>Represents a dependency and the condition under which a connection leads to it.</summary>
internal sealed record DependencyTarget(RemoteDependency Dependency, Condition Condition)
{
    /// <summary>Why it is unknown which of several stores the connection leads to; null if it has only this one.</summary>
    public string? ChoiceReason { get; init; }
}

/// <summary>
/// Represents the connection that the clients of one server share. Its dependencies are resolved after all code has been
/// evaluated, because startup code can use a client before the callback that sets its address has run.
/// </summary>
/// <param name="candidates">The dependencies that fact extraction found for the client's creation or type.</param>
internal sealed class ClientConnection(IReadOnlyList<RemoteDependency> candidates)
{
    private readonly Dictionary<int, Instance> _clients = [];

    public IReadOnlyList<RemoteDependency> Candidates { get; } = candidates;

    /// <summary>The kind of server, or null if only the client's type is known and no dependency matches it.</summary>
    public Server? Server { get; init; } = candidates.FirstOrDefault()?.Server;

    /// <summary>
    /// The type through which code obtained the client; null if the analysis has seen the call that creates it.
    /// </summary>
    public ClosedType? ServiceType { get; init; }

    /// <summary>The key of a keyed service; null for others.</summary>
    public Value? ServiceKey { get; init; }

    /// <summary>The name under which a client factory provides the client; null for the default client.</summary>
    public Value? FactoryName { get; set; }

    /// <summary>The call that creates or registers the client; null if only its type is known.</summary>
    public EvaluatedCall? CreationCall { get; init; }

    /// <summary>
    /// Supplies the dependencies in place of matching <see cref="Candidates"/> by address or type; usually null.
    /// </summary>
    public Func<IReadOnlyList<DependencyTarget>>? TargetResolver { get; init; }

    /// <summary>The address that code sets on the client, or null if it is unknown.</summary>
    public Value? Address { get; set; }

    /// <summary>The models that describe the members of its clients; null until they are first needed.</summary>
    public Library[]? Libraries { get; set; }

    /// <summary>The calls that add message handlers to an HTTP client.</summary>
    public IReadOnlyList<EvaluatedCall> MessageHandlerCalls { get; init; } = [];

    public bool IsDbContext =>
        ServiceType?.FindLibraryType("DbContext") is not null || Candidates.Any(candidate => candidate.IsDbContext);

    /// <summary>Returns a connection that leads to one dependency.</summary>
    public static ClientConnection FromDependency(RemoteDependency dependency) =>
        new([dependency]) { TargetResolver = () => [new(dependency, Condition.True)] };

    /// <summary>Returns the placeholder object that represents all clients of a type that use this connection.</summary>
    public Instance GetClient(ClosedType? type) =>
        _clients.GetOrAdd(type?.Id ?? -1, _ => new(type) { Connection = this, IsPlaceholder = true });

    /// <summary>Returns true if the model of the client lists a method as one that waits for messages.</summary>
    public bool IsReceiveMethod(string name) =>
        Candidates.Any(candidate => candidate.Library?.RemoteCalls?.ReceiveMethodNames.Contains(name) == true);
}

/// <summary>Represents a call that leaves the process.</summary>
/// <param name="Connection">The connection of the client that makes the call.</param>
/// <param name="Site">The syntax of the call.</param>
internal sealed record RemoteCall(ClientConnection Connection, SyntaxNode Site)
{
    /// <summary>True if a library enumerates a query that it received.</summary>
    public bool IsQuery { get; init; }

    /// <summary>The static type of the client; null if the code does not call a client itself.</summary>
    public ClosedType? ClientType { get; init; }

    /// <summary>The method of an HTTP request, in any case; null if it is unknown, and for other calls.</summary>
    public string? Verb { get; init; }

    /// <summary>The URL of an HTTP request; null for other calls.</summary>
    public Value? Url { get; init; }

    /// <summary>
    /// The route of the called program, such as <c>GET /orders/{id}</c> or <c>grpc Place</c>; null if it is unknown.
    /// </summary>
    public string? Route { get; init; }

    /// <summary>The result with which the call reports an outage; null if it throws.</summary>
    public Value? FailureResult { get; init; }

    /// <summary>What the call does with the data of its server.</summary>
    public StoreOperation Operation { get; init; } = StoreOperation.Write;
}

/// <summary>Specifies what a call does with the data of its server, from the least to the most demanding.</summary>
internal enum StoreOperation
{
    /// <summary>A replica can serve the call.</summary>
    Read,

    /// <summary>The call changes data, or its model does not specify that it only reads.</summary>
    Write,

    /// <summary>The call takes a lock.</summary>
    Lock,
}
