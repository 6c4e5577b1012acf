using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a context with one host and no execution strategy.</summary>
public static class PostgresOneHost
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddDbContext<StockDb>(options =>
            options.UseNpgsql(builder.Configuration.GetConnectionString("OneHost"))
        );
        var app = builder.Build();
        app.MapGet("/run", (StockDb db) => SlowQuery.RunAsync(db));
        return app;
    }
}

public class StockDb(DbContextOptions<StockDb> options) : DbContext(options);
