using Spof.Code.Packages;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Models the steps before a handler: middleware, endpoint filters, and gRPC, hub and consumer filters.</summary>
internal sealed class RequestPipeline(WebApplicationModel web)
{
    private const string ConditionalStepReason = "only some requests pass through this step";

    /// <summary>The names of the methods whose callbacks configure the whole pipeline, not a branch.</summary>
    private static readonly HashSet<string> HostCallbackNames =
    [
        "Configure",
        "ConfigureWebHost",
        "ConfigureWebHostDefaults",
        "ConfigureFunctionsWorkerDefaults",
        "ConfigureFunctionsWebApplication",
    ];

    /// <summary>The registration method, base type, filter methods and entry point category of each kind of filter.</summary>
    private static readonly (string Call, string BaseType, string[] Methods, EntryKind Category)[] FilterKinds =
    [
        (
            "Add",
            "Interceptor",
            [
                "UnaryServerHandler",
                "ServerStreamingServerHandler",
                "ClientStreamingServerHandler",
                "DuplexStreamingServerHandler",
            ],
            EntryKind.GrpcMethod
        ),
        ("AddFilter", "IHubFilter", ["InvokeMethodAsync"], EntryKind.HubMethod),
        ("UseConsumeFilter", "IFilter", ["Send"], EntryKind.Consumer),
    ];

    private readonly CallGraph _graph = web.Graph;
    private readonly LibraryMiddleware _libraryMiddleware = new(web);
    private readonly Dictionary<EvaluatedCall, CallNode> _endpointFilters = [];
    private List<PipelineStep>? _middleware;
    private List<(MiddlewareModel Model, PipelineStep Step)>? _librarySteps;
    private ILookup<EntryKind, PipelineStep>? _filters;

    /// <summary>Returns the condition under which a request enters a pipeline branch.</summary>
    public static Condition EvaluatePredicate(EvaluatedCall branch, CallGraph graph)
    {
        var predicateScope = graph.CreateScope(branch.Syntax) with { IsFilter = true };
        var test = SymbolicBoolean.From(predicateScope.Invoke(branch[0]));

        // Where the predicate may be either true or false, a new unknown condition decides.
        return test.WhenTrue.And(test.WhenFalse.Not().Or(CreateUnknownCondition(branch)));
    }

    /// <summary>Returns true if the call supplies the builder of a pipeline branch to its callback.</summary>
    public static bool IsBranch(EvaluatedCall call) => call.IsCallback && !HostCallbackNames.Contains(call.Name);

    /// <summary>Adds the middleware and filters that run before the handler of an entry point.</summary>
    public void AddToEntryPoint(ProgramEntryPoint entry)
    {
        _filters ??= FindFilters();
        IEnumerable<PipelineStep> steps = _filters[entry.Category];
        if (entry.IsWeb)
        {
            _middleware ??=
            [
                .. _graph
                    .Log.Find("UseMiddleware", "Use")
                    .ToList()
                    .Select(call => CreateMiddleware(call, scope => RunMiddleware(call, scope)))
                    .Concat(FindPackageSteps())
                    .Concat(FindPolicySteps())
                    .Where(step => step.Node.Edges.Count > 0),
            ];
            steps = steps.Concat(_middleware.Concat(FindLibrarySteps(entry)).Where(step => IsOnBranchOfEntry(step.Call, entry)));
        }

        foreach (var step in steps)
        {
            (entry.Scope with { Location = step.Call.NameSyntax }).WithCondition(step.Condition).AddEdge(step.Node);
        }
    }

    public void AddEndpointFilter(EvaluatedCall filter, CallScope scope)
    {
        var node = _endpointFilters.GetOrAdd(filter, _ =>
            HandlerInvoker.CreateSharedStep(_graph, filter.NameSyntax, step => RunEndpointFilter(filter, step))
        );
        scope.AddEdge(node);
    }

