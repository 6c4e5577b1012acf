namespace SpofAnalyzers.Code;

/// <summary>Collects the uses of a resource in an Aspire AppHost: chained calls, and calls on the local that holds it.</summary>
internal sealed class AspireResourceUsage
{
    private AspireResourceUsage() { }

    /// <summary>The calls on the resource or on a child resource, such as a database of a server.</summary>
    public List<IInvocationOperation> Calls { get; } = [];

    /// <summary>Whether another resource references or waits for this one.</summary>
    public bool IsReferenced { get; private set; }

    /// <summary>Whether the resource escapes the analysis, through a field, a return value or a non-Aspire method.</summary>
    public bool HasUntrackedUse { get; private set; }

    /// <summary>Collects the uses of the resource that a call such as <c>builder.AddRedis("cache")</c> adds.</summary>
    /// <param name="addCall">The call that adds the resource.</param>
    public static AspireResourceUsage Collect(IInvocationOperation addCall)
    {
        var uses = new AspireResourceUsage();
        uses.TrackUse(addCall, []);
        return uses;
    }

    public IInvocationOperation? FindCall(string name) => Calls.FirstOrDefault(c => c.TargetMethod.Name == name);

    private void TrackUse(IOperation resource, HashSet<ILocalSymbol> seen)
    {
        var consumer = resource.GetParentSkippingConversions();
        switch (consumer)
        {
            case IArgumentOperation { Parent: IInvocationOperation call } argument when IsReceiver(argument, call):
                RecordCall(call, seen);
                break;
            case IInvocationOperation call when call.Instance?.UnwrapConversions() == resource:
                RecordCall(call, seen);
                break;
            case IArgumentOperation { Parent: IInvocationOperation call } when IsAspireMethod(call.TargetMethod):
                IsReferenced |= call.TargetMethod.Name is "WithReference" or "WaitFor" or "WaitForStart" or "WithEnvironment";
                break;
            case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } }:
                TrackUsesOfLocal(local, resource, seen);
                break;
            case IExpressionStatementOperation:
                break;
            default:
                HasUntrackedUse = true;
                break;
        }
    }

    private void RecordCall(IInvocationOperation call, HashSet<ILocalSymbol> seen)
    {
        Calls.Add(call);
        if (!IsAspireMethod(call.TargetMethod))
        {
            HasUntrackedUse = true;
        }
        else if (call.Type?.Name == "IResourceBuilder")
        {
            TrackUse(call, seen);
        }
    }

    private void TrackUsesOfLocal(ILocalSymbol local, IOperation resource, HashSet<ILocalSymbol> seen)
    {
        if (!seen.Add(local))
        {
            return;
        }

        foreach (var use in resource.GetRootOperation().Descendants().OfType<ILocalReferenceOperation>())
        {
            if (SymbolEqualityComparer.Default.Equals(use.Local, local))
            {
                TrackUse(use, seen);
            }
        }
    }

    private static bool IsReceiver(IArgumentOperation argument, IInvocationOperation call) =>
        call.TargetMethod.IsExtensionMethod && argument.Parameter?.Ordinal == 0;

    private static bool IsAspireMethod(IMethodSymbol method) => method.ContainingType.IsInNamespace("Aspire");
}
