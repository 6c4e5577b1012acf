using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>
/// Reads options from environment variables, such as <c>--fail-on</c> from <c>SPOF_FAIL_ON</c>. The command line takes
/// precedence.
/// </summary>
internal static class EnvironmentOptions
{
    public static string GetVariableName(Option option) =>
        "SPOF_" + option.Name.TrimStart('-').Replace('-', '_').ToUpperInvariant();

    /// <summary>Returns the arguments plus the options that only environment variables set.</summary>
    public static string[] AddToArguments(string[] args, ParseResult parsed)
    {
        var end = Array.IndexOf(args, "--") is >= 0 and var escape ? escape : args.Length;
        var added =
            from option in parsed.CommandResult.Command.Options
            let value = Environment.GetEnvironmentVariable(GetVariableName(option))
            where
                !string.IsNullOrEmpty(value)
                // PathOptions reads its own variable, because a path argument overrides it too.
                && option.Name != PathOptions.OptionName
                && parsed.CommandResult.Command is not RootCommand
                && parsed.GetResult(option) is null or { Implicit: true }
            select $"{option.Name}={(option is Option<bool> && value is "1" or "0" ? value == "1" : value)}";
        return [.. args[..end], .. added, .. args[end..]];
    }
}
