var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Payments>(client => client.BaseAddress = new Uri(builder.Configuration["Services:Payments"]!));

var app = builder.Build();
app.MapGet("/catalogue", (Payments payments) => payments.CurrenciesAsync());
app.MapPost("/checkout", (Payments payments, decimal amount) => payments.ChargeAsync(amount));
app.Run();

internal sealed class Payments(HttpClient client)
{
    public Task<string[]?> CurrenciesAsync() => client.GetFromJsonAsync<string[]>("currencies");

    public async Task ChargeAsync(decimal amount) =>
        (await client.PostAsJsonAsync("charges", new { amount })).EnsureSuccessStatusCode();
}
