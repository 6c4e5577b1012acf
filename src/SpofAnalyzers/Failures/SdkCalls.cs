using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Failures;

/// <summary>Recognizes the asynchronous calls on the client of a package whose calls no model lists, or that was not found.</summary>
internal static class SdkCalls
{
    private const string ClientSuffix = "Client";

    /// <summary>Returns the type of the client in <c>client.Send…</c> or <c>client.Orders.Get…</c>; null for any other call.</summary>
    public static ITypeSymbol? FindClient(IOperation site, LibraryModels models)
    {
        if (
            site.Syntax is not InvocationExpressionSyntax call
            || SyntaxNameIndex.GetSimpleName(call) is not { } name
            || !IsAsynchronousCallOfPackage(site)
            || MethodNameVerbs.IsTeardownMethod(name)
        )
        {
            return null;
        }

        var client = GetReceiverTypes(site)
            .TakeWhile(type => type is null or IErrorTypeSymbol || IsOfPackage(type, models))
            .FirstOrDefault(type => type is not null && IsClient(type, models));
        return client is null || IsDescribed(client, site, name, models) ? null : client;
    }

    private static bool IsAsynchronousCallOfPackage(IOperation site) =>
        site switch
        {
            IInvocationOperation call => CallProtection.IsTask(call.Type)
                && call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
                && !call.TargetMethod.ContainingType.IsInNamespace("System"),
            IInvalidOperation => TaskIntrinsics.IsAwaited(site.Syntax),
            _ => false,
        };

    /// <summary>Returns the types of the expressions before the dots of a call, from the last to the first.</summary>
    public static IEnumerable<ITypeSymbol?> GetReceiverTypes(IOperation call)
    {
        for (var receiver = GetReceiver(call.Syntax); receiver is not null; receiver = GetReceiver(receiver))
        {
            yield return call.SemanticModel!.GetTypeInfo(receiver).Type;
        }

        static ExpressionSyntax? GetReceiver(SyntaxNode part) =>
            part switch
            {
                InvocationExpressionSyntax inner => (inner.Expression as MemberAccessExpressionSyntax)?.Expression,
                ElementAccessExpressionSyntax element => element.Expression,
                _ => (part as MemberAccessExpressionSyntax)?.Expression,
            };
    }

    private static bool IsOfPackage(ITypeSymbol type, LibraryModels models) =>
        type is { DeclaringSyntaxReferences.IsEmpty: true, ContainingAssembly.Name: { } assembly }
        && !type.IsInNamespace("System")
        && !models.IsLocalPackage(assembly);

    private static bool IsClient(ITypeSymbol type, LibraryModels models) =>
        !models.IsLocalService(type.Name)
        && (
            type.Name.EndsWith(ClientSuffix, StringComparison.Ordinal)
            || FindModels(type, models).Any(library => library.Server is not null)
        );

    /// <summary>Returns true if a model says that the call does not throw: it is local, or reports a failure in its result.</summary>
    private static bool IsDescribed(ITypeSymbol client, IOperation site, string method, LibraryModels models) =>
        FindModels(client, models)
            .Any(library =>
                library is { RefreshesInBackground: true } or { ErrorResultCalls: not null } or { DegradesOnOutage: true }
                || library.Waits.Any(wait => double.IsPositiveInfinity(wait.Seconds))
                || library.LocalMembers.Concat(library.BuilderMembers).Concat(library.QueuingMethods).Contains(method)
                || library.RemoteCalls?.ReceiveMethodNames.Except(library.PollingMethods).Contains(method) == true
                || (site is IInvocationOperation && library.RemoteCalls is not null)
            );

    private static IEnumerable<Library> FindModels(ITypeSymbol type, LibraryModels models) =>
        models.Libraries.Where(library =>
            library.Services.Concat(library.RemoteCalls?.ReceiverTypeNames ?? []).Contains(type.Name)
            && (type is IErrorTypeSymbol || library.Namespaces.Any(type.IsInNamespace))
        );
}
