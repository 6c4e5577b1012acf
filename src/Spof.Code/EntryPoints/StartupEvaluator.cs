using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Evaluates the code that configures the host: <c>Main</c>, startup classes, and modules that a framework calls.
/// </summary>
internal sealed class StartupEvaluator : IIntrinsic
{
    private static readonly string[] StartupMethodNames = ["ConfigureServices", "ConfigureContainer", "Configure"];

    /// <summary>The programs of a scan share the types of their libraries.</summary>
    private static readonly ConditionalWeakTable<ITypeSymbol, IMethodSymbol[]> ConfigurationMethods = [];

    /// <summary>The names of the parameter types that identify a method that configures the host.</summary>
    private static readonly HashSet<string> HostBuilderTypeNames =
    [
        .. HostTypes.Builders,
        .. HostTypes.Pipelines,
        "RouteGroupBuilder",
        "ContainerBuilder",
        "IFunctionsHostBuilder",
        "ServiceConfigurationContext",
        "ApplicationInitializationContext",
    ];

    /// <summary>
    /// Evaluates the startup code, which fills the graph's call log and service container. Returns the startup entry point, or
    /// null for a library.
    /// </summary>
    public static ProgramEntryPoint? Evaluate(CallGraph graph)
    {
        graph.Intrinsics.Insert(0, new StartupEvaluator());
        var main = graph.Program.Compilations[0].GetEntryPoint(graph.Program.CancellationToken);
        var body = main is null ? null : graph.Program.GetBody(main);
        var location = (body?.Syntax as CompilationUnitSyntax)?.Members.FirstOrDefault(member => member is GlobalStatementSyntax)
            ?? body?.Syntax;
        var scope = location is null ? null : graph.CreateScope(location) with { StartupCondition = Condition.True };
        if (scope is not null)
        {
            graph.RunWithObjectLifetime(areSingletons: true, () =>
                graph.EnterBody(new(body!, Value.Unknown, null, ValueList<Value>.Empty), scope).Result
            );
        }

        EvaluateModules(graph, scope);
        if (scope is not null)
        {
            EvaluateStartupFilters(scope);
        }

        graph.RunDeferred();

        graph.IsHostStartMissing = scope is not null && graph.HostCondition.IsFalse;

        // If no call that starts the host was found, assume that the host always starts.
        graph.HostCondition = graph.HostCondition.IsFalse ? Condition.True : graph.HostCondition;
        graph.Services.AssumeHostStarted(graph.HostCondition);
        return scope is null ? null : new(EntryKind.Startup, "start-up", scope);
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (!scope.IsStartup || call.Kind != CallKind.Method)
        {
            return null;
        }

        if (LibraryCalls.IsHostStart(call))
        {
            scope.Graph.HostCondition = scope.Graph.HostCondition.Or(scope.FullCondition);
            return Value.Unknown;
        }

        if (call is { Name: "Run", Callback: not null, ReceiverType.Name: "WebApplication" or "IApplicationBuilder" })
        {
            return Value.Unknown;
        }

        if (call.Name == "UseStartup")
        {
            var inner = scope.WithCallbackMode();
            var startup = call.Callback is { } factory ? inner.Invoke(factory) : CreateStartup(call, inner);
            Array.ForEach(StartupMethodNames, name =>
                inner.CallByName(startup, name, (_, type) => CreateArgument(type, call, inner))
            );
            return call.Receiver;
        }

        if (call is { Name: "SetAction" or "SetHandler", Callback: { } command })
        {
            // A command-line parser runs only one command. Only the command that starts the host counts as startup.
            var variable = new ConditionVariable(VariableKind.Choice, "command", "it depends on the command-line arguments");
            var commandId = $"{call.Syntax.SyntaxTree.FilePath}:{call.Syntax.SpanStart}";
            var commandScope = scope.WithCondition(Condition.CreateEqualityTest(variable, commandId));
            commandScope.WithCallbackMode().Invoke(command);
            return Value.Unknown;
        }

        if (call.Name is "Add" or "Insert" && call.GetNamedTypes().Any(IsConfigurationSource))
        {
            var inner = scope.WithCallbackMode();
            var source = RequestPipeline.GetOrCreateTargetObject(call, inner);
            inner.CallByName(inner.CallByName(source, "Build"), "Load");
        }

        return null;
    }

    private static bool IsConfigurationSource(ClosedType type) =>
        type.IsSource && type.FindLibraryType("IConfigurationSource") is not null;

