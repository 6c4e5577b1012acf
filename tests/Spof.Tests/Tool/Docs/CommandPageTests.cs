using System.CommandLine;
using System.CommandLine.Completions;
using System.Text.RegularExpressions;
using Spof.Tool.Commands;

namespace Spof.Tool.Tests.Docs;

/// <summary>The pages show only commands and options that the tool has. <c>SPOF_UPDATE=1</c> rewrites the generated tables.</summary>
public sealed partial class CommandPageTests
{
    /// <summary>An option that at least this many commands have is listed as a common option.</summary>
    private const int CommonFrom = 7;

    private readonly RootCommand _root = CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null);

    [Fact]
    public void Every_command_line_in_a_code_block_parses()
    {
        var lines = Find(CommandInBlock());

        Assert.True(lines.Length > 30);
        Assert.All(lines, line =>
        {
            var parsed = _root.Parse(line.Arguments);
            var problem = CommandLineTypos.FindTypoMessage(parsed) ?? string.Join(' ', parsed.Errors.Select(e => e.Message));
            Assert.True(problem.Length == 0, $"{line.Page}: spof {line.Arguments}: {problem}");
        });
    }

    /// <summary>A command in a sentence can omit required arguments and use placeholders, so only its names are checked.</summary>
    [Fact]
    public void Every_command_in_a_sentence_uses_existing_names()
    {
        var lines = Find(CommandInSentence());

        Assert.True(lines.Length > 30);
        Assert.All(lines, line =>
        {
            var problem = CommandLineTypos.FindTypoMessage(_root.Parse(line.Arguments));
            Assert.True(problem is null, $"{line.Page}: spof {line.Arguments}: {problem}");
        });
    }

    [Fact]
    public void The_reference_lists_every_command_and_option()
    {
        var commands = GetRunnableCommands(_root).ToArray();
        var options = commands
            .SelectMany(
                command => command.Options.Where(o => !o.Hidden && o.Name != "--format"),
                (command, option) => (command, option)
            )
            .GroupBy(use => (Name: FormatName(use.option), Description: Escape(use.option.Description)), use => use.command)
            .ToLookup(option => option.Count() >= CommonFrom);
        Dictionary<string, IEnumerable<string>> tables = new(StringComparer.Ordinal)
        {
            ["| Command | Description |\n|---|---|\n"] = commands.Select(c =>
                $"| `{string.Join(' ', [CommandLineTypos.GetFullCommandName(c), .. c.Arguments.Select(FormatName)])}` | {Escape(c.Description)} |\n"
            ),
            ["| Option | Description |\n|---|---|\n"] = options[true].Select(o => $"| `{o.Key.Name}` | {o.Key.Description} |\n"),
            ["| Option | Commands | Description |\n|---|---|---|\n"] = options[false]
                .Select(o =>
                    $"| `{o.Key.Name}` | {string.Join(", ", o.Select(c => CommandLineTypos.GetFullCommandName(c)["spof ".Length..]))} | {o.Key.Description} |\n"
                ),
        };

        var path = Checkout.GetPath("docs", "commands.md");
        var page = File.ReadAllText(path);
        foreach (var (header, rows) in tables)
        {
            Assert.Contains(header, page, StringComparison.Ordinal);
            page = Regex.Replace(page, Regex.Escape(header) + @"(\|.*\n)*", _ => header + string.Concat(rows));
        }

        DocumentationPages.AssertCurrent(path, page);
    }

    private static (string Page, string Arguments)[] Find(Regex pattern) =>
        [
            .. DocumentationPages.All.SelectMany(
                page => pattern.Matches(File.ReadAllText(page)),
                (page, match) => (DocumentationPages.GetName(page), match.Groups["args"].Value.Trim())
            ),
        ];

    private static IEnumerable<Command> GetRunnableCommands(Command parent) =>
        parent
            .Subcommands.SelectMany(command => GetRunnableCommands(command).Prepend(command))
            .Where(command => command.Action is not null);

    private static string FormatName(Argument argument)
    {
        var name = $"<{argument.Name}>{(argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")}";
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string FormatName(Option option)
    {
        var names = string.Join(", ", option.Aliases.Append(option.Name));
        var values = option.GetCompletions(CompletionContext.Empty).Select(item => item.Label).DefaultIfEmpty("value");
        var placeholder = (option.HelpName ?? string.Join('|', values)).Replace("|", @"\|", StringComparison.Ordinal);
        return option.ValueType == typeof(bool) ? names : $"{names} <{placeholder}>";
    }

    private static string Escape(string? text) => Regex.Replace(text ?? "", "[|<]", @"\$0");

    [GeneratedRegex(
        @"^ *(- run: |\$ )?(spof|dotnet spof|(dnx|dotnet tool exec) (--yes )?SpofAnalyzers\.Tool|dotnet run --project src/Spof\.Tool --) (?<args>[^#·|\n]+)",
        RegexOptions.Multiline
    )]
    private static partial Regex CommandInBlock();

    [GeneratedRegex(@"`spof (?<args>[a-z][^`]*)`")]
    private static partial Regex CommandInSentence();
}
