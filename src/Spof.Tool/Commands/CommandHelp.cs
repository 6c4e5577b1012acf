using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Spof.Tool.Commands;

/// <summary>What <c>--help</c> shows besides arguments and options: examples, and how the command ends.</summary>
internal static class CommandHelp
{
    private const int Width = 100;

    private static readonly Dictionary<string, (string Command, string Does)[]> Examples = new(StringComparer.Ordinal)
    {
        ["scan"] =
        [
            ("spof scan", "the solution and manifests below this folder"),
            ("spof scan src/Shop.slnx -v normal", "one solution, with the chain of evidence of each finding"),
            ("spof scan -o spof.sarif -o spof.json", "also write files, for code scanning and for later questions"),
            ("spof scan -o report.html", "a page to click through and pass around"),
            ("spof scan --since origin/main", "only what this branch makes worse"),
            ("spof scan --fail-on warning", "end in exit code 1 from a warning on"),
        ],
        ["fail"] =
        [
            ("spof fail orders-db", "what stops without it, and what goes on"),
            ("spof fail web=1 zone-a", "one instance of web, and a zone"),
            ("spof fail orders-db --expect survive", "end in exit code 1 when an entry point stops"),
        ],
        ["advise"] =
        [
            ("spof advise", "all changes, the best first"),
            ("spof advise --budget 5", "which ones to make together for so much"),
        ],
        ["routes"] =
        [
            ("spof routes", "what each route, consumer and job needs"),
            ("spof routes Shop --format csv", "one program, a row a need"),
        ],
        ["explain"] =
        [
            ("spof explain orders-db", "what was found about it"),
            ("spof explain SPOF7001", "what a rule says, and why"),
        ],
        ["doctor"] = [("spof doctor", "what a scan lacks, and what mends it")],
        ["rules"] = [("spof rules --format json", "List all rules as JSON")],
        ["graph"] =
        [
            ("spof graph --format dot", "the whole system, for Graphviz"),
            ("spof graph --focus orders --depth 2", "one part of it, as Mermaid"),
        ],
        ["report"] = [("spof report spof.json -o report.html", "the page of an earlier scan")],
        ["diff"] =
        [
            ("spof diff HEAD", "what the files do that are not committed"),
            ("spof diff v1.2 v1.3 --format md", "between two commits, as a comment"),
        ],
        ["watch"] = [("spof watch", "beside the editor")],
        ["baseline"] = [("spof baseline create", "from now on, 'spof scan --new-only' fails only on what is new")],
        ["risk"] =
        [
            ("spof risk accept orders-db --owner shop --reason \"moves in May\" --until 2027-05-31", ""),
            ("spof risk list --expiring 30", ""),
        ],
        ["init"] = [("spof init --ci github", "a gate that is green today, and red for what gets worse")],
        ["config"] = [("spof config show --origin", "each setting, and who says so")],
        ["completions"] = [("spof completions bash", "its first line says where it goes")],
        ["fragment"] = [("spof fragment -o payments.spof.gz", "this repository, in its own pipeline")],
        ["merge"] =
        [
            ("spof merge work -o org.json -o org.html", "all repositories of a fleet as one system"),
            ("spof merge work --changed payments.spof.gz", "what one repository's change can reach"),
        ],
        ["fleet"] = [("spof fleet scan --repos repos.txt --work work --shard auto --resume", ""), ("spof fleet status work", "")],
        ["mcp"] = [("spof mcp src/Shop.slnx", "the command that an assistant starts")],
        ["faulttree"] = [("spof faulttree plant.xml --order 2", "single events and pairs that cause the top event")],
    };

    private static readonly (string Code, string Meaning)[] ExitCodes =
    [
        ("0", "finished, and nothing reaches the level that fails"),
        ("1", "finished, and something does (--fail-on, --expect)"),
        ("2", "wrong option, file or setting, or a fault of spof"),
        ("3", "nothing to analyse"),
        ("4", "no verdict: too little is known of what deploys the system"),
        ("130", "cancelled, or out of time"),
    ];

    public static void AddTo(RootCommand root)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new Help((HelpAction)option.Action!);
    }

    /// <summary>The usual help, and behind it what it has no place for.</summary>
    private sealed class Help(HelpAction usual) : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            usual.MaxWidth = Width;
            var result = usual.Invoke(parseResult);
            var output = parseResult.InvocationConfiguration.Output;
            if (
                Examples.TryGetValue(
                    Misspelled.FullName(parseResult.CommandResult.Command).Split(' ').ElementAtOrDefault(1) ?? "",
                    out var examples
                )
            )
            {
                Write(output, "Examples:", examples);
            }

            Write(output, "Exit codes:", ExitCodes);
            return result;
        }

        private static void Write(TextWriter output, string heading, (string Left, string Right)[] rows)
        {
            output.WriteLine(heading);
            var width = rows.Max(r => r.Left.Length);
            foreach (var (left, right) in rows)
            {
                output.WriteLine($"  {left.PadRight(width)}  {right}".TrimEnd());
            }

            output.WriteLine();
        }
    }
}
