using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Inventory;

public static class StockSetup
{
    public static void AddStock(this IServiceCollection services, string database)
    {
        services.AddSingleton(_ => NpgsqlDataSource.Create(database));
        services.AddSingleton<Stock>();
    }
}