    private static void RunEndpointFilter(EvaluatedCall filter, CallScope scope)
    {
        if (filter.Name == "AddEndpointFilterFactory")
        {
            // The factory does not run for each request, so its own calls add no edges.
            var createdFilter = (scope with { Edges = null }).Invoke(filter[0], Value.Unknown, Value.NextStep);
            HandlerInvoker.InvokeWithInjection(createdFilter, scope);
        }
        else if (filter.Callback is { } function)
        {
            HandlerInvoker.InvokeWithInjection(function, scope);
        }
        else
        {
            HandlerInvoker.CallWithInjection(GetOrCreateTargetObject(filter, scope), scope, "InvokeAsync");
        }
    }

    /// <summary>
    /// Returns the object that a registration refers to: the argument of <c>Add(new MyFilter())</c>, or else a new instance of
    /// the class in <c>Add&lt;MyFilter&gt;()</c>. Only classes that are declared in source count.
    /// </summary>
    public static Value GetOrCreateTargetObject(EvaluatedCall call, CallScope scope)
    {
        var passedInstance = call
            .ArgumentValues.OfType<Instance>()
            .FirstOrDefault(instance => instance.Type is { IsSource: true });
        var type = call.GetNamedTypes().LastOrDefault(candidate => candidate.IsSource);
        if (type is null && call.GetNamedTypes().LastOrDefault() is { } external)
        {
            UnresolvedCalls.RecordFilterIfUnresolved(external, call.Syntax, scope);
            AddPackageCalls(external.Symbol, call, scope);
        }

        return passedInstance
            ?? (type is null ? Value.Unknown : HandlerInvoker.CreateInstance(type, scope with { IsFilter = false }));
    }

    /// <summary>Returns a condition that holds for only some of the requests that reach a step.</summary>
    public static Condition CreateUnknownCondition(EvaluatedCall call) =>
        Condition.CreateEqualityTest(
            new(VariableKind.Choice, $"{call.Syntax.SyntaxTree.FilePath}:{call.Syntax.Span}", ConditionalStepReason)
        );

    /// <summary>
    /// Returns true if the middleware applies to the entry point. A branch that does not rejoin the pipeline serves only the
    /// routes that are mapped in it.
    /// </summary>
    private static bool IsOnBranchOfEntry(EvaluatedCall middleware, ProgramEntryPoint entry) =>
        middleware
            .GetChain()
            .Where(IsSeparateBranch)
            .All(branch => entry.MappingCall?.GetChain().Any(link => link.Syntax == branch.Syntax) == true);

    private static bool IsSeparateBranch(EvaluatedCall call) =>
        call is { IsCallback: true, Name: "Map" or "MapWhen" or "UseExceptionHandler" or "UseStatusCodePages" };

    private IEnumerable<PipelineStep> FindLibrarySteps(ProgramEntryPoint entry)
    {
        _librarySteps ??=
        [
            .. from model in _graph.Dependencies.Models.Libraries.SelectMany(library => library.Middleware)
            from call in _graph.Log.Find(model.Methods)
            select (model, CreateMiddleware(call, scope => _libraryMiddleware.CallService(model, call, scope))),
        ];
        foreach (var (model, step) in _librarySteps)
        {
            yield return step with
            {
                Condition = step.Condition.And(_libraryMiddleware.GetRouteCondition(model, step.Call, entry)),
            };
        }
    }

    private PipelineStep CreateMiddleware(EvaluatedCall call, Action<CallScope> run)
    {
        var condition = call.Condition;
        foreach (var branch in call.GetChain().Where(link => IsBranch(link) && !IsSeparateBranch(link)))
        {
            condition = condition.And(
                branch.Name == "UseWhen" ? EvaluatePredicate(branch, _graph) : CreateUnknownCondition(branch)
            );
        }

        return new(call, HandlerInvoker.CreateSharedStep(_graph, call.NameSyntax, run), condition);
    }

