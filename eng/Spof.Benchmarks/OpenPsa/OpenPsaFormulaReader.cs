using System.Collections.Immutable;

namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Reads the formulas of gates.</summary>
internal sealed class OpenPsaFormulaReader(OpenPsaNameResolver nameResolver, IReadOnlyDictionary<string, string> kindsByName)
{
    private const int MaxNestingDepth = 200;

    public GateFormula Read(OpenPsaElement element, OpenPsaDefinition gate) => Read(element, gate, 0);

    private GateFormula Read(OpenPsaElement element, OpenPsaDefinition gate, int depth)
    {
        if (depth > MaxNestingDepth)
        {
            throw element.CreateException($"the formula of '{gate.Name}' is nested more than {MaxNestingDepth} deep");
        }

        var kind = element.Name;
        switch (kind)
        {
            case "event":
                return ReadReference(element, gate, element.GetAttribute("type"));
            case "gate" or "basic-event" or "house-event":
                return ReadReference(element, gate, kind);
            case "constant":
                return new ConstantFormula(element.ReadBooleanValue());
        }

        FormulaOperator operation = kind switch
        {
            "and" => FormulaOperator.And,
            "or" => FormulaOperator.Or,
            "atleast" => FormulaOperator.AtLeast,
            "not" => FormulaOperator.Not,
            "nand" => FormulaOperator.Nand,
            "nor" => FormulaOperator.Nor,
            "xor" => FormulaOperator.Xor,
            "imply" => FormulaOperator.Imply,
            "iff" => FormulaOperator.Iff,
            "cardinality" => FormulaOperator.Cardinality,
            _ => throw element.CreateNotSupportedException(),
        };
        ImmutableArray<GateFormula> arguments = [.. element.Children.Select(e => Read(e, gate, depth + 1))];
        var hasMinimum = operation is FormulaOperator.AtLeast or FormulaOperator.Cardinality;
        var minimum = hasMinimum ? element.ReadCountAttribute("min") : 0;
        var maximum = operation == FormulaOperator.Cardinality ? element.ReadCountAttribute("max") : 0;
        return new OperationFormula(operation, arguments, minimum, maximum, element.Location);
    }

    private ReferenceFormula ReadReference(OpenPsaElement element, OpenPsaDefinition gate, string? kind)
    {
        var name = nameResolver.Resolve(gate.ContainerPath, element.GetRequiredAttribute("name"));
        if (kind is not null && kindsByName.TryGetValue(name, out var defined) && defined != kind)
        {
            throw element.CreateException($"gate '{gate.Name}' uses '{name}' as a {kind}, but it is a {defined}");
        }

        return new ReferenceFormula(name, element.Location);
    }
}
