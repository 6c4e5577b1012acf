namespace Spof.Libraries;

/// <summary>Packages whose own assemblies do not travel with the tool, and what stands in for them.</summary>
internal static class StandIns
{
    /// <summary>Declarations written by hand, and the packages that they declare: their licences do not let us bring the assemblies along, or no registry that we build with has them.</summary>
    public static readonly Dictionary<string, string[]> Declared = new()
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

    /// <summary>Packages that are known for the libraries that they bring: when they are missing, those are, too.</summary>
    public static readonly Dictionary<string, string[]> Brings = new()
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
        ["MongoDB.EntityFrameworkCore"] = ["MongoDB.Driver", "Microsoft.EntityFrameworkCore"],
        ["MySql.EntityFrameworkCore"] = ["MySql.Data", "Microsoft.EntityFrameworkCore.Relational"],
    };
}
