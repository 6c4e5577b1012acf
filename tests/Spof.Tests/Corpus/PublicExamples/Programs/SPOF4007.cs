global using Orleans;
global using Orleans.Hosting;
global using Orleans.Configuration;

//# SPOF4007 | A silo with local clustering and grains in memory, "swap for production"
var host = Host.CreateDefaultBuilder(args).UseOrleans(silo =>
{
    silo
        // In-process clustering for development, swap for production
        .UseLocalhostClustering()
        .AddMemoryGrainStorage("orders")
        .Configure<ClusterOptions>(options => options.ClusterId = "shop");
}).Build();
await host.RunAsync();

//# none | The settings name the cluster's table; a developer has none
var host = Host.CreateDefaultBuilder(args).UseOrleans((context, silo) =>
{
    var text = context.Configuration.GetConnectionString("Redis");
    if (!string.IsNullOrEmpty(text))
    {
        silo.UseRedisClustering(text);
    }
    else
    {
        silo.UseLocalhostClustering();
    }
}).Build();
await host.RunAsync();

//# none | One of several modes
var builder = WebApplication.CreateBuilder(args);
builder.Host.UseOrleans(silo =>
{
    switch (builder.Configuration["Clustering"])
    {
        case "Redis":
            silo.UseRedisClustering(builder.Configuration["Redis"]!);
            break;
        default:
            silo.UseLocalhostClustering();
            break;
    }
});
builder.Build().Run();

//# SPOF4007 | The clustering is chosen, the grain storage is memory in any case
var host = Host.CreateDefaultBuilder(args).UseOrleans((context, silo) =>
{
    silo.UseRedisClustering(context.Configuration.GetConnectionString("Redis")!);
    silo.AddMemoryGrainStorageAsDefault();
}).Build();
await host.RunAsync();

//# SPOF4007 | A web shop and its silo in one process
var builder = WebApplication.CreateBuilder(args);
builder.Host.UseOrleans(silo => silo.UseLocalhostClustering());
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

//# none | A silo on the developer's machine
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsDevelopment())
{
    builder.Host.UseOrleans(silo => silo.UseLocalhostClustering().AddMemoryGrainStorageAsDefault());
}
else
{
    builder.Host.UseOrleans(silo => silo.UseRedisClustering(builder.Configuration["Redis"]!));
}

builder.Build().Run();

//# none | Subscriptions of streams that each start makes anew, in a store named for them
var host = Host.CreateDefaultBuilder(args).UseOrleans((context, silo) =>
{
    silo.UseRedisClustering(context.Configuration["Redis"]!);
    silo.AddMemoryGrainStorage("SessionCache");
}).Build();
await host.RunAsync();

//# SPOF4007 | Reminders in memory
var host = Host.CreateDefaultBuilder(args).UseOrleans((context, silo) =>
{
    silo.UseRedisClustering(context.Configuration["Redis"]!);
    silo.UseInMemoryReminderService();
}).Build();
await host.RunAsync();

//# SPOF4007 | Balances of accounts: the event log lives in a grain storage in memory
var builder = Host.CreateApplicationBuilder(args);
builder.UseOrleans(silo =>
{
    silo.UseLocalhostClustering()
        .AddMemoryGrainStorage("PubSubStore")
        .AddMemoryGrainStorageAsDefault();
});
builder.Build().Run();

//# none | A client of the cluster on the developer's machine
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsDevelopment())
{
    builder.UseOrleansClient(client => client.UseLocalhostClustering());
}

builder.Build().Run();
