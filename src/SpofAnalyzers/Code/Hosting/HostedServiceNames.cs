namespace SpofAnalyzers.Code;

/// <summary>Checks quickly whether a project may declare or register a hosted service.</summary>
internal sealed class HostedServiceNames
{
    private static readonly string[] Names =
    [
        "BackgroundService",
        "IHostedService",
        "IHostedLifecycleService",
        "AddHostedService",
    ];

    private HostedServiceNames(bool areWritten) => AreWritten = areWritten;

    /// <summary>False if no file of the project contains an identifier that declares or registers a hosted service.</summary>
    public bool AreWritten { get; }

    public static HostedServiceNames NamesInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new HostedServiceNames(
            c.Compilation.SyntaxTrees.Any(t =>
                Array.Exists(Names, n => TreeSummary.SummaryOfFile(t, cancellationToken).MayMention(n))
            )
        ));
}
