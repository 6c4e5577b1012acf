namespace SpofAnalyzers.Entries;

/// <summary>Razor pages with the handlers of their models: <c>GET /Cart</c>, <c>POST /Cart?handler=Remove</c>. The place of the file is the path.</summary>
internal sealed class RazorPages(ProgramCode code, EntryWork work, RouteGuards guards) : IEntrySource
{
    private const string Folder = "/Pages/";
    private static readonly string[] Verbs = ["Get", "Post", "Put", "Delete", "Patch"];

    private readonly MvcFilters _filters = new(code, work, MvcFilters.OfPages);
    private readonly RazorViews _views = new(code, work);

    public IEnumerable<Entry> Find()
    {
        var pages = Array
            .FindAll(code.Declared.Trees.Any(IsOfPage) ? code.Declared.All : [], t =>
                !t.IsAbstract && !t.IsInterface && PathOf(t) is not null
            )
            .ToLookup(t => PathOf(t)!, code.Types.Open, StringComparer.Ordinal);
        return pages.SelectMany(p =>
            OfPage(
                p.Key,
                [.. p.Where(t => RazorViews.IsMarkup(t.Declared!))],
                [.. p.Where(t => code.Hierarchy.Supertypes(t).Any(s => s.Name == "PageModel"))]
            )
        );
    }

    private IEnumerable<Entry> OfPage(string path, CodeType[] markup, CodeType[] models)
    {
        Work[] common =
        [
            .. markup.SelectMany(_views.InMarkup),
            .. _views.Layouts,
            .. _filters.Around(models.FirstOrDefault(), []),
            .. models.SelectMany(m => guards.BeforeMethod(m, [], "MapRazorPages")),
        ];
        var isAsked = false;
        foreach (var type in models)
        {
            foreach (
                var (owner, method) in code
                    .Hierarchy.Supertypes(type)
                    .SelectMany(o => o.Declared?.Methods ?? [], (owner, method) => (owner, method))
            )
            {
                if (method.Modifiers.Any(SyntaxKind.PublicKeyword) && NameOf(method) is { } name)
                {
                    isAsked |= name == "GET {path}";
                    yield return new Entry(
                        EntryForm.Route,
                        name.Replace("{path}", path),
                        method,
                        [.. work.OfMethod(type, method, owner), .. common]
                    );
                }
            }
        }

        if (!isAsked && (models.Length > 0 || markup.Length > 0))
        {
            yield return new Entry(
                EntryForm.Route,
                "GET " + path,
                (models.Length > 0 ? models : markup)[0].Declared!.Parts[0],
                [.. models.Select(m => new Work(null, m)), .. common]
            );
        }
    }

    private static bool IsOfPage(SyntaxTree file) =>
        file.FilePath.IndexOf(RazorViews.Extension, StringComparison.OrdinalIgnoreCase) >= 0;

    /// <summary>The path of a page from the place of its file; null where it is in no folder of pages.</summary>
    private static string? PathOf(DeclaredType type)
    {
        var file = type.Parts[0].SyntaxTree.FilePath;
        var normal = "/" + file.Replace('\\', '/');
        var at = normal.LastIndexOf(Folder, StringComparison.OrdinalIgnoreCase);
        if (at < 0)
        {
            return null;
        }

        var page = normal.Substring(at + Folder.Length);
        var end = page.IndexOf(RazorViews.Extension, StringComparison.OrdinalIgnoreCase);
        if (end < 0)
        {
            return null;
        }

        page = page.Substring(0, end);
        if (
            page.StartsWith("Shared/", StringComparison.Ordinal)
            || page.Substring(page.LastIndexOf('/') + 1).StartsWith("_", StringComparison.Ordinal)
        )
        {
            return null; // Shown within pages.
        }

        var area = normal.LastIndexOf("/Areas/", at, StringComparison.OrdinalIgnoreCase);
        var prefix = area < 0 ? "" : normal.Substring(area + "/Areas/".Length, at - area - "/Areas/".Length);
        return RouteText.Join(
            prefix,
            page == "Index" ? ""
                : page.EndsWith("/Index", StringComparison.Ordinal) ? page.Substring(0, page.Length - "/Index".Length)
                : page
        );
    }

    /// <summary><c>OnPostRemoveAsync</c> is <c>POST {path}?handler=Remove</c>; null for a method that handles no request.</summary>
    private static string? NameOf(MethodDeclarationSyntax method)
    {
        var name = method.Identifier.ValueText;
        var verb = name.StartsWith("On", StringComparison.Ordinal)
            ? Array.Find(Verbs, v => string.CompareOrdinal(name, 2, v, 0, v.Length) == 0)
            : null;
        if (verb is null)
        {
            return null;
        }

        var handler = name.Substring(2 + verb.Length);
        handler = handler.EndsWith("Async", StringComparison.Ordinal)
            ? handler.Substring(0, handler.Length - "Async".Length)
            : handler;
        return verb.ToUpperInvariant() + " {path}" + (handler.Length > 0 ? "?handler=" + handler : "");
    }
}
