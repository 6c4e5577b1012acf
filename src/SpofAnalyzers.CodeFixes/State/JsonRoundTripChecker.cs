using Microsoft.CodeAnalysis.FindSymbols;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Determines whether a shared object can be replaced by a copy that is serialized as JSON.</summary>
internal static class JsonRoundTripChecker
{
    private static readonly string[] ScalarTypeNames = ["Guid", "DateTimeOffset", "DateOnly", "TimeOnly", "TimeSpan", "Uri"];
    private static readonly string[] ImmutableWrapperTypeNames = ["Nullable", "IReadOnlyList", "ImmutableArray", "ImmutableList"];

    /// <summary>
    /// Returns true for scalars, and for positional records and read-only lists of such values. Other types cannot be copied safely:
    /// a change to the copy would not reach the stored value, or <c>System.Text.Json</c> would lose some of its data.
    /// </summary>
    public static async Task<bool> CanCopyAsync(ITypeSymbol type, Solution solution, CancellationToken cancellationToken)
    {
        var records = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        if (!IsImmutable(type, records))
        {
            return false;
        }

        foreach (var record in records)
        {
            var derived = await SymbolFinder
                .FindDerivedClassesAsync(record, solution, cancellationToken: cancellationToken)
                .ConfigureAwait(false);
            if (derived.Any())
            {
                return false;
            }
        }

        return true;
    }

    private static bool IsImmutable(ITypeSymbol type, HashSet<INamedTypeSymbol> records) =>
        type switch
        {
            { TypeKind: TypeKind.Enum } => true,
            { SpecialType: >= SpecialType.System_Boolean and <= SpecialType.System_String or SpecialType.System_DateTime } =>
                true,
            INamedTypeSymbol { IsRecord: true } record => !records.Add(record) || IsImmutablePositionalRecord(record, records),
            { DeclaringSyntaxReferences.IsEmpty: false } => false,
            INamedTypeSymbol { TypeArguments: [var element] } => ImmutableWrapperTypeNames.Contains(type.Name)
                && IsImmutable(element, records),
            _ => ScalarTypeNames.Contains(type.Name),
        };

    /// <summary>
    /// Returns true for a record that consists only of its primary constructor, without attributes or a base record.
    /// </summary>
    private static bool IsImmutablePositionalRecord(INamedTypeSymbol record, HashSet<INamedTypeSymbol> records)
    {
        if (record.DeclaringSyntaxReferences is not [var only])
        {
            return false;
        }

        if (only.GetSyntax() is not RecordDeclarationSyntax { Members: [], BaseList: null, ParameterList: { } parameters })
        {
            return false;
        }

        if (parameters.Parameters.Any(parameter => parameter.AttributeLists.Count > 0))
        {
            return false;
        }

        var publicProperties = record
            .GetMembers()
            .OfType<IPropertySymbol>()
            .Where(property => property.DeclaredAccessibility == Accessibility.Public);
        return publicProperties.All(property =>
            property.SetMethod is { IsInitOnly: true } && IsImmutable(property.Type, records)
        );
    }
}
