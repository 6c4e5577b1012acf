namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4011: Reports a server that writes durable data to its application folder. A container's disk is lost with the container,
/// and each replica has its own disk.
/// </summary>
internal sealed class Spof4011() : OperationRule(Rule)
{
    private const string Fix =
        "Write to blob storage or a database. Alternatively, make the root folder configurable and mount a volume that all replicas share.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4011",
        DiagnosticSeverity.Warning,
        "Server writes durable data to its local disk",
        "'{0}' writes to the local disk under '{1}'. The files are lost with the machine, and other replicas do not see them. Use blob storage or a shared volume.",
        "Files in the application's folder are stored on the disk of one machine or container. Store them in blob storage, in a database or on a shared volume."
    );

    /// <summary>The names that indicate that files are needed later: they are read again, served or uploaded by users.</summary>
    private static readonly string[] Readers =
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

    public override IReadOnlyList<string> Calls =>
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

    public override IReadOnlyList<string> Creations => ["FileStream", "StreamWriter"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var (name, path) = operation switch
        {
            IInvocationOperation call when context.Is(call.TargetMethod.ContainingType, "System.IO.File") => (
                "File." + call.TargetMethod.Name,
                call.Arguments.Argument("destFileName") ?? call.Arguments.Argument("path")
            ),
            IObjectCreationOperation creation
                when context.Is(creation.Type, "System.IO.StreamWriter")
                    || (context.Is(creation.Type, "System.IO.FileStream") && Writes(creation)) => (
                creation.Type!.Name,
                creation.Arguments.Argument("path")
            ),
            _ => default,
        };
        if (
            path is null
            || Spof4011Paths.Root(path, context, cancellationToken) is not { } root
            || DevelopmentOnly.Covers(operation)
            || IsScratchFile(operation, path, context)
            || CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup
            || !CallSearch.Mentions(context, cancellationToken, Readers)
        )
        {
            return null;
        }

        return Finding(operation.NameLocation(), Fix, name, root)
            .With("dependencyKind", "localDisk")
            .WithSeveralInstances(
                "each sees only its own files",
                path: Spof4011Paths.GetRelativePath(path, context, cancellationToken)
            );
    }

    /// <summary>Returns true if the file is deleted on close, or later in the same function.</summary>
    private static bool IsScratchFile(IOperation write, IOperation path, FactContext context) =>
        write.Descendants().Any(option => option is IFieldReferenceOperation { Field.Name: nameof(FileOptions.DeleteOnClose) })
        || (
            path.Core() is ILocalReferenceOperation { Local: var local }
            && ValueFlow
                .FindReads(local, write)
                .Any(read =>
                    read.Syntax.SpanStart > write.Syntax.Span.End
                    && read.Parent?.Parent is IInvocationOperation { TargetMethod: { Name: nameof(File.Delete) } delete }
                    && context.Is(delete.ContainingType, "System.IO.File")
                    && !read.Ancestors().Any(block => block is ICatchClauseOperation)
                )
        );

    /// <summary>Returns true if the mode and access of the stream create or modify a file.</summary>
    private static bool Writes(IObjectCreationOperation stream) =>
        stream.Arguments.Argument("mode") is { ConstantValue: { HasValue: true, Value: int mode } }
        && (FileMode)mode
            is FileMode.Create
                or FileMode.CreateNew
                or FileMode.OpenOrCreate
                or FileMode.Append
                or FileMode.Truncate
        && stream.Arguments.Argument("access") is not { ConstantValue: { HasValue: true, Value: (int)FileAccess.Read } };
}
