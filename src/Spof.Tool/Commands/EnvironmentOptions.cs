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
        var insertionIndex = Array.IndexOf(args, "--") is >= 0 and var doubleDashIndex ? doubleDashIndex : args.Length;
        var added = new List<string>();
        foreach (var option in parsed.CommandResult.Command.Options)
        {
            var value = Environment.GetEnvironmentVariable(GetVariableName(option));
            if (!string.IsNullOrEmpty(value) && CanSetFromEnvironment(option, parsed))
            {
                added.Add(FormatArgument(option, value));
            }
        }

        return [.. args[..insertionIndex], .. added, .. args[insertionIndex..]];
    }

    private static bool CanSetFromEnvironment(Option option, ParseResult parsed)
    {
        // PathOptions reads this option's variable itself, because a positional path argument also overrides it.
        if (option.Name == PathOptions.OptionName)
        {
            return false;
        }

        // The consent to run programs and to call remote hosts must be on the command line.
        if (option.Name is ProveCommand.AllowOptionName or ProveCommand.YesOptionName)
        {
            return false;
        }

        return parsed.CommandResult.Command is not RootCommand && parsed.GetResult(option) is null or { Implicit: true };
    }

    private static string FormatArgument(Option option, string value)
    {
        if (option is Option<bool> && value is "1" or "0")
        {
            return $"{option.Name}={value == "1"}";
        }

        return $"{option.Name}={value}";
    }
}
