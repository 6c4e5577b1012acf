namespace Spof.Tool.Scanning;

/// <summary>A scan that takes longer than the user lets it; nothing of it is written.</summary>
internal sealed class TimeLimitReached(int seconds)
    : OperationCanceledException($"The command timed out after {seconds} s (--time-limit). Nothing was written.");
