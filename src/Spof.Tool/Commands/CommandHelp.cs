using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Spof.Tool.Commands;

/// <summary>Extends <c>--help</c> with a command overview, examples and exit codes.</summary>
internal static class CommandHelp
{
    private const int Width = 100;

    private static readonly (string Command, string Description)[] Examples =
    [
        ("spof scan", "Scan the current folder"),
        ("spof scan src/Shop.slnx -v normal", "Scan one solution and show the evidence"),
        ("spof scan -o report.html", "Also write the HTML report"),
        ("spof scan -o spof.sarif -o spof.json", "Also write SARIF, and a result for use with --from"),
        ("spof scan --from spof.json -o report.html", "Write the HTML report of an earlier scan"),
        ("spof scan --since origin/main", "Show only what this branch makes worse"),
        ("spof scan --fail-on warning", "Exit with code 1 on warnings too"),
        ("spof fail orders-db", "Show the blast radius of orders-db"),
        ("spof fail orders-db ./shop", "The same for the system in the folder shop"),
        ("spof fail web=1 zone-a", "Fail one instance of web and a zone together"),
        ("spof fail orders-db --expect survive", "Exit with code 1 if a route or job is down"),
        ("spof advise", "List the most effective changes"),
        ("spof advise --budget 5", "Recommend a set of changes that costs at most 5"),
        ("spof fix", "Show the edits that resolve errors and warnings"),
        ("spof fix --write", "Make these edits"),
        ("spof fix orders-db", "Show the edit or an example for one component"),
        ("spof fix SPOF7001 --format diff", "Write a patch for one rule"),
        ("spof prove init", "Write the settings and requests for you to complete"),
        ("spof prove --trace", "Show which dependencies each request calls"),
        ("spof prove orders-db", "Test the service with outages of orders-db"),
        ("spof prove --expect survive", "Also require the routes to survive a short outage"),
        ("spof prove --since origin/main --yes", "Test the routes that this branch changes"),
        ("spof routes", "List the dependencies of each route, consumer and job"),
        ("spof routes Shop --format csv", "Export one program, with one row per dependency"),
        ("spof explain orders-db", "Show the findings about a component, with evidence and fixes"),
        ("spof explain SPOF7001", "Show the documentation of a rule"),
        ("spof doctor", "List what the scan could not read or resolve, with the YAML for spof.yml"),
        ("spof rules --format json", "List all rules as JSON"),
        ("spof graph --format dot", "Export the whole system for Graphviz"),
        ("spof graph --focus orders --depth 2", "Export the components near orders as Mermaid"),
        ("spof diff HEAD", "Show the effect of uncommitted changes"),
        ("spof diff v1.2 v1.3 --format md", "Compare two commits, as a pull request comment"),
        ("spof watch", "Show the effect of each save until you press Ctrl+C"),
        ("spof baseline create", "Record the current findings, so that only new ones fail the gate"),
        ("spof risk accept orders-db --owner shop --reason \"moves in May\" --until 90d", ""),
        ("spof risk list --expiring 30d", ""),
        ("spof init --ci github", "Set up a GitHub workflow that fails only on new findings"),
        ("spof config show --origin", "Show each setting and where it comes from"),
        ("spof completions bash", "Print the script. Its first line says how to install it"),
        ("spof fragment -o payments.spof.gz", "Write the fragment of this repository"),
        ("spof merge work -o org.json -o org.html", "Analyze all repositories as one system"),
        ("spof merge work --changed payments.spof.gz", "Analyze only what one repository affects"),
        ("spof fleet scan --repos repos.txt --work work --shard auto --resume", ""),
        ("spof fleet status work", ""),
        ("spof lsp", "Register this command as a language server in your editor"),
        ("spof mcp src/Shop.slnx", "Register this command as an MCP server in your assistant"),
    ];

    /// <summary>The commands that the overview describes, by task.</summary>
    private static readonly (string Heading, string[] Commands)[] MainCommands =
    [
        ("Find and understand:", ["scan", "fail", "explain", "routes", "doctor"]),
        ("Fix and verify:", ["advise", "fix", "prove"]),
    ];

