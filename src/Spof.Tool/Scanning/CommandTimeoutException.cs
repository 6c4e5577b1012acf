namespace Spof.Tool.Scanning;

/// <summary>The exception that is thrown when a command exceeds <c>--time-limit</c>. No output is written.</summary>
internal sealed class CommandTimeoutException(int seconds)
    : OperationCanceledException(
        $"The command timed out after {seconds} s (--time-limit). Nothing was written. {CurrentProcess.DescribeTime()}".TrimEnd()
    );
