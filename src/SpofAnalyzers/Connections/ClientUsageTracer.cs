namespace SpofAnalyzers.Connections;

/// <summary>
/// Traces a client from its creation through builders, wrappers, variables and private members to its service registration.
/// A client that cannot be traced counts as used.
/// </summary>
internal sealed class ClientUsageTracer(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The names of <see cref="object"/> and disposal methods, which do not need the client's server.</summary>
    private static readonly string[] LocalOnlyMethodNames =
    [
        "ToString",
        "GetHashCode",
        "GetType",
        "Equals",
        "Dispose",
        "DisposeAsync",
    ];

    private readonly FlowWalk _walk = new();
    private readonly HashSet<string> _types = new(StringComparer.Ordinal);

    /// <summary>The simple names of the types that expose the client. Complete after <see cref="IsUsed"/> returns.</summary>
    public IReadOnlyCollection<string> ExposedTypeNames => _types;

    /// <summary>Returns true if the surrounding code uses the client, or false if it only registers or discards it.</summary>
    public bool IsUsed(IOperation client) => IsValueUsed(client);

    private bool IsValueUsed(IOperation value) => _walk.Follow(() => IsUsedByParent(value), unknown: true);

    private bool IsUsedByParent(IOperation value)
    {
        switch (value.Parent)
        {
            case IExpressionStatementOperation:
                return false;
            case IConversionOperation or ICoalesceOperation or IConditionalOperation or IAwaitOperation:
                return IsValueUsed(value.Parent);
            case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation variable }:
                return IsLocalUsed(variable.Symbol, value);
            case IFieldInitializerOperation { InitializedFields: [var field] }:
                return IsMemberUsed(field);
            case IPropertyInitializerOperation { InitializedProperties: [var property] }:
                return IsMemberUsed(property);
            case IAssignmentOperation assignment when assignment.Value == value:
                return assignment.Target switch
                {
                    IDiscardOperation => false,
                    ILocalReferenceOperation local => IsLocalUsed(local.Local, value),
                    IFieldReferenceOperation field => IsMemberUsed(field.Field),
                    IPropertyReferenceOperation property => IsMemberUsed(property.Property),
                    _ => true,
                };
            case IAssignmentOperation:
                return false; // The variable is the target of the assignment, so it is overwritten and not read.
            case IPropertyReferenceOperation { Parent: ISimpleAssignmentOperation set } property when set.Target == property:
                return false;
            case IArgumentOperation { Parent: IObjectCreationOperation { Type: { } wrapper } creation }:
                _types.Add(wrapper.Name);
                return creation.Parent is IExpressionStatementOperation || IsValueUsed(creation);
            case IArgumentOperation { Parent: IInvocationOperation call } argument:
                return call.TargetMethod.IsExtensionMethod && argument.Parameter?.Ordinal == 0
                    ? IsCallUsed(call)
                    : !TryRecordRegistration(call);
            case IInvocationOperation call when call.Instance == value:
                return IsCallUsed(call);
            case IConditionalAccessOperation access when access.Operation == value:
                return access.WhenNotNull is not IInvocationOperation { TargetMethod.Name: var name }
                    || !LocalOnlyMethodNames.Contains(name);
            case IReturnOperation:
                return IsReturnValueUsed(value);
            default:
                return true;
        }
    }

    /// <summary>
    /// Returns true if a call on the client may contact the server, or creates another library object that is then used.
    /// </summary>
    private bool IsCallUsed(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (LocalOnlyMethodNames.Contains(method.Name))
        {
            return false;
        }

        var isFactoryCall =
            IsSettingsTypeName(method.ContainingType.Name)
            || method.Name is "CreateConnectionAsync" or "CreateChannelAsync"
            || (
                IsFactoryMethodName(method.Name)
                && SymbolEqualityComparer.Default.Equals(method.ReturnType.ContainingAssembly, method.ContainingAssembly)
            );
        return !isFactoryCall || IsValueUsed(call);
    }

    private static bool IsSettingsTypeName(string type) =>
        Array.Exists(["Builder", "Config", "Settings", "Options"], suffix => type.EndsWith(suffix, StringComparison.Ordinal));

    private static bool IsFactoryMethodName(string method) =>
        Array.Exists(["Build", "Get", "Create"], verb => method.StartsWith(verb, StringComparison.Ordinal))
        && !method.EndsWith("Async", StringComparison.Ordinal);

    /// <summary>
    /// Returns true if a caller uses the returned value. A value that a registration's factory lambda returns counts as
    /// registered, not as used.
    /// </summary>
    private bool IsReturnValueUsed(IOperation value)
    {
        if (SourceOperations.Get(context).GetEnclosingMethod(value, cancellationToken) is { } method)
        {
            return Callers.Get(context).FindAllCallsIfComplete(method, cancellationToken)?.Any(IsValueUsed) ?? true;
        }

        var lambda = value.Parent;
        while (lambda is not (null or IAnonymousFunctionOperation))
        {
            lambda = lambda.Parent;
        }

        return (lambda as IAnonymousFunctionOperation)?.GetReceivingCall() is not { } receiver
            || !TryRecordRegistration(receiver);
    }

    /// <summary>Records the service types that the call registers. Returns false if the call is not a registration.</summary>
    private bool TryRecordRegistration(IInvocationOperation call)
    {
        _types.UnionWith(ServiceRegistrations.GetTypeNames(call));
        return ServiceRegistrations.IsRegistration(call.TargetMethod.Name) && _types.Count > 0;
    }

    private bool IsLocalUsed(ILocalSymbol local, IOperation value) => ValueFlow.FindReads(local, value).Any(IsValueUsed);

    /// <summary>Returns true if the member is not private, or if its containing type uses its value.</summary>
    private bool IsMemberUsed(ISymbol member)
    {
        if (member.DeclaredAccessibility != Accessibility.Private)
        {
            return true;
        }

        return IdentifierSearch
            .FindInContainingType(member, cancellationToken)
            .Where(name => name is IdentifierNameSyntax { Parent: not NameColonSyntax })
            .Select(name =>
                SourceOperations.Get(context).GetOperation(SyntaxNameIndex.GetMemberAccessOrSelf(name), cancellationToken)
            )
            .Any(reference => reference is null || IsValueUsed(reference));
    }
}
