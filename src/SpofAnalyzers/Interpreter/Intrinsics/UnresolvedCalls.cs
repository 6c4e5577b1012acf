namespace SpofAnalyzers.Interpreter;

/// <summary>Records unbound calls that no model describes, so that their dependencies are unknown rather than absent.</summary>
internal static class UnresolvedCalls
{
    public static void RecordIfUnresolved(EvaluatedCall call, CallScope scope)
    {
        var isAwaited = TaskIntrinsics.IsAwaited(call.Syntax);
        if (call is { Receiver.IsUnknown: true, ReceiverType: null } && (call.IsDynamic || isAwaited))
        {
            var uncertain = scope.WithMaxStrength(
                CallDependencyStrength.Unknown,
                "the type of the object could not be determined"
            );
            scope.Graph.Dispatcher.Delegates.CallAllMethodsWithName(call, matchesArguments: true, uncertain);
        }

        if (isAwaited && call.ReceiverType is { IsSource: true } type && FindMissingType(type) is null)
        {
            scope.AddUnresolvedCall($"the call of '{type.Name}.{call.Name}' could not be resolved");
        }
        else if ((isAwaited || MayCallClient(call, scope)) && MayBelongToRemotePackage(call, scope))
        {
            AddCallOfMissingPackage(call, scope);
        }
        else if (!scope.IsStartup && IsOnMissingType(call, scope) && MayBelongToRemotePackage(call, scope))
        {
            scope.AddPackageCall(DescribeMissingMethod(call), UnresolvedTarget.PackageHelper);
        }
    }

    /// <summary>Records the use of an indexer, property or method group of a service or client whose class is missing.</summary>
    public static void RecordReadIfUnresolved(EvaluatedCall read, CallScope scope)
    {
        var mayBeClient = read.Receiver switch
        {
            Instance { IsPinned: true, Type.IsMissing: true } => true,
            Instance { Origin: { IsBound: false } creation } => creation.ArgumentValues.Any(MayBeAddress),
            _ => false,
        };
        if (mayBeClient && !scope.IsStartup && MayBelongToRemotePackage(read, scope))
        {
            scope.AddPackageCall(DescribeMissingMethod(read), UnresolvedTarget.PackageHelper);
        }
    }

    /// <summary>Records a filter or middleware whose class is missing, unless its file lacks only local packages.</summary>
    public static void RecordFilterIfUnresolved(ClosedType type, SyntaxNode registration, CallScope scope)
    {
        var models = scope.Graph.Framework.Models;
        if (
            type.IsMissing
            && !MissingImports.Find(scope.Graph.Program.GetModel(registration.SyntaxTree)).All(models.IsLocalPackage)
        )
        {
            var reason = CallReason.InMissingPackage(
                $"'{type.Name}' belongs to a package that was not found, and may run for each request"
            );
            (scope with { Location = registration }).AddPackageCall(reason, UnresolvedTarget.PackageSetup);
        }
    }

    /// <summary>Returns the scope of a library's callbacks. A missing package may catch their exceptions, as a policy does.</summary>
    public static CallScope CreateCallbackScope(EvaluatedCall call, CallScope scope)
    {
        var inner = scope.WithCallbackMode();
        if (call is not { IsBound: false, Callback: not null } || scope.IsStartup || !IsOnMissingType(call, scope))
        {
            return inner;
        }

        // The rules of a validator belong to the package of its base class.
        var baseClass = FindMissingType((scope.Node.Context?.This as Instance)?.Type);
        return MayBelongToRemotePackage(call, scope) && !scope.Graph.Framework.Models.IsLocalService(baseClass?.Name)
            ? inner.WithMaxStrength(CallDependencyStrength.Unknown, DescribeMissingMethod(call))
            : inner;
    }

    public static void RecordSetupIfUnresolved(EvaluatedCall call, CallScope scope)
    {
        if (call is not { IsBound: false, ReceiverType.Name: var receiver })
        {
            return;
        }

        var mayAddServices =
            (CodePhase.IsSetupType(receiver) || receiver is "HostBuilder" or "IHealthChecksBuilder")
            && scope.Graph.Framework.Models.GetMethodModels(call.Name).Length == 0;
        var mayLoadSettings = receiver is "IConfigurationBuilder" or "ConfigurationManager";
        if (!(mayAddServices || mayLoadSettings) || !ImportsRemotePackage(call, scope))
        {
            return;
        }

        scope.Graph.UnresolvedSetupCall ??= call;
        if (receiver is "WebApplication" or "IApplicationBuilder" && AddsUnknownMiddleware(call, scope))
        {
            scope.Graph.UnresolvedMiddlewareCall ??= call;
        }
    }

