namespace SpofAnalyzers.Code;

/// <summary>Checks quickly whether a project may declare or register a hosted service.</summary>
internal sealed class HostedServiceMentions
{
    private static readonly string[] HostedServiceIdentifiers =
    [
        "BackgroundService",
        "IHostedService",
        "IHostedLifecycleService",
        "AddHostedService",
    ];

    private HostedServiceMentions(bool mayHaveHostedService) => MayHaveHostedService = mayHaveHostedService;

    /// <summary>False if no file of the project contains an identifier that declares or registers a hosted service.</summary>
    public bool MayHaveHostedService { get; }

    public static HostedServiceMentions Get(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new HostedServiceMentions(
            c.Compilation.SyntaxTrees.Any(t =>
                Array.Exists(HostedServiceIdentifiers, n => FileWordFilter.Get(t, cancellationToken).MayMention(n))
            )
        ));
}
