using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.EntryPoints;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Holds the conditions under which a program makes its setup calls. The libraries of a program share one instance.</summary>
internal sealed class StartupConditions
{
    private static readonly ConditionalWeakTable<Compilation, StartupConditions> ConditionsByProgram = [];

    private readonly Compilation[] _projects;
    private readonly Dictionary<SyntaxNode, Lazy<Condition>> _calls;
    private readonly Dictionary<string, Lazy<Condition>> _hostedServices;
    private readonly HashSet<SyntaxNode> _deadCode;

    private StartupConditions(Compilation program, CancellationToken cancellationToken)
    {
        _projects = [program, .. program.References.OfType<CompilationReference>().Select(reference => reference.Compilation)];
        var graph = new CallGraph(new(_projects, cancellationToken), owner => new ProgramFrameworkModel(
            owner,
            new([], LibraryModels.BuiltIn)
        ));
        StartupEvaluator.Evaluate(graph);
        _calls = graph.Log.StartupCalls.GroupBy(call => call.Syntax).ToDictionary(calls => calls.Key, Combine);
        _hostedServices = graph
            .Log.Find("AddHostedService")
            .Where(call => call.TypeArguments is [_])
            .GroupBy(call => call.TypeArguments[0].Name)
            .ToDictionary(calls => calls.Key, Combine);
        _deadCode = [.. new DeadCode(graph).FindAll()];

        Lazy<Condition> Combine(IEnumerable<EvaluatedCall> calls) =>
            CombineOnDemand([.. calls.Select(call => call.Condition)], graph.HostCondition);
    }

    /// <summary>Returns the conditions of a program. The first call evaluates its startup code. This method is thread-safe.</summary>
    public static StartupConditions Get(Compilation program, CancellationToken cancellationToken) =>
        ConditionsByProgram.GetValue(program, _ => new(program, cancellationToken));

    /// <summary>Returns the condition of a hosted service's class, or of the innermost call around another node; null if there is none.</summary>
    public Condition? Find(SyntaxNode node) =>
        node is TypeDeclarationSyntax type
            ? _hostedServices.GetValueOrDefault(type.Identifier.ValueText)?.Value
            : node.AncestorsAndSelf().Select(_calls.GetValueOrDefault).FirstOrDefault(condition => condition is not null)?.Value;

    /// <summary>Returns the condition under which the program adds the protection, or does not need it.</summary>
    public Condition GetSafeCondition(OptionalProtection protection) =>
        GetConditionOfAny(protection.Calls, "protection").Or(GetConditionOfAny(protection.Registrations, "registration").Not());

    private static Lazy<Condition> CombineOnDemand(Condition[] conditions, Condition hostStarts) =>
        new(() => conditions.Aggregate(Condition.False, (any, condition) => any.Or(condition)).Assume(hostStarts));

    private Condition GetConditionOfAny(IEnumerable<SyntaxNode> calls, string unknownName) =>
        calls.Aggregate(Condition.False, (any, call) => any.Or(GetCondition(call, unknownName)));

    private Condition GetCondition(SyntaxNode call, string unknownName)
    {
        if (_calls.TryGetValue(call, out var condition))
        {
            return condition.Value;
        }

        return
            call.AncestorsAndSelf().Any(_deadCode.Contains)
            || !_projects.Any(project => project.ContainsSyntaxTree(call.SyntaxTree))
            ? Condition.False
            : Condition.CreateEqualityTest(new(VariableKind.Branch, unknownName));
    }
}
