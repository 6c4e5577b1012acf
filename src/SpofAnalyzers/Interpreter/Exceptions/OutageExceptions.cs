namespace SpofAnalyzers.Interpreter;

/// <summary>Represents the error code of an outage's exception. An unavailable server sends no code of its own.</summary>
internal sealed record OutageErrorCode : Value;

/// <summary>Determines which exceptions an outage causes and which handlers catch them.</summary>
internal static class OutageExceptions
{
    private const string DbContextWrapperExceptionName = "System.InvalidOperationException";

    /// <summary>The exceptions with which <c>HttpClient.Timeout</c> and a Polly timeout end a request.</summary>
    private static readonly string[] HttpTimeoutExceptionNames =
    [
        "System.Threading.Tasks.TaskCanceledException",
        "Polly.Timeout.TimeoutRejectedException",
    ];

    /// <summary>Returns the exception that a call throws if its dependency refuses the connection.</summary>
    public static ThrownException Create(RemoteDependency dependency, CallGraph graph)
    {
        IEnumerable<string> names = dependency.ExceptionTypeNames;
        if (!names.Any())
        {
            names = FindLibraryWithExceptions(dependency, graph)?.Exceptions ?? [];
        }

        var types = names.Select(graph.Types.GetByName).ToList();
        if (types.Exists(type => !type.IsMissing))
        {
            types.RemoveAll(type => type.IsMissing);
        }

        // Entity Framework Core wraps the failures that its provider considers transient.
        if (dependency.IsDbContext && types.Count > 0)
        {
            types.Add(graph.Types.GetByName(DbContextWrapperExceptionName));
        }

        return new(new(types), IsOutage: true);
    }

    /// <summary>Returns true if the timeout of a call throws an exception that is unrelated to that of a refused connection.</summary>
    public static bool HasSeparateTimeoutException(RemoteDependency dependency) =>
        dependency is { Library: null, ExceptionTypeNames: [] } && dependency.Server == Server.Http;

    /// <summary>Returns the exception of a timeout; null if it is the same as that of a refused connection.</summary>
    public static ThrownException? CreateForTimeout(RemoteDependency dependency, CallGraph graph) =>
        HasSeparateTimeoutException(dependency)
            ? new(
                new([.. HttpTimeoutExceptionNames.Select(graph.Types.GetByName).Where(type => !type.IsMissing)]),
                IsOutage: true
            )
            : null;

    private static Library? FindLibraryWithExceptions(RemoteDependency dependency, CallGraph graph)
    {
        if (dependency.Library is { Exceptions.Length: > 0 } dependencyLibrary)
        {
            return dependencyLibrary;
        }

        return graph
            .Framework.Models.Libraries.Where(other => other.Server == dependency.Server && other.Exceptions.Length > 0)
            .OrderBy(other => other.Vendor is not null || other.HasClients)
            .FirstOrDefault();
    }

    /// <summary>Wraps an exception as a blocking wait or a parallel loop does.</summary>
    public static ThrownException WrapInAggregateException(ThrownException inner, CallGraph graph) =>
        inner with
        {
            Types = new([graph.Types.GetByName("System.AggregateException")]),
        };

    /// <summary>Returns whether a handler or a type test matches an exception; null if that is unknown.</summary>
    public static bool? IsInstanceOf(ThrownException thrown, ClosedType? type, CallGraph graph)
    {
        if (IsCatchAll(type))
        {
            return true;
        }

        if (thrown.Types.Count == 0)
        {
            return thrown.IsOutage && IsUnrelatedToOutage(type!, graph) ? false : null;
        }

        var results = thrown.Types.Select(thrownType => IsCaughtBy(thrownType, type!)).Distinct().ToList();
        return results is [var only] ? only : null;
    }

    /// <summary>Returns the exception without those of its possible types that a handler certainly catches.</summary>
    public static ThrownException RemoveCaughtTypes(ThrownException thrown, ClosedType caughtType) =>
        thrown with
        {
            Types = new([.. thrown.Types.Where(type => !type.IsSubtypeOf(caughtType))]),
        };

    private static bool IsUnrelatedToOutage(ClosedType exceptionType, CallGraph graph)
    {
        if (exceptionType.IsSource)
        {
            return true;
        }

        if (exceptionType.IsSystem)
        {
            return !IsNetworkException(exceptionType);
        }

        var isOfOtherLibrary = graph.Framework.Models.Libraries.Any(library => library.Exceptions.Any(exceptionType.HasName));
        return isOfOtherLibrary;
    }

    /// <summary>Returns true for a handler that can catch the outage of some dependency.</summary>
    public static bool CanCatchOutage(ClosedType? type, CallGraph graph) =>
        IsCatchAll(type)
        || IsNetworkException(type!)
        || type!.Name is "BrokenCircuitException" or "TimeoutRejectedException" or "ApiRequestException"
        || graph.OutageHandlerTypes.GetOrAdd(type, _ =>
            graph.Framework.Models.Libraries.Any(library =>
                library.Exceptions.Any(name => graph.Types.GetByName(name).IsSubtypeOf(type))
            )
        );

    public static Value ReadProperty(ThrownException thrown, string name) =>
        name switch
        {
            "IsTransient" when thrown.IsOutage => Value.True,
            "StatusCode" or "Status" or "SqlState" or "Number" or "ErrorCode" when thrown.IsOutage => new OutageErrorCode(),
            nameof(Exception.InnerException) => thrown with { Types = ValueList<ClosedType>.Empty },
            _ => new ErrorValue(thrown.IsCausedByOutage),
        };

    /// <summary>
    /// Returns false for an error code that no outage causes, and null (unknown) for the others. A gRPC client reports
    /// <c>Unavailable</c> if the service is down, but <c>Unknown</c> if the service's database is, so no code covers all outages.
    /// </summary>
    public static bool? IsOutageErrorCode(Value code) => code is EnumMember { Name: "Unavailable" or "Unknown" } ? null : false;

    private static bool IsCatchAll(ClosedType? type) =>
        type is null or { Symbol.SpecialType: SpecialType.System_Object } or { IsSource: false, Name: nameof(Exception) };

    private static bool IsNetworkException(ClosedType type) =>
        type
            is {
                IsSource: false,
                Name: "SocketException"
                    or "IOException"
                    or "TimeoutException"
                    or "DbException"
                    or "SystemException"
                    or "TaskCanceledException"
                    or "OperationCanceledException"
            };

    /// <summary>
    /// Returns whether a catch clause matches, or null if unknown. The base classes of an unresolved exception type are unknown,
    /// so a common name prefix counts as a possible match.
    /// </summary>
    private static bool? IsCaughtBy(ClosedType thrownType, ClosedType caughtType)
    {
        if (thrownType.IsSubtypeOf(caughtType))
        {
            return true;
        }

        var hasMissingBase = thrownType.Supertypes.Any(type => type.IsMissing);
        if (!hasMissingBase || caughtType.IsSource)
        {
            return false;
        }

        var hasCommonPrefix = string.CompareOrdinal(thrownType.Name, 0, caughtType.Name, 0, length: 4) == 0;
        return caughtType.Name == "DbException" || hasCommonPrefix ? null : false;
    }
}
