namespace SpofAnalyzers.Entries;

/// <summary>The filters of MVC around an action or the handler of a page: those for all, those that attributes name, and the class itself.</summary>
/// <param name="code">The program.</param>
/// <param name="work">Puts the work together.</param>
/// <param name="methods"><see cref="OfActions"/> or <see cref="OfPages"/>.</param>
internal sealed class MvcFilters(ProgramCode code, EntryWork work, string[] methods)
{
    private static readonly string[] OfBoth =
    [
        "OnAuthorization",
        "OnAuthorizationAsync",
        "OnResourceExecuting",
        "OnResourceExecuted",
        "OnResourceExecutionAsync",
        "OnResultExecuting",
        "OnResultExecuted",
        "OnResultExecutionAsync",
    ];

    /// <summary>Attributes that stand for the filter that they are given.</summary>
    private static readonly string[] Factories = ["ServiceFilterAttribute", "TypeFilterAttribute"];

    private readonly Dictionary<CodeType, Work[]> _ofClasses = [];
    private Work[]? _global;

    /// <summary>Methods of filters that run around an action. Those for errors run when it has failed already.</summary>
    public static string[] OfActions { get; } = [.. OfBoth, "OnActionExecuting", "OnActionExecuted", "OnActionExecutionAsync"];

    /// <summary>The same for pages, which no filter of actions stands before.</summary>
    public static string[] OfPages { get; } =
    [
        .. OfBoth,
        "OnPageHandlerSelected",
        "OnPageHandlerSelectionAsync",
        "OnPageHandlerExecuting",
        "OnPageHandlerExecuted",
        "OnPageHandlerExecutionAsync",
    ];

    /// <param name="type">The controller, or the model of the page; null for a page without one.</param>
    /// <param name="own">The attributes of the action.</param>
    public IEnumerable<Work> Around(CodeType? type, IEnumerable<AttributeSyntax> own) =>
        (_global ??= [.. Global()])
            .Concat(type is null ? [] : _ofClasses.GetOrAdd(type, OfClass))
            .Concat(own.SelectMany(OfAttribute));

    private IEnumerable<Work> Global() =>
        from call in new[] { "Add", "AddService", "Insert" }.SelectMany(code.Declared.CallsNamed)
        where
            call.Expression
                is MemberAccessExpressionSyntax
                {
                    Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Filters" }
                }
            && work.IsSetUp(call)
        from type in NamedIn(call)
        select work.AddedBy(call, OfFilter(type));

    private Work[] OfClass(CodeType type) =>
        [.. work.OfStep(type, methods), .. code.Hierarchy.AttributesOf(type).SelectMany(OfAttribute)];

    private IEnumerable<Work> OfAttribute(AttributeSyntax attribute) =>
        Factories.Contains(Attributes.NameOf(attribute) + Attributes.Suffix) ? NamedIn(attribute).SelectMany(OfFilter)
        : Attributes.TypeOf(attribute, code) is { } own ? OfFilter(own)
        : [];

    private IEnumerable<CodeType> NamedIn(SyntaxNode written) =>
        work.TypesAmong(
            written.DescendantNodes().OfType<TypeArgumentListSyntax>().FirstOrDefault(),
            written.DescendantNodes().OfType<ExpressionSyntax>(),
            work.FrameOf(written)
        );

    private Work[] OfFilter(CodeType type) =>
        [.. MadeBy(type).DefaultIfEmpty(type).SelectMany(filter => work.OfStep(filter, methods))];

    /// <summary>The filters that an attribute of ours hands to its base: <c>AuditAttribute() : base(typeof(Audit))</c>.</summary>
    private IEnumerable<CodeType> MadeBy(CodeType attribute) =>
        Array.Find(code.Hierarchy.Supertypes(attribute), t => Factories.Contains(t.Name)) is { } factory
            ? factory.Arguments.Concat(
                work.TypesAmong(
                    null,
                    attribute.Declared!.Parts.SelectMany(HandedToBase),
                    Frame.OfStatic(attribute.Declared.Parts[0])
                )
            )
            : [];

    private static IEnumerable<ExpressionSyntax> HandedToBase(TypeDeclarationSyntax part) =>
        part.DescendantNodes(n => n is not TypeDeclarationSyntax || n == part)
            .OfType<ArgumentSyntax>()
            .Where(a => a.Parent!.Parent is ConstructorInitializerSyntax or PrimaryConstructorBaseTypeSyntax)
            .Select(a => a.Expression);
}
