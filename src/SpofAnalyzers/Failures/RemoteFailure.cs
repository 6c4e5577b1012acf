namespace SpofAnalyzers.Failures;

/// <summary>Represents the exception of a failed remote call on its way outward.</summary>
/// <param name="Method">The name of the remote method.</param>
/// <param name="Exceptions">The full names of the types that the exception can have at <see cref="Site"/>.</param>
/// <param name="Path">The calls and delegates that it has passed, innermost first. The first is the remote call.</param>
internal sealed record RemoteFailure(string Method, IReadOnlyList<string> Exceptions, IReadOnlyList<IOperation> Path)
{
    /// <summary>The exception with which <c>HttpClient</c> reports a timeout.</summary>
    public const string TimeoutException = "System.Threading.Tasks.TaskCanceledException";

    /// <summary>True if the server did not answer in time; false if it refused the connection.</summary>
    public bool IsTimeout { get; init; }

    /// <summary>True if no model describes the client, so that the type of its exception is a guess.</summary>
    public bool IsPresumed { get; init; }

    /// <summary>True if the call stores data or hands it to another service. A cache entry and a vendor's call do not count.</summary>
    public bool IsWrite { get; init; }

    /// <summary>The call that now fails, or the lambda or method group that fails when it is invoked.</summary>
    public IOperation Site => Path[Path.Count - 1];

    /// <summary>Returns failures that stand for those of any server. Code that survives them need not be searched.</summary>
    public static RemoteFailure[] CreateProbes(IOperation site) =>
        [new(Method: "", ["System.Exception"], [site]), new(Method: "", [TimeoutException], [site]) { IsTimeout = true }];

    public RemoteFailure MoveTo(IOperation site) => this with { Path = [.. Path, site] };
}
