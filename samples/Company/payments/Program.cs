using Npgsql;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(_ => NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Ledger")!));

var app = builder.Build();
app.MapGet("/currencies", () => new[] { "EUR", "USD" });
app.MapPost("/charges", async (NpgsqlDataSource ledger, Charge charge) =>
{
    await using var command = ledger.CreateCommand("insert into charges (amount) values ($1)");
    command.Parameters.AddWithValue(charge.Amount);
    await command.ExecuteNonQueryAsync();
});
app.Run();

internal sealed record Charge(decimal Amount);