    private static bool AddsUnknownMiddleware(EvaluatedCall call, CallScope scope) =>
        call.Name.StartsWith("Use", StringComparison.Ordinal)
        && call.Syntax is InvocationExpressionSyntax syntax
        && UnboundCalls.GetReceiverTypeOfUnknownCall(syntax, FindModel(call, scope)!, scope.Graph.Program.CancellationToken)
            is not null;

    private static bool IsOnMissingType(EvaluatedCall call, CallScope scope) =>
        call.ReceiverType?.IsMissing
        ?? (
            call.Syntax is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access }
            && FindModel(call, scope)?.GetTypeInfo(access.Expression).Type is IErrorTypeSymbol
        );

    private static bool ImportsRemotePackage(EvaluatedCall call, CallScope scope) =>
        FindModel(call, scope) is { } model && MissingImports.Find(model).Count > 0 && MayBelongToRemotePackage(call, scope);

    private static CallReason DescribeMissingMethod(EvaluatedCall call)
    {
        var owner = FindMissingType(call.ReceiverType)?.Name;
        var name = owner is null ? call.Name : $"{owner}.{call.Name}";
        return CallReason.InMissingPackage($"'{name}' belongs to a package that was not found and has no model", owner);
    }

    private static void AddCallOfMissingPackage(EvaluatedCall call, CallScope scope)
    {
        var reason = DescribeMissingMethod(call);

        // A message that implements an interface of the package can lead back to a handler in the program.
        if (
            Array.Exists(call.Arguments, argument =>
                argument.Type is { IsSource: true } type && FindMissingType(type) is not null
            )
        )
        {
            scope.AddUnresolvedCall(reason);
        }
        else
        {
            scope.AddPackageCall(reason);
        }
    }

    private static ClosedType? FindMissingType(ClosedType? type) =>
        type is { IsMissing: true } ? type : type?.Supertypes.FirstOrDefault(supertype => supertype.IsMissing);

    /// <summary>Returns true for a synchronous call on a service whose class is missing, or on an object that has an address.</summary>
    private static bool MayCallClient(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Name is nameof(ToString) or nameof(GetType) or nameof(IDisposable.Dispose)
            || (call.ReceiverType is not null && FindMissingType(call.ReceiverType) is null)
        )
        {
            return false;
        }

        var self = scope.Node.Context?.This;
        return call.Receiver switch
        {
            Instance receiver when receiver.Equals(self) => false,
            Instance { IsPinned: true } => true,
            not Instance { IsExact: true } when self is Instance { IsPinned: true } && IsOnField(call, scope) => true,
            _ => call.GetChain().Any(link => !link.IsBound && link.ArgumentValues.Any(MayBeAddress)),
        };
    }

    private static bool IsOnField(EvaluatedCall call, CallScope scope) =>
        call.Syntax is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access }
        && FindModel(call, scope)?.GetSymbolInfo(access.Expression).Symbol is IFieldSymbol { IsStatic: false };

    private static bool MayBeAddress(Value value) =>
        value is Setting || (value.AsString is { } text && !text.Contains(" ") && text.IndexOfAny([':', '=']) > 0);

    private static SemanticModel? FindModel(EvaluatedCall call, CallScope scope) =>
        scope.Node.Context?.Body.Model is { } model && model.SyntaxTree == call.Syntax.SyntaxTree ? model : null;

    /// <summary>Returns false if the method is known despite an unresolved argument, or if the file lacks only local packages.</summary>
    private static bool MayBelongToRemotePackage(EvaluatedCall call, CallScope scope)
    {
        if (
            call.IsDynamic
            || call.Name is nameof(Action.Invoke) or "DisposeAsync"
            || scope.Graph.Framework.Models.IsLocalService(call.ReceiverType?.Name)
        )
        {
            return false;
        }

        if (FindModel(call, scope) is not { } model)
        {
            return true;
        }

        var isReceiverKnown = call.ReceiverType is not null && FindMissingType(call.ReceiverType) is null;
        if (isReceiverKnown && !model.GetSymbolInfo(call.Syntax).CandidateSymbols.IsEmpty)
        {
            return false;
        }

        var imports = MissingImports.Find(model);
        return imports.Count == 0 || !imports.All(scope.Graph.Framework.Models.IsLocalPackage);
    }
}
