using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a context with a host list and no execution strategy.</summary>
public static class PostgresHostList
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddDbContext<OrdersDb>(options =>
            options.UseNpgsql(builder.Configuration.GetConnectionString("HostList"))
        );
        var app = builder.Build();
        app.MapGet("/run", (OrdersDb db) => SlowQuery.RunAsync(db));
        return app;
    }
}

public class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
