using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// The control-flow graph of a method, accessor, lambda, local function or initializer. It is safe for concurrent use.
/// </summary>
internal sealed class MethodBody
{
    private readonly MethodBody? _parent;
    private readonly Dictionary<CaptureId, IOperation> _captureSources = [];
    private readonly bool[] _canReturn;
    private readonly bool[] _isConditional;
    private readonly bool[] _hasHandlers;
    private ConcurrentDictionary<ControlFlowGraph, MethodBody>? _nested;

    private MethodBody(ControlFlowGraph graph, IMethodSymbol? method, SemanticModel model, MethodBody? parent)
    {
        Graph = graph;
        Method = method;
        Model = model;
        _parent = parent;
        Captured = parent?.Captured ?? new CapturedVariables(graph.OriginalOperation);
        var inputs = new UsedInputs(graph.OriginalOperation);
        UsesReceiver =
            inputs.UsesReceiver
            || method
                is null
                    or { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor }
                    or { IsAsync: true, ReturnsVoid: true };
        UsedCaptures = parent is null ? [] : [.. Captured.Variables.Where(inputs.Contains)];
        Parameters = method?.Parameters ?? ImmutableArray<IParameterSymbol>.Empty;
        HasOutParameters = Parameters.Any(parameter => parameter.RefKind is RefKind.Out or RefKind.Ref);
        UnusedParameters = [.. Parameters.Where(p => p.RefKind == RefKind.None && !inputs.Contains(p)).Select(p => p.Ordinal)];
        IsIterator = Captured.Iterators.Contains(Syntax);
        DefersExceptions = method is { IsAsync: true, ReturnsVoid: false } || IsIterator;
        _canReturn = FindReturningBlocks(graph);
        _isConditional = FindConditionalBlocks(graph);
        _hasHandlers = [.. graph.Blocks.Select(block => BodyInterpreter.GetHandlers(block).Any())];
        foreach (var block in graph.Blocks)
        {
            foreach (var operation in block.Operations)
            {
                if (operation is IFlowCaptureOperation capture)
                {
                    _captureSources[capture.Id] = capture.Value;
                }
            }
        }
    }

    public ControlFlowGraph Graph { get; }

    /// <summary>The method; null for the initializer of a field or property.</summary>
    public IMethodSymbol? Method { get; }

    /// <summary>The parameters of the method. The compiler would create a new array for each request.</summary>
    public ImmutableArray<IParameterSymbol> Parameters { get; }

    /// <summary>True if the method has an <c>out</c> or <c>ref</c> parameter.</summary>
    public bool HasOutParameters { get; }

    public SemanticModel Model { get; }

    public CapturedVariables Captured { get; }

    public SyntaxNode Syntax => Graph.OriginalOperation.Syntax;

    /// <summary>True if exceptions surface through the returned task or sequence instead of being thrown by the call.</summary>
    public bool DefersExceptions { get; }

    public bool IsIterator { get; }

    /// <summary>True if the result or the effects of the body can depend on <c>this</c>.</summary>
    public bool UsesReceiver { get; }

    /// <summary>The variables of enclosing functions that a lambda or local function can read.</summary>
    public ISymbol[] UsedCaptures { get; }

    /// <summary>The ordinals of the parameters that the body never reads.</summary>
    public int[] UnusedParameters { get; }