    /// <summary>Returns the code that selects the policy, the rate limit or the culture of a request.</summary>
    private IEnumerable<PipelineStep> FindPolicySteps()
    {
        foreach (var call in _graph.Log.StartupCalls.ToList())
        {
            if (
                call.Callback is Function selector
                && (selector.Method.ReturnType.Name == "RateLimitPartition" || call.Name == "CustomRequestCultureProvider")
            )
            {
                yield return CreateStep(call, scope => HandlerInvoker.InvokeWithInjection(selector, scope));
            }
            else if (
                call.TypeArguments is [{ Name: "IAuthorizationPolicyProvider" or "ICorsPolicyProvider" }, { IsSource: true }]
            )
            {
                yield return CreateStep(call, scope =>
                    HandlerInvoker.CallWithInjection(GetOrCreateTargetObject(call, scope), scope, "GetPolicyAsync")
                );
            }
        }

        PipelineStep CreateStep(EvaluatedCall call, Action<CallScope> run) =>
            new(
                call,
                HandlerInvoker.CreateSharedStep(_graph, call.NameSyntax, run),
                call.Condition.And(CreateUnknownCondition(call))
            );
    }

    private void RunMiddleware(EvaluatedCall call, CallScope scope)
    {
        if (call.Name == "Use")
        {
            // A function with one parameter receives the next step and returns the middleware.
            var isFactory = call[0] is Function { Method.Parameters.Length: 1 };
            HandlerInvoker.InvokeWithInjection(
                isFactory ? (scope with { Edges = null }).Invoke(call[0], Value.NextStep) : call[0],
                scope
            );
        }
        else if (call.GetNamedTypes().FirstOrDefault() is { IsSource: true } type)
        {
            // Conventional middleware is created once, before the first request.
            var constructorArguments = (call.Arguments.LastOrDefault()?.Value as Instance)?.Elements?.ConvertAll(element =>
                element.Value
            ) ?? [];
            var creationScope = scope with { IsFilter = false };
            var middleware = type.FindLibraryType("IMiddleware") is null
                ? _graph.RunWithObjectLifetime(areSingletons: true, () =>
                    _graph.Services.Construct(type, constructorArguments, creationScope with { Edges = null })
                )
                : _graph.Services.Resolve(type, creationScope);
            HandlerInvoker.CallWithInjection(middleware, scope, "InvokeAsync", "Invoke");
        }
        else
        {
            AddPackageCalls(call.GetNamedTypes().FirstOrDefault()?.Symbol, call, scope);
        }
    }

    /// <summary>Adds the calls of a middleware or filter class of a package, or of those that its setup method registers.</summary>
    public static void AddPackageCalls(ISymbol? symbol, EvaluatedCall registration, CallScope scope) =>
        PackageCallIntrinsics.Get(scope.Graph).AddCallbackCalls(symbol, HostPhase.Request, registration.Syntax, scope);

    private List<PipelineStep> FindPackageSteps() =>
        _graph
            .Log.StartupCalls.Where(PackageCallIntrinsics.Get(_graph).IsPackageSetup)
            .ToList()
            .ConvertAll(call => CreateMiddleware(call, scope => AddPackageCalls(call.Method, call, scope)));

    private ILookup<EntryKind, PipelineStep> FindFilters()
    {
        var steps =
            from filter in FilterKinds
            from call in _graph.Log.Find(filter.Call)
            from type in call.GetNamedTypes()
            where type.IsSource && type.FindLibraryType(filter.BaseType) is not null
            select (filter.Category, Step: CreateFilterStep(call, type, filter.Methods, filter.Category));
        return steps.ToLookup(pair => pair.Category, pair => pair.Step);
    }

    private PipelineStep CreateFilterStep(EvaluatedCall call, ClosedType type, string[] methods, EntryKind category)
    {
        var node = HandlerInvoker.CreateSharedStep(_graph, call.NameSyntax, scope =>
            HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(type, scope), scope, methods)
        );
        var isForOneMessage = category == EntryKind.Consumer && type.Arguments.IsEmpty;
        var condition = isForOneMessage ? call.Condition.And(CreateUnknownCondition(call)) : call.Condition;
        return new PipelineStep(call, node, condition);
    }

    private sealed record PipelineStep(EvaluatedCall Call, CallNode Node, Condition Condition);
}
