namespace SpofAnalyzers.Resilience;

/// <summary>What a call throws while its server is away. It decides which handler is a fallback.</summary>
internal sealed class Failure
{
    private const int FirstRefitThatWraps = 11;

    private Failure(params string[] exceptions) => Exceptions = exceptions;

    /// <summary>The full names of the exceptions that the call may throw.</summary>
    public IReadOnlyList<string> Exceptions { get; }

    /// <summary>Of a client without a pipeline: one of these, by its library.</summary>
    public static Failure Usual { get; } =
        new("System.Net.Http.HttpRequestException", "Refit.ApiException", "Grpc.Core.RpcException");

    /// <summary>Refit puts whatever was thrown into an exception of its own. Run with 16.4.0; 9.0 lets the cause through.</summary>
    public static Failure Wrapped { get; } = new("Refit.ApiRequestException");

    public static Failure TimedOut { get; } = new("Polly.Timeout.TimeoutRejectedException");

    public static Failure OpenBreaker { get; } = new("Polly.CircuitBreaker.BrokenCircuitException");

    public string Name => Exceptions[0].Substring(Exceptions[0].LastIndexOf('.') + 1);

    /// <summary>Of a method of a Refit interface, in the version that the project references and unless its settings say otherwise.</summary>
    public static Failure OfRefit(FactContext context, CancellationToken cancellationToken) =>
        context.Type(Wrapped.Exceptions[0]) is { } wrapper
        && context.MajorOf(wrapper.ContainingAssembly) >= FirstRefitThatWraps
        && !NamesInCode.NamesInCompilation(context).Mentions("TransportExceptionFactory", cancellationToken)
            ? Wrapped
            : Usual;

    /// <summary>Returns the failure of a call that needs a server. The library that declares the method selects the exceptions.</summary>
    public static Failure GetForServerCall(IOperation call, FactContext context)
    {
        var assembly = Callees.GetTargets(call).FirstOrDefault()?.ContainingAssembly?.Name ?? "";
        var libraries = context.Options.Models.Libraries.Where(library => library.Exceptions.Length > 0).ToList();
        var owners = libraries.FindAll(library => library.Owns(assembly));

        // Entity Framework Core, ADO.NET and methods in source pass on the exception of any provider.
        var exceptions = (owners.Count > 0 ? owners : libraries).SelectMany(library => library.Exceptions).Distinct().ToList();
        var referenced = exceptions.FindAll(name => context.Type(name) is not null);
        return new([.. referenced.Count > 0 ? referenced : exceptions]);
    }
}
