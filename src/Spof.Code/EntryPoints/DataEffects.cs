using System.Text.RegularExpressions;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Specifies what a remote call does to the data of its server.</summary>
internal enum DataEffect
{
    None,

    /// <summary>It stores a value in a cache, or sets its lifetime.</summary>
    CacheEntry,

    /// <summary>It is not known to leave the data as it is.</summary>
    PossibleChange,
}

/// <summary>Classifies remote calls by their library model, their HTTP method or the name of the library's method.</summary>
internal static partial class DataEffects
{
    /// <summary>The first words of methods that read or manage a connection, besides those of <see cref="MethodNameVerbs"/>.</summary>
    private static readonly string[] HarmlessVerbs =
    [
        "Aggregate",
        "Any",
        "As",
        "Average",
        "BeginTransaction",
        "Can",
        "Check",
        "Close",
        "Commit",
        "Connect",
        "Contains",
        "Dispose",
        "Distinct",
        "Estimated",
        "ExecuteReader",
        "ExecuteScalar",
        "Exists",
        "Has",
        "Is",
        "LongCount",
        "Max",
        "Min",
        "MoveNext",
        "NextResult",
        "Open",
        "Ping",
        "Prepare",
        "Reload",
        "Rollback",
        "Sum",
        "To",
        "TryGet",
    ];

    /// <summary>Gets the words with which a method that starts like a read changes data, as in <c>FindOneAndDelete</c>.</summary>
    [GeneratedRegex("(Create|Delete|Import|Insert|Move|Pop|Push|Remove|Replace|Trim|Update|Write|GetSet)(?![a-z]|Next)")]
    private static partial Regex ChangeWord { get; }

    [GeneratedRegex("^((String|Hash)?Set(String)?|KeyExpire|Refresh|GetOr\\w+)$")]
    private static partial Regex CacheEntryMethod { get; }

    /// <summary>Returns the effect of a call.</summary>
    /// <param name="call">The call.</param>
    /// <param name="methodName">The name of the called method.</param>
    public static DataEffect Classify(RemoteCall call, string methodName)
    {
        var name = RouteNames.RemoveSuffix(methodName, "Async");
        return call switch
        {
            { Verb: { } verb } when verb.ToUpperInvariant() is "GET" or "HEAD" or "OPTIONS" => DataEffect.None,
            { Verb: not null } => DataEffect.PossibleChange,
            { Operation: StoreOperation.Read } => DataEffect.None,

            // A session holds only what the same caller has stored.
            { ClientType.Symbol: { Name: "ISession", ContainingNamespace.Name: "Http" } } => DataEffect.None,
            { Connection.Server.Kind: ServerKind.Cache } when CacheEntryMethod.IsMatch(name) => DataEffect.CacheEntry,
            _ when ChangeWord.IsMatch(name) => DataEffect.PossibleChange,
            { IsQuery: true } => DataEffect.None,
            _ when MethodNameVerbs.IsReadMethod(name) || MethodNameVerbs.StartsWithWord(name, HarmlessVerbs) => DataEffect.None,
            _ => DataEffect.PossibleChange,
        };
    }
}
