namespace Spof.Analysis.FaultTrees;

/// <summary>Validates a model, folds its constants, and passes the result to <see cref="CoherentTreeBuilder"/>.</summary>
internal sealed class FaultTreeCompiler
{
    private readonly FaultTreeModel _model;
    private readonly FaultTreeSymbolTable _names;
    private readonly SignedGateGraph _graph;
    private readonly BooleanLiteral[] _literalByGate;

    private FaultTreeCompiler(FaultTreeModel model)
    {
        _model = model;
        _names = new FaultTreeSymbolTable(model);
        _graph = new SignedGateGraph(model.Events.Length);
        _literalByGate = new BooleanLiteral[model.Gates.Length];
    }

    /// <summary>Validates a model and compiles the part that its top event depends on.</summary>
    /// <param name="model">The model to compile.</param>
    /// <param name="top">The name of the top gate, or null to use the only gate that no other gate refers to.</param>
    /// <exception cref="FaultTreeException">
    /// A name is undefined or defined twice, gates form a cycle, the top gate is ambiguous, or the tree is not coherent because a
    /// negation cannot be eliminated.
    /// </exception>
    public static FaultTree Compile(FaultTreeModel model, string? top = null)
    {
        foreach (var e in model.Events)
        {
            if (e.Probability is { } q && !(q >= 0 && q <= 1))
            {
                throw new FaultTreeException(
                    FormattableString.Invariant($"the probability of '{e.Name}' is {q}; it lies between 0 and 1"),
                    e.Location
                );
            }
        }

        var compiler = new FaultTreeCompiler(model);
        var order = new GateTopologicalOrder(model, compiler._names);
        var topGate = compiler.FindTopGate(order, top);
        foreach (var gate in order.SortedGates)
        {
            compiler._literalByGate[gate] = compiler.CompileFormula(model.Gates[gate].Formula, model.Gates[gate]);
        }

        return new CoherentTreeBuilder(model, compiler._graph).Build(compiler._literalByGate[topGate], model.Gates[topGate]);
    }

    private int FindTopGate(GateTopologicalOrder order, string? top)
    {
        if (top is not null)
        {
            return _names.TryFind(top, out var found) && found.Kind == FaultTreeSymbolKind.Gate
                ? found.Index
                : throw new FaultTreeException($"there is no gate '{top}'");
        }

        var roots = order.FindRootGates().ToArray();
        return roots.Length switch
        {
            1 => roots[0],
            0 => throw new FaultTreeException("the model has no gate"),
            _ => throw new FaultTreeException(
                $"several gates are used by no other one: {FormatGateNames(roots)}; name the top event"
            ),
        };
    }

    private string FormatGateNames(int[] gates)
    {
        const int MaxListedNames = 10;
        return string.Join(", ", gates.Take(MaxListedNames).Select(g => $"'{_model.Gates[g].Name}'"))
            + (gates.Length > MaxListedNames ? $" and {gates.Length - MaxListedNames} more" : "");
    }

    private BooleanLiteral CompileFormula(GateFormula formula, GateDefinition gate)
    {
        switch (formula)
        {
            case ConstantFormula constant:
                return BooleanLiteral.FromConstant(constant.Value);
            case ReferenceFormula reference:
                var found = _names.Find(reference, gate.Name);
                return found.Kind switch
                {
                    FaultTreeSymbolKind.BasicEvent => new BooleanLiteral(found.Index, false),
                    FaultTreeSymbolKind.HouseEvent => BooleanLiteral.FromConstant(_model.HouseEvents[found.Index].IsTrue),
                    _ => _literalByGate[found.Index],
                };
            default:
                var operation = (OperationFormula)formula;
                ValidateArguments(operation, gate);
                return ApplyOperator(operation, [.. operation.Arguments.Select(a => CompileFormula(a, gate))], gate);
        }
    }

    private BooleanLiteral ApplyOperator(OperationFormula operation, BooleanLiteral[] arguments, GateDefinition gate) =>
        operation.Operator switch
        {
            FormulaOperator.And => _graph.CreateAtLeast(arguments.Length, arguments, gate),
            FormulaOperator.Nand => _graph.CreateAtLeast(arguments.Length, arguments, gate).Negate(),
            FormulaOperator.Or => _graph.CreateAtLeast(1, arguments, gate),
            FormulaOperator.Nor => _graph.CreateAtLeast(1, arguments, gate).Negate(),
            FormulaOperator.AtLeast => _graph.CreateAtLeast(operation.Minimum, arguments, gate),
            FormulaOperator.Not => arguments[0].Negate(),
            FormulaOperator.Xor => _graph.CreateXor(arguments, gate),
            FormulaOperator.Iff => _graph.CreateXor(arguments, gate).Negate(),
            FormulaOperator.Imply => _graph.CreateAtLeast(1, [arguments[0].Negate(), arguments[1]], gate),
            // Cardinality: at least the minimum, and not more than the maximum.
            _ => _graph.CreateAtLeast(
                2,
                [
                    _graph.CreateAtLeast(operation.Minimum, arguments, gate),
                    _graph.CreateAtLeast(operation.Maximum + 1, arguments, gate).Negate(),
                ],
                gate
            ),
        };

    private static void ValidateArguments(OperationFormula operation, GateDefinition gate)
    {
        var count = operation.Arguments.Length;
        var problem = operation.Operator switch
        {
            FormulaOperator.Not when count != 1 => "'not' takes one argument",
            FormulaOperator.Imply or FormulaOperator.Iff when count != 2 =>
                $"'{operation.Operator.ToString().ToLowerInvariant()}' takes two arguments",
            FormulaOperator.AtLeast when operation.Minimum < 0 || operation.Minimum > count =>
                $"at least {operation.Minimum} of {count} arguments cannot be asked for",
            FormulaOperator.Cardinality
                when operation.Minimum < 0 || operation.Minimum > operation.Maximum || operation.Maximum > count =>
                $"from {operation.Minimum} to {operation.Maximum} of {count} arguments cannot be asked for",
            _ when count == 0 => "an operator has no argument",
            _ => null,
        };
        if (problem is not null)
        {
            throw new FaultTreeException(
                $"gate '{gate.Name}': {problem}",
                operation.Location == default ? gate.Location : operation.Location
            );
        }
    }
}
