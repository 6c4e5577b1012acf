namespace SpofAnalyzers.Code;

/// <summary>Specifies the kind of program that a compilation produces.</summary>
internal enum ApplicationKind
{
    Server,
    Client,
    Library,
    Tool,
}

/// <summary>
/// The user's settings for fact extraction and rules, from <c>.editorconfig</c> and the tool's <c>spof.yml</c>.
/// </summary>
internal sealed record FactOptions
{
    /// <summary>The names of development and test environments.</summary>
    internal static readonly string[] DevelopmentEnvironments =
    [
        "Development",
        "Dev",
        "Local",
        "Test",
        "Testing",
        "IntegrationTest",
        "IntegrationTests",
        "E2E",
        "Debug",
        "CI",
    ];

    public static FactOptions Default { get; } = new();

    public HostClassifierOptions Hosts { get; init; } = HostClassifierOptions.Empty;

    /// <summary>The built-in library models and those of the project's catalog files.</summary>
    public LibraryModels Models { get; init; } = LibraryModels.BuiltIn;

    public ApplicationKind ApplicationKind { get; init; } = ApplicationKind.Server;

    /// <summary>
    /// Whether the project is a library that is analyzed as part of a server whose startup code is not available.
    /// </summary>
    public bool IsServerLibrary { get; init; }

    /// <summary>The names of additional methods that add resilience (<c>spof.resilience_methods</c>).</summary>
    public IReadOnlyCollection<string> ResilienceMethods { get; init; } = [];

    /// <summary>The names of methods without available source that map health endpoints (<c>spof.health_methods</c>).</summary>
    public IReadOnlyCollection<string> HealthMethods { get; init; } = [];

    /// <summary>
    /// The hosts that are never reported (<c>spof.allowed_hosts</c>). The defaults are platform addresses that every cloud
    /// virtual machine can reach.
    /// </summary>
    public IReadOnlyCollection<string> AllowedHosts { get; init; } = ["168.63.129.16", "169.254.169.254"];

    /// <summary>The connection names that are never analyzed (<c>spof.connection_names_ignored</c>).</summary>
    public IReadOnlyCollection<string> IgnoredConnectionNames { get; init; } = [];

    /// <summary>The environments whose configuration files are ignored (<c>spof.ignored_environments</c>).</summary>
    public IReadOnlyCollection<string> IgnoredEnvironments { get; init; } = DevelopmentEnvironments;

    /// <summary>The types that SPOF4001 never reports.</summary>
    public IReadOnlyCollection<string> IgnoredStateTypes { get; init; } = [];

    /// <summary>The types that SPOF4001 always treats as critical state.</summary>
    public IReadOnlyCollection<string> CriticalStateTypes { get; init; } = [];

    /// <summary>True if the mode of a build also warns about state that does harm only with several instances.</summary>
    public bool AssumesSeveralInstances { get; init; }
}
