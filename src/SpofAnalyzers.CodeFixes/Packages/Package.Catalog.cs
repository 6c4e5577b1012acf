namespace SpofAnalyzers.CodeFixes;

// The packages that fixes add. The requirements come from restoring each release alone.
internal sealed partial record Package
{
    private const string Extensions = "Microsoft.Extensions.";
    private const string DataProtection = "Microsoft.AspNetCore.DataProtection";
    private const string EntityFramework = SharedDatabase.EntityFramework;
    private const string NpgsqlProvider = "Npgsql.EntityFrameworkCore.PostgreSQL";
    private const string PollyVersion = "8.4.2";
    private const string NoTelemetry = "can stop sending telemetry";

    /// <summary>The libraries of .NET that the resilience package brings along, with their versions for .NET 8.</summary>
    private static readonly (string Id, string Version)[] HttpLibraries =
    [
        .. Name("8.0.0", "Configuration Configuration.Abstractions FileProviders.Abstractions"),
        .. Name("8.0.0", "Options.ConfigurationExtensions Primitives"),
        .. Name("8.0.1", "DependencyInjection Diagnostics Diagnostics.Abstractions Hosting.Abstractions"),
        .. Name("8.0.1", "Http Logging Logging.Configuration"),
        .. Name("8.0.2", "Configuration.Binder DependencyInjection.Abstractions Options"),
        .. Name("8.0.3", "Logging.Abstractions"),
        .. Name("8.0.13", "ObjectPool"),
    ];

    /// <summary>The packages that work only with the major version of EF Core that they have themselves.</summary>
    private static readonly string[] EntityFrameworkFamily =
    [
        EntityFramework + ".Relational",
        EntityFramework + ".SqlServer",
        EntityFramework + ".Sqlite",
        EntityFramework + ".Cosmos",
        NpgsqlProvider,
        "MySql.EntityFrameworkCore",
        "Pomelo.EntityFrameworkCore.MySql",
    ];

    /// <summary>The packages that work only with the major version of Npgsql that they have themselves.</summary>
    private static readonly string[] NpgsqlFamily = [NpgsqlProvider, "Npgsql.DependencyInjection"];

    /// <summary>The types that Polly 7 declares too, so that code which uses one does not compile beside Polly.Core.</summary>
    private static readonly string[] Polly7Types =
    [
        "BrokenCircuitException",
        "CircuitState",
        "ExecutionRejectedException",
        "IsolatedCircuitException",
        "TimeoutRejectedException",
    ];

    public static Package Polly { get; } =
        new(
            "Polly.Core",
            "Polly.ResiliencePipeline",
            new(PollyVersion, 8),
            new(PollyVersion, 6, ("Microsoft.Bcl.AsyncInterfaces", "6.0.0"), ("Microsoft.Bcl.TimeProvider", "8.0.0"))
        )
        {
            Conflicts = Polly7Types,
            Carriers =
            [
                ("Polly", "8.0.0"),
                .. Name("8.0.0", "Core Extensions RateLimiting", "Polly."),
                .. Name("8.0.0", "Resilience Http.Resilience"),
            ],
        };

    /// <summary>Its <c>ResilienceHandler</c> is experimental before version 9.2. Each later version requires later libraries.</summary>
    public static Package HttpResilience { get; } =
        new(
            Extensions + "Http.Resilience",
            Extensions + "Http.Resilience.HttpRetryStrategyOptions",
            CreateHttpResilience("11.0.0", 11, libraries: "11.0.0"),
            CreateHttpResilience("10.0.0", 10, libraries: "10.0.0"),
            CreateHttpResilience("9.2.0", 9, libraries: "9.0.2"),
            CreateHttpResilience("9.2.0", 8, libraries: null)
        )
        {
            Conflicts = Polly7Types,

            // They misread the keyed services that its registration methods add.
            BadNeighbors =
            [
                new("Microsoft.ApplicationInsights.AspNetCore", "2.23.0", NoTelemetry),
                new("Microsoft.ApplicationInsights.WorkerService", "2.23.0", NoTelemetry),
                new("Autofac.Extensions.DependencyInjection", "9.0.0", "can crash the program at startup"),
            ],
        };

    public static Package PostgresLock { get; } =
        new(
            "DistributedLock.Postgres",
            "Medallion.Threading.Postgres.PostgresDistributedLock",
            [
                new(
                    "1.3.2",
                    8,
                    [
                        ("DistributedLock.Core", "1.0.9"),
                        .. RequireNpgsql("8.0.6"),
                        .. Name("8.0.0", "DependencyInjection.Abstractions Logging.Abstractions"),
                    ]
                ),
            ]
        );

    public static Package PostgresCache { get; } =
        new(
            Extensions + "Caching.Postgres",
            Extensions + "Caching.Postgres.PostgresCacheOptions",
            CreatePostgresCache(10, npgsql: "10.0.2", logging: "10.0.0"),
            CreatePostgresCache(8, npgsql: "9.0.3", logging: "8.0.2")
        )
        {
            Basis = ["Npgsql", .. NpgsqlFamily],
        };

