namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4011: Reports a server that writes durable data to its application folder. A container's disk is lost with the container,
/// and each replica has its own disk.
/// </summary>
internal sealed class LocalFileStorageRule() : OperationRule(Rule)
{
    private const string FixText =
        "Write to blob storage or a database. Alternatively, make the root folder configurable and mount a volume that all replicas share.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.LocalFileStorage,
        DiagnosticSeverity.Warning,
        "Server writes durable data to its local disk",
        "'{0}' writes to the local disk under '{1}'.\nThe files are lost with the machine, and other replicas do not see them.\nUse blob storage or a shared volume.",
        "Files in the application's folder are stored on the disk of one machine or container. Store them in blob storage, in a database or on a shared volume."
    );

    /// <summary>The names that indicate that files are needed later: they are read again, served or uploaded by users.</summary>
    private static readonly string[] FileUsageIndicatorNames =
    [
        "ReadAllText",
        "ReadAllTextAsync",
        "ReadAllBytes",
        "ReadAllBytesAsync",
        "ReadAllLines",
        "ReadAllLinesAsync",
        "ReadLines",
        "OpenRead",
        "OpenText",
        "PhysicalFile",
        "PhysicalFileResult",
        "PhysicalFileProvider",
        "SendFileAsync",
        "UseStaticFiles",
        "MapStaticAssets",
        "StreamReader",
        "WebRootPath",
        "IFormFile",
    ];

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Files, RequiredUse.Execution, "local files", "use shared storage") { Content = "the local files" };

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            "WriteAllText",
            "WriteAllTextAsync",
            "WriteAllBytes",
            "WriteAllBytesAsync",
            "WriteAllLines",
            "WriteAllLinesAsync",
            "AppendAllText",
            "AppendAllTextAsync",
            "AppendAllLines",
            "AppendAllLinesAsync",
            "Create",
            "CreateText",
            "AppendText",
            "OpenWrite",
            "Copy",
            "Move",
        ];

    public override IReadOnlyList<string> CreatedTypeNames => ["FileStream", "StreamWriter"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        DeclaredReceivers.Get(context).MayHaveType(node, ["File"], cancellationToken);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var (apiName, path) = operation switch
        {
            IInvocationOperation call when context.IsType(call.TargetMethod.ContainingType, "System.IO.File") => (
                "File." + call.TargetMethod.Name,
                call.Arguments.FindArgument("destFileName") ?? call.Arguments.FindArgument("path")
            ),
            IObjectCreationOperation creation when CreatesWritableStream(creation, context) => (
                creation.Type!.Name,
                creation.Arguments.FindArgument("path")
            ),
            _ => default,
        };
        if (path is null || ApplicationFolderPaths.FindSegments(path, context, cancellationToken) is not { } segments)
        {
            return null;
        }

        if (DevelopmentOnlyCode.IsDevelopmentOnly(operation) || IsScratchFile(operation, path, context))
        {
            return null;
        }

        if (CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup)
        {
            return null;
        }

        if (!MayUseFilesLater(context, cancellationToken))
        {
            return null;
        }

        var root = ApplicationFolderPaths.DescribeRoot(segments[0])!;
        return CreateFinding(operation.GetNameLocation(), FixText, apiName, root)
            .WithProperty(FindingKeys.DependencyKind, "localDisk")
            .WithCaveat("a program that uses its home folder often runs on one machine", root is ['~', ..])
            .WithMultiReplicaImpact(
                "each sees only its own files",
                path: ApplicationFolderPaths.GetRelativePath(segments, context, cancellationToken)
            );
    }

    /// <summary>The program that calls a library may be the one that receives or serves its files.</summary>
    private static bool MayUseFilesLater(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.ContainsAnyIdentifier(context, cancellationToken, FileUsageIndicatorNames)
        || context.Sources.ReferencingCompilations.Any(caller =>
            FileUsageIndicatorNames.Any(name =>
                FileWordFilter
                    .FindFiles(caller, name, cancellationToken)
                    .Any(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any())
            )
        );

    private static bool CreatesWritableStream(IObjectCreationOperation creation, FactContext context) =>
        context.IsType(creation.Type, "System.IO.StreamWriter")
        || (context.IsType(creation.Type, "System.IO.FileStream") && IsOpenedForWriting(creation));

    /// <summary>Returns true if the file is deleted on close, or later in the same function.</summary>
    private static bool IsScratchFile(IOperation write, IOperation path, FactContext context)
    {
        var isDeletedOnClose = write
            .Descendants()
            .Any(option => option is IFieldReferenceOperation { Field.Name: nameof(FileOptions.DeleteOnClose) });
        if (isDeletedOnClose)
        {
            return true;
        }

        if (path.UnwrapConversionsAndAwaits() is not ILocalReferenceOperation { Local: var local })
        {
            return false;
        }

        var laterReads = ValueFlow.FindReads(local, write).Where(read => read.Syntax.SpanStart > write.Syntax.Span.End);
        return laterReads.Any(read =>
            IsPassedToFileDelete(read, context) && !read.GetAncestors().OfType<ICatchClauseOperation>().Any()
        );
    }

    private static bool IsPassedToFileDelete(IOperation path, FactContext context) =>
        path.Parent?.Parent is IInvocationOperation { TargetMethod: { Name: nameof(File.Delete) } delete }
        && context.IsType(delete.ContainingType, "System.IO.File");

    /// <summary>Returns true if the mode and access of the stream create or modify a file.</summary>
    private static bool IsOpenedForWriting(IObjectCreationOperation stream) =>
        stream.Arguments.FindArgument("mode") is { ConstantValue: { HasValue: true, Value: int mode } }
        && (FileMode)mode
            is FileMode.Create
                or FileMode.CreateNew
                or FileMode.OpenOrCreate
                or FileMode.Append
                or FileMode.Truncate
        && stream.Arguments.FindArgument("access") is not { ConstantValue: { HasValue: true, Value: (int)FileAccess.Read } };
}
