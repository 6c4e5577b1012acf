using System.CommandLine;
using System.CommandLine.Parsing;

namespace Spof.Tool.Commands;

/// <summary>Detects options and commands that do not exist, and suggests the most similar existing one.</summary>
internal static class CommandLineTypos
{
    /// <summary>Returns the error message for an unknown option or command, or null if all of them exist.</summary>
    public static string? FindTypoMessage(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;

        // The parser accepts an unknown option as an argument. Tokens after "--" really are arguments.
        var tokensAfterDoubleDash = parsed
            .Tokens.SkipWhile(t => t.Type != TokenType.DoubleDash)
            .Select(t => t.Value)
            .ToHashSet(StringComparer.Ordinal);
        var arguments = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(a => a.Tokens).Select(t => t.Value);
        var option = arguments
            .Concat(parsed.UnmatchedTokens)
            .FirstOrDefault(t => t.Length > 1 && t[0] == '-' && !tokensAfterDoubleDash.Contains(t));
        if (option is not null)
        {
            var optionNames = command
                .Options.Concat(parsed.RootCommandResult.Command.Options)
                .SelectMany(o => o.Aliases.Append(o.Name));
            return $"'{option}' is not an option of '{GetFullCommandName(command)}'.{FormatSuggestion(option, optionNames)}";
        }

        if (command.Subcommands.Count == 0 || parsed.UnmatchedTokens is not [var word, ..])
        {
            return null;
        }

        return Path.Exists(word)
            ? $"'{word}' is not a command. To scan it, run: spof scan {word}"
            : $"'{word}' is not a command.{FormatSuggestion(word, command.Subcommands.Select(c => c.Name))}";
    }

    /// <summary>Returns the name of a command with its parent commands, such as "spof risk accept".</summary>
    public static string GetFullCommandName(Command command) =>
        command is RootCommand ? "spof" : $"{GetFullCommandName((Command)command.Parents.First())} {command.Name}";

    private static string FormatSuggestion(string text, IEnumerable<string> validNames)
    {
        var closest = validNames
            .Select(k => (Name: k, Distance: EditDistance.Compute(k, text)))
            .OrderBy(k => k.Distance)
            .ThenBy(k => k.Name, StringComparer.Ordinal)
            .First();
        return closest.Distance <= text.TrimStart('-').Length / 2 ? $" Did you mean '{closest.Name}'?" : "";
    }
}