    /// <summary>True if the code has syntax errors, in which case the graph can lack calls.</summary>
    public bool HasSyntaxErrors =>
        Syntax.ContainsDiagnostics && Syntax.GetDiagnostics().Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);

    /// <summary>Creates the body of a declaration. Returns null if the compiler provides no control-flow graph for it.</summary>
    public static MethodBody? Create(SyntaxNode code, SemanticModel model, CancellationToken cancellationToken)
    {
        if (ControlFlowGraph.Create(code, model, cancellationToken) is not { } graph)
        {
            return null;
        }

        var method = code switch
        {
            EqualsValueClauseSyntax => null,
            ArrowExpressionClauseSyntax => (
                model.GetDeclaredSymbol(code.Parent!, cancellationToken) as IPropertySymbol
            )?.GetMethod,
            TypeDeclarationSyntax type => model
                .GetDeclaredSymbol(type, cancellationToken)
                ?.InstanceConstructors.FirstOrDefault(IsPrimaryConstructor),
            _ => model.GetDeclaredSymbol(code, cancellationToken) as IMethodSymbol,
        };
        return new(graph, method, model, null);
    }

    public static bool IsPrimaryConstructor(ISymbol symbol) =>
        symbol is IMethodSymbol { MethodKind: MethodKind.Constructor, DeclaringSyntaxReferences: [var reference] }
        && symbol.ContainingType.DeclaringSyntaxReferences.Any(type =>
            type.SyntaxTree == reference.SyntaxTree && type.Span == reference.Span
        );

    public MethodBody GetLambda(IFlowAnonymousFunctionOperation lambda) =>
        GetNested(Graph.GetAnonymousFunctionControlFlowGraph(lambda), lambda.Symbol);

    /// <summary>Returns the body of a local function that is in scope; null if it has none.</summary>
    public MethodBody? GetLocalFunction(IMethodSymbol function) =>
        Graph.LocalFunctions.Contains(function.OriginalDefinition, SymbolEqualityComparer.Default)
            ? GetNested(Graph.GetLocalFunctionControlFlowGraph(function.OriginalDefinition), function.OriginalDefinition)
            : _parent?.GetLocalFunction(function);

    /// <summary>Returns the expression that a flow capture holds. An assignment to the capture changes that expression.</summary>
    public IOperation? GetCaptureSource(CaptureId id) => _captureSources.TryGetValue(id, out var source) ? source : null;

    /// <summary>Returns false if every path from the block ends in a <c>throw</c> statement.</summary>
    public bool CanReturn(BasicBlock? block) => block is not null && _canReturn[block.Ordinal];

    /// <summary>Returns true if some path through the body skips the block.</summary>
    public bool IsConditional(BasicBlock block) => _isConditional[block.Ordinal];

    /// <summary>Returns true if a block is inside a <c>try</c> statement that has a <c>catch</c> clause.</summary>
    public bool HasHandlers(BasicBlock block) => _hasHandlers[block.Ordinal];

    private static bool[] FindReturningBlocks(ControlFlowGraph graph)
    {
        // A back edge counts as returning, because an endless loop is not an error path.
        var result = new bool[graph.Blocks.Length];
        for (var index = result.Length - 1; index >= 0; index--)
        {
            var block = graph.Blocks[index];
            result[index] =
                block.Kind == BasicBlockKind.Exit
                || CanReachExit(block.ConditionalSuccessor)
                || CanReachExit(block.FallThroughSuccessor);
        }

        return result;

        bool CanReachExit(ControlFlowBranch? branch) =>
            branch?.Destination is { } target
                ? target.Ordinal <= branch.Source.Ordinal || result[target.Ordinal]
                : branch?.Semantics == ControlFlowBranchSemantics.StructuredExceptionHandling;
    }

    private static bool[] FindConditionalBlocks(ControlFlowGraph graph)
    {
        var result = new bool[graph.Blocks.Length];
        var farthestTarget = 0;
        foreach (var block in graph.Blocks)
        {
            result[block.Ordinal] = farthestTarget > block.Ordinal;
            farthestTarget = Math.Max(farthestTarget, block.ConditionalSuccessor?.Destination?.Ordinal ?? 0);
            farthestTarget = Math.Max(farthestTarget, block.FallThroughSuccessor?.Destination?.Ordinal ?? 0);
        }

        return result;
    }

    private MethodBody GetNested(ControlFlowGraph graph, IMethodSymbol method) =>
        LazyInitializer.EnsureInitialized(ref _nested)!.GetOrAdd(graph, _ => new(graph, method, Model, this));
}
