namespace Spof.Analysis.FaultTrees;

/// <summary>A location in a fault tree input. The default value denotes an element that was created in code.</summary>
/// <param name="Source">The zero-based index of the input.</param>
/// <param name="Line">The one-based line number, or 0 when unknown.</param>
public readonly record struct Place(int Source, int Line);

/// <summary>An uncompiled fault tree of named gates and events. See <see cref="FaultTree.Compile"/>.</summary>
/// <param name="Name">The name of the model.</param>
/// <param name="Gates">The gates, in definition order.</param>
/// <param name="Events">The basic events.</param>
/// <param name="HouseEvents">The events that are fixed to true or false.</param>
public sealed record FaultTreeModel(
    string Name,
    ImmutableArray<GateDefinition> Gates,
    ImmutableArray<EventDefinition> Events,
    ImmutableArray<HouseDefinition> HouseEvents
);

public sealed record GateDefinition(string Name, Formula Formula, Place Place = default);

/// <param name="Name">The name, which is unique among gates and events.</param>
/// <param name="Probability">The probability from 0 to 1, or null when unknown.</param>
/// <param name="Place">The location of the definition.</param>
public sealed record EventDefinition(string Name, double? Probability = null, Place Place = default);

public sealed record HouseDefinition(string Name, bool State, Place Place = default);

/// <summary>A formula over gates and events.</summary>
public abstract record Formula
{
    public static Formula FormulaOfGate(string name) => new ReferenceFormula(name);

    public static Formula And(params Formula[] arguments) => new OperationFormula(FormulaOperator.And, [.. arguments]);

    public static Formula Or(params Formula[] arguments) => new OperationFormula(FormulaOperator.Or, [.. arguments]);

    public static Formula AtLeast(int minimum, params Formula[] arguments) =>
        new OperationFormula(FormulaOperator.AtLeast, [.. arguments], minimum);

    public static Formula Not(Formula argument) => new OperationFormula(FormulaOperator.Not, [argument]);
}

public sealed record ReferenceFormula(string Name, Place Place = default) : Formula;

public sealed record ConstantFormula(bool Value) : Formula;

/// <param name="Operator">The operator that combines the arguments.</param>
/// <param name="Arguments">The arguments, in source order.</param>
/// <param name="Minimum">
/// The minimum number of true arguments, for <see cref="FormulaOperator.AtLeast"/> and <see cref="FormulaOperator.Cardinality"/>.
/// </param>
/// <param name="Maximum">The maximum number of true arguments, for <see cref="FormulaOperator.Cardinality"/>.</param>
/// <param name="Place">The location of the formula.</param>
public sealed record OperationFormula(
    FormulaOperator Operator,
    ImmutableArray<Formula> Arguments,
    int Minimum = 0,
    int Maximum = 0,
    Place Place = default
) : Formula;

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
