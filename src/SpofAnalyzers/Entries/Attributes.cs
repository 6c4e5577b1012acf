namespace SpofAnalyzers.Entries;

/// <summary>Attributes as they are written.</summary>
internal static class Attributes
{
    public const string Suffix = "Attribute";

    public static AttributeSyntax[] In(SyntaxList<AttributeListSyntax> lists) =>
        lists.Count == 0 ? [] : [.. lists.SelectMany(l => l.Attributes)];

    /// <summary>Its simple name, without <see cref="Suffix"/>.</summary>
    public static string NameOf(AttributeSyntax attribute) =>
        RouteText.WithoutEnd(TreeNames.NameOf(attribute.Name) ?? "", Suffix);

    /// <summary>Null for an attribute of a library.</summary>
    public static CodeType? TypeOf(AttributeSyntax attribute, ProgramCode code) =>
        (code.Types.Find(NameOf(attribute) + Suffix, 0, attribute.Name) ?? code.Types.Find(NameOf(attribute), 0, attribute.Name))
            is { } declared
            ? code.Types.Open(declared)
            : null;

    /// <summary>The first argument that is given to that property, or to none.</summary>
    public static ExpressionSyntax? ArgumentOf(AttributeSyntax attribute, string? property) =>
        attribute.ArgumentList?.Arguments.FirstOrDefault(a => a.NameEquals?.Name.Identifier.ValueText == property)?.Expression;
}
