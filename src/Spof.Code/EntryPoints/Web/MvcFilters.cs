using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models the MVC filters of an action or page handler: global filters, attributes and the class itself.</summary>
/// <param name="graph">The call graph.</param>
/// <param name="filterMethodNames"><see cref="ActionFilterMethodNames"/> or <see cref="PageFilterMethodNames"/>.</param>
internal sealed class MvcFilters(CallGraph graph, string[] filterMethodNames)
{
    private static readonly string[] CommonMethodNames =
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

    /// <summary>The filter methods that can see the result before it is sent.</summary>
    private static readonly string[] ResultMethodNames =
    [
        "OnActionExecuted",
        "OnActionExecutionAsync",
        "OnPageHandlerExecuted",
        "OnPageHandlerExecutionAsync",
        "OnResultExecuting",
        "OnResultExecutionAsync",
    ];

    private readonly Dictionary<AttributeData, CallNode> _attributeFilters = [];
    private readonly HashSet<CallNode> _errorResultFilters = [];
    private List<(EvaluatedCall Call, CallNode Node)>? _globalFilters;

    /// <summary>The filter methods that run around an action. Exception filters are omitted: they run after a failure.</summary>
    public static string[] ActionFilterMethodNames { get; } =
    [.. CommonMethodNames, "OnActionExecuting", "OnActionExecuted", "OnActionExecutionAsync"];

    public static string[] PageFilterMethodNames { get; } =
    [
        .. CommonMethodNames,
        "OnPageHandlerSelected",
        "OnPageHandlerSelectionAsync",
        "OnPageHandlerExecuting",
        "OnPageHandlerExecuted",
        "OnPageHandlerExecutionAsync",
    ];

    /// <summary>Adds the calls of all filters that apply to an action or page handler.</summary>
    /// <param name="scope">The scope of the entry point.</param>
    /// <param name="owner">The controller or page model.</param>
    /// <param name="attributes">The attributes of the action and of its class.</param>
    public void AddToEntryPoint(CallScope scope, Value owner, IEnumerable<AttributeData> attributes)
    {
        _globalFilters ??= FindGlobalFilters();
        foreach (var (call, node) in _globalFilters)
        {
            (scope with { Location = call.NameSyntax }).WithCondition(call.Condition).AddEdge(node);
        }

        CallFilterMethods(owner, scope with { IsFilter = true });
        foreach (var attribute in attributes)
        {
            if (graph.Types.Close(attribute.AttributeClass, bindings: null) is not { } type)
            {
                continue;
            }

            if (type.IsSource || type.FindLibraryType("IFilterMetadata") is not null)
            {
                scope.AddEdge(_attributeFilters.GetOrAdd(attribute, CreateAttributeFilterNode));
            }
            else if (attribute.ApplicationSyntaxReference is { } usage)
            {
                UnresolvedCalls.RecordFilterIfUnresolved(type, usage.GetSyntax(), scope);
            }
        }
    }

    /// <summary>Returns true if a filter that was added to an entry point inspects its result, and can set an error status.</summary>
    public bool HasErrorResultFilter(CallScope scope) =>
        _errorResultFilters.Contains(scope.Node)
        || scope.Node.Edges.Any(edge => edge.Callee is { } filter && _errorResultFilters.Contains(filter));

    /// <summary>Returns true for a method that reads the result of the action, and assigns a result or a status code.</summary>
    private static bool ReplacesResult(ClosedMethod method)
    {
        var namesByIsAssigned = method
            .Method.GetSyntax()
            .DescendantNodes()
            .OfType<MemberAccessExpressionSyntax>()
            .ToLookup(
                access => (access.Parent as AssignmentExpressionSyntax)?.Left == access,
                access => access.Name.Identifier.ValueText
            );
        return namesByIsAssigned[false].Contains("Result")
            && namesByIsAssigned[true].Any(name => name is "Result" or "StatusCode");
    }

    private void CallFilterMethods(Value filter, CallScope scope)
    {
        HandlerInvoker.CallWithInjection(filter, scope, filterMethodNames);
        if (
            filter is Instance { Type: { IsSource: true } type }
            && ResultMethodNames.SelectMany(name => MemberLookup.FindByName(type, name)).Any(ReplacesResult)
        )
        {
            _errorResultFilters.Add(scope.Node);
        }
    }

    private List<(EvaluatedCall Call, CallNode Node)> FindGlobalFilters()
    {
        var registrations = graph
            .Log.Find("Add", "AddService", "Insert")
            .Where(call => call.ReceiverType?.Name == "FilterCollection");
        return [.. registrations.Select(call => (call, CreateGlobalFilterNode(call)))];
    }

    private CallNode CreateGlobalFilterNode(EvaluatedCall registration) =>
        HandlerInvoker.CreateSharedStep(graph, registration.NameSyntax, step =>
            RunFilter(RequestPipeline.GetOrCreateTargetObject(registration, step), step)
        );

    private CallNode CreateAttributeFilterNode(AttributeData attribute)
    {
        var call = attribute.ToCall(graph);
        return HandlerInvoker.CreateSharedStep(graph, call.Syntax, step =>
        {
            var filter = call.DeclaringType is { IsSource: true }
                ? AttributeValues.Instantiate(attribute, step with { IsFilter = false })
                : RequestPipeline.GetOrCreateTargetObject(call, step);
            RunFilter(filter, step);
            RequestPipeline.AddPackageCalls(attribute.AttributeClass, call, step);
        });
    }

    private void RunFilter(Value filter, CallScope scope)
    {
        CallFilterMethods(filter, scope);
        if (filter is not Instance { Type: { } type } || type.FindLibraryType("IFilterFactory") is null)
        {
            return;
        }

        // A filter factory attribute either creates the filter or passes the filter's type to its base class.
        var creationScope = scope with { IsFilter = false };
        var createdFilter = creationScope.CallByName(filter, "CreateInstance");
        CallFilterMethods(createdFilter, scope);
        var baseTypeArguments = type
            .Supertypes.Where(supertype => !supertype.IsSource)
            .SelectMany(supertype => supertype.Arguments);
        var filterTypes = baseTypeArguments.Concat(GetTypesPassedToBase(type)).Where(candidate => candidate.IsSource);
        foreach (var filterType in filterTypes)
        {
            CallFilterMethods(HandlerInvoker.CreateInstance(filterType, creationScope), scope);
        }
    }

    private IEnumerable<ClosedType> GetTypesPassedToBase(ClosedType attribute)
    {
        foreach (var argument in attribute.Symbol.GetSyntax().DescendantNodes().OfType<ArgumentSyntax>())
        {
            var isPassedToBase = argument.Parent!.Parent is ConstructorInitializerSyntax or PrimaryConstructorBaseTypeSyntax;
            if (!isPassedToBase || argument.Expression is not TypeOfExpressionSyntax typeOf)
            {
                continue;
            }

            var symbol = graph.Program.GetModel(typeOf.SyntaxTree).GetTypeInfo(typeOf.Type).Type;
            if (graph.Types.Close(symbol, attribute.Bindings) is { } type)
            {
                yield return type;
            }
        }
    }
}
