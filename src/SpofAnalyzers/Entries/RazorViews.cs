namespace SpofAnalyzers.Entries;

/// <summary>The markup that an action or a page shows: its view by the usual convention, and the layout around it.</summary>
internal sealed class RazorViews(ProgramCode code, EntryWork work)
{
    public const string Extension = ".cshtml";

    private ILookup<string, DeclaredType>? _byName;
    private Work[]? _layouts;

    /// <summary>The only layout stands around all; which of several does is not read.</summary>
    public Work[] Layouts =>
        _layouts ??= OfLayouts([.. ByName.Where(named => named.Key.Contains("Layout")).SelectMany(named => named)]);

    private ILookup<string, DeclaredType> ByName =>
        _byName ??= Array
            .FindAll(code.Declared.All, IsMarkup)
            .ToLookup(t => Path.GetFileNameWithoutExtension(t.Parts[0].SyntaxTree.FilePath), StringComparer.OrdinalIgnoreCase);

    public static bool IsMarkup(DeclaredType type) =>
        type.Parts[0].SyntaxTree.FilePath.EndsWith(Extension, StringComparison.OrdinalIgnoreCase);

    /// <param name="action">What calls <c>View</c> or <c>PartialView</c>.</param>
    /// <param name="controller">Name of its controller, without the suffix.</param>
    /// <param name="area">Its area; null for none.</param>
    public IEnumerable<Work> ShownBy(MethodDeclarationSyntax action, string controller, string? area) =>
        ByName.Count == 0
            ? []
            : from call in action.DescendantNodes().OfType<InvocationExpressionSyntax>()
            where TreeNames.NameOf(call) is "View" or "PartialView" && call.FirstAncestorOrSelf<CatchClauseSyntax>() is null
            let name = call.ArgumentList.Arguments.Take(1)
                .Select(a => RouteText.TextOf(a.Expression, work.FrameOf(call), code))
                .FirstOrDefault()
                ?? RouteText.WithoutEnd(action.Identifier.ValueText, "Async")
            let view = Find(name, area is null ? "" : "/Areas/" + area, controller)
            from shown in (view is null ? [] : InMarkup(code.Types.Open(view))).Concat(
                TreeNames.NameOf(call) == "View" ? Layouts : []
            )
            select shown;

    /// <summary>The calls that markup makes, and the services that they are made on.</summary>
    public IEnumerable<Work> InMarkup(CodeType page) =>
        page.Declared!.Parts.SelectMany(p => p.Members)
            .OfType<PropertyDeclarationSyntax>()
            .Select(p =>
                ProgramTypes.IsComputed(p)
                    ? new Work(Frame.OfMember(p, page, page))
                    : new Work(null, code.Types.Read(p.Type, Frame.TypeArgumentsOf(page)))
            )
            .Concat(
                page.Declared.Methods.Where(m => m.Identifier.ValueText.StartsWith("RenderMarkup", StringComparison.Ordinal))
                    .Select(m => new Work(Frame.OfMember(m, page, page)))
            )
            .Where(w => w.Body is not null || w.Made is not null);

    private Work[] OfLayouts(DeclaredType[] all) =>
        Array.ConvertAll(all, layout =>
            work.AddedBy(
                layout.Parts[0],
                [.. InMarkup(code.Types.Open(layout))],
                all.Length == 1 ? null : "the layout of the view could not be determined"
            )
        );

    private DeclaredType? Find(string view, string area, string controller)
    {
        var file = RouteText.WithoutEnd(view.TrimStart('~'), Extension) + Extension;
        string[] places =
            file[0] == '/'
                ? [file]
                : [$"{area}/Views/{controller}/{file}", $"{area}/Views/Shared/{file}", $"/Views/Shared/{file}"];
        var named = ByName[RouteText.WithoutEnd(file.Substring(file.LastIndexOf('/') + 1), Extension)]
            .OrderBy(t => t.Parts[0].SyntaxTree.FilePath.Length);
        return places
            .SelectMany(place =>
                named.Where(t =>
                    ("/" + t.Parts[0].SyntaxTree.FilePath.Replace('\\', '/')).EndsWith(place, StringComparison.OrdinalIgnoreCase)
                )
            )
            .FirstOrDefault();
    }
}
