using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Finds the routes whose handlers may change stored data. As an intrinsic, it only observes the calls that write a file or receive SQL.
/// </summary>
internal sealed partial class WriteFinder : IIntrinsic
{
    /// <summary>The connection of the observed calls. It has no server, so they stay in the call graph and cause no outage.</summary>
    private readonly ClientConnection _observed = new([]) { TargetResolver = () => [] };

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
        if (!scope.IsStartup && (WritesFile(call) || ReceivesSqlWrite(call)))
        {
            scope.AddRemoteCall(new(_observed, call.Syntax));
        }

        return null;
    }

    /// <summary>Returns the results with <see cref="EntryPointAnalysisResult.Write"/>.</summary>
    public List<EntryPointAnalysisResult> MarkWrites(List<EntryPointAnalysisResult> results)
    {
        var callers = FindCallers(results.Where(IsRequest).Select(result => result.Entry.Scope.Node));
        var writes = Propagate(callers, node => FindObservedWrite(node) ?? FindRemoteCall(node, DataEffect.PossibleChange));
        var cacheEntries = Propagate(callers, node => FindRemoteCall(node, DataEffect.CacheEntry));
        return results.ConvertAll(result => IsRequest(result) ? result with { Write = FindWrite(result) } : result);

        // A route that also calls another kind of server is assumed to fill the cache from it.
        SyntaxNode? FindWrite(EntryPointAnalysisResult result)
        {
            var node = result.Entry.Scope.Node;
            var hasOtherSource = result.Dependencies.Any(use =>
                use.Dependency.Server.Kind != ServerKind.Cache && use.Dependency.Server != Server.OpenId
            );
            return writes.GetValueOrDefault(node) ?? (hasOtherSource ? null : cacheEntries.GetValueOrDefault(node));
        }
    }

    private SyntaxNode? FindObservedWrite(CallNode node) =>
        node.Edges.Find(edge => edge.RemoteCall?.Connection == _observed)?.RemoteCall!.Site;

    private static bool IsRequest(EntryPointAnalysisResult result) =>
        result.Entry.Category is EntryKind.Route or EntryKind.GrpcMethod;

    private static bool WritesFile(EvaluatedCall call) =>
        (call.Kind, call.DeclaringType is { IsSystem: true } type ? type.Name : null) switch
        {
            (CallKind.Method, nameof(File) or nameof(FileInfo) or nameof(FileSystemInfo)) => FileWriteMethod.IsMatch(call.Name)
                || HasWriteMode(call),
            (CallKind.Method, nameof(Directory) or nameof(DirectoryInfo)) => call.Name is "Delete" or "Move" or "MoveTo",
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
    private static SyntaxNode? FindRemoteCall(CallNode node, DataEffect effect)
    {
        foreach (var edge in node.Edges)
        {
            // A call that a library makes on its own has its registration as the site, or only loads something on first use.
            if (
                edge.RemoteCall is { Route: null, Site: InvocationExpressionSyntax site } call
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
                if (edge.Callee is not { IsInfrastructure: false } callee)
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
