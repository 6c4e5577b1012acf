global using Microsoft.Azure.Cosmos;
global using Microsoft.Azure.Cosmos.Fluent;

//# SPOF2010 | Options that were "friendly to the emulator" and are used everywhere
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(provider =>
{
    var options = new CosmosClientOptions
    {
        ApplicationName = "Staff.Admin",
        ConnectionMode = ConnectionMode.Gateway,
        LimitToEndpoint = true,
    };
    return new CosmosClient(builder.Configuration["Cosmos:Endpoint"], builder.Configuration["Cosmos:Key"], options);
});
builder.Build().Run();

//# none | The client of the emulator, which nobody has certified
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new CosmosClient(builder.Configuration.GetConnectionString("Database"), new CosmosClientOptions
{
    HttpClientFactory = () => new HttpClient(new HttpClientHandler
    {
        ServerCertificateCustomValidationCallback = HttpClientHandler.DangerousAcceptAnyServerCertificateValidator,
    }),
    ConnectionMode = ConnectionMode.Gateway,
    LimitToEndpoint = true,
}));
builder.Build().Run();

//# none | A key means the emulator; in the cloud the identity of the machine is used
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(_ =>
{
    var options = new CosmosClientOptions { ApplicationName = "Films" };
    var key = builder.Configuration["Cosmos:Key"];
    if (!string.IsNullOrEmpty(key))
    {
        // Local emulator: gateway mode over the one published endpoint.
        options.ConnectionMode = ConnectionMode.Gateway;
        options.LimitToEndpoint = true;
        return new CosmosClient(builder.Configuration["Cosmos:Endpoint"], key, options);
    }

    return new CosmosClient(builder.Configuration["Cosmos:ConnectionString"], options);
});
builder.Build().Run();

//# none | A client of the local preview server, by the comment on its options
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(Clients.ForEmulator(builder.Configuration["Key"]!));
builder.Build().Run();

static class Clients
{
    public static CosmosClient ForEmulator(string key)
    {
        var options = new CosmosClientOptions
        {
            // The emulator answers only on its gateway endpoint.
            ConnectionMode = ConnectionMode.Gateway,
            LimitToEndpoint = true,
        };
        return new CosmosClient("https://localhost:8081", key, options);
    }
}

//# SPOF2010 | A builder that is told to stay with its endpoint
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new CosmosClientBuilder(builder.Configuration["Cosmos"]).WithConnectionModeGateway().WithLimitToEndpoint(true).Build());
builder.Build().Run();

//# none | Regions in the order of preference
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new CosmosClient(builder.Configuration["Cosmos"], new CosmosClientOptions
{
    ApplicationPreferredRegions = ["West Europe", "North Europe"],
    ConnectionMode = ConnectionMode.Direct,
}));
builder.Build().Run();

//# none | A setting decides
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new CosmosClient(builder.Configuration["Cosmos"], new CosmosClientOptions
{
    LimitToEndpoint = builder.Configuration.GetValue<bool>("Cosmos:LimitToEndpoint"),
}));
builder.Build().Run();

//# SPOF2010 | A factory method for every service of a company
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(_ => Stores.Create(builder.Configuration["Cosmos"]!));
builder.Build().Run();

static class Stores
{
    public static CosmosClient Create(string text)
    {
        CosmosClientOptions options = new()
        {
            ConnectionMode = ConnectionMode.Gateway,
            LimitToEndpoint = true,
            MaxRetryAttemptsOnRateLimitedRequests = 5,
        };
        return new(text, options);
    }
}

//# none | Loopback requests may have any certificate: the local preview server
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(_ => Stores.Create(builder.Configuration["Cosmos"]!));
builder.Build().Run();

static class Stores
{
    public static CosmosClient Create(string text)
    {
        CosmosClientOptions options = new() { ConnectionMode = ConnectionMode.Gateway, HttpClientFactory = CreateHttp, LimitToEndpoint = true };
        return new(text, options);
    }

    private static HttpClient CreateHttp()
    {
        HttpClientHandler handler = new();
        handler.ServerCertificateCustomValidationCallback = static (request, _, _, errors) =>
            request.RequestUri?.IsLoopback == true || errors == System.Net.Security.SslPolicyErrors.None;
        return new(handler, disposeHandler: true);
    }
}

//# none | Where the endpoint is this machine the client stays with it
var builder = WebApplication.CreateBuilder(args);
var endpoint = builder.Configuration["Cosmos:Endpoint"]!;
var options = new CosmosClientOptions { ConnectionMode = ConnectionMode.Direct };
if (endpoint.Contains("localhost", StringComparison.OrdinalIgnoreCase))
{
    options.ConnectionMode = ConnectionMode.Gateway;
    options.LimitToEndpoint = true;
}

builder.Services.AddSingleton(new CosmosClient(endpoint, builder.Configuration["Cosmos:Key"], options));
builder.Build().Run();
