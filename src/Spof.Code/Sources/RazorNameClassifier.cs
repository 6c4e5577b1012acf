using Microsoft.CodeAnalysis.CSharp;

namespace Spof.Code.Sources;

/// <summary>The meaning of an attribute value in Razor markup.</summary>
internal enum RazorAttributeRole
{
    /// <summary>HTML text that can contain Razor expressions, which start with <c>@</c>.</summary>
    Text,

    /// <summary>A component parameter that is probably a string. Only a value that starts with <c>@</c> is C#.</summary>
    StringParameter,

    /// <summary>A parameter of unknown type. The value is C# if it parses as an expression.</summary>
    Parameter,

    /// <summary>Always a C# expression.</summary>
    Expression,

    /// <summary>An event handler.</summary>
    Handler,

    /// <summary>The layout of the pages that declare none.</summary>
    DefaultLayout,

    /// <summary>The type of a component to render.</summary>
    ComponentType,

    /// <summary>The name of a partial view to render.</summary>
    PartialName,
}

/// <summary>Classifies tags and attributes by name, because the symbols that the Razor compiler uses do not exist yet.</summary>
/// <param name="methods">The names of the methods that the file or its code-behind file declares.</param>
internal sealed class RazorNameClassifier(IReadOnlySet<string> methods)
{
    private static readonly string[] VoidElements =
    [
        "area",
        "base",
        "br",
        "col",
        "embed",
        "hr",
        "img",
        "input",
        "link",
        "meta",
        "param",
        "source",
        "track",
        "wbr",
    ];

    /// <summary>Child content parameters of the built-in components. They look like component tags.</summary>
    private static readonly string[] ChildContentParameterNames =
    [
        "ChildContent",
        "Authorized",
        "Authorizing",
        "NotAuthorized",
        "Found",
        "NotFound",
        "Navigating",
    ];

    private static readonly string[] StringParameterSuffixes =
    [
        "Caption",
        "Class",
        "Context",
        "Description",
        "Format",
        "Header",
        "Href",
        "Icon",
        "Label",
        "Message",
        "Name",
        "Placeholder",
        "Policy",
        "Roles",
        "Style",
        "Text",
        "Title",
        "Tooltip",
        "Url",
    ];

    /// <summary>Returns true if the file or its code-behind file declares a method with this name.</summary>
    public bool IsMethod(string name) => methods.Contains(name);

    /// <summary>Returns true if a tag names a component, and not an HTML element or a parameter.</summary>
    public static bool IsComponent(string tag) => IsComponentTag(tag) && !ChildContentParameterNames.Contains(tag);

    /// <summary>Returns <c>FooBar</c> for the tag <c>vc:foo-bar</c>; null for a tag that is not a view component.</summary>
    public static string? GetViewComponent(string tag) =>
        tag.StartsWith("vc:", StringComparison.Ordinal)
            ? string.Concat(
                tag["vc:".Length..]
                    .Split('-', StringSplitOptions.RemoveEmptyEntries)
                    .Select(w => char.ToUpperInvariant(w[0]) + w[1..])
            )
            : null;

    /// <summary>Returns true for an HTML element without an end tag. In a component, a capitalized tag does not match.</summary>
    public static bool IsVoidElement(string tag, bool isInComponent) =>
        tag.StartsWith("!DOCTYPE", StringComparison.OrdinalIgnoreCase)
        || VoidElements.Contains(tag, isInComponent ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the meaning of the attribute's value.</summary>
    /// <param name="tag">The name of the element.</param>
    /// <param name="attribute">
    /// The name of the attribute, which is not empty. A directive attribute includes its <c>@</c>.
    /// </param>
    /// <param name="isInComponent">True in a <c>.razor</c> file.</param>
    public static RazorAttributeRole GetRole(string tag, string attribute, bool isInComponent)
    {
        if (!isInComponent)
        {
            return (tag, attribute) switch
            {
                ("partial", "name") => RazorAttributeRole.PartialName,
                ("component", "type") => RazorAttributeRole.ComponentType,
                ("partial", "model") or (_, "asp-items") or (['v', 'c', ':', ..], _) => RazorAttributeRole.Parameter,
                _ => RazorAttributeRole.Text,
            };
        }

        if (attribute[0] == '@')
        {
            return GetDirectiveRole(attribute);
        }

        return IsComponentTag(tag) ? GetParameterRole(tag, attribute) : RazorAttributeRole.Text;
    }

    private static RazorAttributeRole GetDirectiveRole(string attribute) =>
        attribute.Split(':') switch
        {
            [['@', 'o', 'n', ..]] or [_, "after" or "set"] => RazorAttributeRole.Handler,
            ["@ref" or "@formname"] or [_, "event" or "format"] => RazorAttributeRole.Text,
            _ => RazorAttributeRole.Expression,
        };

    private static RazorAttributeRole GetParameterRole(string tag, string attribute) =>
        (tag, attribute) switch
        {
            (_, "DefaultLayout") => RazorAttributeRole.DefaultLayout,
            ("LayoutView", "Layout") or ("DynamicComponent", "Type") => RazorAttributeRole.ComponentType,
            (_, "T" or ['T', >= 'A' and <= 'Z', ..]) => RazorAttributeRole.Text,
            (_, ['O', 'n', >= 'A' and <= 'Z', ..]) => RazorAttributeRole.Handler,
            _ when attribute.EndsWith("Changed", StringComparison.Ordinal) => RazorAttributeRole.Handler,
            _ when char.IsLower(attribute[0])
                    || StringParameterSuffixes.Any(s => attribute.EndsWith(s, StringComparison.Ordinal)) =>
                RazorAttributeRole.StringParameter,
            _ => RazorAttributeRole.Parameter,
        };

    private static bool IsComponentTag(string tag) =>
        (char.IsUpper(tag[0]) || tag[0] == '_') && tag.Split('.').All(SyntaxFacts.IsValidIdentifier);
}
