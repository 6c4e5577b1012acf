namespace SpofAnalyzers.CodeFixes;

/// <summary>A version of a package, and what it requires.</summary>
/// <param name="Version">The version.</param>
/// <param name="DotNet">The major version of .NET from which the requirements apply.</param>
/// <param name="Requires">The lowest version of each package that it brings along, directly or not.</param>
internal sealed record PackageRelease(string Version, int DotNet, params (string Id, string Version)[] Requires);

/// <summary>A package that a fix may add. The requirements are those of its manifest.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="TypeName">The full name of a type that shows that a project has it.</param>
/// <param name="Releases">The versions to choose from, the preferred one first.</param>
internal sealed record Package(string Id, string TypeName, params PackageRelease[] Releases)
{
    private const string Extensions = "Microsoft.Extensions.";
    private const string DataProtection = "Microsoft.AspNetCore.DataProtection.";
    private const string NpgsqlProvider = "Npgsql.EntityFrameworkCore.PostgreSQL";

    /// <summary>The libraries of .NET that the resilience package brings along, with their versions for .NET 8.</summary>
    private static readonly (string Id, string Version)[] HttpLibraries =
    [
        (Extensions + "Configuration", "8.0.0"),
        (Extensions + "Configuration.Abstractions", "8.0.0"),
        (Extensions + "Configuration.Binder", "8.0.2"),
        (Extensions + "DependencyInjection", "8.0.1"),
        (Extensions + "DependencyInjection.Abstractions", "8.0.2"),
        (Extensions + "Hosting.Abstractions", "8.0.1"),
        (Extensions + "Http", "8.0.1"),
        (Extensions + "Logging", "8.0.1"),
        (Extensions + "Logging.Abstractions", "8.0.3"),
        (Extensions + "Logging.Configuration", "8.0.1"),
        (Extensions + "ObjectPool", "8.0.13"),
        (Extensions + "Options", "8.0.2"),
        (Extensions + "Options.ConfigurationExtensions", "8.0.0"),
    ];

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
        new("Polly.Core", "Polly.ResiliencePipeline", [new("8.4.2", 6)]) { Conflicts = Polly7Types };

    /// <summary>Its <c>ResilienceHandler</c> is experimental before version 9.2. Each later version requires later libraries.</summary>
    public static Package HttpResilience { get; } =
        new(
            Extensions + "Http.Resilience",
            Extensions + "Http.Resilience.HttpRetryStrategyOptions",
            new("11.0.0", 11, [.. HttpLibraries.Select(library => (library.Id, "11.0.0")), (Polly.Id, "8.4.2")]),
            new("10.0.0", 10, [.. HttpLibraries.Select(library => (library.Id, "10.0.0")), (Polly.Id, "8.4.2")]),
            new("9.2.0", 9, [.. HttpLibraries.Select(library => (library.Id, "9.0.2")), (Polly.Id, "8.4.2")]),
            new("9.2.0", 8, [.. HttpLibraries, (Polly.Id, "8.4.2")])
        )
        {
            Conflicts = Polly7Types,
        };

    public static Package PostgresLock { get; } =
        new(
            "DistributedLock.Postgres",
            "Medallion.Threading.Postgres.PostgresDistributedLock",
            [new("1.3.2", 8, ("Npgsql", "8.0.6"))]
        );

    public static Package PostgresCache { get; } =
        new(
            Extensions + "Caching.Postgres",
            Extensions + "Caching.Postgres.PostgresCacheOptions",
            CreatePostgresCache(10, "10.0.2"),
            CreatePostgresCache(9, "9.0.3"),
            CreatePostgresCache(8, "8.0.7")
        );

    public static Package RedisCache { get; } =
        CreateForRedis(Extensions + "Caching.StackExchangeRedis", Extensions + "Caching.StackExchangeRedis.RedisCacheOptions");

    public static Package RedisBackplane { get; } =
        CreateForRedis(
            "Microsoft.AspNetCore.SignalR.StackExchangeRedis",
            "Microsoft.AspNetCore.SignalR.StackExchangeRedis.RedisOptions"
        );

    public static Package RedisKeys { get; } =
        CreateForRedis(DataProtection + "StackExchangeRedis", DataProtection + "StackExchangeRedis.RedisXmlRepository");

    public static Package DatabaseKeys { get; } =
        new(
            DataProtection + "EntityFrameworkCore",
            DataProtection + "EntityFrameworkCore.IDataProtectionKeyContext",
            CreateReleasesOfDotNet(
                (version, major) =>
                    [
                        (SharedDatabase.EntityFramework, version),
                        (SharedDatabase.EntityFramework + ".SqlServer", $"{major}.0.0"),
                        (NpgsqlProvider, $"{major}.0.0"),
                        ("Pomelo.EntityFrameworkCore.MySql", $"{major}.0.0"),
                    ]
            )
        );

    /// <summary>The IDs of all packages that a fix may add. Each has an assembly of that name.</summary>
    public static IEnumerable<string> Ids =>
        new[] { Polly, HttpResilience, PostgresLock, PostgresCache, RedisCache, RedisBackplane, RedisKeys, DatabaseKeys }.Select(
            package => package.Id
        );

    /// <summary>The names of the types that become ambiguous if the package is added.</summary>
    public string[] Conflicts { get; init; } = [];

    private static PackageRelease CreatePostgresCache(int dotNet, string npgsql) =>
        new(
            "1.2.2",
            dotNet,
            ("Npgsql", npgsql),
            (NpgsqlProvider, $"{dotNet}.0.0"),
            (Extensions + "Options", "10.0.5"),
            (Extensions + "Caching.Abstractions", "10.0.5")
        );

    private static Package CreateForRedis(string id, string typeName) =>
        new(
            id,
            typeName,
            CreateReleasesOfDotNet((version, _) => [("StackExchange.Redis", "2.7.27"), (Extensions + "Options", version)])
        );

    /// <summary>A package that is released with .NET does not support an earlier one. A patch requires the same patch of others.</summary>
    private static PackageRelease[] CreateReleasesOfDotNet(Func<string, int, (string, string)[]> getRequirements) =>
        [
            .. new[] { "11.0.0", "10.0.14", "10.0.0", "9.0.0", "8.0.0" }.Select(version =>
            {
                var major = Version.Parse(version).Major;
                return new PackageRelease(version, major, getRequirements(version, major));
            }),
        ];
}
