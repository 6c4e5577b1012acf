using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Indexes the writes to the locals of one method body. The index is cached per body.</summary>
internal sealed class LocalWrites
{
    private static readonly ConditionalWeakTable<IOperation, LocalWrites> Cache = new();

    /// <summary>
    /// The writes of each local. <c>Source</c> is the assigned value if <c>IsValue</c> is true; otherwise, it is the operation
    /// that writes an unknown value, such as <c>out x</c> or <c>x += y</c>.
    /// </summary>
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
                        _writes.GetOrAddNew(declarator.Symbol).Add((initializer.Value, true));
                    }

                    break;
                case ISimpleAssignmentOperation { Target: ILocalReferenceOperation target } assignment:
                    _writes.GetOrAddNew(target.Local).Add((assignment.Value, true));
                    break;
                case IDeclarationExpressionOperation { Expression: ILocalReferenceOperation declared }:
                    _writes.GetOrAddNew(declared.Local).Add((operation, false));
                    break;
                case IDeclarationPatternOperation { DeclaredSymbol: ILocalSymbol pattern }:
                    _writes.GetOrAddNew(pattern).Add((operation, false));
                    break;
                case ICompoundAssignmentOperation { Target: ILocalReferenceOperation target }:
                    _writes.GetOrAddNew(target.Local).Add((operation, false));
                    break;
                case ICoalesceAssignmentOperation { Target: ILocalReferenceOperation target }:
                    _writes.GetOrAddNew(target.Local).Add((operation, false));
                    break;
                case IArgumentOperation { Parameter.RefKind: RefKind.Out or RefKind.Ref, Value: ILocalReferenceOperation passed }:
                    _writes.GetOrAddNew(passed.Local).Add((operation, false));
                    break;
            }
        }
    }

    /// <summary>Returns the only value assigned to a local; null if there is none, more than one, or an unknown one.</summary>
    public static IOperation? GetSingleValue(ILocalReferenceOperation reference) =>
        GetWrites(reference) is [(var value, true)] ? value : null;

    /// <summary>
    /// Returns all values of a local. For a write without a known value, such as <c>out x</c>, returns the write.
    /// </summary>
    public static IEnumerable<IOperation> GetAllValues(ILocalReferenceOperation reference) =>
        GetWrites(reference).Select(w => w.Source);

    private static List<(IOperation Source, bool IsValue)> GetWrites(ILocalReferenceOperation reference)
    {
        var index = Cache.GetValue(reference.GetRootOperation(), root => new LocalWrites(root));
        return index._writes.TryGetValue(reference.Local, out var writes) ? writes : [];
    }
}
