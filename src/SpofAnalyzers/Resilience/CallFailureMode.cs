namespace SpofAnalyzers.Resilience;

/// <summary>
/// Represents the exceptions that a call throws while its server is unavailable. They determine which catch clauses apply.
/// </summary>
internal sealed class CallFailureMode
{
    private const int FirstRefitVersionThatWrapsExceptions = 11;

    private CallFailureMode(params string[] exceptions) => Exceptions = exceptions;

    /// <summary>The full names of the exceptions that the call may throw.</summary>
    public IReadOnlyList<string> Exceptions { get; }

    public static CallFailureMode Http { get; } = new("System.Net.Http.HttpRequestException");

    public static CallFailureMode Grpc { get; } = new("Grpc.Core.RpcException");

    /// <summary>The exceptions of an HTTP, Refit or gRPC client that has no resilience pipeline.</summary>
    public static CallFailureMode HttpClientErrors { get; } = new([.. Http.Exceptions, "Refit.ApiException", .. Grpc.Exceptions]);

    /// <summary>
    /// The exception in which Refit wraps any failure. Measured with 16.4.0; version 9.0 throws the original exception.
    /// </summary>
    public static CallFailureMode RefitWrapped { get; } = new("Refit.ApiRequestException");

    public static CallFailureMode PollyTimeout { get; } = new("Polly.Timeout.TimeoutRejectedException");

    public static CallFailureMode OpenCircuit { get; } = new("Polly.CircuitBreaker.BrokenCircuitException");

    public string FirstExceptionName => Exceptions[0].Substring(Exceptions[0].LastIndexOf('.') + 1);

    /// <summary>
    /// Returns the exceptions of a Refit interface method, based on the referenced version and the Refit settings.
    /// </summary>
    public static CallFailureMode GetForRefit(FactContext context, CancellationToken cancellationToken)
    {
        if (context.GetTypeByMetadataName(RefitWrapped.Exceptions[0]) is not { } wrapper)
        {
            return HttpClientErrors;
        }

        var wrapsByDefault = context.GetMajorVersion(wrapper.ContainingAssembly) >= FirstRefitVersionThatWrapsExceptions;
        if (!wrapsByDefault)
        {
            return HttpClientErrors;
        }

        var hasCustomFactory = CompilationIdentifiers.Get(context).Contains("TransportExceptionFactory", cancellationToken);
        return hasCustomFactory ? HttpClientErrors : RefitWrapped;
    }

    /// <summary>
    /// Returns the exceptions of a call to a database, cache or broker, from the model of the library that declares the method.
    /// </summary>
    public static CallFailureMode GetForServerCall(IOperation call, FactContext context)
    {
        var assembly = Callees.GetTargets(call).FirstOrDefault()?.ContainingAssembly?.Name ?? "";
        var libraries = context.Options.Models.Libraries.Where(library => library.Exceptions.Length > 0).ToList();
        var declaringLibraries = libraries.FindAll(library => library.MatchesPackage(assembly));

        // Entity Framework Core, ADO.NET and methods in source pass on the exception of any provider.
        var exceptions = (declaringLibraries.Count > 0 ? declaringLibraries : libraries)
            .SelectMany(library => library.Exceptions)
            .Distinct()
            .ToList();
        var referenced = exceptions.FindAll(name => context.GetTypeByMetadataName(name) is not null);
        return new([.. referenced.Count > 0 ? referenced : exceptions]);
    }
}
