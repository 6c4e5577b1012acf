using System.Numerics;
using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Tests.FaultTrees;

/// <summary>Evaluates a model for every state of its events. It is independent of the analysis under test.</summary>
internal sealed class TruthTable
{
    private readonly FaultTreeModel _model;
    private readonly Dictionary<string, GateFormula> _gates;
    private readonly Dictionary<string, int> _events;
    private readonly Dictionary<string, bool> _houses;
    private readonly bool[] _table;

    public TruthTable(FaultTreeModel model, string top)
    {
        _model = model;
        _gates = model.Gates.ToDictionary(g => g.Name, g => g.Formula);
        _events = model.Events.Select((e, i) => (e.Name, i)).ToDictionary();
        _houses = model.HouseEvents.ToDictionary(h => h.Name, h => h.IsTrue);
        _table = new bool[1 << model.Events.Length];
        for (var state = 0; state < _table.Length; state++)
        {
            _table[state] = Evaluate(GateFormula.CreateReference(top), state);
        }
    }

    /// <summary>Returns the sorted names of the event sets that cause the top event and have no subset that does.</summary>
    public List<string> FindMinimalCutSets()
    {
        var sets = new List<string>();
        for (var state = 0; state < _table.Length; state++)
        {
            if (_table[state] && EnumerateSetBits(state).All(e => !_table[state & ~(1 << e)]))
            {
                sets.Add(FormatCutSet(EnumerateSetBits(state).Select(e => _model.Events[e].Name)));
            }
        }

        sets.Sort(StringComparer.Ordinal);
        return sets;
    }

    public static string FormatCutSet(IEnumerable<string> events) => string.Join('+', events.Order(StringComparer.Ordinal));

    /// <summary>
    /// Returns the exact probability of the top event in units of 1/16^n, optionally with one event fixed as certain or
    /// impossible.
    /// </summary>
    public long ComputeProbabilityNumerator(int fixedEvent = -1, bool happens = false)
    {
        var values = Array.ConvertAll(_table, t => t ? 1L : 0);
        for (var e = _model.Events.Length - 1; e >= 0; e--)
        {
            var q =
                e != fixedEvent ? (long)(_model.Events[e].Probability!.Value * RandomTrees.Denominator)
                : happens ? RandomTrees.Denominator
                : 0;
            var half = 1 << e;
            for (var state = 0; state < half; state++)
            {
                values[state] = checked((q * values[state | half]) + ((RandomTrees.Denominator - q) * values[state]));
            }
        }

        return values[0];
    }

    public double Unit => Math.Pow(RandomTrees.Denominator, -_model.Events.Length);

    private static IEnumerable<int> EnumerateSetBits(int state)
    {
        for (; state != 0; state &= state - 1)
        {
            yield return BitOperations.TrailingZeroCount(state);
        }
    }

    private bool Evaluate(GateFormula formula, int state) =>
        formula switch
        {
            ConstantFormula constant => constant.Value,
            ReferenceFormula { Name: var name } when _events.TryGetValue(name, out var e) => (state >> e & 1) != 0,
            ReferenceFormula { Name: var name } when _houses.TryGetValue(name, out var house) => house,
            ReferenceFormula { Name: var name } => Evaluate(_gates[name], state),
            OperationFormula operation => Evaluate(operation, operation.Arguments.Count(a => Evaluate(a, state))),
            _ => throw new InvalidOperationException(),
        };

    private static bool Evaluate(OperationFormula operation, int count) =>
        operation.Operator switch
        {
            FormulaOperator.And => count == operation.Arguments.Length,
            FormulaOperator.Nand => count < operation.Arguments.Length,
            FormulaOperator.Or => count > 0,
            FormulaOperator.Nor or FormulaOperator.Not => count == 0,
            FormulaOperator.AtLeast => count >= operation.Minimum,
            FormulaOperator.Cardinality => count >= operation.Minimum && count <= operation.Maximum,
            FormulaOperator.Xor => count % 2 == 1,
            FormulaOperator.Iff => count != 1,
            _ => throw new InvalidOperationException(),
        };
}
