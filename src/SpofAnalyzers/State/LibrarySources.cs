namespace SpofAnalyzers.State;

/// <summary>Classifies the data that members without available source return.</summary>
internal static class LibrarySources
{
    private static readonly string[] StorageNamespaces =
    [
        "System.Net.Http",
        "Microsoft.AspNetCore.Identity",
        "Microsoft.Extensions.Caching",
        "Microsoft.Extensions.FileProviders",
    ];

    /// <summary>Returns true for a type whose values describe the process and cannot come from a user.</summary>
    public static bool IsRuntimeType(ITypeSymbol? type) =>
        type is { DeclaringSyntaxReferences.IsEmpty: true }
        && (
            type.Name
                is "Type"
                    or "CancellationToken"
                    or "IServiceProvider"
                    or "IServiceScopeFactory"
                    or "ILogger"
                    or "ILoggerFactory"
            || type.IsInNamespace("System.Reflection")
        );

    public static bool IsRandom(IMethodSymbol method) =>
        method.DeclaringSyntaxReferences.IsEmpty
        && (
            method.ContainingType.Name is "Random" or "RandomNumberGenerator"
            || method.Name is "NewGuid" or "CreateVersion7" or "GetRandomFileName"
        );

    public static bool IsDatabaseType(ITypeSymbol type) =>
        type.IsInNamespace("System.Data") || type.IsInNamespace("Microsoft.EntityFrameworkCore") || type.IsInNamespace("Dapper");

    /// <summary>Returns true for a type of a library that connects to a server.</summary>
    public static bool IsClient(INamedTypeSymbol type, FactContext context) =>
        type is { DeclaringSyntaxReferences.IsEmpty: true, ContainingAssembly.Name: var assembly }
        && context.Options.Models.Libraries.Any(library => library.HasClients && library.MatchesPackage(assembly));

    /// <summary>Returns true for a member that ASP.NET Core fills from the current request.</summary>
    public static bool IsRequestData(IMemberReferenceOperation reference) =>
        reference.Member is IPropertySymbol property
        && (
            property.ContainingType.Name == "IHttpContextAccessor"
            || (
                reference.Instance is IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }
                && CodeTriggers.IsRequestHandler(property.ContainingType)
            )
        );

    /// <summary>Returns the source of a property, or none if it only exposes a part of its instance.</summary>
    public static ValueSources ClassifyProperty(IMemberReferenceOperation reference) =>
        reference switch
        {
            { Member: { Name: "Now" or "UtcNow" or "Today" or "TickCount64", IsStatic: true } } => ValueSources.Clock,
            { Type.Name: "DbSet" or "IQueryable" } => ValueSources.Loaded,
            _ => ValueSources.None,
        };

    /// <summary>Returns whether a remote method without source creates what it returns.</summary>
    public static ValueSources ClassifyResponse(string? methodName) =>
        MethodNameVerbs.StartsWithWord(methodName ?? "", ["Create", "Post"]) ? ValueSources.Created : ValueSources.None;

    /// <summary>Returns the source of a call's result. Application code that is not available is assumed to load it.</summary>
    public static ValueSources ClassifyCall(IInvocationOperation call, FactContext context)
    {
        var method = call.TargetMethod;
        var type = method.ContainingType;
        if (!type.DeclaringSyntaxReferences.IsEmpty || method.MethodKind == MethodKind.DelegateInvoke)
        {
            return ValueSources.Loaded;
        }

        if (IsRandom(method))
        {
            return ValueSources.Random;
        }

        if (type.Name is "TimeProvider" or "Stopwatch")
        {
            return ValueSources.Clock;
        }

        if (
            type.Name is "File" or "Directory" or "Dns" or "Queryable"
            || IsDatabaseType(type)
            || Array.Exists(StorageNamespaces, name => type.IsInNamespace(name))
        )
        {
            return ValueSources.Loaded;
        }

        if (
            type.IsInNamespace("System")
            || type.IsInNamespace("Microsoft.AspNetCore")
            || type.IsInNamespace("Microsoft.Extensions.Configuration")
        )
        {
            return ContainerOperations.IsDequeue(call) ? ValueSources.Message : ValueSources.Computed;
        }

        var isClient = IsClient(type, context);

        // A method that extends a task reads the response to a request.
        if (isClient && MethodNameVerbs.IsReceiveMethod(method.Name) && call.GetReceiver()?.Type?.Name != "Task")
        {
            return ValueSources.Message;
        }

        var mayLoad =
            isClient || type.TypeKind == TypeKind.Interface || call.Type?.Name is "Task" or "ValueTask" or "IAsyncEnumerable";
        return mayLoad ? ValueSources.Loaded : ValueSources.Computed;
    }
}
