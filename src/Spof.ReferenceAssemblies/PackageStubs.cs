namespace Spof.ReferenceAssemblies;

/// <summary>Lists the packages whose own assemblies are not bundled with the tool, and their replacements.</summary>
internal static class PackageStubs
{
    /// <summary>
    /// Maps each handwritten stub assembly to the packages that it replaces. Those packages cannot be redistributed under their
    /// licenses or are not available from the feeds that the build uses.
    /// </summary>
    public static readonly Dictionary<string, string[]> PackageIdsByStubAssembly = new()
    {
        ["Hangfire.Core"] =
        [
            "Hangfire",
            "Hangfire.AspNetCore",
            "Hangfire.Core",
            "Hangfire.InMemory",
            "Hangfire.MemoryStorage",
            "Hangfire.NetCore",
        ],
        ["MongoDB.Entities"] = ["MongoDB.Entities"],
        ["MySql.Data"] = ["MySql.Data"],
        ["MySql.EntityFrameworkCore"] = ["MySql.EntityFrameworkCore"],
    };

    /// <summary>Maps a package to the library that now contains its API.</summary>
    public static readonly Dictionary<string, string> MergedPackages = new()
    {
        ["MimeKit"] = "MimeKit.Core",
        ["Npgsql.DependencyInjection"] = "Npgsql",
    };

    /// <summary>Maps a package to the libraries that it depends on, which are also needed when the package is missing.</summary>
    public static readonly Dictionary<string, string[]> ImpliedDependencies = new()
    {
        ["Aspire.Confluent.Kafka"] = ["Confluent.Kafka"],
        ["Aspire.Microsoft.Azure.Cosmos"] = ["Microsoft.Azure.Cosmos"],
        ["Aspire.Microsoft.Data.SqlClient"] = ["Microsoft.Data.SqlClient"],
        ["Aspire.MongoDB.Driver"] = ["MongoDB.Driver"],
        ["Aspire.MySqlConnector"] = ["MySqlConnector"],
        ["Aspire.Pomelo.EntityFrameworkCore.MySql"] = ["Pomelo.EntityFrameworkCore.MySql"],
        ["Aspire.StackExchange.Redis.DistributedCaching"] = ["Microsoft.Extensions.Caching.StackExchangeRedis"],
        ["Microsoft.EntityFrameworkCore.Design"] = ["Microsoft.EntityFrameworkCore.Relational"],
        ["Microsoft.EntityFrameworkCore.Tools"] = ["Microsoft.EntityFrameworkCore.Relational"],
        ["Microsoft.Extensions.AI.OpenAI"] = ["OpenAI"],
        ["MongoDB.Entities"] = ["MongoDB.Driver"],
        ["MongoDB.EntityFrameworkCore"] = ["MongoDB.Driver", "Microsoft.EntityFrameworkCore"],
        ["MySql.EntityFrameworkCore"] = ["MySql.Data", "Microsoft.EntityFrameworkCore.Relational"],
    };
}
