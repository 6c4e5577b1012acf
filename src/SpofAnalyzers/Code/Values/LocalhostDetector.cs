namespace SpofAnalyzers.Code;

/// <summary>Detects code that connects to a server on the developer's own machine.</summary>
internal static class LocalhostDetector
{
    private static readonly string[] LocalhostNames = ["localhost", "127.0.0.1", "[::1]"];

    /// <summary>Returns true if the member that contains an operation has a string constant with a loopback host.</summary>
    /// <remarks>
    /// A default such as <c>configuration["Kafka"] ?? "localhost:9092"</c> does not count, because the setting may name any host.
    /// </remarks>
    public static bool IsLocalhostInEnclosingMember(IOperation operation) =>
        operation
            .GetRootOperation()
            .Descendants()
            .Any(o =>
                o.ConstantValue is { HasValue: true, Value: string text }
                && Array.Exists(LocalhostNames, n => text.IndexOf(n, StringComparison.OrdinalIgnoreCase) >= 0)
                && o.Parent is not ICoalesceOperation
            );
}
