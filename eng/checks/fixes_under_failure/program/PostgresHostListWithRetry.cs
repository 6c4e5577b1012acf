using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a host list with the built-in strategy, which gives up while no host is the primary.</summary>
public static class PostgresHostListWithRetry
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddDbContext<InvoicesDb>(options =>
            options.UseNpgsql(builder.Configuration.GetConnectionString("HostList"), npgsql => npgsql.EnableRetryOnFailure())
        );
        var app = builder.Build();
        app.MapGet("/run", (InvoicesDb db) => SlowQuery.RunAsync(db));
        return app;
    }
}

public class InvoicesDb(DbContextOptions<InvoicesDb> options) : DbContext(options);
