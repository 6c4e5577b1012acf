using System.CommandLine;
using System.Globalization;
using Spof.Tool.Scanning;

namespace Spof.Tool.Commands;

/// <summary>Creates the <c>--time-limit</c> option and runs commands within that timeout.</summary>
internal static class TimeLimitOption
{
    public static Option<int?> Create()
    {
        var option = new Option<int?>("--time-limit")
        {
            HelpName = "seconds",
            Description = "The timeout in seconds. A command that times out exits with code 130.",
        };
        option.Validators.Add(result =>
        {
            if (result.Tokens is not [var token])
            {
                return;
            }

            var isNumber = int.TryParse(token.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds);
            if (!isNumber || seconds is <= 0 or > MaxSeconds)
            {
                result.AddError($"--time-limit must be a number of seconds from 1 to {MaxSeconds}.");
            }
        });
        return option;
    }

    /// <summary>The maximum timeout, one day. Timers do not support much more than three weeks.</summary>
    private const int MaxSeconds = 24 * 60 * 60;

    /// <summary>Sets the action of a command. Its output is buffered, so that nothing is written if it times out.</summary>
    /// <param name="command">The command.</param>
    /// <param name="timeoutOption">The timeout option of the command.</param>
    /// <param name="stdout">The writer that receives the buffered output.</param>
    /// <param name="action">Writes the output and returns the exit code.</param>
    public static void SetActionWithTimeout(
        this Command command,
        Option<int?> timeoutOption,
        TextWriter stdout,
        Func<ParseResult, TextWriter, CancellationToken, Task<int>> action
    ) =>
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                using var bufferedOutput = new StringWriter { NewLine = stdout.NewLine };
                var code = await TimeoutRunner.RunAsync(
                    parsed.GetValue(timeoutOption),
                    timeoutToken => action(parsed, bufferedOutput, timeoutToken),
                    cancellationToken
                );
                stdout.Write(bufferedOutput.ToString());
                return code;
            }
        );
}
