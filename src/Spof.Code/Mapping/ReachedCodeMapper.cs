using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Spof.Code.EntryPoints;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Exports the lines that a call graph contains, so that findings can be checked against it after it is cached.</summary>
internal static class ReachedCodeMapper
{
    private const int MaxConjunctions = 8;

    public static ReachedCode Map(CallGraph graph, IEnumerable<EntryPointAnalysisResult> results)
    {
        if (graph.IsStepLimitExceeded)
        {
            return ReachedCode.Unknown;
        }

        var rangesByPath = graph
            .ReachedBodies.GroupBy(body => body.Syntax.SyntaxTree.FilePath)
            .ToDictionary(file => file.Key, file => file.SelectMany(body => GetRanges(body, graph)).ToImmutableArray());
        var isComplete =
            graph is { UnresolvedSetupCall: null, HostCondition.IsFalse: false }
            && results.All(result => result.UnresolvedCalls.Count == 0)
            && !UnreachedClassEntryPoints.MayLibraryCallOtherClasses(graph);
        return new(rangesByPath, isComplete);
    }

    private static IEnumerable<CodeRange> GetRanges(MethodBody body, CallGraph graph)
    {
        var usage = graph.GetUsage(body);
        var method = ToRange(body.Syntax) with { When = FindSettings(usage, graph) };
        var dead = GetStatements(body.Graph.Blocks.Where(block => !usage.IsReached(block) && !IsInCatch(block.EnclosingRegion)));
        if (dead.Count == 0 || DeadCode.HasRefAliases(body.Syntax))
        {
            return [method];
        }

        var live = GetStatements(body.Graph.Blocks.Where(usage.IsReached));
        dead.RemoveAll(range => live.Exists(other => other.First <= range.Last && range.First <= other.Last));
        return [method, .. dead.Select(range => range with { IsDead = true })];
    }

    /// <summary>Returns the settings under which startup code calls a method or registers its service.</summary>
    private static ImmutableArray<SettingCondition>? FindSettings(BodyUsage usage, CallGraph graph)
    {
        var settings = Condition.False;
        foreach (var context in usage.Nodes.Keys)
        {
            var registration = context.This is Instance { IsPinned: true } service ? service.CreationCondition : Condition.True;
            settings = settings.Or((context.StartupCondition ?? registration).Assume(graph.HostCondition).GetPossibleSettings());
            if (settings.IsTrue)
            {
                return null;
            }
        }

        var conjunctions = settings.GetConjunctions().Take(MaxConjunctions + 1).ToList();
        return conjunctions.Count is 0 or > MaxConjunctions
            ? null
            : [.. conjunctions.Select(ProgramEntryPointMapper.ToModel).OfType<SettingCondition>()];
    }

    /// <summary>The interpreter enters a handler only for the exceptions that it models.</summary>
    private static bool IsInCatch(ControlFlowRegion? region) =>
        region is not null && (region.Kind == ControlFlowRegionKind.Catch || IsInCatch(region.EnclosingRegion));

    private static List<CodeRange> GetStatements(IEnumerable<BasicBlock> blocks) =>
        [
            .. blocks
                .SelectMany(block => block.Operations.Append(block.BranchValue))
                .OfType<IOperation>()
                .Select(operation => ToRange(operation.Syntax)),
        ];

    private static CodeRange ToRange(SyntaxNode node)
    {
        // The body of top-level statements is the whole file, which also declares types.
        var statements = (node as CompilationUnitSyntax)?.Members.OfType<GlobalStatementSyntax>();
        var end = statements?.LastOrDefault() ?? node;
        var lines = node.SyntaxTree.GetText().Lines;
        var start = lines.GetLinePosition(node.SpanStart);
        return new(start.Line + 1, lines.IndexOf(end.Span.End) + 1) { FirstColumn = start.Character + 1 };
    }
}
