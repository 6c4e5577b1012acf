using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Failures;

/// <summary>Recognizes the commands of the libraries that work with any relational database, such as ADO.NET.</summary>
internal sealed class DatabaseCalls(FactContext context)
{
    private const string DbExceptionName = "System.Data.Common.DbException";

    private static readonly string[] WriteKeywords = ["INSERT ", "UPDATE ", "MERGE "];

    private readonly LibraryModels _models = context.Options.Models;

    private IEnumerable<string> EmbeddedDatabases => _models.Libraries.SelectMany(library => library.EmbeddedDatabases);

    public bool IsCommand(IMethodSymbol method, IOperation? receiver)
    {
        var owner = method.ContainingType;
        if (owner.Name is "DbContext" or "DbSet" or nameof(Queryable) or nameof(Enumerable))
        {
            return _models.GetDbContextCalls(owner.Name).Contains(owner.Name, method.Name)
                && (!owner.IsStatic || IsQueryOfContext(receiver));
        }

        var name = RouteNames.RemoveSuffix(method.Name, "Async");
        return _models.Libraries.Any(library =>
            library.DatabaseCalls is { } calls
            && calls.MethodNames.Contains(name)
            && owner.AllInterfaces.Add(owner).Any(type => calls.Contains(type.Name, name))
        );
    }

    /// <summary>Returns true for a call on a context or connection that does not bind, because a package is missing.</summary>
    /// <param name="method">The name of the called method.</param>
    /// <param name="receivers">The types of the expressions before the dots of the call.</param>
    public bool IsUnboundCommand(string method, IEnumerable<ITypeSymbol?> receivers) =>
        _models.Libraries.Any(library =>
            library.ContextCalls.Contains(method)
            || library.DatabaseCalls?.MethodNames.Contains(RouteNames.RemoveSuffix(method, "Async")) == true
        )
        && receivers.Any(type =>
            type?.Name == "DbSet"
            || context.IsOrInherits(type, "Microsoft.EntityFrameworkCore.DbContext")
            || context.IsOrInherits(type, typeof(System.Data.IDbConnection).FullName)
        );

    /// <summary>A command that returns rows writes only if its function has the text of such a statement.</summary>
    public static bool IsWrite(IOperation command, string method) =>
        MethodNameVerbs.StartsWithWord(method, ["ExecuteReader", "ExecuteScalar", "Query"])
            ? command.GetEnclosingFunction().Descendants().Any(IsWriteStatement)
            : StoreWrites.IsWriteMethod(method);

    /// <summary>Returns the exceptions of the providers that the program references.</summary>
    public IReadOnlyList<string> GetExceptions(IOperation command) =>
        [
            .. CallFailureMode
                .GetForServerCall(command, context)
                .Exceptions.Where(name => context.IsOrInherits(context.GetTypeByMetadataName(name), DbExceptionName))
                .DefaultIfEmpty(DbExceptionName),
        ];

    /// <summary>Returns true for a type of a database that runs in the process.</summary>
    public bool IsEmbedded(ITypeSymbol? client) => EmbeddedDatabases.Contains(client?.ContainingAssembly?.Name);

    /// <summary>Returns true if the program references a database that runs in the process, and the driver of no server.</summary>
    public bool AreAllEmbedded() =>
        context.ReferencedAssemblies.Overlaps(EmbeddedDatabases)
        && !_models.Libraries.Any(library =>
            library is { Server.Kind: ServerKind.Database, Exceptions: [_, ..] } && context.References(library)
        );

    private static bool IsWriteStatement(IOperation value) =>
        value.ConstantValue.Value is string text
        && WriteKeywords.Any(keyword => text.TrimStart().StartsWith(keyword, StringComparison.OrdinalIgnoreCase));

    private static bool IsQueryOfContext(IOperation? query) =>
        query?.UnwrapConversions() switch
        {
            { Type.Name: "DbSet" } => true,
            IInvocationOperation step => IsQueryOfContext(step.GetReceiver()),
            _ => false,
        };
}
