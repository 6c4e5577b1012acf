using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2004: a context whose retries reject its transaction.</summary>
public static class PostgresWithRetries
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var connectionString = builder.Configuration.GetConnectionString("OneHost")!;
        builder.Services.AddDbContextPool<PostgresWithRetriesDb>(options =>
            options.UseNpgsql(connectionString, npgsql => npgsql.EnableRetryOnFailure())
        );
        var app = builder.Build();
        app.MapGet("/create", async (PostgresWithRetriesDb db) => await db.Database.EnsureCreatedAsync() ? "ok" : "it exists");
        app.MapGet("/count", (PostgresWithRetriesDb db) => db.Set<Line>().CountAsync());
        app.MapGet("/run", async (PostgresWithRetriesDb db, int order) =>
        {
            await using var transaction = await db.Database.BeginTransactionAsync();
            await db.AddLinesAsync(order);
            await transaction.CommitAsync();
            return "ok";
        });
        return app;
    }
}

public class PostgresWithRetriesDb(DbContextOptions<PostgresWithRetriesDb> options) : OrdersDb(options);
