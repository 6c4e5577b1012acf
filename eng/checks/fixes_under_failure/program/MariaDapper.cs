using Dapper;
using MySqlConnector;

namespace FixesUnderFailure;

/// <summary>SPOF2003: Dapper opens the connection.</summary>
public static class MariaDapper
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/create", () => ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.order_lines (number int)", 0));
        app.MapGet("/run", (int order) => ExecuteAsync("INSERT INTO shop.order_lines VALUES (@order), (@order)", order));
        return app;

        async Task<string> ExecuteAsync(string sql, int order)
        {
            await using var connection = new MySqlConnection(builder.Configuration.GetConnectionString("Dapper"));
            await connection.ExecuteAsync(sql, new { order });
            return "ok";
        }
    }
}