    public static Package RedisCache { get; } =
        CreateForRedis(
            Extensions + "Caching.StackExchangeRedis",
            Extensions + "Caching.StackExchangeRedis.RedisCacheOptions",
            version => Name(version, "Caching.Abstractions Logging.Abstractions")
        );

    public static Package RedisBackplane { get; } =
        CreateForRedis(
            "Microsoft.AspNetCore.SignalR.StackExchangeRedis",
            "Microsoft.AspNetCore.SignalR.StackExchangeRedis.RedisOptions",
            version => [("MessagePack", version is "11.0.0" or "10.0.14" ? "2.5.303" : "2.5.187")]
        );

    public static Package RedisKeys { get; } =
        CreateForRedis(
            DataProtection + ".StackExchangeRedis",
            DataProtection + ".StackExchangeRedis.RedisXmlRepository",
            RequireDataProtection
        );

    public static Package DatabaseKeys { get; } =
        new(
            DataProtection + ".EntityFrameworkCore",
            DataProtection + ".EntityFrameworkCore.IDataProtectionKeyContext",
            CreateReleasesOfDotNet(version =>
                [
                    (EntityFramework, version),
                    .. Name(version, ".Abstractions .Analyzers", EntityFramework),
                    .. RequireMajor(version, EntityFrameworkFamily),
                    .. Name(version, "Caching.Abstractions Caching.Memory DependencyInjection Logging"),
                    .. RequireDataProtection(version),
                ]
            )
        )
        {
            Basis = [EntityFramework, .. EntityFrameworkFamily],
        };

    /// <summary>All packages that a fix may add. Each has an assembly of its name.</summary>
    public static IEnumerable<Package> All =>
        [Polly, HttpResilience, PostgresLock, PostgresCache, RedisCache, RedisBackplane, RedisKeys, DatabaseKeys];

    /// <summary>Returns packages of one version, from the ends of their IDs, which spaces separate.</summary>
    private static IEnumerable<(string Id, string Version)> Name(string version, string names, string prefix = Extensions) =>
        names.Split(' ').Select(name => (prefix + name, version));

    private static IEnumerable<(string, string)> RequireMajor(string version, string[] ids) =>
        ids.Select(id => (id, $"{Version.Parse(version).Major}.0.0"));

    private static IEnumerable<(string, string)> RequireNpgsql(string version) =>
        [("Npgsql", version), .. RequireMajor(version, NpgsqlFamily)];

    private static IEnumerable<(string, string)> RequireDataProtection(string version) =>
        [
            .. Name(version, "DataProtection DataProtection.Abstractions Cryptography.Internal", "Microsoft.AspNetCore."),
            .. Name(version, "Configuration.Abstractions Diagnostics.Abstractions FileProviders.Abstractions"),
            .. Name(version, "Hosting.Abstractions Logging.Abstractions"),
            .. Name(version, "Pkcs Xml", "System.Security.Cryptography."),
        ];

    private static PackageRelease CreateHttpResilience(string version, int dotNet, string? libraries) =>
        new(
            version,
            dotNet,
            [
                .. HttpLibraries.Select(library => (library.Id, libraries ?? library.Version)),
                .. Name(version, "Resilience Http.Diagnostics Telemetry Telemetry.Abstractions AmbientMetadata.Application"),
                .. Name(version, "Compliance.Abstractions Compliance.Redaction"),
                .. Name(version, "DependencyInjection.AutoActivation Diagnostics.ExceptionSummarization"),
                .. Name(PollyVersion, "Core Extensions RateLimiting", "Polly."),
                ("System.IO.Pipelines", dotNet == 9 ? "9.0.2" : "8.0.0"),
                ("System.Threading.RateLimiting", "8.0.0"),
            ]
        );

    private static PackageRelease CreatePostgresCache(int dotNet, string npgsql, string logging) =>
        new(
            "1.2.2",
            dotNet,
            [
                .. RequireNpgsql(npgsql),
                .. Name("10.0.5", "Caching.Abstractions DependencyInjection.Abstractions Options Primitives"),
                .. Name(logging, "Logging.Abstractions"),
                ("Microsoft.Bcl.TimeProvider", "10.0.5"),
            ]
        );

    private static Package CreateForRedis(
        string id,
        string typeName,
        Func<string, IEnumerable<(string, string)>> getRequirements
    ) => new(id, typeName, CreateReleasesOfDotNet(version => [("StackExchange.Redis", "2.7.27"), .. getRequirements(version)]));

    /// <summary>A package that is released with .NET does not support an earlier one. A patch requires the same patch of others.</summary>
    private static PackageRelease[] CreateReleasesOfDotNet(Func<string, IEnumerable<(string, string)>> getRequirements) =>
        [
            .. new[] { "11.0.0", "10.0.14", "10.0.0", "9.0.0", "8.0.0" }.Select(version => new PackageRelease(
                version,
                Version.Parse(version).Major,
                [.. getRequirements(version), .. Name(version, "DependencyInjection.Abstractions Options Primitives")]
            )),
        ];
}
