using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Failures;

/// <summary>Recognizes the library calls that throw while their server is unavailable.</summary>
internal sealed class RemoteCalls(FactContext context, CancellationToken cancellationToken)
{
    private const string DbExceptionName = "System.Data.Common.DbException";

    /// <summary>A call that ends a connection is not known to throw if that connection is already broken.</summary>
    private static readonly string[] TeardownVerbs = ["Close", "Disconnect", "Dispose"];

    /// <summary>The methods that add a handler which times out before <c>HttpClient</c>, with another exception.</summary>
    private static readonly string[] TimeoutHandlerNames =
    [
        "AddServiceDefaults",
        "AddStandardHedgingHandler",
        "AddStandardResilienceHandler",
    ];

    /// <summary>Returns the failures of a call, a refused connection first. The result is empty for a local call.</summary>
    /// <param name="site">An invocation or a method group.</param>
    /// <param name="method">The method that runs, which can implement or override the one that the site names.</param>
    public IEnumerable<RemoteFailure> GetFailures(IOperation site, IMethodSymbol method)
    {
        if (site is IInvocationOperation call && HttpClientMethods.IsRequestCall(call, context))
        {
            var refused = Create(CallFailureMode.Http.Exceptions);
            return CompilationIdentifiers.Get(context).ContainsAny(TimeoutHandlerNames, cancellationToken)
                ? [refused]
                : [refused, Create([RemoteFailure.TimeoutException]) with { IsTimeout = true }];
        }

        if (IsRefitRequest(method))
        {
            return [Create(CallFailureMode.GetForRefit(context, cancellationToken).Exceptions)];
        }

        if (IsGrpcCall(method))
        {
            return [Create(CallFailureMode.Grpc.Exceptions)];
        }

        var receiver = (site as IInvocationOperation)?.GetReceiver() ?? (site as IMethodReferenceOperation)?.Instance;
        receiver = receiver?.UnwrapConversions();
        if (!method.DeclaringSyntaxReferences.IsEmpty || !IsServerCall(method, receiver))
        {
            return [];
        }

        var exceptions = CallFailureMode.GetForServerCall(site, context).Exceptions;
        return
        [
            Create(
                IsDatabaseCall(method, receiver)
                    ? [.. exceptions.Where(IsOfProvider).DefaultIfEmpty(DbExceptionName)]
                    : exceptions
            ),
        ];

        bool IsOfProvider(string exception) => context.IsOrInherits(context.GetTypeByMetadataName(exception), DbExceptionName);

        RemoteFailure Create(IReadOnlyList<string> exceptions) => new(method, exceptions, [site]);
    }

    /// <summary>A method that returns an <c>ApiResponse</c> reports a failure in that object.</summary>
    private static bool IsRefitRequest(IMethodSymbol method) =>
        method is { IsAbstract: true, ReturnType: INamedTypeSymbol result }
        && method
            .GetAttributes()
            .Any(attribute =>
                attribute.AttributeClass is { BaseType.Name: "HttpMethodAttribute" } type && type.IsInNamespace("Refit")
            )
        && !result.TypeArguments.Any(argument => argument.IsInNamespace("Refit"));

    /// <summary>A streaming call fails when its stream is read.</summary>
    private bool IsGrpcCall(IMethodSymbol method) =>
        method.Name is "ReadAllAsync" or "MoveNext"
            ? method.ContainingType.IsInNamespace("Grpc.Core")
            : method.Parameters.Any(parameter => parameter.Type.Name is "CallOptions" or "Metadata")
                && !method.ReturnType.Name.EndsWith("StreamingCall", StringComparison.Ordinal)
                && context.IsOrInherits(method.ContainingType, "Grpc.Core.ClientBase");

    private bool IsServerCall(IMethodSymbol method, IOperation? receiver)
    {
        if (receiver?.Type.IsInNamespace("Microsoft.Data.Sqlite") == true)
        {
            return false;
        }

        var connect = context
            .Options.Models.ConnectCalls[method.Name]
            .FirstOrDefault(call => context.IsOrInherits(method.ContainingType, call.Type));
        if (connect?.Server is { } server)
        {
            return server != Server.Database || !UsesOnlyLocalDatabases();
        }

        return IsDatabaseCall(method, receiver) ? !UsesOnlyLocalDatabases() : IsModeledCall(method, receiver?.Type);
    }

    private bool IsDatabaseCall(IMethodSymbol method, IOperation? receiver)
    {
        var owner = method.ContainingType;
        var executes = method.Name.StartsWith("Execute", StringComparison.Ordinal);
        return owner.Name switch
        {
            "DbContext" or "DbSet" => IsContextCall(),
            "Queryable" or "Enumerable" => IsContextCall() && IsQueryOfContext(receiver),
            "EntityFrameworkQueryableExtensions" or "RelationalQueryableExtensions" or "RelationalDatabaseFacadeExtensions" =>
                executes || CallProtection.IsTask(method.ReturnType),
            "SqlMapper" => executes || method.Name.StartsWith("Query", StringComparison.Ordinal),
            _ => executes && context.IsOrInherits(owner, "System.Data.IDbCommand"),
        };

        bool IsContextCall() => context.Options.Models.GetDbContextCalls(owner.Name).Contains(owner.Name, method.Name);
    }

    private static bool IsQueryOfContext(IOperation? query) =>
        query?.UnwrapConversions() switch
        {
            { Type.Name: "DbSet" } => true,
            IInvocationOperation step => IsQueryOfContext(step.GetReceiver()),
            _ => false,
        };

    private bool IsModeledCall(IMethodSymbol method, ITypeSymbol? receiver) =>
        receiver?.Name == DistributedCaches.InterfaceName
            ? DistributedCaches.FindRegistrations(context, cancellationToken).Any()
            : receiver is not null && context.Options.Models.Libraries.Any(library => IsCallOf(library, method, receiver));

    /// <summary>Methods that poll for work or only queue a message are left out, because they wait until the server is back.</summary>
    private bool IsCallOf(Library library, IMethodSymbol method, ITypeSymbol receiver) =>
        library switch
        {
            { RemoteCalls: { } calls } => calls.Contains(receiver.Name, method.Name)
                && !calls.ReceiveMethodNames.Concat(library.QueuingMethods).Contains(method.Name)
                && library.MatchesPackage(method.ContainingAssembly?.Name ?? ""),
            { Vendor: { } vendor, Namespaces: [_, ..] } => vendor.IsRemoteCall(method, library)
                && !vendor.LocalMethods.Contains(method.Name),
            { Server: { } server, Exceptions: [_, ..], Namespaces: [var root, ..] } => receiver.IsInNamespace(root)
                && CallProtection.IsTask(method.ReturnType)
                && !MethodNameVerbs.StartsWithWord(method.Name, TeardownVerbs)
                && !library.LocalMembers.Concat(library.BuilderMembers).Contains(method.Name)
                && context.Options.Models.GetClientTypeNames(server, receiver.Name).Contains(receiver.Name),
            _ => false,
        };

    /// <summary>Returns true if the program references SQLite or the in-memory provider, and the driver of no database server.</summary>
    private bool UsesOnlyLocalDatabases() =>
        context.ReferencedAssemblies.Overlaps([
            "Microsoft.Data.Sqlite",
            "System.Data.SQLite",
            "Microsoft.EntityFrameworkCore.InMemory",
        ])
        && !context.Options.Models.Libraries.Any(library =>
            library is { Server.Kind: ServerKind.Database, Exceptions: [_, ..] }
            && context.ReferencedAssemblies.Any(library.MatchesPackage)
        );
}
