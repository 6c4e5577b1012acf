using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Applies the routing conventions of ASP.NET Core OData 8 to actions that have no route attribute.</summary>
internal sealed class ODataRoutes(CallGraph graph)
{
    private static readonly string[] Verbs = ["Get", "PostTo", "Post", "PutTo", "Put", "PatchTo", "Patch", "DeleteTo", "Delete"];

    private readonly IReadOnlyList<EvaluatedCall> _registrations = graph.Log.Find("AddRouteComponents");

    /// <summary>Returns true if OData routes the actions of a controller.</summary>
    /// <remarks>An entity set can also have a plain controller, which no other route then selects.</remarks>
    public bool AppliesTo(ClosedType controller, bool hasOtherRoute) =>
        controller.Supertypes.Any(type => type is { IsSource: false, Name: "ODataController" })
        || (_registrations.Count > 0 && !hasOtherRoute);

    /// <summary>Returns the name of an action's route, such as "GET /odata/Books({key})/Author".</summary>
    /// <param name="action">The method of the action.</param>
    /// <param name="values">The names of the controller and the action.</param>
    /// <param name="httpMethod">The HTTP method from an attribute, as functions and actions have one; otherwise null.</param>
    public string GetName(IMethodSymbol action, RouteValues values, string? httpMethod)
    {
        var verb = Array.Find(Verbs, prefix => values.Action.StartsWith(prefix, StringComparison.Ordinal)) ?? "";
        var member = values.Action[verb.Length..];
        var segment = httpMethod is null ? member : values.Action;

        // An action can repeat the name of its entity or entity set, as GetBook does in BooksController.
        var isOfEntity = values.Controller.StartsWith(member, StringComparison.Ordinal);
        var key = action.Parameters.Any(parameter => parameter.Name == "key") ? "({key})" : "";
        var root = _registrations is [var first, ..] ? first[0].AsString ?? "" : "{…}";
        var path = RouteNames.Join(RouteNames.Join(root, values.Controller + key), isOfEntity ? "" : segment);
        httpMethod ??=
            verb.Length > 0 ? RouteNames.RemoveSuffix(verb, "To").ToUpperInvariant() : ControllerEntryPoints.AnyHttpMethod;
        return $"{httpMethod} {path}";
    }
}
