namespace Spof.Analysis.FaultTrees;

/// <summary>A node that may be negated, or a constant.</summary>
/// <param name="Node">A node of a <see cref="SignedGateGraph"/>, or <see cref="ConstantNode"/> for a constant.</param>
/// <param name="IsNegated">Whether the node is negated. The constant false is a negated constant.</param>
internal readonly record struct BooleanLiteral(int Node, bool IsNegated)
{
    private const int ConstantNode = -1;

    public static BooleanLiteral True { get; } = new(ConstantNode, false);

    public bool IsConstant => Node == ConstantNode;

    public bool IsTrue => IsConstant && !IsNegated;

    public static BooleanLiteral FromConstant(bool value) => new(ConstantNode, !value);

    public BooleanLiteral Negate() => new(Node, !IsNegated);

    public BooleanLiteral NegateIf(bool negate) => new(Node, IsNegated != negate);
}

/// <summary>
/// A gate graph in which constants are folded but negations remain. A gate is true when at least <see cref="Thresholds"/> of its
/// arguments are true. The threshold <see cref="XorThreshold"/> marks an exclusive or, which cannot be made coherent.
/// </summary>
internal sealed class SignedGateGraph(int eventCount)
{
    public const int XorThreshold = -1;

    public int EventCount { get; } = eventCount;

    /// <summary>The arguments of each gate. The index of a gate is its node number minus the number of events.</summary>
    public List<BooleanLiteral[]> Arguments { get; } = [];

    public List<int> Thresholds { get; } = [];

    public List<GateDefinition> GateDefinitions { get; } = [];

    /// <summary>Returns a literal that is true when at least <paramref name="minimum"/> of the arguments are true.</summary>
    public BooleanLiteral CreateAtLeast(int minimum, IReadOnlyList<BooleanLiteral> arguments, GateDefinition definition)
    {
        var variables = arguments.Where(a => !a.IsConstant).ToArray();
        var remaining = minimum - arguments.Count(a => a.IsTrue);
        if (remaining <= 0)
        {
            return BooleanLiteral.True;
        }

        if (remaining > variables.Length)
        {
            return BooleanLiteral.FromConstant(false);
        }

        return variables.Length == 1 ? variables[0] : AddGate(remaining, variables, definition);
    }

    public BooleanLiteral CreateXor(IReadOnlyList<BooleanLiteral> arguments, GateDefinition definition)
    {
        var variables = arguments.Where(a => !a.IsConstant).ToArray();
        var isInverted = arguments.Count(a => a.IsTrue) % 2 == 1;
        var result = variables.Length switch
        {
            0 => BooleanLiteral.FromConstant(false),
            1 => variables[0],
            _ => AddGate(XorThreshold, variables, definition),
        };
        return result.NegateIf(isInverted);
    }

    private BooleanLiteral AddGate(int threshold, BooleanLiteral[] arguments, GateDefinition definition)
    {
        Arguments.Add(arguments);
        Thresholds.Add(threshold);
        GateDefinitions.Add(definition);
        return new BooleanLiteral(EventCount + Arguments.Count - 1, false);
    }
}
