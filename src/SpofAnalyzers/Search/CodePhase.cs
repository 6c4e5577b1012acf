namespace SpofAnalyzers.Search;

/// <summary>Determines when code runs: at startup, for requests, or as background work.</summary>
internal static class CodePhase
{
    /// <summary>An extension method of one of these types runs while the host is built.</summary>
    private static readonly HashSet<string> StartupReceiverTypes =
    [
        .. HostTypes.Builders,
        .. HostTypes.Hosts,
        "IApplicationBuilder",
    ];

    /// <summary>
    /// Returns <see cref="UsePhase.Startup"/> or <see cref="UsePhase.Background"/> if every call path proves it. Otherwise
    /// returns <see cref="UsePhase.Request"/>, which means that the code may run at any time.
    /// </summary>
    public static UsePhase GetPhase(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var sites = new FlowSearch<IOperation>([operation], site =>
            GetPhaseFromLocation(site, context, cancellationToken) is null ? FindCallers(site) ?? [] : []
        );
        var phases = sites
            .GetLeaves()
            .Select(site => GetPhaseFromLocation(site, context, cancellationToken) ?? UsePhase.Request)
            .Distinct();
        if (phases.Take(2).ToList() is not [var phase] || sites.IsCutShort)
        {
            return UsePhase.Request;
        }

        return phase == UsePhase.Startup && sites.Any(Callbacks.IsInFireAndForgetTask) == true ? UsePhase.Background : phase;

        IReadOnlyList<IOperation>? FindCallers(IOperation site) =>
            site.GetEnclosingMember() is IMethodSymbol method
                ? Callers.Get(context).FindAllCallsIfComplete(method, cancellationToken)
                : null;
    }

    /// <summary>
    /// Returns true if the code is in an endpoint, a controller or the work of a hosted service. Such code runs while the server
    /// is running, whoever calls it.
    /// </summary>
    public static bool RunsWhileServing(IOperation operation, FactContext context)
    {
        var lambdas = operation.GetAncestors().OfType<IAnonymousFunctionOperation>();
        var isInEndpoint = lambdas.Any(l => l.GetReceivingCall()?.TargetMethod.IsExtensionOn("IEndpointRouteBuilder") == true);
        if (isInEndpoint)
        {
            return true;
        }

        if (
            operation.GetEnclosingTypeMember()
            is not IMethodSymbol { MethodKind: MethodKind.Ordinary, ContainingType: { } type } method
        )
        {
            return false;
        }

        var isHostedServiceWork =
            IsHostedService(type) && !IsHostedServiceStartMethod(method) && method.Name is not ("StopAsync" or "StoppedAsync");
        return isHostedServiceWork || context.IsOrInherits(type, "Microsoft.AspNetCore.Mvc.ControllerBase");
    }

    /// <summary>Returns the phase of code in a hosted service, or null for code in other types.</summary>
    private static UsePhase? GetPhaseInHostedService(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (operation.GetEnclosingTypeMember() is not { ContainingType: var type } member || !IsHostedService(type))
        {
            return null;
        }

        if (IsHostedServiceStartMethod(member))
        {
            var isAwaitedByHost =
                SymbolEqualityComparer.Default.Equals(operation.GetEnclosingMember(), member)
                && Callbacks.FindDeferredLambda(operation, context, cancellationToken) is null
                && !Callbacks.IsInFireAndForgetTask(operation);
            return isAwaitedByHost ? UsePhase.Startup : UsePhase.Background;
        }

        var isCalledByOtherType =
            member
                is IMethodSymbol
                {
                    DeclaredAccessibility: Accessibility.Public or Accessibility.Internal,
                    MethodKind: MethodKind.Ordinary
                } method
            && Callers
                .Get(context)
                .FindKnownCalls(method, cancellationToken)
                .Any(c => !CrossCompilationSymbolComparer.Instance.Equals(c.GetEnclosingSymbol()?.ContainingType, type));
        return isCalledByOtherType ? UsePhase.Request : UsePhase.Background;
    }

    /// <summary>Returns true for a hosted service, also if the library that declares its base class is missing.</summary>
    public static bool IsHostedService(INamedTypeSymbol? type) =>
        type is not null
        && (type.AllInterfaces.Any(i => i.Name == "IHostedService") || type.BaseType?.Name is "BackgroundService");

    /// <summary>Returns true for the simple name of a type that only setup code works with.</summary>
    public static bool IsSetupType(string name) => SetupTypeNames.Contains(name);

    /// <summary>The simple names for which <see cref="IsSetupType"/> returns true.</summary>
    public static IReadOnlyCollection<string> SetupTypeNames { get; } =
    [.. StartupReceiverTypes, "IEndpointRouteBuilder", "ModelBuilder", "IMvcBuilder", "ContainerBuilder"];

    /// <summary>Returns the phase if the enclosing code alone determines it, or null if it depends on the callers.</summary>
    private static UsePhase? GetPhaseFromLocation(IOperation site, FactContext context, CancellationToken cancellationToken)
    {
        var deferred = Callbacks.FindDeferredLambda(site, context, cancellationToken);
        if (deferred is null && IsStartupRoot(site.GetEnclosingMember()))
        {
            return UsePhase.Startup;
        }

        if (GetPhaseInHostedService(site, context, cancellationToken) is { } hosted)
        {
            return hosted;
        }

        if (deferred is null)
        {
            return null;
        }

        return Callbacks.IsLifetimeCallback(deferred) ? UsePhase.Background : UsePhase.Request;
    }

    private static bool IsStartupRoot(ISymbol? member) =>
        member switch
        {
            IMethodSymbol { MethodKind: MethodKind.StaticConstructor } or IMethodSymbol { Name: "<Main>$" or "Main" } => true,
            IMethodSymbol method when method.GetReceiverParameter() is { } receiver => StartupReceiverTypes.Contains(
                receiver.Type.Name
            ),
            IMethodSymbol { Name: "ConfigureServices" or "Configure" } => member.ContainingType.Name.StartsWith(
                "Startup",
                StringComparison.Ordinal
            ),
            _ => member is IFieldSymbol or IPropertySymbol && member.IsStatic,
        };

    /// <summary>Returns true for startup code, constructors and fluent setters.</summary>
    public static bool IsInitializer(IMethodSymbol method) =>
        IsStartupRoot(method)
        || method.MethodKind is MethodKind.Constructor or MethodKind.Destructor
        || method.Name is "ConfigureServices" or "Configure" or "ConfigureContainer"
        || TakesSetupType(method)
        || IsFluentMethod(method)
        || RunsWhenHostStarts(method);

    private static bool TakesSetupType(IMethodSymbol method) =>
        method.Parameters.Append(method.GetReceiverParameter()).Any(p => p is not null && IsSetupType(p.Type.Name));

    private static bool IsFluentMethod(IMethodSymbol method) =>
        !method.IsStatic && SymbolEqualityComparer.Default.Equals(method.ReturnType, method.ContainingType);

    private static bool RunsWhenHostStarts(IMethodSymbol method) =>
        (IsHostedServiceStartMethod(method) || method.Name == "StartedAsync") && IsHostedService(method.ContainingType);

    private static bool IsHostedServiceStartMethod(ISymbol member) => member.Name is "StartAsync" or "StartingAsync";
}
