using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models the code that MVC runs for action parameters: model binders and validation.</summary>
internal sealed class MvcModelBinding(CallGraph graph)
{
    private readonly Dictionary<ClosedType, CallNode> _models = [];

    /// <summary>Adds the binding and validation of each parameter to an entry point.</summary>
    public void AddToEntryPoint(CallScope scope, ClosedMethod action)
    {
        foreach (var parameter in action.Method.Parameters)
        {
            Bind(parameter, graph.Types.Close(parameter.Type, action.Owner.Bindings), scope);
        }
    }

    private void Bind(ISymbol target, ClosedType? type, CallScope scope)
    {
        var attributes = target.GetAttributes();
        if (attributes.Any(attribute => attribute.IsOrDerivesFrom("FromServices") || attribute.IsOrDerivesFrom("ValidateNever")))
        {
            return;
        }

        RunAttributes(attributes, scope);

        // The elements of a collection are validated too.
        IEnumerable<ClosedType?> models = type is { IsSource: false } ? type.Arguments : new[] { type };
        foreach (var model in models.OfType<ClosedType>().Where(IsModel))
        {
            scope.AddEdge(GetModelNode(model));
        }
    }

    private bool IsModel(ClosedType type) =>
        type is { IsSource: true, IsConcrete: true }
        && type.Size <= InterpreterLimits.MaxRecursiveTypeSize
        && !graph.Services.IsRegistered(type);

    private CallNode GetModelNode(ClosedType model)
    {
        if (_models.TryGetValue(model, out var cached))
        {
            return cached;
        }

        var scope = graph.CreateScope(model.Symbol.GetSyntax());
        _models.Add(model, scope.Node);
        RunAttributes(model.GetAttributes(), scope);
        if (model.FindLibraryType("IValidatableObject") is not null)
        {
            HandlerInvoker.CallWithInjection(model.GetPlaceholder(isExact: true), scope, "Validate");
        }

        foreach (var owner in model.Supertypes.Where(supertype => supertype is { IsSource: true, IsInterface: false }))
        {
            foreach (var property in owner.Symbol.GetMembers().OfType<IPropertySymbol>().Where(IsBindable))
            {
                Bind(property, graph.Types.Close(property.Type, owner.Bindings), scope);
            }
        }

        return scope.Node;
    }

    private static bool IsBindable(IPropertySymbol property) =>
        property is { DeclaredAccessibility: Accessibility.Public, IsStatic: false };

    private void RunAttributes(IEnumerable<AttributeData> attributes, CallScope scope)
    {
        foreach (var attribute in attributes.Where(attribute => attribute.ApplicationSyntaxReference is not null))
        {
            if (attribute.IsOrDerivesFrom("ModelBinder"))
            {
                HandlerInvoker.CallWithInjection(
                    RequestPipeline.GetOrCreateTargetObject(attribute.ToCall(graph), scope),
                    scope,
                    "BindModelAsync"
                );
            }
            else if (attribute.IsOrDerivesFrom("Validation"))
            {
                HandlerInvoker.CallWithInjection(AttributeValues.Instantiate(attribute, scope), scope, "IsValid");
            }
        }
    }
}
