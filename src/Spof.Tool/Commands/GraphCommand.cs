using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary><c>spof graph</c>: who needs whom, for other tools.</summary>
internal static class GraphCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource(
            new FormatOptions(Array.ConvertAll(Enum.GetNames<GraphFormat>(), name => name.ToLowerInvariant()))
        );
        var focus = new Option<string[]>("--focus")
        {
            HelpName = "node",
            Description = "Only this part and its neighbours; repeatable.",
        };
        var depth = new Option<int>("--depth")
        {
            Description = "How many links from the focus are followed.",
            DefaultValueFactory = _ => 1,
        };
        depth.AtLeast(0);
        var command = new Command("graph", "Who needs whom, as Mermaid, DOT, GraphML, Structurizr or Backstage") { focus, depth };
        source.AddTo(command);
        command.SetAnswer(source.Scan.TimeLimit, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var assessment = await source.LoadRunningAsync(parsed, stderr, cancellationToken);
            var (wanted, named) = (parsed.GetValue(focus) ?? [], parsed.GetValue(source.Scan.Target));
            DeploymentTarget[] targets =
            [
                .. named is null
                    ? assessment.System.JudgedTargets
                    : assessment.System.Targets.Where(t => t.Id == named || t.Name == named),
            ];
            var target = Array.FindAll(targets, t => wanted.Length == 0 || !NodeSearch.FindAll(t, wanted).IsEmpty) switch
            {
                [] => throw NodeSearch.NotFound(targets, wanted),
                [var only] => only,
                var several => throw new UserError(
                    $"a graph shows one target: choose with --target {string.Join(" or ", several.Select(t => t.Id))}"
                ),
            };
            stdout.Write(
                GraphExport.Text(
                    assessment,
                    target,
                    Enum.Parse<GraphFormat>(source.Output.GetFormat(parsed) ?? nameof(GraphFormat.Mermaid), ignoreCase: true),
                    [.. NodeSearch.FindAll(target, wanted).Select(node => node.Id)],
                    parsed.GetValue(depth)
                )
                    ?? throw new UserError(
                        $"more than {GraphExport.MostMermaidEdges} links are too many for Mermaid; take a part with --focus NODE --depth N, or --format dot"
                    )
            );
            return (int)ExitCode.Passed;
        });
        return command;
    }
}
