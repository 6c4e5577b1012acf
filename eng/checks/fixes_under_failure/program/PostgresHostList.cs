using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a context with a host list.</summary>
public static class PostgresHostList
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var connectionString = builder.Configuration.GetConnectionString("HostList")!;
        builder.Services.AddDbContextPool<PostgresHostListDb>(options => options.UseNpgsql(connectionString));
        var app = builder.Build();
        app.MapGet("/create", async (PostgresHostListDb db) => await db.Database.EnsureCreatedAsync() ? "ok" : "it exists");
        app.MapGet("/is-down", async (PostgresHostListDb db) =>
        {
            // A probe gives up, as this one does, while the check waits for the database.
            using var probe = new CancellationTokenSource(TimeSpan.FromSeconds(1));
            try
            {
                return await db.Database.CanConnectAsync(probe.Token) ? "it is up" : "ok";
            }
            catch (OperationCanceledException)
            {
                return "ok";
            }
        });
        app.MapGet("/run", async (PostgresHostListDb db, int order) =>
        {
            await using var transaction = await db.Database.BeginTransactionAsync();
            await db.AddLinesAsync(order);
            await transaction.CommitAsync();
            return "ok";
        });
        return app;
    }
}

public class PostgresHostListDb(DbContextOptions<PostgresHostListDb> options) : OrdersDb(options);
