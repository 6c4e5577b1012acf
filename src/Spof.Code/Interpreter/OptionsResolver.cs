using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.Interpreter;

/// <summary>
/// Models the options pattern: tracks the configuration sections and callbacks that populate each options class.
/// </summary>
internal sealed class OptionsResolver(CallGraph graph)
{
    /// <summary>The accessor that creates the options again for each request.</summary>
    private const string SnapshotInterfaceName = "IOptionsSnapshot";

    private static readonly HashSet<string> AccessorInterfaceNames = ["IOptions", SnapshotInterfaceName, "IOptionsMonitor"];

    private readonly List<(ClosedType Type, string Name, EvaluatedCall Call)> _configurationSteps = [];
    private readonly Dictionary<(ClosedType, string), CallNode> _nodesByOptions = [];

    public static bool IsOptionsAccessor(ClosedType type) =>
        !type.IsSource && AccessorInterfaceNames.Contains(type.Name) && type.Arguments.Length == 1;

    /// <summary>Records the calls that configure options. Returns null for other calls.</summary>
    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Name == "Create" && call.ReceiverType?.Name == "Options")
        {
            var wrapper = scope.Allocate(call, null, isExact: true);
            wrapper.Members["Value"] = call[0];
            return wrapper;
        }

        if (call.Name is not ("Configure" or "PostConfigure" or "Bind" or "BindConfiguration"))
        {
            return null;
        }

        var builder = call.GetChain()
            .FirstOrDefault(link =>
                link.Name.StartsWith(ConfigurationApi.AddOptions, StringComparison.Ordinal) && !link.TypeArguments.IsEmpty
            );
        var isOnBuilder = builder is not null && call.ReceiverType?.Name is null or "OptionsBuilder";
        var declaration = isOnBuilder ? builder! : call;
        if (declaration.TypeArguments is not [{ IsSource: true } type, ..] || (!isOnBuilder && call.Name == "Bind"))
        {
            return null;
        }

        _configurationSteps.Add((type, declaration[0].AsString ?? "", call));
        _nodesByOptions.Clear();
        return call.Receiver;
    }

    /// <summary>
    /// Evaluates a member of <c>IOptions</c>, <c>IOptionsSnapshot</c> or <c>IOptionsMonitor</c>; null for other calls.
    /// </summary>
    public Value? EvaluateAccessorCall(EvaluatedCall call, CallScope scope)
    {
        var accessor = (call.Receiver as Instance)?.Type ?? call.ReceiverType;
        if (accessor is null || !IsOptionsAccessor(accessor) || call.Name is not ("Value" or "CurrentValue" or "Get"))
        {
            return null;
        }

        var type = accessor.Arguments[0];
        var name = call.Name == "Get" ? call[0] : new Constant("");
        var creationScope = scope.WithCallbackMode();
        if (accessor.Name == "IOptionsMonitor")
        {
            creationScope = creationScope.WithMaxStrength(
                CallDependencyStrength.Unknown,
                "it is used when the options are first read, and the monitor keeps a failure"
            );
        }
        else if (accessor.Name != SnapshotInterfaceName)
        {
            creationScope = creationScope.WithMaxStrength(
                CallDependencyStrength.Start,
                "it is used only when the options are first created"
            );
        }

        return name.Map(option =>
            type.IsSource && option.AsString is { } text ? GetOptions(type, text, creationScope) : Value.Unknown
        );
    }

    /// <summary>Returns the named options, and adds a call-graph edge to the code that populates them.</summary>
    private Value GetOptions(ClosedType type, string name, CallScope caller)
    {
        if (!_nodesByOptions.TryGetValue((type, name), out var node))
        {
            var scope = graph.CreateScope(caller.Location) with { StartupCondition = Condition.True };
            _nodesByOptions[(type, name)] = node = scope.Node;
            node.Result = CreateOptions(type, name, scope);
        }

        if (node.Edges.Count > 0)
        {
            caller.AddEdge(node);
        }

        return node.Result;
    }

    private Value CreateOptions(ClosedType type, string name, CallScope scope)
    {
        // If no configuration step was found, code that was not evaluated may configure the class, so its values are unknown.
        var steps = _configurationSteps.FindAll(step => step.Type == type && step.Name == name);
        var setups = graph.Types.GetHandlers("IConfigureOptions", type).Where(_ => name.Length == 0).ToList();
        if (steps.Count == 0 && setups.Count == 0)
        {
            return Value.Unknown;
        }

        var options = graph.Dispatcher.ConstructInstance(new(CallKind.Construction, type.Name, scope.Location), type, scope);
        options.IsPinned = true;
        var callsByIsPostConfigure = steps.ToLookup(step => step.Call.Name == "PostConfigure", step => step.Call);
        ApplyConfigurationSteps(callsByIsPostConfigure[false], options, scope);
        foreach (var setup in setups)
        {
            scope.CallByName(graph.Services.Activate(setup, scope), "Configure", (parameter, _) =>
                parameter.Type.SpecialType == SpecialType.System_String ? new Constant(name) : options
            );
        }

        ApplyConfigurationSteps(callsByIsPostConfigure[true], options, scope);
        return options;
    }

    private static void ApplyConfigurationSteps(IEnumerable<EvaluatedCall> calls, Instance options, CallScope scope)
    {
        foreach (var call in calls)
        {
            ApplyConfigurationStep(call, options, scope with { StartupCondition = call.Condition });
        }
    }

    private static void ApplyConfigurationStep(EvaluatedCall call, Instance options, CallScope scope)
    {
        var source =
            call.Name == "BindConfiguration" && call[0].AsString is { } key
                ? new Setting(key)
                : call.ArgumentValues.OfType<Setting>().FirstOrDefault();
        if (source is not null)
        {
            scope.Graph.Heap.BindConfigurationSection(options, source);
        }
        else if (call.Callback is { } callback)
        {
            scope.Invoke(callback, options);
        }
        else if (call.Arguments.Any(argument => ConfigurationIntrinsics.IsConfiguration(argument.Type)))
        {
            scope.Graph.Heap.BindConfigurationSection(options, Setting.Root);
        }
        else
        {
            options.HasEscaped = true;
        }
    }
}
