using System.Collections.Immutable;

namespace Spof.Analysis.FaultTrees;

/// <summary>An uncompiled fault tree of named gates and events. See <see cref="FaultTreeCompiler.Compile"/>.</summary>
/// <param name="Name">The name of the model.</param>
/// <param name="Gates">The gates, in definition order.</param>
/// <param name="Events">The basic events.</param>
/// <param name="HouseEvents">The events that are fixed to true or false.</param>
public sealed record FaultTreeModel(
    string Name,
    ImmutableArray<GateDefinition> Gates,
    ImmutableArray<BasicEventDefinition> Events,
    ImmutableArray<HouseEventDefinition> HouseEvents
);

public sealed record GateDefinition(string Name, GateFormula Formula, FaultTreeLocation Location = default);

/// <summary>A leaf of the fault tree, such as the failure of one component.</summary>
/// <param name="Name">The name, which is unique among gates and events.</param>
/// <param name="Probability">The probability from 0 to 1, or null when unknown.</param>
/// <param name="Location">The location of the definition.</param>
public sealed record BasicEventDefinition(string Name, double? Probability = null, FaultTreeLocation Location = default);

public sealed record HouseEventDefinition(string Name, bool IsTrue, FaultTreeLocation Location = default);

/// <summary>A formula over gates and events.</summary>
public abstract record GateFormula
{
    public static GateFormula CreateReference(string name) => new ReferenceFormula(name);

    public static GateFormula CreateAnd(params GateFormula[] arguments) =>
        new OperationFormula(FormulaOperator.And, [.. arguments]);

    public static GateFormula CreateOr(params GateFormula[] arguments) =>
        new OperationFormula(FormulaOperator.Or, [.. arguments]);

    public static GateFormula CreateAtLeast(int minimum, params GateFormula[] arguments) =>
        new OperationFormula(FormulaOperator.AtLeast, [.. arguments], minimum);

    public static GateFormula CreateNot(GateFormula argument) => new OperationFormula(FormulaOperator.Not, [argument]);
}

public sealed record ReferenceFormula(string Name, FaultTreeLocation Location = default) : GateFormula;

public sealed record ConstantFormula(bool Value) : GateFormula;

/// <summary>A formula that applies a Boolean operator to other formulas.</summary>
/// <param name="Operator">The operator that combines the arguments.</param>
/// <param name="Arguments">The arguments, in source order.</param>
/// <param name="Minimum">
/// The minimum number of true arguments, for <see cref="FormulaOperator.AtLeast"/> and <see cref="FormulaOperator.Cardinality"/>.
/// </param>
/// <param name="Maximum">The maximum number of true arguments, for <see cref="FormulaOperator.Cardinality"/>.</param>
/// <param name="Location">The location of the formula.</param>
public sealed record OperationFormula(
    FormulaOperator Operator,
    ImmutableArray<GateFormula> Arguments,
    int Minimum = 0,
    int Maximum = 0,
    FaultTreeLocation Location = default
) : GateFormula;

public enum FormulaOperator
{
    And,
    Or,
    AtLeast,
    Not,
    Nand,
    Nor,

    /// <summary>True when an odd number of arguments are true.</summary>
    Xor,
    Imply,

    /// <summary>True when both arguments have the same value.</summary>
    Iff,

    /// <summary>True when the number of true arguments is between a minimum and a maximum.</summary>
    Cardinality,
}
