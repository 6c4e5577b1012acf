namespace SpofAnalyzers.State;

/// <summary>Traces values in one code body back to their external inputs.</summary>
internal sealed class ValueOriginTracer(LocalDataFlow flow)
{
    private readonly HashSet<ILocalSymbol> _localsInProgress = new(SymbolEqualityComparer.Default);

    public ValueOrigin TraceOrigin(params IOperation?[] values)
    {
        var origin = new ValueOrigin();
        foreach (var value in values)
        {
            Walk(value, "", isIndirect: false, origin);
        }

        return origin;
    }

    /// <summary>Adds the sources of an expression to <paramref name="origin"/>.</summary>
    /// <param name="operation">The expression.</param>
    /// <param name="path">The members that are accessed on the expression, such as <c>.Customer.Id</c>. Empty if none are.</param>
    /// <param name="isIndirect">True if the expression reaches the traced value only as an input of a method call.</param>
    /// <param name="origin">Receives the sources.</param>
    private void Walk(IOperation? operation, string path, bool isIndirect, ValueOrigin origin)
    {
        switch (operation)
        {
            case null or ILiteralOperation or IInstanceReferenceOperation or ITypeOfOperation or INameOfOperation:
                return;

            case { ConstantValue.HasValue: true }:
                return;

            case IParameterReferenceOperation parameter:
                WalkParameter(parameter, path, isIndirect, origin);
                return;

            case ILocalReferenceOperation local:
                WalkLocal(local.Local, path, isIndirect, origin);
                return;

            case IPropertyReferenceOperation property when IsRequestContextProperty(property):
                AddInput(new ValueInput(property.Property, path), isIndirect, origin);
                return;

            case IMemberReferenceOperation member
            and not IMethodReferenceOperation:
                Walk(member.Instance, "." + member.Member.Name + path, isIndirect, origin);
                return;

            case IInvocationOperation call:
                WalkCall(call, isIndirect, origin);
                return;

            case IObjectCreationOperation creation:
                origin.IsComputed = true;
                WalkChildren(creation, isIndirect, origin);
                return;

            default:
                WalkChildren(operation, isIndirect, origin);
                return;
        }
    }

    private void WalkChildren(IOperation operation, bool isIndirect, ValueOrigin origin)
    {
        foreach (var child in operation.ChildOperations)
        {
            Walk(child, "", isIndirect, origin);
        }
    }

    private void WalkParameter(IParameterReferenceOperation reference, string path, bool isIndirect, ValueOrigin origin)
    {
        var parameter = reference.Parameter;
        if (parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor })
        {
            // A constructor parameter is injected once. It is state of the object, not an input of the call.
            return;
        }

