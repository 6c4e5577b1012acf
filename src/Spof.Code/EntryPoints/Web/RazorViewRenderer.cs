using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Adds the calls that rendering Razor markup makes to the call graph: for views with their layouts, partial views, view
/// components and Blazor components.
/// </summary>
internal sealed class RazorViewRenderer(CallGraph graph) : IIntrinsic
{
    public const string ViewFileExtension = ".cshtml";

    private const string MarkupMethodPrefix = "RenderMarkup";

    private static readonly string[] LifecycleMethodNames =
    [
        "SetParametersAsync",
        "OnInitialized",
        "OnInitializedAsync",
        "OnParametersSet",
        "OnParametersSetAsync",
        "BuildRenderTree",
    ];

    private readonly Dictionary<ClosedType, (CallNode Render, CallNode Events)> _rendered = [];
    private readonly Stack<CallScope> _eventScopes = [];
    private ILookup<string, ClosedType>? _viewsByName;

    /// <summary>The layout for Blazor pages that specify none. Null until a router with a default layout is rendered.</summary>
    public ClosedType? DefaultLayout { get; private set; }

    private ILookup<string, ClosedType> ViewsByName =>
        _viewsByName ??= graph
            .Types.SourceTypes.Where(IsView)
            .ToLookup(view => Path.GetFileNameWithoutExtension(GetPath(view)), StringComparer.OrdinalIgnoreCase);

