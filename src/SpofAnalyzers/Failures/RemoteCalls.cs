using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Failures;

/// <summary>Recognizes the library calls that throw while their server is unavailable.</summary>
internal sealed class RemoteCalls(FactContext context, CancellationToken cancellationToken)
{
    private readonly DatabaseCalls _databaseCalls = new(context);

    /// <summary>Returns the failures of a call, a refused connection first. The result is empty for a local call.</summary>
    /// <param name="site">An invocation or a method group.</param>
    /// <param name="method">
    /// The method that runs, which can implement or override the one that the site names. Null if the call does not bind.
    /// </param>
    public IEnumerable<RemoteFailure> GetFailures(IOperation site, IMethodSymbol? method)
    {
        if (site is IInvocationOperation call && HttpClientMethods.IsRequestCall(call, context))
        {
            return GetHttpFailures(call);
        }

        var failure = (method is null ? FindUnboundCommand(site) : FindKnownFailure(site, method)) ?? FindPresumedFailure(site);
        return failure is null ? [] : [failure];
    }

    private IEnumerable<RemoteFailure> GetHttpFailures(IInvocationOperation call)
    {
        var refused = new RemoteFailure(call.TargetMethod.Name, CallFailureMode.Http.Exceptions, [call])
        {
            IsWrite = HttpClientMethods.MayUseUnsafeHttpMethod(call, context, cancellationToken),
        };
        return CompilationIdentifiers.Get(context).ContainsAny(ResilienceNames.TimeoutHandlers, cancellationToken)
            ? [refused]
            : [refused, refused with { Exceptions = [RemoteFailure.TimeoutException], IsTimeout = true }];
    }

    private RemoteFailure? FindKnownFailure(IOperation site, IMethodSymbol method)
    {
        if (FindRefitVerb(method) is { } verb)
        {
            return Create(CallFailureMode.GetForRefit(context, cancellationToken).Exceptions, verb.Name != "GetAttribute");
        }

        if (IsGrpcCall(method))
        {
            return Create(CallFailureMode.Grpc.Exceptions, StoreWrites.IsWriteMethod(method.Name));
        }

        var receiver = (site as IInvocationOperation)?.GetReceiver() ?? (site as IMethodReferenceOperation)?.Instance;
        receiver = receiver?.UnwrapConversions();
        if (!method.DeclaringSyntaxReferences.IsEmpty || _databaseCalls.IsEmbedded(receiver?.Type))
        {
            return null;
        }

        if (_databaseCalls.IsCommand(method, receiver))
        {
            return _databaseCalls.AreAllEmbedded()
                ? null
                : Create(_databaseCalls.GetExceptions(site), DatabaseCalls.IsWrite(site, method.Name));
        }

        if (FindConnectedServer(method) is { } server)
        {
            return server == Server.Database && _databaseCalls.AreAllEmbedded() ? null : CreateForModel(isWrite: false);
        }

        if (receiver?.Type?.Name == DistributedCaches.InterfaceName)
        {
            return DistributedCaches.FindRegistrations(context, cancellationToken).Any() ? CreateForModel(isWrite: false) : null;
        }

        var library = receiver?.Type is { } type
            ? context.Options.Models.Libraries.FirstOrDefault(model => IsCallOf(model, method, type))
            : null;
        var keepsData = library?.Server?.Kind is not (null or ServerKind.Cache or ServerKind.Service);
        return library is null ? null : CreateForModel(keepsData && StoreWrites.IsWriteMethod(method.Name));

        RemoteFailure CreateForModel(bool isWrite) => Create(CallFailureMode.GetForServerCall(site, context).Exceptions, isWrite);

        RemoteFailure Create(IReadOnlyList<string> exceptions, bool isWrite) =>
            new(method.Name, exceptions, [site]) { IsWrite = isWrite };
    }

    private RemoteFailure? FindUnboundCommand(IOperation site) =>
        site.Syntax is InvocationExpressionSyntax call
        && SyntaxNameIndex.GetSimpleName(call) is { } name
        && _databaseCalls.IsUnboundCommand(name, SdkCalls.GetReceiverTypes(site))
        && !_databaseCalls.AreAllEmbedded()
            ? new(name, _databaseCalls.GetExceptions(site), [site]) { IsWrite = DatabaseCalls.IsWrite(site, name) }
            : null;

    /// <summary>Most SDKs pass on the exception of their <c>HttpClient</c>, or wrap it in one of their own.</summary>
    private RemoteFailure? FindPresumedFailure(IOperation site) =>
        SdkCalls.FindClient(site, context.Options.Models) is null
            ? null
            : new(
                SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)site.Syntax)!,
                CallFailureMode.Http.Exceptions,
                [site]
            )
            {
                IsPresumed = true,
            };

    /// <summary>A method that returns an <c>ApiResponse</c> reports a failure in that object.</summary>
    private static INamedTypeSymbol? FindRefitVerb(IMethodSymbol method) =>
        method is { IsAbstract: true, ReturnType: INamedTypeSymbol result }
        && !result.TypeArguments.Any(argument => argument.IsInNamespace("Refit"))
            ? method
                .GetAttributes()
                .Select(attribute => attribute.AttributeClass)
                .FirstOrDefault(type => type is { BaseType.Name: "HttpMethodAttribute" } && type.IsInNamespace("Refit"))
            : null;

    /// <summary>A streaming call fails when its stream is read.</summary>
    private bool IsGrpcCall(IMethodSymbol method) =>
        method.Name is "ReadAllAsync" or "MoveNext"
            ? method.ContainingType.IsInNamespace("Grpc.Core")
            : method.Parameters.Any(parameter => parameter.Type.Name is "CallOptions" or "Metadata")
                && !method.ReturnType.Name.EndsWith("StreamingCall", StringComparison.Ordinal)
                && context.IsOrInherits(method.ContainingType, "Grpc.Core.ClientBase");

    private Server? FindConnectedServer(IMethodSymbol method) =>
        context
            .Options.Models.ConnectCalls[method.Name]
            .FirstOrDefault(call => context.IsOrInherits(method.ContainingType, call.Type))
            ?.Server;

    /// <summary>Methods that wait for work or only queue a message are left out, because they outlast an outage.</summary>
    private bool IsCallOf(Library library, IMethodSymbol method, ITypeSymbol receiver) =>
        library switch
        {
            { RemoteCalls: { } calls } => calls.Contains(receiver.Name, method.Name)
                && !calls.ReceiveMethodNames.Except(library.PollingMethods).Concat(library.QueuingMethods).Contains(method.Name)
                && !MethodNameVerbs.IsTeardownMethod(method.Name)
                && (
                    library.Packages is []
                        ? receiver.IsInNamespace("System")
                        : library.MatchesPackage(method.ContainingAssembly?.Name ?? "")
                ),
            { Vendor: { } vendor, Namespaces: [_, ..] } => vendor.IsRemoteCall(method, library)
                && !vendor.LocalMethods.Contains(method.Name),
            { Server: { } server, Exceptions: [_, ..], Namespaces: [var root, ..] } => receiver.IsInNamespace(root)
                && (CallProtection.IsTask(method.ReturnType) || library.Messages.Any(message => message.Method == method.Name))
                && !MethodNameVerbs.IsTeardownMethod(method.Name)
                && !library.LocalMembers.Concat(library.BuilderMembers).Contains(method.Name)
                && context.Options.Models.GetClientTypeNames(server, receiver.Name).Contains(receiver.Name),
            _ => false,
        };
}
