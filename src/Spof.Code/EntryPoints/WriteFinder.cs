using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds the routes whose requests may change stored data, in any code that they run. As an intrinsic, it only observes the calls
/// that write a file, start a process or receive SQL.
/// </summary>
internal sealed partial class WriteFinder : IIntrinsic
{
    /// <summary>The connection of the observed calls. It has no server, so they stay in the call graph and cause no outage.</summary>
    private readonly ClientConnection _observed = new([]) { TargetResolver = () => [] };

    /// <summary>The connection of the calls that receive a query which only reads.</summary>
    private readonly ClientConnection _observedQueries = new([]) { TargetResolver = () => [] };

    private readonly Dictionary<CallNode, SyntaxNode> _executionsByNode = [];

    /// <summary>Gets the start of a statement that changes data. The rest of it may be appended later.</summary>
    [GeneratedRegex(
        @"(^|[;(])[ \t]*(INSERT\s+(OR\s+\w+\s+)?INTO\s|UPDATE\s+\S+(\s*$|(\s+\w+){0,2}\s+SET\s)|DELETE\s+FROM\s|MERGE\s+INTO\s|(TRUNCATE|DROP)\s+TABLE\s)",
        RegexOptions.IgnoreCase | RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex SqlWrite { get; }

    [GeneratedRegex("^(Delete|Move|Replace|Write|Append|Copy|OpenWrite|Create(Text)?$)", RegexOptions.ExplicitCapture)]
    private static partial Regex FileWriteMethod { get; }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (scope.IsStartup)
        {
            return null;
        }

        var command = FindCommandText(call);
        if (WritesFileOrStartsProcess(call) || (command is null ? ReceivesSqlWrite(call) : !SqlText.OnlyReads(command)))
        {
            scope.AddRemoteCall(new(_observed, call.Syntax));
        }
        else if (command is not null)
        {
            scope.AddRemoteCall(new(_observedQueries, call.Syntax));
        }
        else if (
            call.Name.StartsWith("Execute", StringComparison.Ordinal)
            && call.ReceiverType?.FindLibraryType("IDbCommand") is not null
        )
        {
            _executionsByNode.TryAdd(scope.Node, call.Syntax);
        }

        return null;
    }

    /// <summary>Returns the results with <see cref="EntryPointAnalysisResult.Write"/>.</summary>
    public List<EntryPointAnalysisResult> MarkWrites(List<EntryPointAnalysisResult> results)
    {
        var callers = FindCallers(results.Where(IsRequest).Select(result => result.Entry.Scope.Node));
        var writes = Propagate(callers, node => FindObserved(node, _observed) ?? FindRemoteCall(node, DataEffect.PossibleChange));
        var cacheEntries = Propagate(callers, node => FindRemoteCall(node, DataEffect.CacheEntry));
        var queries = Propagate(callers, node => FindObserved(node, _observedQueries));
        var executions = Propagate(callers, _executionsByNode.GetValueOrDefault);
        return results.ConvertAll(result => IsRequest(result) ? result with { Write = FindWrite(result) } : result);

        // A route that also calls another kind of server is assumed to fill the cache from it.
        SyntaxNode? FindWrite(EntryPointAnalysisResult result)
        {
            var node = result.Entry.Scope.Node;
            var hasOtherSource = result.Dependencies.Any(use =>
                use.Dependency.Server.Kind != ServerKind.Cache && use.Dependency.Server != Server.OpenId
            );

            // A command that was created outside the request has an unknown text.
            var unknownCommand = queries.ContainsKey(node) ? null : executions.GetValueOrDefault(node);
            return writes.GetValueOrDefault(node)
                ?? unknownCommand
                ?? (hasOtherSource ? null : cacheEntries.GetValueOrDefault(node));
        }
    }

    private static SyntaxNode? FindObserved(CallNode node, ClientConnection connection) =>
        node.Edges.Find(edge => edge.RemoteCall?.Connection == connection)?.RemoteCall!.Site;

    private static bool IsRequest(EntryPointAnalysisResult result) =>
        result.Entry.Category is EntryKind.Route or EntryKind.GrpcMethod;

    private static bool WritesFileOrStartsProcess(EvaluatedCall call) =>
        (call.Kind, call.DeclaringType is { IsSystem: true } type ? type.Name : null) switch
        {
            (CallKind.Method, nameof(File) or nameof(FileInfo) or nameof(FileSystemInfo)) => FileWriteMethod.IsMatch(call.Name)
                || HasWriteMode(call),
            (CallKind.Method, nameof(Directory) or nameof(DirectoryInfo)) => call.Name is "Delete" or "Move" or "MoveTo",
            (CallKind.Method, "Process") => MethodNameVerbs.StartsWithWord(call.Name, ["Start", "Run"]),
            (CallKind.Construction, nameof(FileStream)) => HasWriteMode(call),
            (CallKind.Construction, nameof(StreamWriter)) => call.FindArgument("path") is not null,
            (CallKind.Method, "ZipFile" or "ZipFileExtensions" or "TarFile") => call.Name != "OpenRead",

            // Documents, images and workbooks save themselves to a path.
            (CallKind.Method, _) => MethodNameVerbs.StartsWithWord(call.Name, ["Save"])
                && call.Arguments is [{ Type.Name: nameof(String) }, ..],
            _ => false,
        };

    private static bool HasWriteMode(EvaluatedCall call) =>
        call.Arguments.Any(argument =>
            argument is { Type.Name: nameof(FileMode), Operation.ConstantValue.Value: not (int)FileMode.Open }
        );

    /// <summary>Returns the text that a call gives a database command, which may be unknown; null for any other call.</summary>
    private static Value? FindCommandText(EvaluatedCall call)
    {
        if (call is { Kind: CallKind.Set, Name: "CommandText", Arguments: [.., var assigned] })
        {
            return assigned.Value;
        }

        // The parameters of a package that is not restored have no names.
        var isUnboundQuery =
            !call.IsBound
            && call.Receiver is Instance { Connection.Server.Kind: ServerKind.Database }
            && MethodNameVerbs.StartsWithWord(call.Name, ["Query", "Execute", "SqlQuery", "FromSql"]);
        var text = Array.Find(call.Arguments, argument =>
            argument.Type?.Name is nameof(String) or nameof(FormattableString)
            && (isUnboundQuery || argument.Name is "sql" or "cql" or "commandText" or "cmdText" or "selectCommandText")
        );
        return text?.Value;
    }

    private static bool ReceivesSqlWrite(EvaluatedCall call) =>
        call.DeclaringType is not { IsScalar: true } && Array.Exists(call.Arguments, argument => IsSqlWrite(argument.Value));

    private static bool IsSqlWrite(Value value) =>
        value switch
        {
            Constant { Content: string text } => SqlWrite.IsMatch(text),
            TextValue text => SqlWrite.IsMatch(string.Concat(text.Parts.Select(part => (part as Constant)?.Content ?? "x"))),
            Union union => union.Alternatives.Any(option => IsSqlWrite(option.Value)),
            _ => false,
        };

    /// <summary>Returns a remote call with the given effect. Calls with a known route are skipped; <c>spof prove</c> checks their target.</summary>
    private SyntaxNode? FindRemoteCall(CallNode node, DataEffect effect)
    {
        foreach (var edge in node.Edges)
        {
            // A call that a library makes on its own has its registration as the site, or only loads something on first use.
            if (
                edge.RemoteCall is { Route: null, Site: InvocationExpressionSyntax site } call
                && call.Connection != _observedQueries
                && edge.MaxStrength != CallDependencyStrength.Start
                && node.Context is not null
                && site.Contains(edge.Location)
                && SyntaxNameIndex.GetSimpleName(site) is { } name
                && DataEffects.Classify(call, name) == effect
            )
            {
                return site;
            }
        }

        return null;
    }

    /// <summary>Returns the callers of each node that the handlers reach.</summary>
    private static Dictionary<CallNode, List<CallNode>> FindCallers(IEnumerable<CallNode> roots)
    {
        var callers = roots.Distinct().ToDictionary(root => root, _ => new List<CallNode>());
        var pending = new Queue<CallNode>(callers.Keys);
        while (pending.TryDequeue(out var node))
        {
            foreach (var edge in node.Edges)
            {
                if (edge.Callee is not { } callee)
                {
                    continue;
                }

                if (!callers.TryGetValue(callee, out var known))
                {
                    callers[callee] = known = [];
                    pending.Enqueue(callee);
                }

                known.Add(node);
            }
        }

        return callers;
    }

    /// <summary>Returns the nearest write for each node that reaches one.</summary>
    private static Dictionary<CallNode, SyntaxNode> Propagate(
        Dictionary<CallNode, List<CallNode>> callers,
        Func<CallNode, SyntaxNode?> findOwnWrite
    )
    {
        var writes = new Dictionary<CallNode, SyntaxNode>();
        foreach (var node in callers.Keys)
        {
            if (findOwnWrite(node) is { } write)
            {
                writes[node] = write;
            }
        }

        var pending = new Queue<CallNode>(writes.Keys);
        while (pending.TryDequeue(out var node))
        {
            foreach (var caller in callers[node])
            {
                if (writes.TryAdd(caller, writes[node]))
                {
                    pending.Enqueue(caller);
                }
            }
        }

        return writes;
    }
}
