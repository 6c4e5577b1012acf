namespace SpofAnalyzers.Entries;

/// <summary>Attributes as they are written.</summary>
internal static class Attributes
{
    public const string Suffix = "Attribute";

    public static AttributeSyntax[] In(SyntaxList<AttributeListSyntax> lists) => lists.Count == 0 ? [] : [.. lists.SelectMany(l => l.Attributes)];

    /// <summary>Its simple name, without <see cref="Suffix"/>.</summary>
    public static string NameOf(AttributeSyntax attribute) => RouteText.WithoutEnd(TreeNames.NameOf(attribute.Name) ?? "", Suffix);

    /// <summary>The first argument that is given to that property, or to none.</summary>
    public static ExpressionSyntax? ArgumentOf(AttributeSyntax attribute, string? property) =>
        attribute.ArgumentList?.Arguments.FirstOrDefault(a => a.NameEquals?.Name.Identifier.ValueText == property)?.Expression;
}
