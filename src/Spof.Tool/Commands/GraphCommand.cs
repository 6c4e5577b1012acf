using System.CommandLine;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof graph</c>, which exports the dependency graph for other tools.</summary>
internal static class GraphCommand
{
    public static Command Create(TextWriter stdout, TextWriter stderr)
    {
        var source = new AssessmentSource(
            new FormatOptions(Array.ConvertAll(Enum.GetNames<GraphFormat>(), name => name.ToLowerInvariant()))
        );
        var focus = new Option<string[]>("--focus")
        {
            HelpName = "component",
            Description = "Show only this component and its neighbors. Repeatable.",
        };
        var depth = new Option<int>("--depth")
        {
            Description = "The number of dependencies to follow from the focus.",
            DefaultValueFactory = _ => 1,
        };
        depth.RequireAtLeast(0);
        var command = new Command("graph", "Export the dependency graph for Mermaid, Graphviz and other tools") { focus, depth };
        source.AddTo(command);
        command.SetActionWithTimeout(source.Scan.TimeoutOption, stdout, async (parsed, stdout, cancellationToken) =>
        {
            var assessment = await source.LoadAnalyzableAsync(parsed, stderr, cancellationToken);
            var (focusNames, targetName) = (parsed.GetValue(focus) ?? [], parsed.GetValue(source.Scan.TargetOption));
            DeploymentTarget[] targets =
            [
                .. targetName is null
                    ? assessment.System.AnalyzedTargets
                    : assessment.System.Targets.Where(t => t.Id == targetName || t.Name == targetName),
            ];
            var targetsWithFocus = Array.FindAll(targets, t =>
                focusNames.Length == 0 || !NodeSearch.FindAll(t, focusNames).IsEmpty
            );
            var target = targetsWithFocus switch
            {
                [] => throw NodeSearch.CreateNotFoundError(targets, focusNames),
                [var only] => only,
                var several => throw new UserError(
                    $"A graph shows one target. Select it with --target {string.Join(" or ", several.Select(t => t.Id))}."
                ),
            };
            var format = Enum.Parse<GraphFormat>(
                source.Output.GetFormat(parsed) ?? nameof(GraphFormat.Mermaid),
                ignoreCase: true
            );
            string[] focusIds = [.. NodeSearch.FindAll(target, focusNames).Select(node => node.Id)];
            var graphText = GraphExport.Export(assessment, target, format, focusIds, parsed.GetValue(depth))
                ?? throw new UserError(
                    $"The graph has more than {GraphExport.MaxMermaidEdges} edges, which is too many for Mermaid. Use --focus COMPONENT --depth N, or --format dot."
                );
            stdout.Write(graphText);
            return (int)ExitCode.Passed;
        });
        return command;
    }
}
