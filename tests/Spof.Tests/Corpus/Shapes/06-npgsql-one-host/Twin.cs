using Npgsql;
using Polly;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
builder.Services.AddSingleton(NpgsqlDataSource.Create("Host=pg01.corp,pg02.corp;Database=shop;Username=shop_app;Target Session Attributes=primary"));
var app = builder.Build();
app.MapHealthChecks("/health");
var retry = new ResiliencePipelineBuilder().AddRetry(new()).Build();
app.MapGet("/orders/count", (NpgsqlDataSource database) => retry.ExecuteAsync(async _ =>
{
    await using var command = database.CreateCommand("select count(*) from orders");
    return await command.ExecuteScalarAsync();
}));
app.Run();
