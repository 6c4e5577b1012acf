using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>SPOF2003: a context on SqlClient 8, which reports a refused connection as error 10061.</summary>
public static class SqlServerContext
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var connectionString = builder.Configuration.GetConnectionString("SqlServer")!;
        builder.Services.AddDbContext<SqlServerDb>(options => options.UseSqlServer(connectionString));
        var app = builder.Build();
        app.MapGet("/run", (SqlServerDb db) => db.Set<Line>().CountAsync());
        return app;
    }
}

public class SqlServerDb(DbContextOptions<SqlServerDb> options) : OrdersDb(options);
