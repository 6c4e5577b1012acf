namespace SpofAnalyzers.Resilience;

/// <summary>What a call throws while its server is away. It decides which handler is a fallback.</summary>
internal sealed class Failure
{
    private const string Rejected = "Polly.ExecutionRejectedException";
    private const int FirstRefitThatWraps = 11;

    /// <summary>The exception and its bases.</summary>
    private readonly string[] _types;

    private Failure(params string[] types) => _types = [.. types, "System.Exception"];

    /// <summary>Of a client without a pipeline: one of these, by its library.</summary>
    public static Failure Usual { get; } =
        new("System.Net.Http.HttpRequestException", "Refit.ApiException", "Grpc.Core.RpcException");

    /// <summary>Refit puts whatever was thrown into an exception of its own. Run with 16.4.0; 9.0 lets the cause through.</summary>
    public static Failure Wrapped { get; } = new("Refit.ApiRequestException", "Refit.ApiExceptionBase");

    public static Failure TimedOut { get; } = new("Polly.Timeout.TimeoutRejectedException", Rejected);

    public static Failure OpenBreaker { get; } = new("Polly.CircuitBreaker.BrokenCircuitException", Rejected);

    public string Name => _types[0].Substring(_types[0].LastIndexOf('.') + 1);

    /// <summary>Of a method of a Refit interface, in the version that the project references and unless its settings say otherwise.</summary>
    public static Failure OfRefit(FactContext context, CancellationToken cancellationToken) =>
        context.Type(Wrapped._types[0]) is { } wrapper
        && context.MajorOf(wrapper.ContainingAssembly) >= FirstRefitThatWraps
        && !NamesInCode.NamesInCompilation(context).Mentions("TransportExceptionFactory", cancellationToken)
            ? Wrapped
            : Usual;

    /// <summary>True when a handler of that type takes it; one without a type takes all.</summary>
    public bool IsTakenBy(ITypeSymbol? type, FactContext context) =>
        type is null || type.SpecialType == SpecialType.System_Object || Array.Exists(_types, name => context.Is(type, name));
}
