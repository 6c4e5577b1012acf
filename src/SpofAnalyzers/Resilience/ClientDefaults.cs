namespace SpofAnalyzers.Resilience;

/// <summary>Represents the defaults that apply to every client of <c>IHttpClientFactory</c>.</summary>
/// <param name="Resilience">The combined resilience of the defaults.</param>
/// <param name="Handlers">The handlers that <c>ConfigureHttpClientDefaults</c> adds, outermost first.</param>
/// <param name="ExternalSetupCall">A call of a setup method in another assembly that may add more handlers, or null.</param>
internal sealed record ClientDefaults(
    ResilienceFact Resilience,
    IReadOnlyList<HandlerStep> Handlers,
    IInvocationOperation? ExternalSetupCall
)
{
    public static ClientDefaults None { get; } = new(ResilienceFact.None, [], null);

    /// <summary>Returns the defaults that remain after <c>RemoveAllResilienceHandlers</c>.</summary>
    public ClientDefaults WithoutResilience() => new(ResilienceFact.None, [.. Handlers.Where(h => !h.IsResilienceHandler)], null);
}
