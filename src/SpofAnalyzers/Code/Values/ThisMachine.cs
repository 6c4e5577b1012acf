namespace SpofAnalyzers.Code;

/// <summary>Tells code that talks to a server of the developer's own machine.</summary>
internal static class ThisMachine
{
    private static readonly string[] Names = ["localhost", "127.0.0.1", "[::1]"];

    /// <summary>
    /// True when the member around the operation names this machine, in an address or in a condition about one. The default of a setting that is
    /// not there (<c>configuration["Kafka"] ?? "localhost:9092"</c>) says nothing about the others.
    /// </summary>
    public static bool IsNamedAround(IOperation operation) =>
        operation
            .Root()
            .Descendants()
            .Any(o =>
                o.ConstantValue is { HasValue: true, Value: string text }
                && Array.Exists(Names, n => text.IndexOf(n, StringComparison.OrdinalIgnoreCase) >= 0)
                && o.Parent is not ICoalesceOperation
            );
}
