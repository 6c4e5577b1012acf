using System.CommandLine;
using System.CommandLine.Parsing;

namespace Spof.Tool.Commands;

/// <summary>Says of an option or a command that does not exist that it does not, and what may be meant.</summary>
internal static class Misspelled
{
    /// <returns>The sentence; null where all options and commands exist.</returns>
    public static string? In(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;

        // What looks like an option and is none was taken for an argument; what follows "--" is one.
        var escaped = parsed
            .Tokens.SkipWhile(t => t.Type != TokenType.DoubleDash)
            .Select(t => t.Value)
            .ToHashSet(StringComparer.Ordinal);
        var arguments = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(a => a.Tokens).Select(t => t.Value);
        if (
            arguments.Concat(parsed.UnmatchedTokens).FirstOrDefault(t => t.Length > 1 && t[0] == '-' && !escaped.Contains(t)) is
            { } option
        )
        {
            var known = command
                .Options.Concat(parsed.RootCommandResult.Command.Options)
                .SelectMany(o => o.Aliases.Append(o.Name));
            return $"'{option}' is not an option of '{FullName(command)}'.{DidYouMean(option, known)}";
        }

        return command.Subcommands.Count > 0 && parsed.UnmatchedTokens is [var word, ..]
            ? Path.Exists(word)
                ? $"'{word}' is not a command. To scan it, run: spof scan {word}"
                : $"'{word}' is not a command.{DidYouMean(word, command.Subcommands.Select(c => c.Name))}"
            : null;
    }

    /// <summary>Such as "spof risk accept".</summary>
    public static string FullName(Command command) =>
        command is RootCommand ? "spof" : $"{FullName((Command)command.Parents.First())} {command.Name}";

    private static string DidYouMean(string text, IEnumerable<string> known)
    {
        var near = known
            .Select(k => (Name: k, Distance: EditDistance.Between(k, text)))
            .OrderBy(k => k.Distance)
            .ThenBy(k => k.Name, StringComparer.Ordinal)
            .First();
        return near.Distance <= text.TrimStart('-').Length / 2 ? $" Did you mean '{near.Name}'?" : "";
    }
}
