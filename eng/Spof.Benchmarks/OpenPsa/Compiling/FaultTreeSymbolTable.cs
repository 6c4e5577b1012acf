namespace Spof.Analysis.FaultTrees;

/// <summary>Maps the names in a model to their definitions. Gates, basic events and house events share one namespace.</summary>
internal sealed class FaultTreeSymbolTable
{
    private readonly Dictionary<string, FaultTreeSymbol> _symbolsByName = new(StringComparer.Ordinal);

    /// <exception cref="FaultTreeException">A name is defined twice.</exception>
    public FaultTreeSymbolTable(FaultTreeModel model)
    {
        for (var i = 0; i < model.Events.Length; i++)
        {
            Declare(model.Events[i].Name, new(FaultTreeSymbolKind.BasicEvent, i, model.Events[i].Location));
        }

        for (var i = 0; i < model.HouseEvents.Length; i++)
        {
            Declare(model.HouseEvents[i].Name, new(FaultTreeSymbolKind.HouseEvent, i, model.HouseEvents[i].Location));
        }

        for (var i = 0; i < model.Gates.Length; i++)
        {
            Declare(model.Gates[i].Name, new(FaultTreeSymbolKind.Gate, i, model.Gates[i].Location));
        }
    }

    public bool TryFind(string name, out FaultTreeSymbol found) => _symbolsByName.TryGetValue(name, out found);

    /// <exception cref="FaultTreeException">The name is not defined.</exception>
    public FaultTreeSymbol Find(ReferenceFormula reference, string gate) =>
        _symbolsByName.TryGetValue(reference.Name, out var found)
            ? found
            : throw new FaultTreeException($"gate '{gate}' uses '{reference.Name}', which is not defined", reference.Location);

    private void Declare(string name, FaultTreeSymbol symbol)
    {
        if (!_symbolsByName.TryAdd(name, symbol))
        {
            var firstLine = _symbolsByName[name].Location.Line;
            var firstLineHint = firstLine > 0 ? $", first in line {firstLine}" : "";
            throw new FaultTreeException($"'{name}' is defined twice{firstLineHint}", symbol.Location);
        }
    }
}

internal enum FaultTreeSymbolKind
{
    BasicEvent,
    HouseEvent,
    Gate,
}

/// <summary>The definition that a name refers to.</summary>
/// <param name="Kind">The kind of definition, which selects a list of the model.</param>
/// <param name="Index">The index in that list.</param>
/// <param name="Location">The location of the definition.</param>
internal readonly record struct FaultTreeSymbol(FaultTreeSymbolKind Kind, int Index, FaultTreeLocation Location);
