using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a context on MariaDB.</summary>
public static class MariaContext
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var connectionString = builder.Configuration.GetConnectionString("Maria")!;
        builder.Services.AddDbContext<MariaContextDb>(options =>
            options.UseMySql(connectionString, ServerVersion.AutoDetect(connectionString))
        );
        var app = builder.Build();
        app.MapGet("/create", async (MariaContextDb db) => await db.Database.EnsureCreatedAsync() ? "ok" : "it exists");
        app.MapGet("/run", async (MariaContextDb db, int order) =>
        {
            await using var transaction = await db.Database.BeginTransactionAsync();
            await db.AddLinesAsync(order);
            await transaction.CommitAsync();
            return "ok";
        });
        return app;
    }
}

public class MariaContextDb(DbContextOptions<MariaContextDb> options) : OrdersDb(options);
