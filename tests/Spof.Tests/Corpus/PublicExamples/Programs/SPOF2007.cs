global using MongoDB.Driver;

//# none | The developer's own server, with what a desktop tool adds
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(new MongoClient("mongodb://localhost:27017/?readPreference=primary&appname=Compass&directConnection=true&ssl=false"));
builder.Build().Run();

//# none | A hosted account: one seed, which is a hint and no warning
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(new MongoClient(builder.Configuration["Mongo"] ?? "mongodb://app:x@ds036577.mlab.com:36577/cards"));
builder.Build().Run();

//# SPOF2007 | One member of a replica set, with a direct connection, in the settings of production
//settings appsettings.Production.json { "ConnectionStrings": { "Mongo": "mongodb://app:x@mongo1.harbour.com:27017/shop?directConnection=true" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(new MongoClient(builder.Configuration.GetConnectionString("Mongo")));
builder.Build().Run();

//# SPOF2007 | A port forward to one node that has stayed in the settings
//settings appsettings.json { "Mongo": { "Url": "mongodb://10.0.4.11:27017/?directConnection=true" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(_ => new MongoClient(builder.Configuration["Mongo:Url"]));
builder.Build().Run();

//# none | A service in the cluster by its name, direct connection, of which only the manifests know more
//settings appsettings.json { "Mongo": { "Url": "mongodb://mongo:27017/?directConnection=false" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(_ => new MongoClient(builder.Configuration["Mongo:Url"]));
builder.Build().Run();

//# SPOF2007 | Settings built in code that always connect directly
var builder = WebApplication.CreateBuilder(args);
var settings = MongoClientSettings.FromConnectionString(builder.Configuration["Mongo"]);
settings.DirectConnection = true;
settings.ServerSelectionTimeout = TimeSpan.FromSeconds(5);
builder.Services.AddSingleton<IMongoClient>(new MongoClient(settings));
builder.Build().Run();

//# none | A direct connection only on the developer's machine
var builder = WebApplication.CreateBuilder(args);
var settings = MongoClientSettings.FromConnectionString(builder.Configuration["Mongo"]);
if (builder.Environment.IsDevelopment())
{
    settings.DirectConnection = true;
}

builder.Services.AddSingleton<IMongoClient>(new MongoClient(settings));
builder.Build().Run();

//# none | The hosted cluster by its service record
//settings appsettings.json { "Mongo": { "Url": "mongodb+srv://app:x@cluster0.ab1cd.mongodb.net/shop?retryWrites=true&w=majority" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(_ => new MongoClient(builder.Configuration["Mongo:Url"]));
builder.Build().Run();

//# none | Three members and the name of their set
//settings appsettings.json { "Mongo": { "Url": "mongodb://m1.harbour.com,m2.harbour.com,m3.harbour.com/shop?replicaSet=rs0" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IMongoClient>(_ => new MongoClient(builder.Configuration["Mongo:Url"]));
builder.Build().Run();

//# none | A check of each member by itself
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<LagCheck>();
builder.Build().Run();

class LagCheck(IConfiguration configuration) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        foreach (var member in configuration.GetSection("Members").Get<string[]>()!)
        {
            var client = new MongoClient(new MongoClientSettings { Server = MongoServerAddress.Parse(member), DirectConnection = true });
            await client.ListDatabaseNamesAsync(stoppingToken);
        }
    }
}
