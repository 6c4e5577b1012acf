using Spof.Libraries;
using SpofAnalyzers.Interpreter;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds Azure Functions and WebJobs by their trigger attributes. Routes use the default prefix of <c>host.json</c>.
/// </summary>
internal static class AzureFunctionEntryPoints
{
    public static List<ProgramEntryPoint> Find(CallGraph graph) =>
        [
            .. from type in graph.Types.SourceTypes
            from method in type.Symbol.GetMembers().OfType<IMethodSymbol>()
            where method.MethodKind == MethodKind.Ordinary
            from trigger in method.Parameters.SelectMany(parameter => parameter.GetAttributes())
            where trigger.GetName().EndsWith("Trigger", StringComparison.Ordinal)
            let name = GetFunctionName(method, trigger, graph)
            where name is not null
            from entry in GetEntryPointNames(name, trigger.ToCall(graph))
            select CreateEntryPoint(entry.Category, entry.Name, new(method, type), graph) with
            {
                IsRepeated =
                    entry.Category == EntryKind.Job || FindBindingModel(trigger, graph)?.FunctionBindings!.IsRepeated == true,
            },
        ];

    /// <summary>Returns the name of a function; null if the method is none. A WebJob needs only a well-known trigger.</summary>
    private static string? GetFunctionName(IMethodSymbol method, AttributeData trigger, CallGraph graph)
    {
        if (
            method.GetAttributes().FirstOrDefault(attribute => attribute.GetName() is "Function" or "FunctionName") is
            { } function
        )
        {
            return function.ToCall(graph)[0].AsString ?? method.Name;
        }

        var isWebJob = trigger.GetName() == "TimerTrigger" || FindBindingModel(trigger, graph) is not null;
        return isWebJob ? $"{method.ContainingType.Name}.{method.Name}" : null;
    }

    private static Library? FindBindingModel(AttributeData binding, CallGraph graph) =>
        graph.Dependencies.Models.Libraries.FirstOrDefault(library =>
            library.FunctionBindings?.Attributes.Contains(binding.GetName()) == true
        );

    /// <summary>Adds the servers that the host calls for the trigger, inputs and outputs of a function.</summary>
    private static void AddBindings(IMethodSymbol method, CallScope scope)
    {
        var graph = scope.Graph;
        var attributes = method
            .Parameters.SelectMany(parameter => parameter.GetAttributes())
            .Concat(method.GetAttributes())
            .Concat(method.GetReturnTypeAttributes());
        foreach (var attribute in attributes)
        {
            if (FindBindingModel(attribute, graph) is not { Server: { } server, FunctionBindings: { } model })
            {
                continue;
            }

            var binding = attribute.ToCall(graph);
            var setting = binding.FindArgument("Connection") ?? binding.FindArgument("ConnectionStringSetting");
            var key = setting is null || setting.AsString == "" ? model.DefaultSetting : setting.AsString?.Trim('%');
            var address = key is null ? null : new Setting(key);
            scope.AddRemoteCall(
                new(InferredDependencies.Connect(server, binding.Syntax, graph.Dependencies, () => address), binding.Syntax)
            );
        }
    }

    private static IEnumerable<(EntryKind Category, string Name)> GetEntryPointNames(string function, EvaluatedCall trigger)
    {
        if (trigger.Name != "HttpTrigger")
        {
            var category = trigger.Name == "TimerTrigger" ? EntryKind.Job : EntryKind.Consumer;
            return [(category, ConsumerEntryPoints.FormatEntryPointName(category, function))];
        }

        var path = RouteNames.Join("api", trigger.FindArgument("Route")?.AsString ?? function);
        var methods = trigger
            .Arguments.Where(argument => argument.Position >= 0)
            .Select(argument => argument.Value.AsString)
            .OfType<string>();
        return methods.DefaultIfEmpty("ANY").Select(method => (EntryKind.Route, $"{method.ToUpperInvariant()} {path}"));
    }

    private static ProgramEntryPoint CreateEntryPoint(EntryKind category, string name, ClosedMethod method, CallGraph graph)
    {
        var scope = graph.CreateScope(method.Method.GetSyntax());
        AddBindings(method.Method, scope);
        var receiver = method.Method.IsStatic ? Value.Unknown : HandlerInvoker.CreateInstance(method.Owner, scope);
        HandlerInvoker.CallWithInjection(receiver, method, scope);
        return new(category, name, scope) { Attributes = [.. method.Method.GetAllAttributes()] };
    }
}