        if (FindCallReceivingLambda(reference, parameter) is { } call && InvokesLambdaPerElement(call))
        {
            // The lambda parameter of a LINQ query or a container's value factory is an item of the receiver, or its key.
            Walk(call.Instance ?? call.Arguments.FirstOrDefault()?.Value, "", isIndirect, origin);
            if (call.Instance is not null && call.Arguments.Length > 1)
            {
                Walk(call.Arguments[0].Value, "", isIndirect, origin);
            }
        }
        else if (IsDbContextOrDbSet(parameter.Type))
        {
            // Data that comes from a database context can be read again.
            origin.IsReadFromStore = true;
        }
        else if (
            path.Length > 0
            || !DomainTypeClassifier.IsInfrastructureType(parameter.Type)
            || parameter.Type.SpecialType == SpecialType.System_Object
        )
        {
            if (parameter.Type.Name != "CancellationToken")
            {
                AddInput(new ValueInput(parameter, path), isIndirect, origin);
            }
        }
    }

    private void WalkLocal(ILocalSymbol local, string path, bool isIndirect, ValueOrigin origin)
    {
        if (!_localsInProgress.Add(local))
        {
            return;
        }

        foreach (var source in flow.GetAssignedValues(local))
        {
            Walk(source, path, isIndirect, origin);
        }

        foreach (var content in flow.GetStoredValues(local))
        {
            Walk(content, "", isIndirect, origin);
        }

        _localsInProgress.Remove(local);
    }

    private void WalkCall(IInvocationOperation call, bool isIndirect, ValueOrigin origin)
    {
        var method = call.TargetMethod;
        if (MethodNameVerbs.IsReceiveMethod(method.Name) && call.Instance is not null)
        {
            AddInput(new ValueInput(method, ""), isIndirect, origin);
            return;
        }

        if (IsRandom(method))
        {
            origin.IsRandom = true;
            return;
        }

        var isPassThrough = IsPassThroughMethod(method);
        if (!isPassThrough)
        {
            origin.IsComputed = true;
            origin.IsReadFromStore |=
                MethodNameVerbs.IsReadMethod(method.Name)
                && (IsAwaited(call) || IsDataAccessMethod(method) || IsServiceCall(call));
            origin.IsActionResult |= MethodNameVerbs.IsCreationMethod(method.Name) && !isIndirect;
            isIndirect = true;
        }

        if (
            call.Instance is { } instance
            && (isPassThrough || instance.Type is { } type && !DomainTypeClassifier.IsInfrastructureType(type))
        )
        {
            Walk(instance, "", isIndirect, origin);
        }

        var isFilter = IsLinqFilterOrSort(method);
        foreach (var argument in call.Arguments)
        {
            // A filter predicate or sort key does not contribute to the resulting items.
            if (argument.Parameter?.RefKind != RefKind.Out && !(isFilter && argument.Parameter?.Ordinal > 0))
            {
                Walk(argument.Value, "", isIndirect, origin);
            }
        }
    }

    private static void AddInput(ValueInput input, bool isIndirect, ValueOrigin origin) =>
        (isIndirect ? origin.IndirectInputs : origin.DirectInputs).Add(input);

    /// <summary>
    /// Returns the call that receives the lambda which declares the parameter. Returns null for a method parameter, or if the
    /// lambda is not an argument.
    /// </summary>
    private static IInvocationOperation? FindCallReceivingLambda(IOperation use, IParameterSymbol parameter)
    {
        var lambda = use.GetAncestors()
            .OfType<IAnonymousFunctionOperation>()
            .FirstOrDefault(f => SymbolEqualityComparer.Default.Equals(f.Symbol, parameter.ContainingSymbol));
        return lambda?.GetReceivingCall();
    }

    private static bool InvokesLambdaPerElement(IInvocationOperation call) =>
        call.TargetMethod.ContainingType is { } type
        && (
            type.ContainingNamespace is { Name: "Linq", ContainingNamespace.Name: "System" }
            || StateContainer.FromType(type) is not null
            || type.Name == "Parallel"
        );

    /// <summary>
    /// Returns true for a .NET method that only converts or selects data, such as <c>ToString</c> or <c>Where</c>. Its result counts
    /// as the unchanged input.
    /// </summary>
    private static bool IsPassThroughMethod(IMethodSymbol method)
    {
        var type = method.ContainingType;
        if (type is null || !ContainerOperations.IsBaseClassLibraryType(type))
        {
            return false;
        }

        var containingNamespace = type.ContainingNamespace;
        return containingNamespace.Name
                is "System"
                    or "Linq"
                    or "Collections"
                    or "Generic"
                    or "Concurrent"
                    or "Immutable"
                    or "Frozen"
                    or "Text"
                    or "Tasks"
                    or "Globalization"
            || containingNamespace is { Name: "Json", ContainingNamespace.Name: "Text" };
    }

    /// <summary>
    /// Returns true if the call goes to a provider of data and not to a data object: an interface, a class that holds services,
    /// or a loading method of the current type.
    /// </summary>
    private static bool IsServiceCall(IInvocationOperation call) =>
        call.Instance switch
        {
            null or IInstanceReferenceOperation => !call.TargetMethod.IsExtensionMethod
                && MethodNameVerbs.IsUnambiguousReadMethod(call.TargetMethod.Name),
            { Type: { } type } => DomainTypeClassifier.IsInfrastructureType(type) || !DomainTypeClassifier.IsPlainDataType(type),
            _ => false,
        };

    private static bool IsLinqFilterOrSort(IMethodSymbol method) =>
        method.ContainingType is { Name: "Enumerable" or "Queryable" }
        && method.Name
            is not (
                "Select"
                or "SelectMany"
                or "Concat"
                or "Append"
                or "Prepend"
                or "Zip"
                or "Union"
                or "Aggregate"
                or "DefaultIfEmpty"
                or "ToDictionary"
                or "GroupBy"
                or "Join"
            );

    private static bool IsDbContextOrDbSet(ITypeSymbol type)
    {
        for (var currentType = type; currentType is not null; currentType = currentType.BaseType)
        {
            if (currentType.Name is "DbContext" or "DbSet")
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsRandom(IMethodSymbol method) =>
        method is { Name: "NewGuid" or "CreateVersion7", ContainingType.Name: "Guid" }
        || method.ContainingType?.Name is "Random" or "RandomNumberGenerator";

    private static bool IsDataAccessMethod(IMethodSymbol method) =>
        method.ContainingType?.Name
            is "DbSet"
                or "EntityFrameworkQueryableExtensions"
                or "Queryable"
                or "File"
                or "SqlMapper"
                or "HttpClient";

    private static bool IsAwaited(IOperation call)
    {
        for (var ancestor = call.Parent; ancestor is not null; ancestor = ancestor.Parent)
        {
            switch (ancestor)
            {
                case IAwaitOperation:
                case IForEachLoopOperation { IsAsynchronous: true }:
                    return true;
                case IInvocationOperation or IConversionOperation or IPropertyReferenceOperation:
                    continue;
                default:
                    return false;
            }
        }

        return false;
    }

    private static bool IsRequestContextProperty(IPropertyReferenceOperation property) =>
        property.Property.Type is { } type
        && (type.Name is "HttpContext" or "HttpRequest" or "ClaimsPrincipal" or "HubCallerContext" or "ServerCallContext")
        && property.Property.ContainingType?.Locations.Any(l => l.IsInSource) == false;
}
