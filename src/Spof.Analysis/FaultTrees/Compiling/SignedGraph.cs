namespace Spof.Analysis.FaultTrees.Compiling;

/// <summary>A node that may be negated, or a constant.</summary>
/// <param name="Node">A node of a <see cref="SignedGraph"/>, or <see cref="ConstantNode"/> for a constant.</param>
/// <param name="IsNegated">Whether the node is negated. The constant false is a negated constant.</param>
internal readonly record struct Literal(int Node, bool IsNegated)
{
    private const int ConstantNode = -1;

    public static Literal True { get; } = new(ConstantNode, false);

    public bool IsConstant => Node == ConstantNode;

    public bool IsTrue => IsConstant && !IsNegated;

    public bool IsFalse => IsConstant && IsNegated;

    public static Literal Constant(bool value) => new(ConstantNode, !value);

    public Literal Negate() => new(Node, !IsNegated);

    public Literal NegateIf(bool negate) => new(Node, IsNegated != negate);
}

/// <summary>
/// A gate graph in which constants are folded but negations remain. A gate is true when at least <see cref="Threshold"/> of its
/// arguments are true. The threshold <see cref="Odd"/> marks an exclusive or, which cannot be made coherent.
/// </summary>
internal sealed class SignedGraph(int eventCount)
{
    public const int Odd = -1;

    public int EventCount { get; } = eventCount;

    /// <summary>The arguments of each gate. The index of a gate is its node number minus the number of events.</summary>
    public List<Literal[]> Arguments { get; } = [];

    public List<int> Threshold { get; } = [];

    public List<GateDefinition> Definition { get; } = [];

    /// <summary>Returns a literal that is true when at least <paramref name="minimum"/> of the arguments are true.</summary>
    public Literal AtLeast(int minimum, IReadOnlyList<Literal> arguments, GateDefinition definition)
    {
        var variables = arguments.Where(a => !a.IsConstant).ToArray();
        var remaining = minimum - arguments.Count(a => a.IsTrue);
        if (remaining <= 0)
        {
            return Literal.True;
        }

        if (remaining > variables.Length)
        {
            return Literal.Constant(false);
        }

        return variables.Length == 1 ? variables[0] : AddGate(remaining, variables, definition);
    }

    public Literal Xor(IReadOnlyList<Literal> arguments, GateDefinition definition)
    {
        var variables = arguments.Where(a => !a.IsConstant).ToArray();
        var isInverted = arguments.Count(a => a.IsTrue) % 2 == 1;
        var result = variables.Length switch
        {
            0 => Literal.Constant(false),
            1 => variables[0],
            _ => AddGate(Odd, variables, definition),
        };
        return result.NegateIf(isInverted);
    }

    private Literal AddGate(int threshold, Literal[] arguments, GateDefinition definition)
    {
        Arguments.Add(arguments);
        Threshold.Add(threshold);
        Definition.Add(definition);
        return new Literal(EventCount + Arguments.Count - 1, false);
    }
}