    public static bool IsView(ClosedType type) =>
        type.Symbol.ContainingType is null && GetPath(type).EndsWith(ViewFileExtension, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the path of the file that declares a type, with a leading slash.</summary>
    public static string GetPath(ClosedType type) => "/" + type.Symbol.Locations[0].SourceTree?.FilePath.Replace('\\', '/');

    /// <summary>Renders a view or page, and the layout around it.</summary>
    public void RenderPage(ClosedType view, CallScope scope)
    {
        scope.AddEdge(Render(view).Render);
        AddLayout(view, GetPath(view), scope);
    }

    /// <summary>
    /// Renders a component or view once. Returns the node of its rendering, and the node of its event handlers.
    /// </summary>
    public (CallNode Render, CallNode Events) Render(ClosedType type)
    {
        if (_rendered.TryGetValue(type, out var cached))
        {
            return cached;
        }

        var scope = graph.CreateScope(type.Symbol.GetSyntax());
        var events = graph.CreateScope(scope.Location);
        _rendered[type] = (scope.Node, events.Node);
        _eventScopes.Push(events);
        var instance = HandlerInvoker.CreateInstance(type, scope);
        HandlerInvoker.CallWithInjection(instance, scope, LifecycleMethodNames);
        var markupMethods = MemberLookup
            .GetMethods(type)
            .Where(candidate => candidate.Method.Name.StartsWith(MarkupMethodPrefix, StringComparison.Ordinal));
        foreach (var method in markupMethods)
        {
            scope.CallMethod(instance, method);
        }

        HandlerInvoker.CallWithInjection(
            instance,
            scope.WithMaxStrength(CallDependencyStrength.Unknown, "it runs only if the component is interactive"),
            "OnAfterRender",
            "OnAfterRenderAsync"
        );
        _eventScopes.Pop();
        return _rendered[type];
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        // Markup is rendered after the method that selects it has returned.
        var renderScope = scope with { Point = null, Mode = CallMode.Callback };
        switch (call.Name)
        {
            case "View" or "PartialView" when call.Receiver is Instance { Type: { IsSource: true } owner }:
                RenderViewResult(call, owner, renderScope);
                return Value.Unknown;
            case "ViewComponent" when call.Receiver is Instance { Type.IsSource: true }:
                InvokeViewComponent(call, renderScope);
                return Value.Unknown;
            case "RenderPartial"
            or "RenderPartialAsync"
            or "Partial"
            or "PartialAsync" when FindView(call[0].AsString, GetFolder(call)) is { } partial:
                renderScope.AddEdge(Render(partial).Render);
                return Value.Unknown;
            case "InvokeAsync"
                when call.Syntax
                    is InvocationExpressionSyntax
                    {
                        Expression: MemberAccessExpressionSyntax
                        {
                            Expression: IdentifierNameSyntax { Identifier.ValueText: "Component" }
                        }
                    }:
                InvokeViewComponent(call, renderScope);
                return Value.Unknown;
            case "RenderComponent"
            or "RenderComponentAsync" when FindComponent(call, scope) is { IsSource: true, IsConcrete: true } child:
                var (render, events) = Render(child);
                renderScope.AddEdge(render);
                _eventScopes.FirstOrDefault()?.AddEdge(events);
                return Value.Unknown;
            case "UseDefaultLayout" when call.TypeArguments is [{ IsSource: true } layout]:
                DefaultLayout = layout;
                return Value.Unknown;
            case "HandleEvent" when _eventScopes.Count > 0:
                _eventScopes.Peek().Invoke(call[0]);
                return Value.Unknown;
            default:
                return null;
        }
    }

    /// <summary>Returns the component that a call names by a type argument or, for a tag, by a string.</summary>
    /// <remarks>
    /// A tag is bound only if the source declares a class with its name. For each use of a missing type, the compiler searches
    /// all imports in all references, which is slow for pages that use a component library that was not restored.
    /// </remarks>
    private ClosedType? FindComponent(EvaluatedCall call, CallScope scope)
    {
        if (call is not { TypeArguments: [], Method.IsExtern: true } || call[0].AsString is not { } tag)
        {
            return call.TypeArguments is [var argument] ? argument : null;
        }

        var name = MemberGroup.RemoveQualifier(tag);
        var arities = graph
            .Types.GetSubclasses(name)
            .Where(type => type.Name == name && MayBeComponent(type))
            .Select(type => ((INamedTypeSymbol)type.Symbol).Arity);
        return arities.Distinct().Order().Select(Bind).FirstOrDefault(type => type is { IsSource: true });

        ClosedType? Bind(int arity)
        {
            var typeName = arity == 0 ? tag : $"{tag}<{string.Join(", ", Enumerable.Repeat("object", arity))}>";
            var info = scope.Node.Context!.Body.Model.GetSpeculativeSymbolInfo(
                call.Syntax.SpanStart,
                SyntaxFactory.ParseTypeName(typeName),
                SpeculativeBindingOption.BindAsTypeOrNamespace
            );
            return graph.Types.Close(info.Symbol as ITypeSymbol, bindings: null);
        }
    }

    private static bool MayBeComponent(ClosedType type) =>
        type.Supertypes.Any(supertype => supertype is { Name: "IComponent" } or { IsMissing: true });

    private static string GetFolder(EvaluatedCall call) => GetFolder("/" + call.Syntax.SyntaxTree.FilePath.Replace('\\', '/'));

    private static string GetFolder(string path) => path.Substring(0, path.LastIndexOf('/') + 1);

    private static int GetCommonPrefixLength(string first, string second) =>
        first.Zip(second, (a, b) => a == b).TakeWhile(same => same).Count();

    private void RenderViewResult(EvaluatedCall call, ClosedType owner, CallScope scope)
    {
        var action = call.Syntax.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.ValueText ?? "";
        var isComponent = owner.FindLibraryType("ViewComponent") is not null;
        var name = call[0].AsString ?? (isComponent ? "Default" : RouteNames.RemoveSuffix(action, "Async"));
        var folder = isComponent
            ? $"/Components/{RouteNames.RemoveSuffix(owner.Name, "ViewComponent")}/"
            : $"/Views/{ControllerEntryPoints.GetControllerName(owner)}/";
        var area = ControllerEntryPoints.GetArea(owner, graph) is { } areaName ? "/Areas/" + areaName : "";
        var ownerPath = GetPath(owner);
        var view = FindView(name, ownerPath, area + folder) ?? (isComponent ? null : FindView(name, ownerPath, "/Shared/"));
        if (view is not null)
        {
            scope.AddEdge(Render(view).Render);
        }

        if (call.Name == "View" && !isComponent)
        {
            AddLayout(view, view is null ? ownerPath : GetPath(view), scope);
        }
    }

    /// <summary>Returns the view with the specified name or path that is closest to <paramref name="nearbyPath"/>, or null.</summary>
    private ClosedType? FindView(string? name, string nearbyPath, string folder = "/")
    {
        if (name is null)
        {
            return null;
        }

        var file = RouteNames.RemoveSuffix(name.TrimStart('~', '.'), ViewFileExtension) + ViewFileExtension;
        var ending = file[0] == '/' ? file : folder + file;
        return ViewsByName[RouteNames.RemoveSuffix(file.Substring(file.LastIndexOf('/') + 1), ViewFileExtension)]
            .Where(view => GetPath(view).EndsWith(ending, StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(view => GetCommonPrefixLength(GetPath(view), nearbyPath))
            .ThenBy(view => GetPath(view).Length)
            .FirstOrDefault();
    }

    private void AddLayout(ClosedType? view, string path, CallScope scope)
    {
        var viewStartFiles = ViewsByName["_ViewStart"]
            .Where(file => path.StartsWith(GetFolder(GetPath(file)), StringComparison.Ordinal))
            .OrderByDescending(file => GetPath(file).Length);
        // The view's own Layout assignment takes precedence, followed by that of the nearest _ViewStart file.
        var assignment = new[] { view }
            .Concat(viewStartFiles)
            .Select(FindLayoutAssignment)
            .FirstOrDefault(found => found is not null);
        var name = assignment is null ? "_Layout" : (assignment.Right as LiteralExpressionSyntax)?.Token.Value as string;
        var seen = new HashSet<ClosedType>();
        while (FindView(name, path) is { } layout && seen.Add(layout))
        {
            scope.AddEdge(Render(layout).Render);
            name = (FindLayoutAssignment(layout)?.Right as LiteralExpressionSyntax)?.Token.Value as string;
        }
    }

    private AssignmentExpressionSyntax? FindLayoutAssignment(ClosedType? view) =>
        view is null
            ? null
            : SyntaxNameIndex
                .Get(view.Symbol.GetSyntax().SyntaxTree, graph.Program.CancellationToken)
                .GetAssignments("Layout")
                .LastOrDefault();

    private void InvokeViewComponent(EvaluatedCall call, CallScope scope)
    {
        var name = call[0].AsString;
        var component = call.GetNamedTypes().FirstOrDefault(type => type.FindLibraryType("ViewComponent") is not null)
            ?? graph
                .Types.GetSubclassesOfLibraryType("ViewComponent")
                .FirstOrDefault(type => RouteNames.RemoveSuffix(type.Name, "ViewComponent") == name);
        if (component is not null)
        {
            HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(component, scope), scope, "Invoke", "InvokeAsync");
        }
    }
}
