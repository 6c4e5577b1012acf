namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds Azure Functions by their trigger attributes. Routes use the default prefix of <c>host.json</c>.</summary>
internal static class AzureFunctionEntryPoints
{
    public static List<ProgramEntryPoint> Find(CallGraph graph) =>
        [
            .. from type in graph.Types.SourceTypes
            from method in type.Symbol.GetMembers().OfType<IMethodSymbol>()
            where method.MethodKind == MethodKind.Ordinary
            from function in method.GetAttributes()
            where function.GetName() is "Function" or "FunctionName"
            from trigger in method.Parameters.SelectMany(parameter => parameter.GetAttributes())
            where trigger.GetName().EndsWith("Trigger", StringComparison.Ordinal)
            from entry in GetEntryPointNames(function.ToCall(graph)[0].AsString ?? method.Name, trigger.ToCall(graph))
            select CreateEntryPoint(entry.Category, entry.Name, new(method, type), graph),
        ];

    private static IEnumerable<(EntryCategory Category, string Name)> GetEntryPointNames(string function, EvaluatedCall trigger)
    {
        if (trigger.Name != "HttpTrigger")
        {
            var category = trigger.Name == "TimerTrigger" ? EntryCategory.Job : EntryCategory.Consumer;
            return [(category, ConsumerEntryPoints.FormatEntryPointName(category, function))];
        }

        var path = RouteNames.Join("api", trigger.FindArgument("Route")?.AsString ?? function);
        var methods = trigger
            .Arguments.Where(argument => argument.Position >= 0)
            .Select(argument => argument.Value.AsString)
            .OfType<string>();
        return methods.DefaultIfEmpty("ANY").Select(method => (EntryCategory.Route, $"{method.ToUpperInvariant()} {path}"));
    }

    private static ProgramEntryPoint CreateEntryPoint(EntryCategory category, string name, ClosedMethod method, CallGraph graph)
    {
        var scope = graph.CreateScope(method.Method.GetSyntax());
        var receiver = method.Method.IsStatic ? Value.Unknown : HandlerInvoker.CreateInstance(method.Owner, scope);
        HandlerInvoker.CallWithInjection(receiver, method, scope);
        return new(category, name, scope) { Attributes = [.. method.Method.GetAllAttributes()] };
    }
}
