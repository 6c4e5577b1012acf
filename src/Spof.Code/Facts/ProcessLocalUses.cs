using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Spof.Code.Mapping;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Search;
using SpofAnalyzers.State;

namespace Spof.Code.Facts;

/// <summary>
/// Finds the code that may rely on being the only process. It is often harmless, so no rule reports it. A second instance of
/// such a program is not known to be safe.
/// </summary>
internal sealed class ProcessLocalUses(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    private const string SharedMemory = "memory that requests share";
    private const string Cache = "a memory cache that does more than save a read";

    /// <summary>More than one use of a kind is kept, because a program may not run all code of a library.</summary>
    private const int MaxUsesOfKind = 8;

    private static readonly string[] FileWriteMethods = ["Write*", "Append*", "Create*", "Open", "OpenWrite", "Save*"];

    /// <summary>The words of the files that may write one. Binding the calls of all others would slow the scan.</summary>
    private static readonly string[] FileWords = ["File", "FileInfo", "Path", "Save", "SaveAs", "SaveAsync", "ZipFile"];

    private static readonly string[] SendingVerbs = ["Post", "Put", "Patch", "Delete"];

    /// <summary>The members of .NET whose effect ends at the process.</summary>
    private static readonly (string Name, string Description)[] LocalFeatures =
    [
        ("AddConcurrencyLimiter", "a limit on concurrency"),
        ("CookieContainer", "the cookies of another service"),
        ("EvictByTagAsync", "a cache that it invalidates"),
        ("Process", "a child process"),
    ];

    private readonly UnusedClassFinder _unusedClasses = new(context, trees, cancellationToken) { SearchesAllProjects = true };

    /// <summary>Returns the uses, each with a noun phrase that describes it.</summary>
    public ImmutableArray<ProcessLocalUse> Find() =>
        [
            .. Describe("a lock around a write", FindSyntax<LockStatementSyntax>("lock").Where(IsAroundStoreWrite)),
            .. Describe("a timer", FindTimers()),
            .. Describe("a write outside requests", FindDetachedWork().Where(MayWrite).Select(work => work.Syntax)),
            .. Describe("a local file", FindFileWrites().Where(write => !IsTemporary(write))),
            .. Describe("a database file", FindEmbeddedDatabases()),
            .. Describe(Cache, FindCacheCalls().Where(IsMoreThanReadThrough).Select(call => call.Syntax)),
            .. LocalFeatures.SelectMany(feature => Describe(feature.Description, FindFeature(feature.Name))),
            .. Describe("a setting that it changes", FindChangedSettings()),
            .. Describe(SharedMemory, new SharedMemoryFinder(context, trees, cancellationToken).Find()),
        ];

    private static bool SendsChange(IOperation operation) =>
        operation is IInvocationOperation call
        && call.GetReceiver()?.UnwrapConversions().Type?.Name == nameof(HttpClient)
        && MethodNameVerbs.StartsWithWord(call.TargetMethod.Name, SendingVerbs);

    private static bool WritesFile(IInvocationOperation call) =>
        call.TargetMethod switch
        {
            { ContainingType.Name: nameof(FileInfo) } => true,
            { ContainingType.Name: nameof(Directory) } or { DeclaringSyntaxReferences.IsEmpty: false } => false,
            var method => method.Parameters.Any(parameter =>
                parameter.Type.SpecialType == SpecialType.System_String
                && (
                    parameter.Name is "path" or "filePath"
                    || parameter.Name.EndsWith("fileName", StringComparison.OrdinalIgnoreCase)
                )
            ),
        }
        && $"{call.Arguments.FindArgument("mode")?.Syntax}" != "FileMode.Open";

    private static bool IsStoreWrite(IOperation operation) =>
        operation is IInvocationOperation call && StoreWrites.IsPersistenceCall(call);

    /// <summary>Returns true if the method that writes a file also deletes one.</summary>
    private static bool IsTemporary(SyntaxNode write) =>
        write
            .FirstAncestorOrSelf<SyntaxNode>(outer => outer is MemberDeclarationSyntax)!
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => SyntaxNameIndex.GetSimpleName(call) == nameof(File.Delete));

    private IEnumerable<ProcessLocalUse> Describe(string description, IEnumerable<SyntaxNode> uses) =>
        uses.Where(use => _unusedClasses.FindUnusedContainingClass(use) is null)
            .Take(MaxUsesOfKind)
            .Select(use => EvidenceMapper.ToEvidence(use.GetLocation()))
            .OfType<Evidence>()
            .Select(evidence => new ProcessLocalUse(description, evidence.At, description is SharedMemory or Cache));

    private bool IsAroundStoreWrite(SyntaxNode use) => GetOperation(use)?.Descendants().Any(IsStoreWrite) == true;

    /// <summary>Omits the timers of hosted services, which are entry points, and of components, which belong to one client.</summary>
    private IEnumerable<SyntaxNode> FindTimers() =>
        from creation in FindCreations("Timer", "PeriodicTimer")
        let owner = creation.GetEnclosingSymbol()?.ContainingType
        where creation.Type.IsInNamespace("System") && !CodePhase.IsHostedService(owner)
        where !context.IsOrInherits(owner, "Microsoft.AspNetCore.Components.ComponentBase")
        select creation.Syntax;

    /// <summary>Returns the code that runs when the host has started or stops, or in a task that startup code begins.</summary>
    private IEnumerable<IOperation> FindDetachedWork()
    {
        var callbacks = FindInFiles("Register", index => index.GetCalls("Register"))
            .OfType<IInvocationOperation>()
            .Where(call =>
                call.Instance is IPropertyReferenceOperation { Property.ContainingType.Name: "IHostApplicationLifetime" }
            );
        var tasks = FindInFiles("Task", index => index.GetCalls("Run").Where(call => $"{call.Expression}" == "Task.Run"))
            .OfType<IOperation>()
            .Where(call => CodePhase.GetPhase(call, context, cancellationToken) == UsePhase.Startup);
        var stops = FindSyntax<MethodDeclarationSyntax>("StopAsync").Where(method => method.Identifier.ValueText == "StopAsync");
        return callbacks.Concat(tasks).Concat(stops.Select(GetOperation).OfType<IOperation>());
    }

    private bool MayWrite(IOperation work) =>
        Callees
            .Get(context)
            .Search([work], Callees.GetCalls, cancellationToken)
            .Any(body => body.Descendants().Any(step => IsStoreWrite(step) || SendsChange(step))) != false;

    private IEnumerable<IInvocationOperation> FindCacheCalls() =>
        FindInFiles("IMemoryCache", index => index.FindMatchingCalls("TryGetValue", "GetOrCreate*", "Remove"))
            .OfType<IInvocationOperation>()
            .Where(call => call.GetReceiver()?.UnwrapConversions().Type?.Name == "IMemoryCache");

    /// <summary>Returns true for an invalidation, and for an entry that only prevents a repetition, as of a payment.</summary>
    private bool IsMoreThanReadThrough(IInvocationOperation call) =>
        call.TargetMethod.Name switch
        {
            "TryGetValue" => call.Arguments.Any(argument => argument.Value is IDiscardOperation),
            "Remove" => true,
            _ => MayWrite(call),
        };

    private IEnumerable<SyntaxNode> FindFeature(string name) =>
        from tree in FindFiles(name)
        from use in IdentifierSearch.FindIdentifiers(name, tree, cancellationToken)
        where use.GetLastToken().GetNextToken().GetNextToken().ValueText != "GetCurrentProcess"
        let symbol = context.GetSemanticModel(tree).GetSymbolInfo(use, cancellationToken).Symbol
        where symbol is { DeclaringSyntaxReferences.IsEmpty: true }
        select use;

    private IEnumerable<SyntaxNode> FindChangedSettings() =>
        from assignment in FindSyntax<AssignmentExpressionSyntax>("IConfiguration")
        where assignment.Left is ElementAccessExpressionSyntax
        let operation = GetOperation(assignment) as IAssignmentOperation
        where operation?.Target is IPropertyReferenceOperation { Property.ContainingType.Name: "IConfiguration" }
        where CodePhase.GetPhase(operation, context, cancellationToken) != UsePhase.Startup
        select assignment;

    private IEnumerable<SyntaxNode> FindFileWrites()
    {
        var streams = FindCreations("FileStream")
            .Where(stream => $"{stream.Arguments.FindArgument("mode")?.Syntax}" is not ("" or "FileMode.Open"));
        var calls = FileWords
            .SelectMany(FindFiles)
            .Distinct()
            .SelectMany(tree => SyntaxNameIndex.Get(tree, cancellationToken).FindMatchingCalls(FileWriteMethods))
            .Where(call =>
                call.ArgumentList.Arguments.Count > 0 || SyntaxNameIndex.GetSimpleName(call) is "Create" or "OpenWrite"
            )
            .Select(GetOperation)
            .OfType<IInvocationOperation>()
            .Where(WritesFile);
        return calls.Concat<IOperation>(streams).Select(write => write.Syntax);
    }

    /// <summary>SPOF2005 needs the path of the file, and the package of its client.</summary>
    private IEnumerable<SyntaxNode> FindEmbeddedDatabases() =>
        from name in LocalDatabaseFileRule.EmbeddedClientTypeNames
        from tree in FindFiles(name)
        from creation in SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(name)
        select creation;

    private IEnumerable<IObjectCreationOperation> FindCreations(params string[] typeNames) =>
        typeNames
            .SelectMany(name => FindInFiles(name, index => index.GetObjectCreations(name).Concat(index.GetObjectCreations(""))))
            .OfType<IObjectCreationOperation>()
            .Where(creation => typeNames.Contains(creation.Type?.Name));

    private IEnumerable<IOperation?> FindInFiles(string word, Func<SyntaxNameIndex, IEnumerable<SyntaxNode>> findNodes) =>
        FindFiles(word).SelectMany(tree => findNodes(SyntaxNameIndex.Get(tree, cancellationToken))).Select(GetOperation);

    private IEnumerable<TNode> FindSyntax<TNode>(string keyword) =>
        FindFiles(keyword).SelectMany(tree => tree.GetRoot(cancellationToken).DescendantNodes().OfType<TNode>());

    private IEnumerable<SyntaxTree> FindFiles(string word) =>
        trees.Where(tree => FileWordFilter.Get(tree, cancellationToken).MayMention(word));

    private IOperation? GetOperation(SyntaxNode node) =>
        context.GetSemanticModel(node.SyntaxTree).GetOperation(node, cancellationToken);
}
