namespace SpofAnalyzers.Entries;

/// <summary>Actions of controllers, those that they inherit too, with the templates of their attributes; without any, by the usual convention.</summary>
internal sealed class ControllerRoutes(ProgramCode code, EntryWork work) : IEntrySource
{
    private static readonly string[] Bases = ["ControllerBase", "Controller", "ODataController"];
    private const string Suffix = "Controller";

    private static readonly Dictionary<string, string> Verbs = new(StringComparer.Ordinal)
    {
        ["HttpGet"] = "GET", ["HttpPost"] = "POST", ["HttpPut"] = "PUT", ["HttpDelete"] = "DELETE", ["HttpPatch"] = "PATCH", ["HttpHead"] = "HEAD",
            ["HttpOptions"] = "OPTIONS",
    };

    public IEnumerable<Entry> Find() =>
        from type in code.Hierarchy.ClassesBelowLibrary(Bases)
        where type.Arguments.Length == 0
        from owner in code.Hierarchy.Supertypes(type)
        where owner.Declared is { IsInterface: false }
        from method in owner.Declared!.Methods
        where IsAction(method)
        from name in NamesOf(type, method)
        select new Entry(EntryForm.Route, name, method, [.. work.OfMethod(type, method, owner), .. GuardsOf(type, method)]);

    private static bool IsAction(MethodDeclarationSyntax method) =>
        method.Modifiers.Any(SyntaxKind.PublicKeyword) && !method.Modifiers.Any(SyntaxKind.StaticKeyword) && !method.Modifiers.Any(SyntaxKind.AbstractKeyword)
        && !method.AttributeLists.SelectMany(l => l.Attributes).Any(a => NameOf(a) == "NonAction");

    private IEnumerable<string> NamesOf(CodeType type, MethodDeclarationSyntax method)
    {
        var attributes = method.AttributeLists.SelectMany(l => l.Attributes).ToArray();
        var verbs = attributes.Where(a => Verbs.ContainsKey(NameOf(a))).ToArray();
        var own = attributes.Where(a => NameOf(a) == "Route").Select(TemplateOf).FirstOrDefault();
        var prefixes = code.Hierarchy.Supertypes(type)
            .Select(t => t.Declared?.Attributes.Where(a => NameOf(a) == "Route").Select(TemplateOf).OfType<string>().ToArray()).FirstOrDefault(t => t?.Length > 0);
        var isConventional = prefixes is null && own is null && verbs.All(v => TemplateOf(v) is null);
        var area = code.Hierarchy.Supertypes(type).SelectMany(t => t.Declared?.Attributes ?? []).Where(a => NameOf(a) == "Area").Select(TemplateOf).FirstOrDefault();
        foreach (var (verb, template) in verbs.Length == 0 ? [("ANY", own)] : verbs.Select(v => (Verbs[NameOf(v)], TemplateOf(v) ?? own)))
        {
            foreach (var prefix in isConventional ? [area is null ? "[controller]/[action]" : "[area]/[controller]/[action]"] : prefixes ?? [""])
            {
                var path = template?.StartsWith("/", StringComparison.Ordinal) == true || template?.StartsWith("~/", StringComparison.Ordinal) == true
                    ? RouteText.Join("", template.TrimStart('~')) : RouteText.Join(prefix, template ?? "");
                yield return verb + " " + path.Replace("[area]", area).Replace("[controller]", WithoutEnd(type.Name, Suffix)).Replace("[action]",
                    WithoutEnd(method.Identifier.ValueText, "Async"));
            }
        }
    }

    private IEnumerable<Work> GuardsOf(CodeType type, MethodDeclarationSyntax method)
    {
        var guards = new RouteGuards(code, work);
        return method.AttributeLists.SelectMany(l => l.Attributes).Concat(code.Hierarchy.Supertypes(type).SelectMany(t => t.Declared?.Attributes ?? []))
            .Where(a => NameOf(a) == "Authorize" && a.ArgumentList is not null)
            .SelectMany(a => guards.OfPolicy(a.ArgumentList!.Arguments.Where(p => p.NameEquals is null || p.NameEquals.Name.Identifier.ValueText == "Policy")
                .Select(p => RouteText.TextOf(p.Expression, work.FrameOf(method), code)).FirstOrDefault()));
    }

    private string? TemplateOf(AttributeSyntax attribute) =>
        attribute.ArgumentList?.Arguments.FirstOrDefault(a => a.NameEquals is null) is { Expression: var template }
            ? RouteText.TextOf(template, Frame.OfStatic(attribute), code) : null;

    private static string NameOf(AttributeSyntax attribute) => WithoutEnd(TreeNames.NameOf(attribute.Name) ?? "", "Attribute");

    private static string WithoutEnd(string name, string end) => name.Length > end.Length
        && name.EndsWith(end, StringComparison.Ordinal) ? name.Substring(0, name.Length - end.Length) : name;
}