    /// <summary>The commands that the overview only names, so that it fits on one screen.</summary>
    private static readonly (string Task, string Commands)[] OtherCommands =
    [
        ("Changes and CI", "init, diff, watch, baseline, risk"),
        ("Other tools", "graph, lsp, mcp"),
        ("Many repositories", "fragment, merge, fleet"),
        ("Reference", "rules, config, completions"),
    ];

    private static readonly (string Code, string Meaning)[] ExitCodes =
    [
        ("0", "Success. No finding reaches the --fail-on severity."),
        ("1", "The gate failed (--fail-on, --expect), or the service failed prove."),
        ("2", "An option, file or setting is invalid, or spof has an internal error."),
        ("3", "There is nothing to analyze."),
        ("4", "The result is inconclusive, for example because coverage is too low."),
        ("130", "The command was canceled or timed out."),
    ];

    public static void AddTo(RootCommand root)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new ExtendedHelpAction((HelpAction)option.Action!);
    }

    /// <summary>Writes the help of <c>spof</c> itself: the commands in groups, the everyday ones first.</summary>
    public static void WriteOverview(TextWriter output, Command root)
    {
        output.WriteLine($"spof {CommandLine.Version}");
        output.WriteLine(root.Description);
        output.WriteLine();
        output.WriteLine("Usage: spof <command> [<path>] [options]");
        output.WriteLine();
        var descriptions = root.Subcommands.ToDictionary(command => command.Name, command => command.Description ?? "");
        var width = MainCommands.SelectMany(group => group.Commands).Max(name => name.Length);
        foreach (var (heading, names) in MainCommands)
        {
            WriteSection(output, heading, [.. names.Select(name => (name.PadRight(width), descriptions[name]))]);
        }

        WriteSection(output, "More commands:", OtherCommands);
        output.WriteLine("Run 'spof <command> --help' for options and exit codes, or 'spof --version' for the version.");
    }

    /// <summary>Moves the options that all scanning commands have to the end, and hides arguments that would mislead.</summary>
    private static void Arrange(Command command)
    {
        var scanning = new Command("scan");
        new ScanOptions().AddTo(scanning);
        foreach (
            var option in command.Options.IntersectBy(scanning.Options.Select(shared => shared.Name), own => own.Name).ToList()
        )
        {
            command.Options.Remove(option);
            command.Options.Add(option);
        }

        foreach (var argument in command.Parents.OfType<Command>().SelectMany(parent => parent.Arguments))
        {
            argument.Hidden = true;
        }

        // The list of subcommands shows an optional argument as if it were required.
        foreach (var argument in command.Subcommands.SelectMany(subcommand => subcommand.Arguments))
        {
            argument.Hidden |= argument.Arity.MinimumNumberOfValues == 0;
        }
    }

    /// <summary>Returns the examples of a command and of its subcommands.</summary>
    private static (string Command, string Description)[] FindExamples(Command command)
    {
        var prefix = $"{CommandLineTypos.GetFullCommandName(command)} ";
        return [.. Examples.Where(example => $"{example.Command} ".StartsWith(prefix, StringComparison.Ordinal))];
    }

    private static void WriteSection(TextWriter output, string heading, (string Left, string Right)[] rows)
    {
        output.WriteLine(heading);
        var width = rows.Max(r => r.Left.Length);
        foreach (var (left, right) in rows)
        {
            output.WriteLine($"  {left.PadRight(width)}  {right}".TrimEnd());
        }

        output.WriteLine();
    }

    /// <summary>Writes the default help, followed by examples and exit codes.</summary>
    private sealed class ExtendedHelpAction(HelpAction defaultAction) : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            var output = parseResult.InvocationConfiguration.Output;
            if (parseResult.CommandResult.Command is RootCommand root)
            {
                WriteOverview(output, root);
                return (int)ExitCode.Passed;
            }

            Arrange(parseResult.CommandResult.Command);
            defaultAction.MaxWidth = Width;
            var result = defaultAction.Invoke(parseResult);
            var examples = FindExamples(parseResult.CommandResult.Command);
            if (examples.Length > 0)
            {
                WriteSection(output, "Examples:", examples);
            }

            WriteSection(output, "Exit codes:", ExitCodes);
            return result;
        }
    }
}
