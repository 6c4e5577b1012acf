using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>What is written to the locals of one body; found once per body.</summary>
internal sealed class LocalWrites
{
    private static readonly ConditionalWeakTable<IOperation, LocalWrites> Cache = new();

    private readonly Dictionary<ILocalSymbol, List<(IOperation Source, bool IsValue)>> _writes = new(
        SymbolEqualityComparer.Default
    );

    private LocalWrites(IOperation root)
    {
        foreach (var operation in root.Descendants())
        {
            switch (operation)
            {
                case IVariableDeclaratorOperation declarator:
                    if (declarator.GetVariableInitializer() is { } initializer)
                    {
                        _writes.GetOrNew(declarator.Symbol).Add((initializer.Value, true));
                    }

                    break;
                case ISimpleAssignmentOperation { Target: ILocalReferenceOperation target } assignment:
                    _writes.GetOrNew(target.Local).Add((assignment.Value, true));
                    break;
                case IDeclarationExpressionOperation { Expression: ILocalReferenceOperation declared }:
                    _writes.GetOrNew(declared.Local).Add((operation, false));
                    break;
                case IDeclarationPatternOperation { DeclaredSymbol: ILocalSymbol pattern }:
                    _writes.GetOrNew(pattern).Add((operation, false));
                    break;
                case ICompoundAssignmentOperation { Target: ILocalReferenceOperation target }:
                    _writes.GetOrNew(target.Local).Add((operation, false));
                    break;
                case ICoalesceAssignmentOperation { Target: ILocalReferenceOperation target }:
                    _writes.GetOrNew(target.Local).Add((operation, false));
                    break;
                case IArgumentOperation { Parameter.RefKind: RefKind.Out or RefKind.Ref, Value: ILocalReferenceOperation passed }:
                    _writes.GetOrNew(passed.Local).Add((operation, false));
                    break;
            }
        }
    }

    /// <summary>The only value that the local ever gets, or null when it gets none, several, or one that is not visible.</summary>
    public static IOperation? Single(ILocalReferenceOperation reference) =>
        GetWrites(reference) is [(var value, true)] ? value : null;

    /// <summary>Returns all values of the local. A write without a visible value, such as an out argument, is returned itself.</summary>
    public static IEnumerable<IOperation> GetAll(ILocalReferenceOperation reference) =>
        GetWrites(reference).Select(w => w.Source);

    private static List<(IOperation Source, bool IsValue)> GetWrites(ILocalReferenceOperation reference) =>
        Cache.GetValue(reference.Root(), r => new LocalWrites(r))._writes.TryGetValue(reference.Local, out var writes)
            ? writes
            : [];
}
