namespace SpofAnalyzers.Entries;

/// <summary>Actions of controllers, those that they inherit too, with the templates of their attributes; without any, by the usual convention.</summary>
internal sealed class ControllerRoutes(ProgramCode code, EntryWork work, RouteGuards guards) : IEntrySource
{
    private static readonly string[] Bases = ["ControllerBase", "Controller", "ODataController"];
    private const string Suffix = "Controller";

    private static readonly Dictionary<string, string> Verbs = new(StringComparer.Ordinal)
    {
        ["HttpGet"] = "GET", ["HttpPost"] = "POST", ["HttpPut"] = "PUT", ["HttpDelete"] = "DELETE", ["HttpPatch"] = "PATCH", ["HttpHead"] = "HEAD",
            ["HttpOptions"] = "OPTIONS",
    };

    private readonly MvcFilters _filters = new(code, work, MvcFilters.OfActions);

    public IEnumerable<Entry> Find() =>
        from type in code.Hierarchy.ClassesBelowLibrary(Bases)
        where type.Arguments.Length == 0
        from owner in code.Hierarchy.Supertypes(type)
        where owner.Declared is { IsInterface: false }
        from method in owner.Declared!.Methods
        let attributes = Attributes.In(method.AttributeLists)
        where IsAction(method, attributes)
        from name in NamesOf(type, method, attributes)
        select new Entry(EntryForm.Route, name, method, [.. work.OfMethod(type, method, owner), .. _filters.Around(type, attributes), .. guards.BeforeMethod(type, attributes)]);

    private static bool IsAction(MethodDeclarationSyntax method, AttributeSyntax[] attributes) =>
        method.Modifiers.Any(SyntaxKind.PublicKeyword) && !method.Modifiers.Any(SyntaxKind.StaticKeyword) && !method.Modifiers.Any(SyntaxKind.AbstractKeyword)
        && !attributes.Any(a => Attributes.NameOf(a) == "NonAction") && !MvcFilters.OfActions.Contains(method.Identifier.ValueText);

    private IEnumerable<string> NamesOf(CodeType type, MethodDeclarationSyntax method, AttributeSyntax[] attributes)
    {
        var verbs = attributes.Where(a => Verbs.ContainsKey(Attributes.NameOf(a))).ToArray();
        var own = attributes.Where(a => Attributes.NameOf(a) == "Route").Select(TemplateOf).FirstOrDefault();
        var prefixes = code.Hierarchy.Supertypes(type)
            .Select(t => t.Declared?.Attributes.Where(a => Attributes.NameOf(a) == "Route").Select(TemplateOf).OfType<string>().ToArray()).FirstOrDefault(t => t?.Length > 0);
        var isConventional = prefixes is null && own is null && verbs.All(v => TemplateOf(v) is null);
        var area = code.Hierarchy.AttributesOf(type).Where(a => Attributes.NameOf(a) == "Area").Select(TemplateOf).FirstOrDefault();
        foreach (var (verb, template) in verbs.Length == 0 ? [("ANY", own)] : verbs.Select(v => (Verbs[Attributes.NameOf(v)], TemplateOf(v) ?? own)))
        {
            foreach (var prefix in isConventional ? [area is null ? "[controller]/[action]" : "[area]/[controller]/[action]"] : prefixes ?? [""])
            {
                var path = template?.StartsWith("/", StringComparison.Ordinal) == true || template?.StartsWith("~/", StringComparison.Ordinal) == true
                    ? RouteText.Join("", template.TrimStart('~')) : RouteText.Join(prefix, template ?? "");
                yield return verb + " " + path.Replace("[area]", area).Replace("[controller]", RouteText.WithoutEnd(type.Name, Suffix)).Replace("[action]",
                    RouteText.WithoutEnd(method.Identifier.ValueText, "Async"));
            }
        }
    }

    private string? TemplateOf(AttributeSyntax attribute) => Attributes.ArgumentOf(attribute, null) is { } template ? RouteText.TextOf(template, Frame.OfStatic(attribute), code) : null;
}