    /// <summary>Evaluates each <c>IStartupFilter</c>. It returns a function that adds middleware.</summary>
    private static void EvaluateStartupFilters(CallScope main)
    {
        var type = main.Types.GetByName("Microsoft.AspNetCore.Hosting.IStartupFilter");
        var builderType = main.Types.GetByName("Microsoft.AspNetCore.Builder.IApplicationBuilder");
        foreach (var (registration, filter) in main.Graph.Services.CreateServiceForEachRegistration(type, key: null, main))
        {
            var scope = (main with { Location = registration.Call.NameSyntax })
                .WithCondition(registration.Call.Condition)
                .WithCallbackMode();
            if (scope.CallByName(filter, "Configure", (_, _) => Value.NextStep) is Function configure)
            {
                scope.Invoke(configure, CreateArgument(builderType, new(CallKind.Method, "Configure", scope.Location), scope));
            }
        }
    }

    private static Value CreateStartup(EvaluatedCall call, CallScope scope) =>
        call.GetNamedTypes().FirstOrDefault() is { } type ? scope.Graph.Services.Construct(type, [], scope) : Value.Unknown;

    private static Value CreateArgument(ClosedType? type, EvaluatedCall origin, CallScope scope) =>
        type is not null && HostBuilderTypeNames.Contains(type.Name)
            ? LibraryCalls.CreateResult(origin with { Name = type.Name }, type, scope)
            : Value.Unknown;

    /// <summary>
    /// Evaluates the configuration methods that <c>Main</c> does not reach but a framework or reflection may call.
    /// </summary>
    private static void EvaluateModules(CallGraph graph, CallScope? main)
    {
        var hasHost = !graph.HostCondition.IsFalse;
        var modules =
            from type in graph.Types.SourceTypes
            where !type.IsInterface
            from method in ConfigurationMethods.GetValue(type.Symbol, FindConfigurationMethods)
            where main is null || IsCalledByFramework(method, type, hasHost, graph)
            orderby TakesServiceContainer(method) descending
            select new ClosedMethod(method, type);
        foreach (var module in modules.ToList())
        {
            if (graph.Program.GetBody(module.Method) is { } body && !graph.HasReached(body))
            {
                var scope = (main ?? graph.CreateScope(body.Syntax)) with
                {
                    StartupCondition = Condition.True,
                    Location = body.Syntax,
                    Mode = CallMode.Callback,
                };
                var receiver = module.Owner.IsConcrete
                    ? graph.Services.Activate(module.Owner, scope)
                    : module.Owner.GetPlaceholder(isExact: false);
                var origin = new EvaluatedCall(CallKind.Method, module.Method.Name, body.Syntax);
                scope.CallMethod(receiver, module, (_, type) => CreateArgument(type, origin, scope));
            }
        }
    }

    private static IMethodSymbol[] FindConfigurationMethods(ITypeSymbol type) =>
        [.. type.GetMembers().OfType<IMethodSymbol>().Where(IsConfigurationMethod)];

    private static bool IsConfigurationMethod(IMethodSymbol method) =>
        method is { MethodKind: MethodKind.Ordinary or MethodKind.ExplicitInterfaceImplementation, IsAbstract: false }
        && method.Parameters.Any(parameter => HostBuilderTypeNames.Contains(parameter.Type.Name));

    private static bool TakesServiceContainer(IMethodSymbol method) =>
        method.Parameters.Any(parameter => parameter.Type.Name is "IServiceCollection" or "ContainerBuilder");

    private static bool IsCalledByFramework(IMethodSymbol method, ClosedType type, bool hasHost, CallGraph graph)
    {
        if (
            type.Name.EndsWith("Startup", StringComparison.Ordinal)
            && !type.Supertypes.Any(supertype => supertype.IsInterface)
            && !method.IsOverride
        )
        {
            var isInMainAssembly = SymbolEqualityComparer.Default.Equals(
                type.Symbol.ContainingAssembly,
                graph.Program.Compilations[0].Assembly
            );
            return isInMainAssembly
                && StartupMethodNames.Contains(method.Name)
                && graph.Log.Find("UseStartup").Count == 0
                && !(hasHost && method.IsStatic);
        }

        var mayImplementInterface = type
            .Supertypes.Skip(1)
            .Any(contract => contract.IsMissing || (contract.IsInterface && !contract.Symbol.GetMembers(method.Name).IsEmpty));
        return method.IsOverride
            || method.MethodKind == MethodKind.ExplicitInterfaceImplementation
            || (method.DeclaredAccessibility == Accessibility.Public && mayImplementInterface);
    }
}
